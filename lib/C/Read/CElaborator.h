//===- CElaborator.h - Semantic analysis of C, from AST to Program --------===//

#ifndef TENON_LIB_C_READ_CELABORATOR_H
#define TENON_LIB_C_READ_CELABORATOR_H

#include "tenon/C/Read/AstC.h"
#include "tenon/C/Read/LibraryLinker.h"
#include "tenon/C/Read/SequentialProgram.h"
#include "tenon/Support/Diagnostics.h"

#include "llvm/ADT/DenseSet.h"
#include "llvm/ADT/DynamicAPInt.h"
#include "llvm/ADT/StringMap.h"
#include "llvm/ADT/StringSet.h"

#include <deque>
#include <map>
#include <set>

namespace tenon::seq {

class CElaborator {
public:
  CElaborator(seq::Program &result, DiagnosticEngine &diagnosticEngine)
      : program(result), diagnostics(diagnosticEngine) {}

  void run(const std::deque<ast::CFile> &files, llvm::ArrayRef<std::string> arguments);

private:
  friend class LibraryLinker;
  using ExprId = seq::ExprId;
  using Op = seq::Op;
  /// The variable, function or constant that an identifier refers to.
  struct Symbol {
    enum class Kind { Variable, Function, Constant, Bad } kind = Kind::Bad;
    uint32_t id = 0; ///< The variable's ID, or an index into `callables`.
    int64_t value = 0;
    ScalarType type; ///< The type of a constant.
    bool isConst = false;
    llvm::SMRange range;
  };
  using Scope = llvm::StringMap<Symbol>;
  struct Enumeration {
    ScalarType type;
    std::vector<Symbol> constants;
  };
  /// The `case` labels of a `switch`: the constant node that will hold each label's value, and the values seen so far.
  struct SwitchCases {
    llvm::DenseMap<const ast::CStmt *, ExprId> constantNodeOfCase;
    std::set<int64_t> seenValues;
  };
  /// The parameters for which a generic library function is instantiated (see CLibrary.cpp).
  struct LibraryInstantiation {
    TypeId elementType = None;
    uint32_t qsortComparator = None;
    bool isResultUsed = false;
    std::vector<std::string> inputNames; ///< The names for the arbitrary inputs that the function reads, in order: `x`
                                         ///< for `scanf("%d", &x)`.
    friend auto operator<=>(const LibraryInstantiation &, const LibraryInstantiation &) = default;
  };
  /// A declaration of a function, which is visible only to later code in its file.
  struct Prototype {
    ast::CFunction declaration;
    size_t fileIndex = 0,
           declarationIndex =
               0; ///< `declarationIndex` numbers all function declarations of the program in source order.
  };
  struct Callable {
    ast::CFunction declaration;
    std::vector<Prototype> prototypes; ///< All declarations, including the definition.
    seq::FunctionId id = seq::None;    ///< The function's ID, once it is defined.
    size_t fileIndex = 0;
    bool isDefined = false, isLibrary = false;
    llvm::SmallVector<llvm::SMRange, 1> declarationRanges;
    bool isCalled = false; ///< True if another function calls it.
    TypeId resultType = None;
    std::vector<TypeId> parameterTypes;
    LibraryInstantiation instantiation;
  };
  /// An lvalue: a variable, an element of one (`index`), or what `address` points to.
  struct Lvalue {
    TypeId type = None;
    VarId variable = None;
    ExprId index = None, address = None;
  };

  // Types (CObjects.cpp). These functions return None after reporting an error.
  /// Resolves an AST type. Appends the statements that compute the lengths of variable-length arrays to `items`. If
  /// `items` is null, such arrays are errors.
  TypeId resolveType(const ast::CType &type, std::vector<StmtId> *items = nullptr);
  TypeId resolveNonAtomicType(const ast::CType &type, std::vector<StmtId> *items);
  TypeId resolveArray(const ast::CType &type, std::vector<StmtId> *items);
  TypeId declaredType(const ast::CDeclarator &item, std::vector<StmtId> *items = nullptr);
  TypeId parameterType(const ast::CType &type, std::vector<StmtId> *items);
  TypeId internType(const ObjectType &type);
  TypeId typeIdOfScalar(ScalarType scalar);
  TypeId arrayOf(TypeId element, int64_t length, VarId lengthVariable = None);
  TypeId typeIdOfStruct(const ast::CStruct *record);
  void defineStruct(const ast::CStruct *record);
  void defineTypes(const ast::CDeclaration &declaration, std::vector<StmtId> *items);
  void checkStaticAssertion(const ast::CAssertion &assertion);
  TypeId typeOf(const ast::CExpr *expr);
  TypeId typeOfSizeofOperand(const ast::CExpr *expr);
  ScalarType valueType(TypeId type) const;
  bool hasTypeKind(TypeId type, ObjectType::Kind kind) const {
    return type != None && program.types[type].kind == kind;
  }
  bool isCompatible(TypeId a, TypeId b) const;
  bool checkCompleteType(TypeId type, llvm::SMRange where);
  ExprId makeSizeExpr(TypeId type, int64_t ObjectType::*measure);
  std::string spellType(TypeId type) const;

  // Enumerations (CEnumerations.cpp).
  void defineEnum(const ast::CEnum *definition);
  Symbol evaluateEnumerator(const ast::CConstant &constant, const Symbol *previous);

  // Lvalues and pointers (CObjects.cpp).
  static bool isLvalue(const ast::CExpr *expr);
  /// Elaborates an lvalue. With `mayBeEnd`, only its address is needed, so it may lie one past the end of its array.
  std::optional<Lvalue> elaborateLvalue(const ast::CExpr *expr, bool mayBeEnd = false);
  std::optional<Lvalue> elaborateSubscript(const ast::CExpr *expr, bool mayBeEnd);
  std::optional<Lvalue> elaborateMemberAccess(const ast::CExpr *expr);
  std::optional<Lvalue> elaborateLiteralObject(const ast::CExpr *expr);
  std::optional<Lvalue> dereference(ExprId pointer, const ast::CExpr *expr);
  std::optional<Lvalue> elaborateAssignmentTarget(const ast::CExpr *expr);
  Lvalue lvalueOfVariable(VarId variable);
  Lvalue lvalueOfSubobject(const Lvalue &outer, int64_t cell, TypeId type, const ast::CExpr *expr);
  ExprId makeAddressOf(const Lvalue &place, ScalarType type, const ast::CExpr *expr);
  ExprId makeLoad(const Lvalue &place, const ast::CExpr *expr);
  ExprId makeAssignment(const Lvalue &place, ExprId value, const ast::CExpr *expr);
  ExprId makePointerOffset(ExprId pointer, ExprId index, int64_t sign, const ast::CExpr *expr);
  ExprId pointerArithmetic(Op op, ExprId left, ExprId right, const ast::CExpr *expr);
  ExprId coerce(ExprId id, ScalarType type, const ast::CExpr *expr, bool isCast = false);
  ExprId elaborateAsType(const ast::CExpr *expr, ScalarType type, bool isCast = false);
  ExprId makePrimitiveCall(Primitive which, ScalarType type, llvm::ArrayRef<ExprId> operands, const ast::CExpr *expr);

  // Initial values (CObjects.cpp).
  struct FlatInitializer {
    int64_t firstCell;
    TypeId type;
    ast::CExpr value;
    int64_t maxEndCell =
        0; ///< The end offset, in cells (scalar slots), of the memory that this and all earlier initializers cover.
  };
  using Initializers = llvm::ArrayRef<const ast::CInitializer *>;
  void addFlatInitializer(FlatInitializer part, std::vector<FlatInitializer> &parts) const;
  bool dropOverriddenInitializers(TypeId type, int64_t cell, std::vector<FlatInitializer> &parts) const;
  int64_t flattenInitializer(TypeId type, int64_t cell, Initializers &rest, std::vector<FlatInitializer> &parts);
  int64_t flattenAggregateInitializer(TypeId type, int64_t cell, Initializers &rest, bool isBraced,
                                      std::vector<FlatInitializer> &parts, llvm::ArrayRef<ast::CDesignator> path = {});
  std::vector<FlatInitializer> flatInitializersOf(VarId variable, const ast::CInitializer *initial);
  void initializeStatic(VarId variable, const ast::CInitializer *initial);
  std::vector<ExprId> makeInitializingExprs(VarId variable, const ast::CDeclarator &item);

  // Files, globals, functions.
  void declareFileItems(const ast::CFile &file);
  void declareFunction(const ast::CFunction &function);
  void declareGlobals(const ast::CDeclaration &declaration);
  void declareGlobal(const ast::CDeclaration &declaration, const ast::CDeclarator &declarator);
  void checkGlobalSizes();
  void defineFunction(uint32_t callable);
  void resolveSignature(Callable &callable);
  std::vector<StmtId> defineParameters(const ast::CFunction &declared);
  void copyObjectParameters(std::vector<StmtId> &items);
  void defineAllFunctions();
  void chooseEntry();
  void setEntryFunction(Callable &callable);
  StmtId makeArbitraryValueStmt(VarId variable, StmtKind kind);
  VarId addVariable(TypeId type, const ast::CName &name);
  VarId addTemporary(TypeId type);
  void setType(VarId variable, TypeId type);
  Symbol *findSymbol(llvm::StringRef name);
  Symbol *findDeclared(llvm::StringRef name);
  Symbol *findInLibrary(llvm::StringRef name);
  void refuseMissingBodies();
  ExprId wrapInExitStatusCheck(ExprId status, llvm::SMRange place, VarId count);
  VarId saveArgcInGlobal(VarId parameter);
  void checkExitStatus();
  Scope &innermostScope() { return scopes.empty() ? staticScopeOfFile[currentFile] : scopes.back(); }
  Scope &linkageScopeOf(llvm::StringRef name);
  void bindName(Scope &scope, const ast::CName &name, const Symbol &symbol);
  llvm::StringRef findSimilarName(llvm::StringRef name) const;

  // Constants.
  std::optional<int64_t> constantValue(const ast::CExpr *expr, llvm::StringRef what, TypeId type = None);
  std::optional<int64_t> foldConstant(ExprId id) const;
  std::optional<int64_t> foldOffset(const Expr &offset, int64_t pointer, int64_t index) const;
  std::optional<llvm::DynamicAPInt> foldUnboundedConstant(ExprId id) const;

  // Statements.
  seq::StmtId elaborateStatement(const ast::CStmt *stmt);
  StmtId elaborateSubstatement(const ast::CStmt *stmt);
  void evaluateCase(const ast::CStmt *stmt);
  seq::StmtId elaborateBlock(const ast::CStmt *stmt, std::vector<StmtId> items = {});
  seq::StmtId expressionStatement(const ast::CExpr *expr, llvm::SMRange range);
  seq::StmtId assertOrAssume(const ast::CExpr *call, bool isAssert, llvm::SMRange range);
  seq::StmtId elaborateNondetStrcpy(const ast::CExpr *call, llvm::SMRange range);
  void declareLocals(const ast::CDeclaration &declaration, std::vector<seq::StmtId> &items);
  void declareLocal(const ast::CDeclaration &declaration, const ast::CDeclarator &item,
                    std::vector<seq::StmtId> &items);
  StmtId makeBlock(std::vector<StmtId> items, llvm::SMRange range = {});
  StmtId switchStatement(const ast::CStmt *stmt);
  StmtId makeGoto(StmtId label, llvm::SMRange range);
  void markValueUnused(const ast::CExpr *expr);
  seq::StmtId elaborateLoop(const ast::CStmt *stmt);
  seq::StmtId returnStatement(const ast::CStmt *stmt);
  seq::StmtId elaborateBreakOrContinue(const ast::CStmt *stmt, seq::StmtKind kind, llvm::StringRef word);
  seq::StmtId implicitAssertionOf(const ast::CFunction &declared);
  seq::StmtId addStatement(seq::StmtKind kind, llvm::SMRange range);
  seq::StmtId makeEvaluateStmt(ExprId expr, llvm::SMRange range);
  ExprId elaborateCondition(const ast::CExpr *expr, seq::RepairUnitKind kind, bool isFixed = false);

  // Expressions.
  /// Elaborates an expression, whose result may be a truth value. Returns None after reporting an error.
  ExprId elaborateExpression(const ast::CExpr *expr);
  ExprId elaborateName(const ast::CExpr *expr);
  ExprId elaborateCast(const ast::CExpr *expr);
  ExprId elaborateAsNumber(const ast::CExpr *expr);
  /// Returns `id`, or reports an error and returns None if that expression has a floating-point type.
  ExprId rejectIfFloating(ExprId id, const ast::CExpr *expr);
  void recordFloatingPointUse(ScalarType type, llvm::SMRange where);
  ExprId elaborateUnary(const ast::CExpr *expr);
  ExprId elaborateBinary(const ast::CExpr *expr);
  ExprId elaborateLogicalOperator(const ast::CExpr *expr);
  ScalarType commonPointerType(ExprId first, const ast::CExpr *firstText, ExprId second, const ast::CExpr *secondText);
  ExprId elaborateConditional(const ast::CExpr *expr);
  ExprId elaborateAssignment(const ast::CExpr *expr);
  ExprId integerLiteral(const ast::CExpr *expr);
  ExprId sizeOf(const ast::CExpr *expr);
  ExprId elaborateLogicalOperand(const ast::CExpr *expr, bool isUnit);
  ExprId makeBinaryOperation(Op op, ExprId left, ExprId right, const ast::CExpr *expr);
  bool rejectUnderMathInts(Op op, const ast::CExpr *expr);

  // Calls.
  ExprId elaborateCall(const ast::CExpr *expr);
  ExprId elaborateNondetCall(const ast::CExpr *expr, seq::ScalarType type);
  ExprId functionCall(const ast::CExpr *expr, uint32_t callable);
  bool isProvidedByTenon(llvm::StringRef name);
  // What a compiler knows of other files and of later code (CPrototypes.cpp).
  /// Returns true if the types are interchangeable in all code. This is stricter than isCompatible().
  bool isSameInAllFiles(TypeId a, TypeId b) const;
  const ast::CFunction *visiblePrototype(const Callable &callee, const ast::CExpr *call) const;
  bool checkArgumentTypes(const ast::CExpr *call, const Callable &callee, const ast::CFunction *visible);
  TypeId declaredResultType(const ast::CFunction *visible);
  /// These two convert a call's result to the type that a compiler would expect from the declaration visible at the
  /// call, or report that this declaration disagrees with the definition. `made` is the elaborated call.
  ExprId adaptToDeclaration(const ast::CExpr *call, ExprId made, uint32_t callee);
  ExprId adaptLibraryCall(const ast::CExpr *call, ExprId made);
  // Calls of the library (CLibraryCalls.cpp).
  /// Elaborates a library call, or returns nothing if there is no such function. `wanted` is the result's pointee type.
  std::optional<ExprId> libraryCall(const ast::CExpr *expr, TypeId wanted = None);
  std::optional<ExprId> intrinsicCall(const ast::CExpr *expr);
  std::optional<ExprId> mathCall(const ast::CExpr *expr);
  ExprId splitConditionalPrintf(const ast::CExpr *call);
  bool dropStreamArgument(ast::CExpr &call);
  std::string specializedFormatSource(const ast::CExpr *call, LibraryInstantiation &wanted);
  bool findElementType(const ast::CExpr *call, LibraryInstantiation &wanted);
  uint32_t qsortComparatorOf(const ast::CExpr *call);
  uint32_t instantiateLibraryFunction(llvm::StringRef text, const LibraryInstantiation &wanted);
  bool checkArgumentCount(const ast::CExpr *expr, size_t wanted, llvm::SMRange declared = {});

  // Pointers to functions (CFunctionPointers.cpp).
  TypeId functionType(TypeId result);
  bool pointsToFunction(ExprId id) const;
  ExprId functionPointer(const ast::CExpr *name);
  ExprId pointerToCallable(uint32_t callable, const ast::CExpr *expr);
  ExprId elaborateIndirectCall(const ast::CExpr *expr, const ast::CExpr *callee,
                               llvm::ArrayRef<const ast::CExpr *> arguments);

  // Statements within expressions (CStatementValues.cpp).
  ExprId elaborateStatementExpr(const ast::CExpr *expr);
  ExprId wrapStatementInExpr(StmtId statement, const ast::CExpr *expr);
  StmtId storeStatementValue(const ast::CStmt *last);

  // Threads and the program's environment (CThreadConstructs.cpp).
  TypeId withAtomic(TypeId type, bool isAtomic);
  std::optional<ExprId> elaborateThreadLibraryCall(const ast::CExpr *expr);
  void recordWeakMemoryOrders(const ast::CExpr *call, const ast::CFunction &declared);
  bool isAllZero(const ast::CInitializer *initial);
  StmtId passArgumentsToMain(llvm::ArrayRef<VarId> parameters);

  ExprId makeExpr(Op op, seq::ScalarType type, const SourceSpan &source, const SourceSpan &mark,
                  llvm::ArrayRef<ExprId> operands = {});
  ExprId makeConstant(int64_t value, seq::ScalarType type, const ast::CExpr *expr, bool isImplicit);
  ExprId markImplicit(ExprId id) {
    program.exprs[id].isImplicit = true;
    return id;
  }
  ExprId convert(ExprId id, seq::ScalarType type, bool isImplicit = true);
  ExprId truthValueToInt(ExprId id); ///< Converts a truth value to `int`.
  ExprId toTruthValue(ExprId id);
  ExprId applyIntegerPromotion(ExprId id);
  seq::ScalarType commonArithmeticType(ExprId left, ExprId right) const;
  const seq::Expr &exprAt(ExprId id) const { return program.exprs[id]; }
  seq::ScalarType scalarTypeOf(const ast::CType &type) const;
  static bool hasCall(const ast::CExpr *expr);
  static bool hasSideEffect(const ast::CExpr *expr);

  seq::UnitId addRepairUnit(seq::RepairUnitKind kind, llvm::SMRange range, bool isFixed = false);
  /// While this object lives, new expression nodes belong to the given RepairUnit.
  class RepairUnitScope {
  public:
    RepairUnitScope(CElaborator &owner, seq::UnitId unit) : elaborator(owner), outerUnit(owner.currentRepairUnit) {
      owner.currentRepairUnit = unit;
    }
    ~RepairUnitScope() { elaborator.currentRepairUnit = outerUnit; }
    RepairUnitScope(const RepairUnitScope &) = delete;
    RepairUnitScope &operator=(const RepairUnitScope &) = delete;

  private:
    CElaborator &elaborator;
    seq::UnitId outerUnit;
  };

  /// On destruction, removes the expression nodes, repair units and inputs that were created during its lifetime, so
  /// that a repair does not try to mutate them.
  class NodeRollbackScope {
  public:
    explicit NodeRollbackScope(Program &program)
        : program(program), savedExprCount(program.exprs.size()), savedUnitCount(program.repairUnits.size()),
          savedInputCount(program.inputs.size()) {}
    ~NodeRollbackScope() {
      program.exprs.resize(savedExprCount);
      program.repairUnits.resize(savedUnitCount);
      program.inputs.resize(savedInputCount);
    }
    NodeRollbackScope(const NodeRollbackScope &) = delete;
    NodeRollbackScope &operator=(const NodeRollbackScope &) = delete;

  private:
    Program &program;
    size_t savedExprCount, savedUnitCount, savedInputCount;
  };

  Diagnostic &error(const ast::CExpr *expr, const llvm::Twine &text) {
    return diagnostics.error(expr->source.range, text);
  }
  /// Reports an expression that is outside the supported subset of C.
  void reportUnsupported(const ast::CExpr *expr, const llvm::Twine &text) {
    diagnostics.error(ErrorCause::OutsideSubset, expr->source.range, text);
  }
  SourceSpan spanUnlessInLibrary(const SourceSpan &span) const { return isInLibrary ? SourceSpan() : span; }

  seq::Program &program;
  DiagnosticEngine &diagnostics;
  Scope globals;
  std::vector<Scope> staticScopeOfFile; ///< The internal-linkage names of each file.
  std::vector<Scope> scopes;            ///< The scopes of the current function, innermost last.
  std::deque<Callable> callables;
  llvm::StringSet<> reportedUndeclaredNames; ///< The undeclared names already reported in this function.
  size_t currentFile = 0;
  size_t prototypeCount = 0;
  std::vector<llvm::StringSet<>> standardHeaders; ///< The standard headers that each file includes.
  uint32_t currentCallable = seq::None;           ///< The callable being elaborated.
  seq::FunctionId currentFunction = seq::None;
  seq::UnitId currentRepairUnit = seq::None;
  unsigned loopDepth = 0;
  bool isInLibrary = false, isInAssertion = false;
  const ast::CExpr noSource; ///< An empty AST node, which gives an empty location to generated expressions.
  llvm::DenseSet<const ast::CExpr *> discardedExprs;        ///< The expressions whose values are unused.
  llvm::DenseSet<const ast::CExpr *> dereferencedAddresses; ///< The `&` expressions whose result is dereferenced, so
                                                            ///< they may not point one past the end of an array.
  llvm::DenseMap<const ast::CStruct *, TypeId> typeOfStruct;
  llvm::DenseSet<const ast::CStruct *> definedStructs;
  llvm::DenseSet<TypeId> invalidStructs; ///< The structs with errors, whose uses are not reported again.
  std::map<const ast::CEnum *, Enumeration> enumerations;
  llvm::DenseMap<const ast::CType *, TypeId> typeOfTypedef;
  SwitchCases currentSwitchCases; ///< The cases of the innermost `switch`.
  llvm::DenseMap<const ast::CStmt *, StmtId> stmtIdOfLabel;
  llvm::StringMap<StmtId> labelsInScope; ///< The labels that a `goto` can reach from here.
  StmtId switchEndLabel =
      None; ///< The label that a `break` jumps to, or None if the `break` would leave a loop and not a `switch`.
  std::vector<StmtId>
      temporaryDeclarations; ///< The declarations of temporaries, to insert at the start of the current function.
  std::vector<StmtId> compoundLiteralDeclarations; ///< The declarations of compound literals, to insert at the start of
                                                   ///< the innermost block.
  std::map<VarId, bool> isGlobalDefined;
  Scope libraryGlobals;
  const LibraryExtension *libraryExtension = nullptr;
  std::map<std::pair<std::string, LibraryInstantiation>, uint32_t> callableOfInstantiation;
  LibraryInstantiation currentInstantiation; ///< The generic parameters of the library function being elaborated.
  bool isOutputObserved = false;
  llvm::ArrayRef<std::string> programArguments;
  const ast::CStmt *valueStatement = nullptr; ///< The last statement of `({ … })`, whose value is needed.
  VarId statementValueVariable = None;        ///< The variable that holds the value of `valueStatement`.
  llvm::DenseSet<StmtId> elaboratedLabels;
  /// Calls of undefined functions, each with its caller.
  std::vector<std::pair<FunctionId, ast::CName>> callsWithoutBody;
  llvm::SMRange firstArgvAccess; ///< The first access through a parameter like `argv`.
  unsigned generatedVariableCount = 0;
};

} // namespace tenon::seq

#endif // TENON_LIB_C_READ_CELABORATOR_H
