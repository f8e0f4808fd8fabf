//===- OperatorChecker.cpp - Type checking of operators -------------------===//

#include "OperatorChecker.h"

#include "tenon/IR/Code/Interpreter.h"
#include "tenon/IR/Code/Printer.h"
#include "tenon/Support/Numbers.h"

using namespace llvm;

namespace tenon {

using ir::ExprRef;
using ir::Op;

static bool isBitsType(DataType type) {
  return type.is(DataType::Kind::Bits);
}

static bool isIntegerType(DataType type) {
  return type == DataType() || isBitsType(type);
}

static bool isNumberType(DataType type) {
  return isIntegerType(type) || type.is(DataType::Kind::Real);
}

/// Converts a typed file-level constant, such as a bool or bits, to an int if it allows that
/// (ir::Expr::mayFallBackToInt). Other values are unchanged.
static ExprRef fileConstantAsInt(const ExprRef &e) {
  return e->mayFallBackToInt ? ir::number(e->constantInteger(), e->range) : e;
}

/// Whether a type is not numeric but supports `<`: an enumeration, a record or a union. Records and unions compare in
/// the order in which a set sorts them.
static bool isOrderedType(DataType type) {
  return type.isEnum() || type.isUnion() || type.is(DataType::Kind::Record);
}

ExprRef OperatorChecker::reject(SMRange where, const Twine &message, const Twine &note) const {
  Diagnostic &error = diagnostics.error(where, message);
  if (!note.str().empty())
    error.note(note);
  return nullptr;
}

/// Returns the constant that prevents converting an int to a bits type, if that is the only obstacle.
static const ir::Expr *constantNotFittingBits(const ExprRef &e, DataType wanted) {
  if (e->type != DataType() || !isBitsType(wanted))
    return nullptr;
  if (e->op == Op::Conditional && !e->constant)
    return constantNotFittingBits(e->operands[converted(e->operands[1], wanted) ? 2 : 1], wanted);
  return e->constant ? e.get() : nullptr;
}

ExprRef OperatorChecker::convert(const ExprRef &e, DataType wanted, const Twine &what, bool isNeeded) const {
  if (e && e->op == Op::Constant && e->type.isOption() && e->isConstantBool(false) && !wanted.isOption())
    return reject(e->range,
                  what + (isNeeded ? " has to be" : " is") + " of type " + wanted.name() + ", which has no `none`",
                  "the type `" + wanted.name() + "?` has it");
  if (ExprRef result = e ? converted(e, wanted) : nullptr; result || !e)
    return result;
  if (ExprRef result = converted(fileConstantAsInt(e), wanted))
    return result;
  if (const ir::Expr *misfit = constantNotFittingBits(e, wanted))
    return reject(misfit->range, "the value " + printInteger(misfit->constantInteger()) + " does not fit into " +
                                     wanted.name() + (what.isTriviallyEmpty() ? "" : ", the type of " + what.str()));
  std::string note;
  if (isBitsType(wanted) && isIntegerType(e->type))
    note = "`" + wanted.name() + "(…)` converts it, modulo 2**" + std::to_string(wanted.width());
  else if (wanted.valueType() == DataType() && e->type.isScalar() && e->type.isFinite())
    note = "`int(…)` converts it";
  else if (wanted == DataType::boolean() && e->type.isOption())
    note = "write `… != none`";
  else if (wanted.isContainer() && e->type.isContainer() && wanted.isList() != e->type.isList())
    note = wanted.isList() ? "`for [x:s] l += x;` lists the members of a set"
                           : "`set [x:l] (x)` has the elements of a list";
  else if (wanted == DataType::boolean() && isNumberType(e->type))
    note = "a condition is a comparison or a bool: write `… != 0`";
  return reject(e->range,
                what + (isNeeded ? " has to be" : " is") + " of type " + wanted.name() + ", and this is of type " +
                    e->type.name(),
                note);
}

ExprRef OperatorChecker::cast(const ExprRef &e, DataType wanted, SMRange range) const {
  if (e && e->type.isOption())
    return cast(unwrapOption(e), wanted, range);
  if (!e || e->type == wanted)
    return e;
  if (!e->type.isScalar() || e->type.is(DataType::Kind::Real))
    return reject(e->range, "a value of type " + e->type.name() + " cannot be converted to " + wanted.name());
  return withSourceRange(
      isBitsType(wanted) ? ir::make({Op::ToBits, wanted, {ordinalOf(e)}}) : converted(ordinalOf(e), wanted), range);
}

ExprRef OperatorChecker::requireSetOrList(const ExprRef &e, StringRef user) const {
  if (!e || unwrapOption(e)->type.isContainer())
    return unwrapOption(e);
  return reject(e->range, user + " needs a set, and this is of type " + e->type.name(),
                "a set is declared as in `set<0..3> s = {};`");
}

ExprRef OperatorChecker::unary(ast::UnaryOperator op, const ExprRef &operand, SMRange range) const {
  if (!operand)
    return nullptr;
  DataType type = operand->type;
  if (type.isOption())
    return unary(op,
                 op == ast::UnaryOperator::Not ? convert(operand, DataType::boolean(), "a condition", /*isNeeded=*/true)
                                               : unwrapOption(operand),
                 range);
  if (operand->mayFallBackToInt && type == DataType::boolean() && op != ast::UnaryOperator::Not)
    return unary(op, fileConstantAsInt(operand), range);
  auto needs = [&](StringRef what, StringRef note = {}) {
    return reject({range.Start, SMLoc::getFromPointer(range.Start.getPointer() + 1)},
                  "'" + Twine(*range.Start.getPointer()) + "' needs " + what + ", and this is of type " + type.name(),
                  note);
  };
  switch (op) {
  case ast::UnaryOperator::Plus:
    return isNumberType(type) ? operand : needs("a number");
  case ast::UnaryOperator::Minus:
    return isNumberType(type) ? ir::make({Op::Negate, type, {operand}, range}) : needs("a number");
  case ast::UnaryOperator::Not:
    return type == DataType::boolean() ? withSourceRange(negation(operand), range)
                                       : needs("a condition", "write `… == 0`");
  case ast::UnaryOperator::Complement:
    return isIntegerType(type) ? ir::make({Op::Complement, type, {operand}, range}) : needs("an int or bits");
  case ast::UnaryOperator::Address:
    return reject(range, "`&` can stand only before an argument that is passed by reference",
                  "leave it out, or declare the parameter of the function as in `void f(int &x)`");
  case ast::UnaryOperator::Size:
    return requireSetOrList(operand, "'#'") ? ir::make({Op::Size, {}, {operand}, range}) : nullptr;
  }
  llvm_unreachable("all operators are covered");
}

/// Converts both operands to a common type. Returns false after an error.
bool OperatorChecker::convertToCommonType(SMRange where, StringRef spelling, ExprRef &a, ExprRef &b) const {
  DataType left = a->type, right = b->type;
  if (left != right && (!left.isScalar() || !right.isScalar())) {
    // If one operand is `none`, the common type is the other operand's type, made optional.
    DataType common = ir::commonType(storedType(*a), storedType(*b)).value_or(left.isOption() ? left : right);
    for (auto [fixed, other] : {std::pair(a, b), std::pair(b, a)})
      if (DataType own = storedType(*other); fixed->type.isOption() && fixed->isConstantBool(false))
        common = own.isOption() ? own : DataType::option(own);
    if (ExprRef x = converted(a, common), y = converted(b, common); x && y) {
      std::tie(a, b) = std::pair(x, y);
      return true;
    }
  }
  if (converted(a, right) || constantNotFittingBits(a, right))
    return (a = convert(a, right, "")) != nullptr;
  if (converted(b, left) || constantNotFittingBits(b, left))
    return (b = convert(b, left, "")) != nullptr;
  if (ExprRef &ofFile = a->mayFallBackToInt ? a : b; ofFile->mayFallBackToInt) {
    ofFile = fileConstantAsInt(ofFile);
    return convertToCommonType(where, spelling, a, b);
  }
  std::string note;
  if (isBitsType(left) && isBitsType(right))
    note = "`" + left.name() + "(…)` converts the other";
  else if (isIntegerType(left) && isIntegerType(right))
    note = "`int(…)` and `" + (isBitsType(left) ? left : right).name() + "(…)` convert";
  reject(where, "'" + spelling + "' cannot be applied to the types " + left.name() + " and " + right.name(), note);
  return false;
}

ExprRef OperatorChecker::conditional(const ExprRef &condition, ExprRef a, ExprRef b, SMRange range) const {
  if (!condition || !a || !b || !convertToCommonType(range, "? :", a, b))
    return nullptr;
  return ir::make(ir::Expr{.op = Op::Conditional,
                           .type = a->type,
                           .operands = {condition, a, b},
                           .range = range,
                           .foldsShortCircuit = skipsRuledOutOperands});
}

ExprRef OperatorChecker::checkContainerOperator(Op op, SMRange where, ExprRef a, ExprRef b) const {
  bool isList = a->type.isList() || b->type.isList();
  Op own = isList               ? (op == Op::Add ? Op::Concat : op)
           : op == Op::BitOr    ? Op::Union
           : op == Op::BitAnd   ? Op::Intersection
           : op == Op::Subtract ? Op::Difference
                                : op;
  if (std::optional<DataType> common = ir::commonType(a->type, b->type); common && (own != op || isComparison(op))) {
    auto withRoom = [&](uint32_t size) {
      return common->isSet() || own == op ? *common
             : isList                     ? DataType::list(common->element(), size)
                                          : DataType::sortedSet(common->element(), size);
    };
    a = convert(a, withRoom(a->type.size()), "the other operand");
    b = convert(b, withRoom(b->type.size()), "the other operand");
    if (!a || !b)
      return nullptr;
    return own == Op::Concat || own == Op::Union ? ir::make({own, withRoom(a->type.size() + b->type.size()), {a, b}})
                                                 : ir::binary(own, a, b);
  }
  return reject(where, "this operator cannot be applied to the types " + a->type.name() + " and " + b->type.name(),
                isList ? "two lists have `+` and the comparisons; `l + {x}` is longer by x, and `l += x;` appends it"
                       : "two sets have `|`, `&`, `-` and the comparisons; `s += x;` adds one member");
}

/// Checks a shift or a power.
ExprRef OperatorChecker::checkShiftOrPower(Op op, SMRange where, const ExprRef &a, ExprRef count) const {
  StringRef noun = op == Op::Power ? "exponent" : "distance";
  if (!(op == Op::Power ? isNumberType(a->type) : isIntegerType(a->type)) || !isIntegerType(count->type))
    return reject(where, "'" + spellingOf(op) + "' needs " +
                             (op == Op::Power ? "a number and an int" : "ints or bits") + ", and these are of type " +
                             a->type.name() + " and " + count->type.name());
  if (op == Op::Power || count->type != a->type)
    count = ordinalOf(count);
  ExprRef result = ir::binary(op, a, count);
  if (result->constant || !count->constant)
    return result;
  if (count->constantInteger() < 0 && !defersFailuresToRunTime)
    return reject(count->range, "the " + noun + " is negative: " + printInteger(count->constantInteger()));
  if (count->constantInteger() > ir::MaxConstantExponent && !isBitsType(a->type))
    return reject(count->range,
                  "this " + noun + " is too large: the largest here is " + Twine(ir::MaxConstantExponent));
  return result;
}

ExprRef OperatorChecker::checkSameTypeOperator(Op op, SMRange where, const ExprRef &a, const ExprRef &b) const {
  DataType type = unwrapOption(a)->type;
  auto refuse = [&](StringRef what) {
    return reject(where, "'" + spellingOf(op) + "' " + what + ", and these are of type " + type.name());
  };
  if (op <= Op::BitAnd && !isIntegerType(type) && type != DataType::boolean())
    return refuse("needs ints, bits or bools");
  if (op >= Op::Less && !isNumberType(type) && !isOrderedType(type))
    return refuse(isComparison(op) ? "compares numbers" : "needs numbers");
  if (op == Op::Remainder && !isIntegerType(type))
    return reject(where, "'%' needs ints or bits, and these are reals");
  if ((op == Op::Divide || op == Op::Remainder) && b->isConstantBool(false) && !defersFailuresToRunTime)
    return reject(b->range, "division by zero");
  return ir::binary(op, a, b);
}

ExprRef OperatorChecker::binary(ast::BinaryOperator written, SMRange where, ExprRef a, ExprRef b) const {
  static_assert(int(Op::Power) - int(Op::Or) == int(ast::BinaryOperator::Power),
                "both list the operators in one order");
  auto op = static_cast<Op>(int(Op::Or) + int(written));
  if (!a || !b)
    return nullptr;
  SMRange range = a->range.isValid() && b->range.isValid() ? SMRange(a->range.Start, b->range.End) : where;
  bool isEquality = op == Op::Equal || op == Op::NotEqual;
  for (ExprRef *operand : {&a, &b})
    if (op > Op::NotEqual && (*operand)->type == DataType::boolean())
      *operand = fileConstantAsInt(*operand);
  if (!isComparison(op))
    std::tie(a, b) = std::pair(unwrapOption(a), unwrapOption(b));
  DataType named = unwrapOption(unwrapOption(a)->type.innermostElement().isNumeric() ? b : a)->type;
  ExprRef result;
  if ((a->type.isContainer() || b->type.isContainer()) && !isEquality) {
    result = checkContainerOperator(op, where, unwrapOption(a), unwrapOption(b));
  } else if (!named.innermostElement().isNumeric() && !isEquality && !(isOrderedType(named) && isComparison(op))) {
    reject(where, "values of type " + named.name() + " can only be compared" +
                      (isOrderedType(named) ? "" : ", with `==` and `!=`"));
  } else if (op <= Op::And) {
    if (const ExprRef &wrong = a->type == DataType::boolean() ? b : a; wrong->type != DataType::boolean())
      return reject(wrong->range,
                    "'" + spellingOf(op) + "' needs conditions, and this is of type " + wrong->type.name(),
                    "write `… != 0`");
    result =
        ir::make(ir::Expr{.op = op, .type = a->type, .operands = {a, b}, .foldsShortCircuit = skipsRuledOutOperands});
  } else if (op == Op::ShiftLeft || op == Op::ShiftRight || op == Op::Power) {
    result = checkShiftOrPower(op, where, a, b);
  } else if (convertToCommonType(where, spellingOf(op), a, b)) {
    result = checkSameTypeOperator(op, where, a, b);
  }
  return result ? withSourceRange(result, range) : nullptr;
}

} // namespace tenon
