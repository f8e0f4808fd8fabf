//===- ExprChecker.h - The names and types of expressions -----------------===//

#ifndef TENON_LIB_FRONT_SEMA_EXPRCHECKER_H
#define TENON_LIB_FRONT_SEMA_EXPRCHECKER_H

#include "OperatorChecker.h"
#include "UnitChecker.h"

#include <map>

namespace tenon {

/// The values of an index: those of a domain of the IR, or else those that a set of labels lists.
struct IndexDomain {
  ir::ExprRef domain;
  std::vector<DataSymbol> listed = {};
  ir::Values::Form form = ir::Values::Form::Members;
};

/// Checks the expressions of one body, and has the names that this declares.
class ExprChecker {
public:
  using Expected = std::optional<DataType>;

  /// A scope, at whose end the names and the situation are again as they were.
  class Region {
  public:
    explicit Region(ExprChecker &owner)
        : owner(owner), situation(owner.situation), outerStart(std::exchange(owner.regionStart, owner.symbols.size())) {
    }
    ~Region() {
      owner.symbols.resize(std::exchange(owner.regionStart, outerStart));
      owner.situation = situation;
    }
    Region(const Region &) = delete;
    Region &operator=(const Region &) = delete;

  private:
    ExprChecker &owner;
    Situation situation;
    size_t outerStart;
  };

  ExprChecker(UnitChecker &unit, Situation situation) : unit(unit), situation(std::move(situation)) {}

  // CheckExpressions.cpp
  /// Members of sets and lists in braces may have no type by themselves, and take the one that is `expected`.
  ir::ExprRef check(const ast::Expr &e, Expected expected = {});
  /// `what` names the place in a message: "the condition of 'while'", or "variable 'x'".
  ir::ExprRef condition(const ast::Expr &e, const llvm::Twine &what);
  ir::ExprRef checkAs(const ast::Expr &e, DataType wanted, const llvm::Twine &what);
  /// As checkAs(), but one value can stand for all elements of an array.
  ir::ExprRef initializer(const ast::Expr &e, DataType wanted, llvm::StringRef name);
  /// The constant of an initializer, if it fits. `otherwise` tells what to do with one that is not constant.
  ir::ConstantRef initialValue(const ir::ExprRef &value, DataType type, const ast::Declarator &item,
                               const llvm::Twine &otherwise);
  std::optional<llvm::DynamicAPInt> constant(const ast::Expr &e, const llvm::Twine &what);
  /// A constant that a range does not have is legal, and hardly meant.
  void warnOutside(const ir::ExprRef &value, DataType type);
  OperatorChecker operators() const;
  /// Checks code that has no effect on the model, and so must not make it invalid. Its mistakes become remarks.
  void checkUnused(llvm::function_ref<void()> run);
  /// Checks code on trial, and returns what that would have reported.
  std::vector<Diagnostic> attempt(llvm::function_ref<void()> run);

  // CheckBraces.cpp
  /// The type that an operand is expected to have. `value` is that of its `neighbor`, and `outer` is what is expected
  /// of both. If that does not settle what a `{}` in the operand is, this reports an error.
  Expected typeBeside(const ast::Expr &operand, const ast::Expr &neighbor, const ir::ExprRef &value,
                      Expected outer = {});
  /// Reports a `{}` in an expression whose value depends on which of two types is expected.
  bool refusesEmpty(const ast::Expr &e, Expected one, Expected other);

  // CheckNames.cpp
  /// Returns false after an error.
  bool declare(const DataSymbol &symbol);
  bool checkNewName(const ast::Identifier &name, const DataSymbol *earlier);
  const DataSymbol *find(llvm::StringRef name) const;
  /// Reports the name of a `typedef` if a variable of that name could be meant as well. That is a constant where the
  /// name `isSize` of an array, and a set or a list elsewhere.
  bool refusesNamesake(const ast::Identifier &name, bool isSize);
  /// The declaration, if the name means a shared variable here.
  const SharedDeclaration *findShared(llvm::StringRef name) const;
  bool isMutex(llvm::StringRef name) const;
  bool isCond(llvm::StringRef name) const { return variableNamed(name) && variableNamed(name)->isCond; }
  bool isQueue(llvm::StringRef name) const { return findShared(name) && findShared(name)->channel; }
  /// Reports a use of a mutex that neither takes nor releases it.
  void refuseMutex(llvm::StringRef name, llvm::SMRange range, llvm::StringRef problem);
  /// Goes from a value to its part. `root` is how the whole is written, and `range` is that of the result.
  ir::ExprRef follow(ir::ExprRef whole, llvm::ArrayRef<ast::PathStep> steps, llvm::StringRef root, llvm::SMRange range,
                     llvm::ArrayRef<DataType> indexTypes = {});
  ir::ExprRef follow(const ir::ExprRef &whole, const ast::LabelElement &label);
  /// What a statement changes. It is meant for values of the type `wanted`.
  ir::ExprRef place(const ast::LabelElement &label, Expected wanted = {});
  /// The label that an index stands for, if it is no number.
  std::optional<llvm::StringRef> labelOf(const ast::Expr &index) const;
  /// Whether the outermost part of an expression is a variable, or what only data has.
  bool isData(const ast::Expr &e) const;
  bool isDataIndex(const ast::LabelPart &part) const;

  // CheckBinders.cpp
  std::optional<IndexDomain> domainOf(const ast::IndexSpec &index);
  /// The tag and the filter of the index that was declared last, or null. Returns false after an error.
  bool checkFilter(const ast::IndexSpec &index, ir::ExprRef &filter);

  // CheckReferences.cpp
  /// The variable that a name means, or of which it is a reference to a part. It may be null.
  const ir::Variable *variableNamed(llvm::StringRef name) const;
  /// What a name means, even if that is a mutex or a condition variable.
  ir::ExprRef wholeNamed(const ast::Identifier &name);
  /// A mutex and a condition variable are passed by reference even without `&`.
  bool isReference(const ast::Formal &formal) const;
  /// The symbol of such a parameter. Without a call, `argument` is null.
  DataSymbol referenceFor(const ast::Formal &formal, ir::ExprRef argument);
  /// The place that an argument by reference names.
  ir::ExprRef lend(const ast::Expr &argument, bool isChanged);
  /// The same place with the position of each `last` as an index, so that it stays where it is when its list changes.
  ir::ExprRef withLastAsIndex(const ir::ExprRef &place) const;
  /// Reports a change of something that is no variable, or that a condition must leave alone.
  bool allowsChange(const ast::Identifier &name);

  /// A bool and a member of an `enum` as an integer. Other values stay as they are.
  ir::ExprRef promoted(const ir::ExprRef &e) const;
  /// An integer as the condition that it is not zero. Other values stay as they are.
  ir::ExprRef asTruth(const ir::ExprRef &e) const;

  // CheckCalls.cpp
  /// The name that these parts spell, without the prefix of the call around it.
  std::shared_ptr<ir::Name> nameOf(const ast::LabelElement &label);
  std::shared_ptr<ir::Name> withPrefix(const ir::NameRef &name) const;
  ir::ExprRef call(const ast::LabelElement &callee, llvm::ArrayRef<const ast::Expr *> arguments, llvm::SMRange range,
                   bool needsValue, const ast::TypeName *type = nullptr);

  UnitChecker &unit;
  Analyzer &analyzer = unit.analyzer;
  DiagnosticEngine &diagnostics = unit.diagnostics;
  Situation situation;
  std::vector<DataSymbol> symbols; ///< The innermost is last.

private:
  // CheckExpressions.cpp
  ir::ExprRef checkByKind(const ast::Expr &e, Expected expected);
  bool lacksType(const ast::Expr &e) const;
  std::pair<ir::ExprRef, ir::ExprRef> checkBoth(const ast::Expr &first, const ast::Expr &second, Expected expected,
                                                const ir::ExprRef &chooses = nullptr);
  ir::ExprRef numeral(llvm::StringRef spelling, llvm::SMRange range);
  ir::ExprRef list(const ast::ListExpr &e, Expected expected);
  ir::ExprRef partInBraces(const ast::Expr &e, DataType wanted, const llvm::Twine &what);
  ir::ExprRef shortList(const ast::ListExpr &e, DataType array);
  bool checkParts(DataType type, llvm::ArrayRef<const ast::Expr *> items, llvm::SMRange range,
                  std::vector<ir::ExprRef> &parts);
  ir::ExprRef setOf(const ast::ListExpr &e, DataType type);
  ir::ExprRef conversion(const ast::CallExpr &e);
  ir::ExprRef binary(const ast::BinaryExpr &e, Expected expected);
  ir::ExprRef junction(const ast::BinaryExpr &e);
  ir::ExprRef membership(const ast::BinaryExpr &e);
  ir::ExprRef isListed(const ast::BinaryExpr &e);
  ir::ExprRef choice(const ast::ConditionalExpr &e, Expected expected);

  // CheckBraces.cpp
  Expected declaredTypeOf(const ast::Expr &written, const ir::Expr &value) const;
  bool refusesEmptyBeside(const ast::Expr &operand, const ast::Expr &neighbor, const ir::Expr &value);

  // CheckNames.cpp
  /// As find(), but an index of the automaton form hides a variable of the component.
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
  ir::ExprRef bindBehindFilter(Quantified &whole, llvm::ArrayRef<ast::IndexSpec> indices);
  ir::ExprRef withoutValues(Quantified &whole, llvm::ArrayRef<ast::IndexSpec> indices);
  ir::ExprRef operandOf(Quantified &whole);
  ir::ExprRef operandOfExtreme(Quantified &whole, ir::ExprRef value);
  ir::ExprRef singleMember(const Quantified &whole, ir::ExprRef value, Expected wanted);
  ir::ExprRef first(const Quantified &whole);
  ir::ExprRef orElse(const Quantified &whole, const ir::ExprRef &exists, const ir::ExprRef &value);
  ir::ExprRef instantiate(Quantified &whole, llvm::ArrayRef<ast::IndexSpec> indices, IndexDomain values);
  ir::ExprRef listedValues(const ast::ListExpr &e);
  std::optional<IndexDomain> arrangements(const ast::CallExpr &e);
  bool takesPartInNames(const ast::QuantifierExpr &e, llvm::StringRef variable) const;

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
  ir::ExprRef onOperands(const ast::BinaryExpr &e, const ir::ExprRef &a, const ir::ExprRef &b) const;
  ir::ExprRef slice(const ast::ContainerExpr &e);
  std::optional<uint32_t> tagOf(DataType type, const ast::Identifier &tag) const;
  ir::ExprRef hasTag(const ir::ExprRef &value, const ast::Identifier &tag) const;
  ir::ExprRef isMember(const ir::ExprRef &value, const ir::ExprRef &container) const;
  ir::ExprRef taggedValue(const ast::Identifier &tag, llvm::ArrayRef<const ast::Expr *> items, llvm::SMRange range,
                          Expected expected);
  ir::ExprRef partOfList(const ir::ExprRef &list, const ast::PathStep &step);
  ir::ExprRef memberOfUnion(const ir::ExprRef &whole, const ast::PathStep &step);
  bool isBuiltinCall(const ast::Expr &e, llvm::StringRef name) const;
  ir::ExprRef extremeOfTwo(const ast::CallExpr &e);
  std::optional<ir::ExprRef> builtinValue(const ast::NameExpr &e, Expected expected);

  /// While refusesEmpty() is at work, each `{}` leaves the text of its value here.
  std::map<const ast::Expr *, std::string> *emptyValues = nullptr;
  size_t regionStart = 0;
  size_t shortLists = 0; ///< How many it has checked so far.
  size_t instances = 0;  ///< Of the outermost quantifier at work, as far as they are checked one by one.
};

inline ExprChecker::Expected unlessOption(ExprChecker::Expected type) {
  return type && type->isOption() ? type->element() : type;
}

inline const ast::Expr &withinParentheses(const ast::Expr &e) {
  const auto *paren = llvm::dyn_cast<ast::ParenExpr>(&e);
  return paren ? withinParentheses(*paren->inner) : e;
}

/// Whether a part of a label is one value in brackets.
inline bool isSingleIndex(const ast::LabelPart &part) {
  return part.kind == ast::LabelPart::Kind::Index && part.index.kind == ast::IndexSpec::Kind::Expression &&
         !part.index.variable;
}

/// Whether the values of an index are those of a named range or a set of labels.
bool hasNamedDomain(const ast::IndexSpec &index);

/// A call as it is written.
struct WrittenCall {
  const ast::LabelElement &callee;
  llvm::ArrayRef<const ast::Expr *> arguments;
  llvm::SMRange range;
  const ast::TypeName *type; ///< As in ast::CallExpr.
  bool needsValue;
};

/// Checks the call if it is built in (CheckBuiltins.cpp).
std::optional<ir::ExprRef> checkBuiltin(const WrittenCall &call, ExprChecker &values);

/// A call of the `def` with this body.
ir::ExprRef expandMacro(const Expression &body, llvm::ArrayRef<ir::ExprRef> arguments, DiagnosticEngine &diagnostics);

/// Braces whose numbers may lie outside of their range, as a set or list of any integers. It is null for other values.
ir::ExprRef withAnyIntegers(const ast::Expr &written, const ir::ExprRef &value, const Analyzer &analyzer);

/// The members of a set that fit into a type of flags, as a value of that type.
ir::ExprRef fittingMembersOf(const ir::ExprRef &set, DataType flags);

/// Whether constants keep a condition from having any other outcome, even if it reads variables.
bool alwaysGives(bool outcome, const ir::ExprRef &condition);

inline llvm::StringRef writtenText(llvm::SMRange range) {
  return {range.Start.getPointer(), static_cast<size_t>(range.End.getPointer() - range.Start.getPointer())};
}

} // namespace tenon

#endif // TENON_LIB_FRONT_SEMA_EXPRCHECKER_H
