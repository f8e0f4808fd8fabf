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
  struct Cases {
    llvm::DenseMap<const ast::CStmt *, ExprId> nodes;
    std::set<int64_t> seen;
  };
  /// The parameters for which a generic library function is instantiated (see CLibrary.cpp).
  struct Instance {
    TypeId element = None;
    uint32_t comparison = None;
    bool isUsed = false;
    std::vector<std::string> targets; ///< The names for the arbitrary inputs that the function reads, in order: `x` for `scanf("%d", &x)`.
    friend auto operator<=>(const Instance &, const Instance &) = default;
  };
  /// A declaration of a function, which is visible only to later code in its file.
  struct Prototype {
    ast::CFunction declaration;
    size_t file = 0, position = 0; ///< `declarationIndex` numbers all function declarations of the program in source order.
  };
  struct Callable {
    ast::CFunction declaration;
    std::vector<Prototype> prototypes; ///< All declarations, including the definition.
    seq::FunctionId id = seq::None;    ///< The function's ID, once it is defined.
    size_t file = 0;
    bool isDefined = false, isLibrary = false;
    llvm::SmallVector<llvm::SMRange, 1> declared;
    bool isCalled = false; ///< True if another function calls it.
    TypeId result = None;
    std::vector<TypeId> parameters;
    Instance instance;
  };
  /// An lvalue: a variable, an element of one (`index`), or what `address` points to.
  struct Place {
    TypeId type = None;
    VarId variable = None;
    ExprId index = None, address = None;
  };

  // Types (CObjects.cpp). These functions return None after reporting an error.
  /// Resolves an AST type. Appends the statements that compute the lengths of variable-length arrays to `items`. If
  /// `items` is null, such arrays are errors.
  TypeId resolve(const ast::CType &type, std::vector<StmtId> *items = nullptr);
  TypeId resolvePlain(const ast::CType &type, std::vector<StmtId> *items);
  TypeId resolveArray(const ast::CType &type, std::vector<StmtId> *items);
  TypeId declaredType(const ast::CDeclarator &item, std::vector<StmtId> *items = nullptr);
  TypeId parameterType(const ast::CType &type, std::vector<StmtId> *items);
  TypeId intern(const ObjectType &type);
  TypeId typeFor(ScalarType scalar);
  TypeId arrayOf(TypeId element, int64_t length, VarId lengthVariable = None);
  TypeId structFor(const ast::CStruct *record);
  void defineStruct(const ast::CStruct *record);
  void defineTypes(const ast::CDeclaration &declaration, std::vector<StmtId> *items);
  void checkAssertion(const ast::CAssertion &assertion);
  TypeId typeOf(const ast::CExpr *expr);
  TypeId typeOfOperand(const ast::CExpr *expr);
  ScalarType valueType(TypeId type) const;
  bool is(TypeId type, ObjectType::Kind kind) const { return type != None && program.types[type].kind == kind; }
  bool isCompatible(TypeId a, TypeId b) const;
  bool hasSize(TypeId type, llvm::SMRange where);
  ExprId size(TypeId type, int64_t ObjectType::*measure);
  std::string spell(TypeId type) const;

  // Enumerations (CEnumerations.cpp).
  void defineEnum(const ast::CEnum *definition);
  Symbol enumerator(const ast::CConstant &constant, const Symbol *previous);

  // Lvalues and pointers (CObjects.cpp).
  static bool isLvalue(const ast::CExpr *expr);
  /// Elaborates an lvalue. With `mayBeEnd`, only its address is needed, so it may lie one past the end of its array.
  std::optional<Place> place(const ast::CExpr *expr, bool mayBeEnd = false);
  std::optional<Place> element(const ast::CExpr *expr, bool mayBeEnd);
  std::optional<Place> member(const ast::CExpr *expr);
  std::optional<Place> literal(const ast::CExpr *expr);
  std::optional<Place> pointedTo(ExprId pointer, const ast::CExpr *expr);
  std::optional<Place> target(const ast::CExpr *expr);
  Place whole(VarId variable);
  Place part(const Place &outer, int64_t cell, TypeId type, const ast::CExpr *expr);
  ExprId address(const Place &place, ScalarType type, const ast::CExpr *expr);
  ExprId read(const Place &place, const ast::CExpr *expr);
  ExprId assign(const Place &place, ExprId value, const ast::CExpr *expr);
  ExprId offset(ExprId pointer, ExprId index, int64_t sign, const ast::CExpr *expr);
  ExprId pointerArithmetic(Op op, ExprId left, ExprId right, const ast::CExpr *expr);
  ExprId coerce(ExprId id, ScalarType type, const ast::CExpr *expr, bool isCast = false);
  ExprId valueAs(const ast::CExpr *expr, ScalarType type, bool isCast = false);
  ExprId primitive(Primitive which, ScalarType type, llvm::ArrayRef<ExprId> operands, const ast::CExpr *expr);

  // Initial values (CObjects.cpp).
  struct InitialPart {
    int64_t cell;
    TypeId type;
    ast::CExpr value;
    int64_t end = 0; ///< The end offset, in cells (scalar slots), of the memory that this and all earlier initializers cover.
  };
  using Initializers = llvm::ArrayRef<const ast::CInitializer *>;
  void addPart(InitialPart part, std::vector<InitialPart> &parts) const;
  bool dropOverriddenParts(TypeId type, int64_t cell, std::vector<InitialPart> &parts) const;
  int64_t flatten(TypeId type, int64_t cell, Initializers &rest, std::vector<InitialPart> &parts);
  int64_t flattenItems(TypeId type, int64_t cell, Initializers &rest, bool isBraced, std::vector<InitialPart> &parts,
                       llvm::ArrayRef<ast::CDesignator> path = {});
  std::vector<InitialPart> initialParts(VarId variable, const ast::CInitializer *initial);
  void initializeStatic(VarId variable, const ast::CInitializer *initial);
  std::vector<ExprId> initialize(VarId variable, const ast::CDeclarator &item);

  // Files, globals, functions.
  void declareAll(const ast::CFile &file);
  void declareFunction(const ast::CFunction &function);
  void declareGlobals(const ast::CDeclaration &declaration);
  void declareGlobal(const ast::CDeclaration &declaration, const ast::CDeclarator &declarator);
  void checkGlobalSizes();
  void defineFunction(uint32_t callable);
  void resolveSignature(Callable &callable);
  std::vector<StmtId> defineParameters(const ast::CFunction &declared);
  void copyParameters(std::vector<StmtId> &items);
  void defineAll();
  void chooseEntry();
  void makeEntry(Callable &callable);
  StmtId arbitrary(VarId variable, StmtKind kind);
  VarId addVariable(TypeId type, const ast::CName &name);
  VarId temporary(TypeId type);
  void setType(VarId variable, TypeId type);
  Symbol *find(llvm::StringRef name);
  Symbol *findDeclared(llvm::StringRef name);
  Symbol *findInLibrary(llvm::StringRef name);
  void refuseMissingBodies();
  ExprId checkedStatus(ExprId status, llvm::SMRange place, VarId count);
  VarId keepArgumentCount(VarId parameter);
  void checkExitStatus();
  Scope &innermostScope() { return scopes.empty() ? statics[file] : scopes.back(); }
  Scope &linkedScope(llvm::StringRef name);
  void bind(Scope &scope, const ast::CName &name, const Symbol &symbol);
  llvm::StringRef suggestion(llvm::StringRef name) const;

  // Constants.
  std::optional<int64_t> constantValue(const ast::CExpr *expr, llvm::StringRef what, TypeId type = None);
  std::optional<int64_t> fold(ExprId id) const;
  std::optional<int64_t> foldOffset(const Expr &offset, int64_t pointer, int64_t index) const;
  std::optional<llvm::DynamicAPInt> foldExactly(ExprId id) const;

  // Statements.
  seq::StmtId statement(const ast::CStmt *stmt);
  StmtId innerStatement(const ast::CStmt *stmt);
  void evaluateCase(const ast::CStmt *stmt);
  seq::StmtId block(const ast::CStmt *stmt, std::vector<StmtId> items = {});
  seq::StmtId expressionStatement(const ast::CExpr *expr, llvm::SMRange range);
  seq::StmtId assertOrAssume(const ast::CExpr *call, bool isAssert, llvm::SMRange range);
  seq::StmtId arbitraryString(const ast::CExpr *call, llvm::SMRange range);
  void declare(const ast::CDeclaration &declaration, std::vector<seq::StmtId> &items);
  void declareLocal(const ast::CDeclaration &declaration, const ast::CDeclarator &item,
                    std::vector<seq::StmtId> &items);
  StmtId sequence(std::vector<StmtId> items, llvm::SMRange range = {});
  StmtId switchStatement(const ast::CStmt *stmt);
  StmtId goTo(StmtId label, llvm::SMRange range);
  void discard(const ast::CExpr *expr);
  seq::StmtId loop(const ast::CStmt *stmt);
  seq::StmtId returnStatement(const ast::CStmt *stmt);
  seq::StmtId jump(const ast::CStmt *stmt, seq::StmtKind kind, llvm::StringRef word);
  seq::StmtId implicitAssertionOf(const ast::CFunction &declared);
  seq::StmtId add(seq::StmtKind kind, llvm::SMRange range);
  seq::StmtId evaluation(ExprId expr, llvm::SMRange range);
  ExprId condition(const ast::CExpr *expr, seq::UnitKind kind, bool isFixed = false);

  // Expressions.
  /// Elaborates an expression, whose result may be a truth value. Returns None after reporting an error.
  ExprId value(const ast::CExpr *expr);
  ExprId name(const ast::CExpr *expr);
  ExprId cast(const ast::CExpr *expr);
  ExprId numeric(const ast::CExpr *expr);
  /// Returns `id`, or reports an error and returns None if that expression has a floating-point type.
  ExprId integral(ExprId id, const ast::CExpr *expr);
  void noteFloating(ScalarType type, llvm::SMRange where);
  ExprId unary(const ast::CExpr *expr);
  ExprId binary(const ast::CExpr *expr);
  ExprId logical(const ast::CExpr *expr);
  ScalarType commonPointer(ExprId first, const ast::CExpr *firstText, ExprId second, const ast::CExpr *secondText);
  ExprId conditional(const ast::CExpr *expr);
  ExprId assignment(const ast::CExpr *expr);
  ExprId integerLiteral(const ast::CExpr *expr);
  ExprId sizeOf(const ast::CExpr *expr);
  ExprId operand(const ast::CExpr *expr, bool isUnit);
  ExprId arithmetic(Op op, ExprId left, ExprId right, const ast::CExpr *expr);
  bool rejectUnderMathInts(Op op, const ast::CExpr *expr);

  // Calls.
  ExprId call(const ast::CExpr *expr);
  ExprId inputCall(const ast::CExpr *expr, seq::ScalarType type);
  ExprId functionCall(const ast::CExpr *expr, uint32_t callable);
  bool isProvidedByTenon(llvm::StringRef name);
  // What a compiler knows of other files and of later code (CPrototypes.cpp).
  /// Returns true if the types are interchangeable in all code. This is stricter than isCompatible().
  bool isSameInAllFiles(TypeId a, TypeId b) const;
  const ast::CFunction *visiblePrototype(const Callable &callee, const ast::CExpr *call) const;
  bool checkArgumentTypes(const ast::CExpr *call, const Callable &callee, const ast::CFunction *visible);
  TypeId declaredResult(const ast::CFunction *visible);
  /// These two convert a call's result to the type that a compiler would expect from the declaration visible at the call, or report that this declaration disagrees with the definition. `made` is the elaborated call.
  ExprId adaptToDeclaration(const ast::CExpr *call, ExprId made, uint32_t callee);
  ExprId adaptLibraryCall(const ast::CExpr *call, ExprId made);
  // Calls of the library (CLibraryCalls.cpp).
  /// Elaborates a library call, or returns nothing if there is no such function. `wanted` is the result's pointee type.
  std::optional<ExprId> libraryCall(const ast::CExpr *expr, TypeId wanted = None);
  std::optional<ExprId> intrinsicCall(const ast::CExpr *expr);
  std::optional<ExprId> mathCall(const ast::CExpr *expr);
  ExprId splitConditionalPrintf(const ast::CExpr *call);
  bool dropStream(ast::CExpr &call);
  std::string formatText(const ast::CExpr *call, Instance &wanted);
  bool findElementType(const ast::CExpr *call, Instance &wanted);
  uint32_t qsortComparatorOf(const ast::CExpr *call);
  uint32_t callableOfLibrary(llvm::StringRef text, const Instance &wanted);
  bool checkArgumentCount(const ast::CExpr *expr, size_t wanted, llvm::SMRange declared = {});

  // Pointers to functions (CFunctionPointers.cpp).
  TypeId functionType(TypeId result);
  bool pointsToFunction(ExprId id) const;
  ExprId functionPointer(const ast::CExpr *name);
  ExprId pointerToCallable(uint32_t callable, const ast::CExpr *expr);
  ExprId callThrough(const ast::CExpr *expr, const ast::CExpr *callee, llvm::ArrayRef<const ast::CExpr *> arguments);

  // Statements within expressions (CStatementValues.cpp).
  ExprId statementsAsValue(const ast::CExpr *expr);
  ExprId running(StmtId statement, const ast::CExpr *expr);
  StmtId storeStatementValue(const ast::CStmt *last);

  // Threads and the program's environment (CThreadConstructs.cpp).
  TypeId withAtomic(TypeId type, bool isAtomic);
  std::optional<ExprId> threadCall(const ast::CExpr *expr);
  void noteWeakOrders(const ast::CExpr *call, const ast::CFunction &declared);
  bool isAllZero(const ast::CInitializer *initial);
  StmtId passArguments(llvm::ArrayRef<VarId> parameters);

  ExprId make(Op op, seq::ScalarType type, const SourceSpan &source, const SourceSpan &mark,
              llvm::ArrayRef<ExprId> operands = {});
  ExprId number(int64_t value, seq::ScalarType type, const ast::CExpr *expr, bool isImplicit);
  ExprId implicit(ExprId id) {
    program.exprs[id].isImplicit = true;
    return id;
  }
  ExprId convert(ExprId id, seq::ScalarType type, bool isImplicit = true);
  ExprId integer(ExprId id); ///< Converts a truth value to `int`.
  ExprId truth(ExprId id);
  ExprId promoted(ExprId id);
  seq::ScalarType common(ExprId left, ExprId right) const;
  const seq::Expr &node(ExprId id) const { return program.exprs[id]; }
  seq::ScalarType scalar(const ast::CType &type) const;
  static bool hasCall(const ast::CExpr *expr);
  static bool hasEffect(const ast::CExpr *expr);

  seq::UnitId newUnit(seq::UnitKind kind, llvm::SMRange range, bool isFixed = false);
  /// While this object lives, new expression nodes belong to the given RepairUnit.
  class UnitScope {
  public:
    UnitScope(CElaborator &owner, seq::UnitId unit) : owner(owner), outer(owner.unit) { owner.unit = unit; }
    ~UnitScope() { owner.unit = outer; }
    UnitScope(const UnitScope &) = delete;
    UnitScope &operator=(const UnitScope &) = delete;

  private:
    CElaborator &owner;
    seq::UnitId outer;
  };

  /// On destruction, removes the expression nodes, repair units and inputs that were created during its lifetime, so that a repair does not try to mutate them.
  class ScratchScope {
  public:
    explicit ScratchScope(Program &program)
        : program(program), exprs(program.exprs.size()), units(program.units.size()), inputs(program.inputs.size()) {}
    ~ScratchScope() {
      program.exprs.resize(exprs);
      program.units.resize(units);
      program.inputs.resize(inputs);
    }
    ScratchScope(const ScratchScope &) = delete;
    ScratchScope &operator=(const ScratchScope &) = delete;

  private:
    Program &program;
    size_t exprs, units, inputs;
  };

  Diagnostic &error(const ast::CExpr *expr, const llvm::Twine &text) {
    return diagnostics.error(expr->source.range, text);
  }
  /// Reports an expression that is outside the supported subset of C.
  void refuse(const ast::CExpr *expr, const llvm::Twine &text) {
    diagnostics.error(ErrorCause::OutsideSubset, expr->source.range, text);
  }
  SourceSpan shown(const SourceSpan &span) const { return isLibrary ? SourceSpan() : span; }

  seq::Program &program;
  DiagnosticEngine &diagnostics;
  Scope globals;
  std::vector<Scope> statics; ///< The internal-linkage names of each file.
  std::vector<Scope> scopes;  ///< The scopes of the current function, innermost last.
  std::deque<Callable> callables;
  llvm::StringSet<> undeclared; ///< The undeclared names already reported in this function.
  size_t file = 0;
  size_t prototypeCount = 0;
  std::vector<llvm::StringSet<>> standardHeaders; ///< The standard headers that each file includes.
  uint32_t caller = seq::None;                    ///< The callable being elaborated.
  seq::FunctionId function = seq::None;
  seq::UnitId unit = seq::None;
  unsigned loopDepth = 0;
  bool isLibrary = false, isInAssertion = false;
  const ast::CExpr noSource; ///< An empty AST node, which gives an empty location to generated expressions.
  llvm::DenseSet<const ast::CExpr *> discarded; ///< The expressions whose values are unused.
  llvm::DenseSet<const ast::CExpr *> accessed; ///< The `&` expressions whose result is dereferenced, so they may not point one past the end of an array.
  llvm::DenseMap<const ast::CStruct *, TypeId> structs;
  llvm::DenseSet<const ast::CStruct *> definedStructs;
  llvm::DenseSet<TypeId> refusedStructs; ///< The structs with errors, whose uses are not reported again.
  std::map<const ast::CEnum *, Enumeration> enumerations;
  llvm::DenseMap<const ast::CType *, TypeId> aliases;
  Cases cases; ///< The cases of the innermost `switch`.
  llvm::DenseMap<const ast::CStmt *, StmtId> labels;
  llvm::StringMap<StmtId> labelsAhead; ///< The labels that a `goto` can reach from here.
  StmtId switchEnd = None; ///< The label that a `break` jumps to, or None if the `break` would leave a loop and not a `switch`.
  std::vector<StmtId> temporaries; ///< The declarations of temporaries, to insert at the start of the current function.
  std::vector<StmtId> literals; ///< The declarations of compound literals, to insert at the start of the innermost block.
  std::map<VarId, bool> isGlobalDefined;
  Scope libraryGlobals;
  const LibraryExtension *extension = nullptr;
  std::map<std::pair<std::string, Instance>, uint32_t> instances;
  Instance instance; ///< The generic parameters of the library function being elaborated.
  bool isOutputObserved = false;
  llvm::ArrayRef<std::string> programArguments;
  const ast::CStmt *valueStatement = nullptr; ///< The last statement of `({ … })`, whose value is needed.
  VarId statementValueVariable = None;        ///< The variable that holds the value of `valueStatement`.
  llvm::DenseSet<StmtId> passedLabels;
  /// Calls of undefined functions, each with its caller.
  std::vector<std::pair<FunctionId, ast::CName>> callsWithoutBody;
  llvm::SMRange firstArgvAccess; ///< The first access through a parameter like `argv`.
  unsigned hidden = 0;
};

} // namespace tenon::seq

#endif // TENON_LIB_C_READ_CELABORATOR_H
