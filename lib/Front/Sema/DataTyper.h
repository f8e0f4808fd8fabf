//===- DataTyper.h - Expressions over data: AST to typed trees ------------===//

#ifndef TENON_LIB_FRONT_SEMA_DATATYPER_H
#define TENON_LIB_FRONT_SEMA_DATATYPER_H

#include "tenon/Front/Syntax/AstComponent.h"
#include "tenon/Support/Diagnostics.h"

#include "tenon/Front/Sema/ComponentModel.h"
#include <optional>

#include "llvm/ADT/DenseMap.h"

namespace tenon {

class DataTyper;
struct Expression;

/// A value that the variable of a quantifier takes: a constant, a label, or both for the member of an enumeration.
struct IndexValue {
  DataExprRef constant;
  llvm::StringRef label = {};
  DataExprRef isMember = {}; ///< Over a `set<T>`, the value counts only where this holds.
};
/// What a quantifier ranges over: the numbers from `low` to `high`, or else what is `listed`.
struct IndexDomain {
  llvm::DynamicAPInt low = llvm::DynamicAPInt(0), high = llvm::DynamicAPInt(-1);
  std::vector<IndexValue> listed = {};
};

/// What the names of an expression mean where it stands. A function that answers null has reported why.
class DataNames {
public:
  virtual ~DataNames() = default;
  virtual DataExprRef name(const ast::Identifier &name) = 0;
  /// The member of a set that a name would mean: the label that is its value, or itself if it names nothing.
  virtual std::optional<llvm::StringRef> member(llvm::StringRef) { return std::nullopt; }
  /// Whether a name means a shared variable wherever it does not mean a member.
  virtual bool isShared(llvm::StringRef) const { return false; }
  /// The value of `#S` for a named set.
  virtual DataExprRef sizeOf(const ast::SetSizeExpr &size) = 0;
  /// A name with steps behind it.
  virtual DataExprRef path(const ast::PathExpr &path, DataTyper &typer) = 0;
  virtual DataExprRef call(const ast::CallExpr &call, DataTyper &typer) = 0;
  /// The values of a named range or of a set.
  virtual std::optional<IndexDomain> domain(const ast::IndexSpec &index) = 0;
  /// Types an operand that is evaluated only where `condition` has the value `when`. If that takes steps, `condition`
  /// becomes the value that it had before them.
  virtual DataExprRef onlyIf(DataExprRef &, bool, llvm::function_ref<DataExprRef()> operand) { return operand(); }
  /// Hears of a division, which has to happen, and perhaps to fail, before the steps that follow it.
  virtual void computed(const DataExprRef &) {}
  /// Types an expression that is not evaluated.
  virtual DataExprRef withoutSteps(llvm::function_ref<DataExprRef()> expression) { return expression(); }
  /// The declared type of a variable: a range bounds it.
  virtual const DataType &declaredType(const VariableRef &variable) const = 0;
};

/// Types expressions, folds constants and refuses what the solvers cannot decide. All functions answer null after an
/// error, which they have reported; null arguments were reported by who made them.
class DataTyper {
public:
  DataTyper(DataNames &names, DiagnosticEngine &diagnostics) : names(names), diagnostics(diagnostics) {}

  /// With the type that it has by itself; a number without a point is an int. Members of sets and lists in
  /// braces have none by themselves, and take the one that is `expected`.
  DataExprRef type(const ast::Expr &e, const DataType *expected = nullptr);
  /// Of type bool; `what` names the place in a message: "the condition of 'while'".
  DataExprRef condition(const ast::Expr &e, const llvm::Twine &what);
  /// Of the value type of `wanted`; `what` names what it becomes in a message: "variable 'x'".
  DataExprRef typeAs(const ast::Expr &e, const DataType &wanted, const llvm::Twine &what);
  /// `isNeeded`: the place asks for this type; otherwise it is the type that `what` has been declared with.
  DataExprRef convert(DataExprRef e, const DataType &wanted, const llvm::Twine &what, bool isNeeded = false);
  /// As typeAs(), but one value can stand for all elements of an array.
  DataExprRef initializer(const ast::Expr &e, const DataType &wanted, llvm::StringRef name);
  /// Whether the value is a constant within the type. `otherwise` tells what to do with one that is not constant.
  bool checkInitial(const DataExprRef &value, const DataType &type, const ast::Declarator &item,
                    const llvm::Twine &otherwise);
  /// An index of an array; one that is constant and outside is an error. If it has no type by itself, it takes the one
  /// that is `declared`.
  DataExprRef index(const ast::Expr &e, const DataType &array, llvm::StringRef arrayName, const DataType *declared);
  /// Goes from a place to its member or element. `name` is that of the variable. False after an error.
  bool descend(DataTarget &place, const ast::PathStep &step, llvm::StringRef name, const DataType *indexType = nullptr);
  /// The same for a whole path. A shared channel declares the types of its first indices.
  bool follow(DataTarget &place, llvm::ArrayRef<ast::PathStep> steps, llvm::StringRef name,
              llvm::ArrayRef<DataType> indexTypes = {});
  /// Constants for all values that an expression may have, if there are at most so many.
  std::optional<std::vector<DataExprRef>> valuesOf(const DataExpr &e, int64_t most) const;
  /// Whether the ranges of the variables keep an expression within a type. Only a range can be left.
  bool staysWithin(const DataExpr &e, const DataType &type) const;
  /// The least range that has the values of an int, and those of `others` if there are some. It is `int` without
  /// bounds.
  DataType rangeOf(const DataExpr &e, const std::optional<DataType> &others) const;
  /// The value of an int that has to be known during compilation.
  std::optional<llvm::DynamicAPInt> constant(const ast::Expr &e, const llvm::Twine &what);
  /// `lhs op rhs` of typed operands, as an operator of the source at `opRange`.
  DataExprRef binary(ast::BinaryOperator op, llvm::SMRange opRange, DataExprRef lhs, DataExprRef rhs);

  /// A call of the `def` with this body.
  DataExprRef macro(const ast::CallExpr &call, const Expression &body);

  // DataValues.cpp
  /// A comparison, or an operator on ints or bools that cannot fail.
  DataExprRef compute(DataOp op, const DataExprRef &a, const DataExprRef &b);
  /// A single value as a number.
  DataExprRef ordinalOf(const DataExprRef &scalar);
  /// The condition that a value fits the ranges of a type.
  DataExprRef isWithin(const DataExprRef &value, const DataType &type);
  /// Where the condition holds, a path leads to the single values from this offset on.
  struct Part {
    DataExprRef condition;
    size_t offset;
  };
  /// `type` becomes that of the parts. There are none after an error.
  std::vector<Part> partsAt(DataType &type, llvm::ArrayRef<ast::PathStep> steps, const ast::Identifier &root);
  /// A path whose root stands for a value, and not for a variable.
  DataExprRef partOf(const DataExprRef &whole, const ast::PathExpr &path);

  // DataSets.cpp
  /// As valueAt(). But if only single flags of a set are wanted, its first one stands for it, with the type of the set.
  DataExprRef read(const DataTarget &place, uint32_t component = 0) const;
  /// The number of the flag for a value that fits the set.
  DataExprRef positionOf(const DataExprRef &member, const DataType &set);

  std::optional<IndexDomain> domainOf(const ast::IndexSpec &index);
  size_t allInstances = 0; ///< Of all quantifiers so far.
  /// The flags of all sets that have been written out as a whole, and the largest of their types.
  mutable size_t allFlags = 0;
  mutable DataType widestSet;
  /// The set that an index has last ranged over, with its members. An index is typed for each value of those around it.
  llvm::DenseMap<const ast::Expr *, std::pair<DataExprRef, IndexDomain>> lastMembers;
  void countFlags(const DataType &type) const;
  /// Calls `visit` with the variables bound to each combination of their values, until it returns false. Returns false
  /// after an error in the indices, or if the outermost quantifier has too many instances.
  bool forEachInstance(const ast::QuantifierExpr &e, llvm::ArrayRef<ast::IndexSpec> indices,
                       llvm::function_ref<bool()> visit);
  /// The variables of the quantifiers at work, the innermost last. They hide all other names.
  std::vector<std::pair<llvm::StringRef, IndexValue>> quantified;
  /// A constant index outside of its array and a constant divisor of zero are no errors, but fail when they are run.
  /// That is for constants that come from the arguments of a call, since the function may test them first, and for code
  /// that a constant condition rules out.
  bool defersFailures = false;
  const IndexValue *findQuantified(llvm::StringRef name) const;
  /// The label that an index stands for, if it is no number.
  std::optional<llvm::StringRef> labelOf(const ast::Expr &index);

  // Nodes.
  static DataExprRef constantInt(llvm::DynamicAPInt value, llvm::SMRange range);
  static DataExprRef constantBool(bool value, llvm::SMRange range);
  static DataExprRef variable(const VariableRef &variable, const DataType &declared, llvm::SMRange range);
  static DataExprRef element(const VariableRef &variable, const DataType &declared, DataExprRef index,
                             llvm::SMRange range);
  static DataExprRef make(DataOp op, const DataType &type, llvm::SMRange range, std::vector<DataExprRef> operands);
  static DataExprRef test(DataOp op, DataExprRef lhs, DataExprRef rhs);
  static DataExprRef retyped(const DataExprRef &e, const DataType &type);
  static DataExprRef placed(const DataExprRef &e, llvm::SMRange range);
  static DataExprRef negation(const DataExprRef &e);
  DataExprRef conditional(DataExprRef condition, DataExprRef whenTrue, DataExprRef whenFalse, llvm::SMRange range);

private:
  bool lacksType(const ast::Expr &e);
  std::pair<DataExprRef, DataExprRef> typeBoth(const ast::Expr &first, const ast::Expr &second,
                                               const DataType *expected, DataExprRef *chooses = nullptr);
  DataExprRef member(llvm::StringRef name, llvm::SMRange range, const DataType *expected);
  DataExprRef list(const ast::ListExpr &e, const DataType *expected);
  static bool isNumber(const DataExpr &e);
  struct Interval {
    llvm::DynamicAPInt low, high;
  };
  DataExprRef integer(const ast::IntegerExpr &e);
  DataExprRef decimal(const ast::DecimalExpr &e);
  DataExprRef unary(const ast::UnaryExpr &e);
  DataExprRef named(const ast::NameExpr &e, const DataType *expected);
  DataExprRef junction(const ast::BinaryExpr &e);
  DataExprRef choice(const ast::ConditionalExpr &e, const DataType *expected);
  DataExprRef quantifier(const ast::QuantifierExpr &e, llvm::ArrayRef<ast::IndexSpec> indices);
  /// What an aggregate has found. The value of `min` and `max` means something only where it `exists`.
  struct Tally {
    DataExprRef exists, value;
  };
  Tally combine(ast::QuantifierExpr::Word word, llvm::ArrayRef<Tally> parts);
  Tally tally(const ast::QuantifierExpr &e, llvm::ArrayRef<ast::IndexSpec> indices);
  DataExprRef ifMember(DataExprRef &isMember, llvm::function_ref<DataExprRef()> operand);
  DataExprRef viewOfSet(const ast::Expr &e, llvm::StringRef user);
  DataExprRef flagAt(const DataExprRef &set, const DataExprRef &position);
  std::optional<IndexDomain> membersOf(const ast::Expr &e);
  DataExprRef setLiteral(const ast::ListExpr &e, const DataType &type);
  DataExprRef sizeOfSet(const ast::UnaryExpr &e);
  DataExprRef isListed(const ast::BinaryExpr &e);
  DataExprRef membership(const ast::BinaryExpr &e);
  DataExprRef setOperation(ast::BinaryOperator op, llvm::SMRange opRange, const DataExprRef &lhs,
                           const DataExprRef &rhs);
  DataExprRef callMacro(const Expression &body, llvm::ArrayRef<DataExprRef> arguments);
  DataExprRef expand(const Expression &e, llvm::ArrayRef<DataExprRef> arguments);
  /// Gives its place to a value that may fail, which it then does before the steps that follow.
  DataExprRef finish(const DataExprRef &value, llvm::SMRange range);
  bool bindFrom(llvm::ArrayRef<ast::IndexSpec> indices, llvm::function_ref<bool()> visit);
  DataExprRef conversion(const ast::CallExpr &e);
  DataExprRef arithmetic(DataOp op, llvm::SMRange opRange, DataExprRef lhs, DataExprRef rhs);
  DataExprRef comparison(DataOp op, llvm::SMRange opRange, DataExprRef lhs, DataExprRef rhs);
  DataExprRef logical(DataOp op, llvm::SMRange opRange, DataExprRef lhs, DataExprRef rhs);
  DataExprRef bitOperation(DataOp op, llvm::SMRange opRange, DataExprRef lhs, DataExprRef rhs);
  DataExprRef shift(DataOp op, llvm::SMRange opRange, DataExprRef lhs, DataExprRef rhs);
  DataExprRef power(llvm::SMRange opRange, DataExprRef lhs, DataExprRef rhs);
  bool unify(llvm::SMRange opRange, llvm::StringRef spelling, DataExprRef &lhs, DataExprRef &rhs);
  bool checkDecidable(DataOp op, llvm::SMRange opRange, const DataExpr &lhs, const DataExpr &rhs);
  DataExprRef fold(DataExprRef e, llvm::SMRange opRange);
  std::optional<Interval> bounds(const DataExpr &e) const;
  bool isBounded(const DataExpr &e) const { return e.isConstant() || bounds(e).has_value(); }
  DataExprRef reject(llvm::SMRange where, const llvm::Twine &message) {
    diagnostics.error(where, message);
    return nullptr;
  }

  DataNames &names;
  DiagnosticEngine &diagnostics;
  const ast::Expr *viewed = nullptr;              ///< See read().
  size_t instances = 0;                           ///< Of the outermost quantifier at work,
  const ast::QuantifierExpr *outermost = nullptr; ///< which is this one.
};

/// Whether the values of an index are those of a named range or a set, for which DataNames::domain() is asked.
bool hasNamedDomain(const ast::IndexSpec &index);

/// The number that a literal of any length (decimal, octal, hexadecimal) denotes.
llvm::DynamicAPInt parseLiteral(llvm::StringRef spelling);

} // namespace tenon

#endif // TENON_LIB_FRONT_SEMA_DATATYPER_H
