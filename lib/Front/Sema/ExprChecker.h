//===- ExprChecker.h - The names and types of expressions -----------------===//

#ifndef TENON_LIB_FRONT_SEMA_EXPRCHECKER_H
#define TENON_LIB_FRONT_SEMA_EXPRCHECKER_H

#include "OperatorChecker.h"
#include "UnitChecker.h"

#include <map>

namespace tenon {

/// The values that the index of a quantifier, `choose` or `for` takes. They are given by the IR expression `domain`, or else listed one by one for a set of labels.
struct IndexDomain {
  ir::ExprRef domain;
  std::vector<DataSymbol> listed = {};
  ir::Values::Form form = ir::Values::Form::Members;
};

/// Type-checks the expressions in the body of one component or function, and holds the names that the body declares.
class ExprChecker {
public:
  using Expected = std::optional<DataType>;

  /// A lexical scope, whose destructor restores `symbolsInScope` and `checkContext`.
  class ScopeGuard {
  public:
    explicit ScopeGuard(ExprChecker &owner)
        : owner(owner), checkContext(owner.checkContext),
          outerStart(std::exchange(owner.scopeStart, owner.symbols.size())) {}
    ~ScopeGuard() {
      owner.symbols.resize(std::exchange(owner.scopeStart, outerStart));
      owner.checkContext = checkContext;
    }
    ScopeGuard(const ScopeGuard &) = delete;
    ScopeGuard &operator=(const ScopeGuard &) = delete;

  private:
    ExprChecker &owner;
    CheckContext checkContext;
    size_t outerStart;
  };

  ExprChecker(UnitChecker &unit, CheckContext checkContext) : unit(unit), checkContext(std::move(checkContext)) {}

  // CheckExpressions.cpp
  /// Checks an expression. Set members and braces may have no type of their own, and then take the `expected` one.
  ir::ExprRef check(const ast::Expr &e, Expected expected = {});
  /// Checks a condition. `what` names the place in messages: "the condition of 'while'", or "variable 'x'".
  ir::ExprRef condition(const ast::Expr &e, const llvm::Twine &what);
  ir::ExprRef checkAs(const ast::Expr &e, DataType wanted, const llvm::Twine &what);
  /// Checks a variable's initializer against the type `wanted`. A single value may initialize all elements of an array.
  ir::ExprRef initializer(const ast::Expr &e, DataType wanted, llvm::StringRef name);
  /// Returns the value of an initializer if it is constant and within the type's range. Otherwise reports an error and returns null. `otherwise` is the note for a non-constant initializer.
  ir::ConstantRef initialValue(const ir::ExprRef &value, DataType type, const ast::Declarator &item,
                               const llvm::Twine &otherwise);
  std::optional<llvm::DynamicAPInt> constant(const ast::Expr &e, const llvm::Twine &what);
  /// Warns about a constant outside a range, which is legal but probably unintended.
  void warnOutside(const ir::ExprRef &value, DataType type);
  OperatorChecker operators() const;
  /// Checks code that has no effect on the model, and so must not make it invalid. Its errors become remarks.
  void checkUnused(llvm::function_ref<void()> run);
  /// Checks code tentatively, and returns the diagnostics instead of reporting them.
  std::vector<Diagnostic> attempt(llvm::function_ref<void()> run);

  // CheckBraces.cpp
  /// Returns the type to expect of one operand of a binary operator or `?:`, given the checked `value` of the other operand (`neighbor`) and the `outer` type expected of both. Reports an error if that leaves a `{}` in the operand ambiguous.
  Expected typeFromNeighbor(const ast::Expr &operand, const ast::Expr &neighbor, const ir::ExprRef &value,
                            Expected outer = {});
  /// Reports an error and returns true if a `{}` in the expression has different values under the two expected types.
  bool refusesAmbiguousBraces(const ast::Expr &e, Expected one, Expected other);

  // CheckNames.cpp
  /// Declares a name in the current scope. Returns false after an error.
  bool declare(const DataSymbol &symbol);
  bool checkNewName(const ast::Identifier &name, const DataSymbol *earlier);
  const DataSymbol *find(llvm::StringRef name) const;
  /// Reports an error and returns true if a name could denote both a type and a variable here. In an array's size (`isSize`), the variable would be an integer constant. Elsewhere, as in `[x:S]`, it would be a set or a list.
  bool refusesAmbiguousName(const ast::Identifier &name, bool isSize);
  /// Returns the declaration, if the name denotes a shared variable here.
  const SharedDeclaration *findShared(llvm::StringRef name) const;
  bool isMutex(llvm::StringRef name) const;
  bool isCond(llvm::StringRef name) const { return variableNamed(name) && variableNamed(name)->isCond; }
  bool isQueue(llvm::StringRef name) const { return findShared(name) && findShared(name)->channel; }
  /// Reports a use of a mutex that neither locks nor unlocks it. `problem` ends the message.
  void refuseMutex(llvm::StringRef name, llvm::SMRange range, llvm::StringRef problem);
  /// Applies indices and members to a value. `root` is the source text of the value, and `range` that of the result.
  ir::ExprRef follow(ir::ExprRef whole, llvm::ArrayRef<ast::PathStep> steps, llvm::StringRef root, llvm::SMRange range,
                     llvm::ArrayRef<DataType> indexTypes = {});
  ir::ExprRef follow(const ir::ExprRef &whole, const ast::LabelElement &label);
  /// Checks the variable, element or member that a statement stores into. `wanted` is the stored type, for the message about an unknown name.
  ir::ExprRef place(const ast::LabelElement &label, Expected wanted = {});
  /// Returns the label that an index denotes, such as `red` in `a[red]`. Returns nothing for a number or other data.
  std::optional<llvm::StringRef> labelOf(const ast::Expr &index) const;
  /// Returns true if an expression is a variable, or has an outermost operator that plain FSP lacks.
  bool isData(const ast::Expr &e) const;
  bool isDataIndex(const ast::LabelPart &part) const;

  // CheckBinders.cpp
  std::optional<IndexDomain> domainOf(const ast::IndexSpec &index);
  /// Sets `filter` to the condition on the most recently declared index: the tag test and the `if` of `[Tag x:s if c]`. It stays null if there is neither. Returns false after an error.
  bool checkFilter(const ast::IndexSpec &index, ir::ExprRef &filter);

  // CheckReferences.cpp
  /// Returns the variable that a name denotes, or into which it is a reference. May return null.
  const ir::Variable *variableNamed(llvm::StringRef name) const;
  /// Returns the place that a shared variable or a reference parameter denotes, even if it is a mutex or a condition variable.
  ir::ExprRef resolveVariable(const ast::Identifier &name);
  /// Returns true for a reference parameter. A mutex or a condition variable is passed by reference even without `&`.
  bool isReference(const ast::Formal &formal) const;
  /// Returns the symbol of a reference parameter. `argument` is null if the function is checked without a call.
  DataSymbol referenceFor(const ast::Formal &formal, ir::ExprRef argument);
  /// Checks an argument that is passed by reference, and returns the variable, element or member that it names.
  ir::ExprRef referenceArgument(const ast::Expr &argument, bool isChanged);
  /// Replaces each `l.last` in a place by `l[#l - 1]`, so that a reference keeps its element when the list changes.
  ir::ExprRef withLastAsIndex(const ir::ExprRef &place) const;
  /// Reports an error and returns false if the name cannot be assigned here: a constant, an index, a channel, or a non-local variable within a condition.
  bool allowsChange(const ast::Identifier &name);

  /// Converts a bool or a member of an `enum` to an integer. Other values are unchanged.
  ir::ExprRef promotedToInt(const ir::ExprRef &e) const;
  /// Converts an integer to the condition that it is not zero. Other values are unchanged.
  ir::ExprRef asCondition(const ir::ExprRef &e) const;

  // CheckCalls.cpp
  /// Converts a label such as `c[x]` to an IR name, without the prefix `m` of an enclosing call `m.f()`.
  std::shared_ptr<ir::Name> nameOf(const ast::LabelElement &label);
  std::shared_ptr<ir::Name> withPrefix(const ir::NameRef &name) const;
  ir::ExprRef call(const ast::LabelElement &callee, llvm::ArrayRef<const ast::Expr *> arguments, llvm::SMRange range,
                   bool needsValue, const ast::TypeName *type = nullptr);

  UnitChecker &unit;
  Analyzer &analyzer = unit.analyzer;
  DiagnosticEngine &diagnostics = unit.diagnostics;
  CheckContext checkContext;
  std::vector<DataSymbol> symbols; ///< The names in scope, innermost last.

private:
  // CheckExpressions.cpp
  ir::ExprRef checkByKind(const ast::Expr &e, Expected expected);
  bool needsExpectedType(const ast::Expr &e) const;
  std::pair<ir::ExprRef, ir::ExprRef> checkOperandPair(const ast::Expr &first, const ast::Expr &second,
                                                       Expected expected, const ir::ExprRef &chooses = nullptr);
  ir::ExprRef checkNumeral(llvm::StringRef spelling, llvm::SMRange range);
  ir::ExprRef list(const ast::ListExpr &e, Expected expected);
  ir::ExprRef checkItemInBraces(const ast::Expr &e, DataType wanted, const llvm::Twine &what);
  ir::ExprRef checkShortInitializer(const ast::ListExpr &e, DataType array);
  bool checkParts(DataType type, llvm::ArrayRef<const ast::Expr *> items, llvm::SMRange range,
                  std::vector<ir::ExprRef> &parts);
  ir::ExprRef setOf(const ast::ListExpr &e, DataType type);
  ir::ExprRef checkConversion(const ast::CallExpr &e);
  ir::ExprRef binary(const ast::BinaryExpr &e, Expected expected);
  ir::ExprRef checkLogicalOperator(const ast::BinaryExpr &e);
  ir::ExprRef checkMembership(const ast::BinaryExpr &e);
  ir::ExprRef checkInLiteralSet(const ast::BinaryExpr &e);
  ir::ExprRef choice(const ast::ConditionalExpr &e, Expected expected);

  // CheckBraces.cpp
  Expected declaredTypeOf(const ast::Expr &written, const ir::Expr &value) const;
  bool refusesAmbiguousEmpty(const ast::Expr &operand, const ast::Expr &neighbor, const ir::Expr &value);

  // CheckNames.cpp
  /// Like findSymbol(), but returns null if a component's variable is shadowed by the index of a local process, as in `P[i:0..3]`.
  const DataSymbol *findValue(llvm::StringRef name) const;
  ir::ExprRef named(const ast::NameExpr &e, Expected expected);
  ir::ExprRef member(llvm::StringRef name, llvm::SMRange range, Expected expected);
  ir::ExprRef part(const ast::PartExpr &e);
  ir::ExprRef path(const ast::PathExpr &e);
  ir::ExprRef readShared(const ast::Identifier &name);
  ir::ExprRef index(const ast::Expr &e, DataType array, llvm::StringRef root, Expected declared);
  void reportNoPlace(const ast::LabelElement &label, Expected wanted);

  // CheckBinders.cpp
  struct Quantified;
  ir::ExprRef quantifier(const ast::QuantifierExpr &e, Expected expected);
  ir::ExprRef bind(Quantified &whole, llvm::ArrayRef<ast::IndexSpec> indices);
  ir::ExprRef bindAfterFilter(Quantified &whole, llvm::ArrayRef<ast::IndexSpec> indices);
  ir::ExprRef checkEmptyQuantifier(Quantified &whole, llvm::ArrayRef<ast::IndexSpec> indices);
  ir::ExprRef operandOf(Quantified &whole);
  ir::ExprRef minMaxOperand(Quantified &whole, ir::ExprRef value);
  ir::ExprRef singletonSetOf(const Quantified &whole, ir::ExprRef value, Expected wanted);
  ir::ExprRef first(const Quantified &whole);
  ir::ExprRef withElseValue(const Quantified &whole, const ir::ExprRef &exists, const ir::ExprRef &value);
  ir::ExprRef instantiate(Quantified &whole, llvm::ArrayRef<ast::IndexSpec> indices, IndexDomain values);
  ir::ExprRef checkListedValues(const ast::ListExpr &e);
  std::optional<IndexDomain> subsetsOrPermutations(const ast::CallExpr &e);
  bool indexOccursInNames(const ast::QuantifierExpr &e, llvm::StringRef variable) const;

  // CheckCalls.cpp
  ir::ExprRef call(const ast::CallExpr &e);
  ir::ExprRef old(const ast::CallExpr &e);
  ir::ExprRef holds(const ast::CallExpr &e);
  ir::ExprRef callFunction(const ast::FunctionStatement &function, const ast::LabelElement &callee,
                           llvm::ArrayRef<const ast::Expr *> arguments, llvm::SMRange range);
  ir::ExprRef callOperation(const ast::LabelElement &callee, llvm::ArrayRef<const ast::Expr *> arguments,
                            llvm::SMRange range);

  bool expandFixed(const ast::LabelElement &label, std::vector<LabelId> &labels);

  // CheckContainers.cpp
  ir::ExprRef container(const ast::ContainerExpr &e, Expected expected);
  ir::ExprRef applyBinary(const ast::BinaryExpr &e, const ir::ExprRef &a, const ir::ExprRef &b) const;
  ir::ExprRef slice(const ast::ContainerExpr &e);
  std::optional<uint32_t> tagOf(DataType type, const ast::Identifier &tag) const;
  ir::ExprRef hasTag(const ir::ExprRef &value, const ast::Identifier &tag) const;
  ir::ExprRef isMember(const ir::ExprRef &value, const ir::ExprRef &container) const;
  ir::ExprRef checkTaggedValue(const ast::Identifier &tag, llvm::ArrayRef<const ast::Expr *> items, llvm::SMRange range,
                               Expected expected);
  ir::ExprRef partOfList(const ir::ExprRef &list, const ast::PathStep &step);
  ir::ExprRef memberOfUnion(const ir::ExprRef &whole, const ast::PathStep &step);
  bool isBuiltinCall(const ast::Expr &e, llvm::StringRef name) const;
  ir::ExprRef checkMinOrMax(const ast::CallExpr &e);
  std::optional<ir::ExprRef> resolveBuiltinValue(const ast::NameExpr &e, Expected expected);

  /// While refusesAmbiguousBraces() runs, each `{}` records the text of its value here.
  std::map<const ast::Expr *, std::string> *emptyValues = nullptr;
  size_t scopeStart = 0;
  size_t paddedArrays = 0; ///< The number of array initializers so far that omit their last elements.
  size_t instances = 0; ///< How many instances have been made so far by expanding indices within the current outermost quantifier.
};

inline ExprChecker::Expected unwrapOptionType(ExprChecker::Expected type) {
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

/// If `written` is a literal in braces whose numbers may be outside the element range, returns it as a set or list of `int`. Otherwise returns null.
ir::ExprRef widenedToInt(const ast::Expr &written, const ir::ExprRef &value, const Analyzer &analyzer);

/// Converts a set to the set type `flags`, which has one flag per possible member, and drops the members that are outside that type.
ir::ExprRef fittingMembersOf(const ir::ExprRef &set, DataType flags);

/// Returns true if constants force a condition to have this outcome, even though it may read variables.
bool alwaysEvaluatesTo(bool outcome, const ir::ExprRef &condition);

inline llvm::StringRef writtenText(llvm::SMRange range) {
  return {range.Start.getPointer(), static_cast<size_t>(range.End.getPointer() - range.Start.getPointer())};
}

} // namespace tenon

#endif // TENON_LIB_FRONT_SEMA_EXPRCHECKER_H
