//===- ExprChecker.h - The names and types of expressions -----------------===//

#ifndef TENON_LIB_FRONT_SEMA_EXPRCHECKER_H
#define TENON_LIB_FRONT_SEMA_EXPRCHECKER_H

#include "OperatorChecker.h"
#include "UnitChecker.h"

#include <map>

namespace tenon {

/// The values that the index of a quantifier, `choose` or `for` takes. They are given by the IR expression `domain`, or
/// else listed one by one for a set of labels.
struct IndexDomain {
  ir::ExprRef domain;
  std::vector<DataSymbol> listedMembers = {};
  ir::IterationDomain::Form form = ir::IterationDomain::Form::Members;
};

/// Type-checks the expressions in the body of one component or function, and holds the names that the body declares.
class ExprChecker {
public:
  using ExpectedType = std::optional<DataType>;

  /// A lexical scope, whose destructor restores `symbolsInScope` and `checkContext`.
  class ScopeGuard {
  public:
    explicit ScopeGuard(ExprChecker &owner)
        : owner(owner), savedCheckContext(owner.checkContext),
          savedFirstSymbolOfScope(std::exchange(owner.firstSymbolOfScope, owner.symbolsInScope.size())) {}
    ~ScopeGuard() {
      owner.symbolsInScope.resize(std::exchange(owner.firstSymbolOfScope, savedFirstSymbolOfScope));
      owner.checkContext = savedCheckContext;
    }
    ScopeGuard(const ScopeGuard &) = delete;
    ScopeGuard &operator=(const ScopeGuard &) = delete;

  private:
    ExprChecker &owner;
    CheckContext savedCheckContext;
    size_t savedFirstSymbolOfScope;
  };

  ExprChecker(UnitChecker &unit, CheckContext checkContext) : unit(unit), checkContext(std::move(checkContext)) {}

  // CheckExpressions.cpp
  /// Checks an expression. Set members and braces may have no type of their own, and then take the `expected` one.
  ir::ExprRef check(const ast::Expr &e, ExpectedType expected = {});
  /// Checks a condition. `what` names the place in messages: "the condition of 'while'", or "variable 'x'".
  ir::ExprRef checkAsCondition(const ast::Expr &e, const llvm::Twine &what);
  ir::ExprRef checkAs(const ast::Expr &e, DataType wanted, const llvm::Twine &what);
  /// Checks a variable's initializer against the type `wanted`. A single value may initialize all elements of an array.
  ir::ExprRef checkInitializer(const ast::Expr &e, DataType wanted, llvm::StringRef name);
  /// Returns the value of an initializer if it is constant and within the type's range. Otherwise reports an error and
  /// returns null. `otherwise` is the note for a non-constant initializer.
  ir::ConstantRef constantInitialValue(const ir::ExprRef &value, DataType type, const ast::Declarator &item,
                                       const llvm::Twine &otherwise);
  std::optional<llvm::DynamicAPInt> checkConstantInteger(const ast::Expr &e, const llvm::Twine &what);
  /// Warns about a constant outside a range, which is legal but probably unintended.
  void warnIfOutOfRange(const ir::ExprRef &value, DataType type);
  OperatorChecker operatorChecker() const;
  /// Checks code that has no effect on the model, and so must not make it invalid. Its errors become remarks.
  void checkAsUnusedCode(llvm::function_ref<void()> run);
  /// Checks code tentatively, and returns the diagnostics instead of reporting them.
  std::vector<Diagnostic> checkTentatively(llvm::function_ref<void()> run);

  // CheckBraces.cpp
  /// Returns the type to expect of one operand of a binary operator or `?:`, given the checked `value` of the other
  /// operand (`neighbor`) and the `outer` type expected of both. Reports an error if that leaves a `{}` in the operand
  /// ambiguous.
  ExpectedType typeFromNeighbor(const ast::Expr &operand, const ast::Expr &neighbor, const ir::ExprRef &value,
                                ExpectedType outer = {});
  /// Reports an error and returns true if a `{}` in the expression has different values under the two expected types.
  bool refusesAmbiguousBraces(const ast::Expr &e, ExpectedType one, ExpectedType other);

  // CheckNames.cpp
  /// Declares a name in the current scope. Returns false after an error.
  bool declare(const DataSymbol &symbol);
  bool checkNewName(const ast::Identifier &name, const DataSymbol *earlier);
  const DataSymbol *findSymbol(llvm::StringRef name) const;
  /// Reports an error and returns true if a name could denote both a type and a variable here. In an array's size
  /// (`isSize`), the variable would be an integer constant. Elsewhere, as in `[x:S]`, it would be a set or a list.
  bool refusesAmbiguousName(const ast::Identifier &name, bool isSize);
  /// Returns the declaration, if the name denotes a shared variable here.
  const SharedDeclaration *findSharedVariable(llvm::StringRef name) const;
  bool isMutex(llvm::StringRef name) const;
  bool isCondVariable(llvm::StringRef name) const { return variableNamed(name) && variableNamed(name)->isCond; }
  bool isSharedChannel(llvm::StringRef name) const {
    return findSharedVariable(name) && findSharedVariable(name)->channel;
  }
  /// Reports a use of a mutex that neither locks nor unlocks it. `problem` ends the message.
  void reportMutexMisuse(llvm::StringRef name, llvm::SMRange range, llvm::StringRef problem);
  /// Applies indices and members to a value. `root` is the source text of the value, and `range` that of the result.
  ir::ExprRef applyPathSteps(ir::ExprRef whole, llvm::ArrayRef<ast::PathStep> steps, llvm::StringRef root,
                             llvm::SMRange range, llvm::ArrayRef<DataType> indexTypes = {});
  ir::ExprRef applyPathSteps(const ir::ExprRef &whole, const ast::LabelElement &label);
  /// Checks the variable, element or member that a statement stores into. `wanted` is the stored type, for the message
  /// about an unknown name.
  ir::ExprRef checkAssignmentTarget(const ast::LabelElement &label, ExpectedType wanted = {});
  /// Returns the label that an index denotes, such as `red` in `a[red]`. Returns nothing for a number or other data.
  std::optional<llvm::StringRef> labelDenotedBy(const ast::Expr &index) const;
  /// Returns true if an expression is a variable, or has an outermost operator that plain FSP lacks.
  bool isDataExpression(const ast::Expr &e) const;
  bool isDataIndex(const ast::LabelPart &part) const;

  // CheckBinders.cpp
  std::optional<IndexDomain> domainOf(const ast::IndexSpec &index);
  /// Sets `filter` to the condition on the most recently declared index: the tag test and the `if` of `[Tag x:s if c]`.
  /// It stays null if there is neither. Returns false after an error.
  bool checkFilter(const ast::IndexSpec &index, ir::ExprRef &filter);

  // CheckReferences.cpp
  /// Returns the variable that a name denotes, or into which it is a reference. May return null.
  const ir::Variable *variableNamed(llvm::StringRef name) const;
  /// Returns the place that a shared variable or a reference parameter denotes, even if it is a mutex or a condition
  /// variable.
  ir::ExprRef resolveVariable(const ast::Identifier &name);
  /// Returns true for a reference parameter. A mutex or a condition variable is passed by reference even without `&`.
  bool isReference(const ast::Formal &formal) const;
  /// Returns the symbol of a reference parameter. `argument` is null if the function is checked without a call.
  DataSymbol referenceParameterSymbol(const ast::Formal &formal, ir::ExprRef argument);
  /// Checks an argument that is passed by reference, and returns the variable, element or member that it names.
  ir::ExprRef checkReferenceArgument(const ast::Expr &argument, bool isChanged);
  /// Replaces each `l.last` in a place by `l[#l - 1]`, so that a reference keeps its element when the list changes.
  ir::ExprRef replaceLastByIndex(const ir::ExprRef &place) const;
  /// Reports an error and returns false if the name cannot be assigned here: a constant, an index, a channel, or a
  /// non-local variable within a condition.
  bool checkIsAssignable(const ast::Identifier &name);

  /// Converts a bool or a member of an `enum` to an integer. Other values are unchanged.
  ir::ExprRef promotedToInt(const ir::ExprRef &e) const;
  /// Converts an integer to the condition that it is not zero. Other values are unchanged.
  ir::ExprRef intToCondition(const ir::ExprRef &e) const;

  // CheckCalls.cpp
  /// Converts a label such as `c[x]` to an IR name, without the prefix `m` of an enclosing call `m.f()`.
  std::shared_ptr<ir::Name> resolveLabelName(const ast::LabelElement &label);
  std::shared_ptr<ir::Name> withCallPrefix(const ir::NameRef &name) const;
  ir::ExprRef checkCall(const ast::LabelElement &callee, llvm::ArrayRef<const ast::Expr *> arguments,
                        llvm::SMRange range, bool needsValue, const ast::TypeName *type = nullptr);

  UnitChecker &unit;
  Analyzer &analyzer = unit.analyzer;
  DiagnosticEngine &diagnostics = unit.diagnostics;
  CheckContext checkContext;
  std::vector<DataSymbol> symbolsInScope; ///< The names in scope, innermost last.

private:
  // CheckExpressions.cpp
  ir::ExprRef checkByKind(const ast::Expr &e, ExpectedType expected);
  bool needsExpectedType(const ast::Expr &e) const;
  std::pair<ir::ExprRef, ir::ExprRef> checkOperandPair(const ast::Expr &first, const ast::Expr &second,
                                                       ExpectedType expected, const ir::ExprRef &chooses = nullptr);
  ir::ExprRef checkNumeral(llvm::StringRef spelling, llvm::SMRange range);
  ir::ExprRef checkBraceLiteral(const ast::ListExpr &e, ExpectedType expected);
  ir::ExprRef checkItemInBraces(const ast::Expr &e, DataType wanted, const llvm::Twine &what);
  ir::ExprRef checkShortInitializer(const ast::ListExpr &e, DataType array);
  bool checkAggregateItems(DataType type, llvm::ArrayRef<const ast::Expr *> items, llvm::SMRange range,
                           std::vector<ir::ExprRef> &parts);
  ir::ExprRef checkContainerLiteral(const ast::ListExpr &e, DataType type);
  ir::ExprRef checkConversion(const ast::CallExpr &e);
  ir::ExprRef checkBinary(const ast::BinaryExpr &e, ExpectedType expected);
  ir::ExprRef checkLogicalOperator(const ast::BinaryExpr &e);
  ir::ExprRef checkMembership(const ast::BinaryExpr &e);
  ir::ExprRef checkInLiteralSet(const ast::BinaryExpr &e);
  ir::ExprRef checkConditionalExpr(const ast::ConditionalExpr &e, ExpectedType expected);

  // CheckBraces.cpp
  ExpectedType declaredTypeOf(const ast::Expr &written, const ir::Expr &value) const;
  bool refusesBracesBetweenTypes(const ast::Expr &operand, const ast::Expr &neighbor, const ir::Expr &value);

  // CheckNames.cpp
  /// Like findSymbol(), but returns null if a component's variable is shadowed by the index of a local process, as in
  /// `P[i:0..3]`.
  const DataSymbol *findValueSymbol(llvm::StringRef name) const;
  ir::ExprRef checkNameExpr(const ast::NameExpr &e, ExpectedType expected);
  ir::ExprRef checkEnumMember(llvm::StringRef name, llvm::SMRange range, ExpectedType expected);
  ir::ExprRef checkPartExpr(const ast::PartExpr &e);
  ir::ExprRef checkPathExpr(const ast::PathExpr &e);
  ir::ExprRef readShared(const ast::Identifier &name);
  ir::ExprRef checkArrayIndex(const ast::Expr &e, DataType array, llvm::StringRef root, ExpectedType declared);
  void reportInvalidAssignTarget(const ast::LabelElement &label, ExpectedType wanted);

  // CheckBinders.cpp
  struct QuantifierState;
  ir::ExprRef checkQuantifier(const ast::QuantifierExpr &e, ExpectedType expected);
  ir::ExprRef bindQuantifierIndices(QuantifierState &whole, llvm::ArrayRef<ast::IndexSpec> indices);
  ir::ExprRef checkFilterAndBindRest(QuantifierState &whole, llvm::ArrayRef<ast::IndexSpec> indices);
  ir::ExprRef checkEmptyQuantifier(QuantifierState &whole, llvm::ArrayRef<ast::IndexSpec> indices);
  ir::ExprRef checkQuantifierBody(QuantifierState &whole);
  ir::ExprRef convertMinMaxOperand(QuantifierState &whole, ir::ExprRef value);
  ir::ExprRef singletonSetOf(const QuantifierState &whole, ir::ExprRef value, ExpectedType wanted);
  ir::ExprRef checkFirstQuantifier(const QuantifierState &whole);
  ir::ExprRef withElseValue(const QuantifierState &whole, const ir::ExprRef &exists, const ir::ExprRef &value);
  ir::ExprRef expandQuantifierIndex(QuantifierState &whole, llvm::ArrayRef<ast::IndexSpec> indices, IndexDomain values);
  ir::ExprRef checkListedValues(const ast::ListExpr &e);
  std::optional<IndexDomain> checkSubsetsOrPermutations(const ast::CallExpr &e);
  bool indexOccursInNames(const ast::QuantifierExpr &e, llvm::StringRef variable) const;

  // CheckCalls.cpp
  ir::ExprRef checkCall(const ast::CallExpr &e);
  ir::ExprRef checkOldCall(const ast::CallExpr &e);
  ir::ExprRef checkHoldsCall(const ast::CallExpr &e);
  ir::ExprRef checkFunctionCall(const ast::FunctionStatement &function, const ast::LabelElement &callee,
                                llvm::ArrayRef<const ast::Expr *> arguments, llvm::SMRange range);
  ir::ExprRef checkOperationCall(const ast::LabelElement &callee, llvm::ArrayRef<const ast::Expr *> arguments,
                                 llvm::SMRange range);

  bool expandConstantLabel(const ast::LabelElement &label, std::vector<LabelId> &labels);

  // CheckContainers.cpp
  ir::ExprRef checkContainerExpr(const ast::ContainerExpr &e, ExpectedType expected);
  ir::ExprRef applyBinary(const ast::BinaryExpr &e, const ir::ExprRef &a, const ir::ExprRef &b) const;
  ir::ExprRef checkListSlice(const ast::ContainerExpr &e);
  std::optional<uint32_t> resolveUnionTag(DataType type, const ast::Identifier &tag) const;
  ir::ExprRef buildTagTest(const ir::ExprRef &value, const ast::Identifier &tag) const;
  ir::ExprRef buildMembershipTest(const ir::ExprRef &value, const ir::ExprRef &container) const;
  ir::ExprRef checkTaggedValue(const ast::Identifier &tag, llvm::ArrayRef<const ast::Expr *> items, llvm::SMRange range,
                               ExpectedType expected);
  ir::ExprRef checkListAccess(const ir::ExprRef &list, const ast::PathStep &step);
  ir::ExprRef checkUnionMemberAccess(const ir::ExprRef &whole, const ast::PathStep &step);
  bool isBuiltinCall(const ast::Expr &e, llvm::StringRef name) const;
  ir::ExprRef checkMinOrMax(const ast::CallExpr &e);
  std::optional<ir::ExprRef> resolveBuiltinValue(const ast::NameExpr &e, ExpectedType expected);

  /// While refusesAmbiguousBraces() runs, each `{}` records the text of its value here.
  std::map<const ast::Expr *, std::string> *valueTextOfEmptyBraces = nullptr;
  size_t firstSymbolOfScope = 0;
  size_t paddedInitializerCount = 0; ///< The number of array initializers so far that omit their last elements.
  size_t expandedInstanceCount =
      0; ///< How many instances have been made so far by expanding indices within the current outermost quantifier.
};

inline ExprChecker::ExpectedType unwrapOptionType(ExprChecker::ExpectedType type) {
  return type && type->isOption() ? type->element() : type;
}

inline const ast::Expr &withinParentheses(const ast::Expr &e) {
  const auto *paren = llvm::dyn_cast<ast::ParenExpr>(&e);
  return paren ? withinParentheses(*paren->inner) : e;
}

/// Returns true if a part of a label is one value in brackets.
inline bool isSingleIndex(const ast::LabelPart &part) {
  return part.kind == ast::LabelPart::Kind::Index && part.index.kind == ast::IndexSpec::Kind::Expression &&
         !part.index.variable;
}

/// Returns true if an index ranges over a named range or a set of labels.
bool hasNamedDomain(const ast::IndexSpec &index);

/// The syntax of a call.
struct CallSyntax {
  const ast::LabelElement &callee;
  llvm::ArrayRef<const ast::Expr *> arguments;
  llvm::SMRange range;
  const ast::TypeName *type; ///< The type that is passed to `any`, as in ast::CallExpr::type.
  bool needsValue;
};

/// Checks a call of a built-in function or method. Returns nothing if the callee is not built in (CheckBuiltins.cpp).
std::optional<ir::ExprRef> checkBuiltin(const CallSyntax &call, ExprChecker &values);

/// Expands a call of the `def` with this body.
ir::ExprRef expandMacro(const Expression &body, llvm::ArrayRef<ir::ExprRef> arguments, DiagnosticEngine &diagnostics);

/// If `written` is a literal in braces whose numbers may be outside the element range, returns it as a set or list of
/// `int`. Otherwise returns null.
ir::ExprRef bracesWidenedToInt(const ast::Expr &written, const ir::ExprRef &value, const Analyzer &analyzer);

/// Converts a set to the set type `flags`, which has one flag per possible member, and drops the members that are
/// outside that type.
ir::ExprRef membersThatFitFlagSet(const ir::ExprRef &set, DataType flags);

/// Returns true if constants force a condition to have this outcome, even though it may read variables.
bool alwaysEvaluatesTo(bool outcome, const ir::ExprRef &condition);

inline llvm::StringRef writtenText(llvm::SMRange range) {
  return {range.Start.getPointer(), static_cast<size_t>(range.End.getPointer() - range.Start.getPointer())};
}

} // namespace tenon

#endif // TENON_LIB_FRONT_SEMA_EXPRCHECKER_H
