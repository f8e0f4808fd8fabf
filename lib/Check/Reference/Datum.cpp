//===- Datum.cpp - Plain values and their types ---------------------------===//

#include "tenon/Check/Reference/Datum.h"

#include "Containers.h"
#include "Domain.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/ErrorHandling.h"

using namespace llvm;

namespace tenon::reference {

LabelWords concatLabels(LabelWordsRef front, LabelWordsRef back) {
  LabelWords all;
  all.reserve(front.size() + back.size());
  append_range(all, front);
  append_range(all, back);
  return all;
}

std::string textOf(LabelWordsRef label) {
  return join(label, ".");
}

const Type &intType() {
  static const Type Int{Type::Kind::Int};
  return Int;
}

const Type &realType() {
  static const Type Real{Type::Kind::Real};
  return Real;
}

const Type &boolType() {
  static const Type Bool{Type::Kind::Bool, std::pair(Integer(0), Integer(1))};
  return Bool;
}

Datum Datum::filledWithKind(const Type &type, Kind kind) {
  if (kind == Kind::Unset &&
      type.shape != Type::Shape::Plain) // A list, option or union without an initializer starts as `{}`.
    kind = Kind::Number;
  Datum result{type.isCompound() && !(type.isUnsized() && kind == Kind::Undefined) ? Kind::Parts : kind, &type};
  for (size_t i = 0; i < type.partCount(); ++i)
    result.parts.push_back(filledWithKind(type.part(i), kind));
  for (uint32_t flag = 0; kind == Kind::Unset && type.setElementType && flag < type.size; ++flag)
    if (!hasOnlyValidEnumValues(Domain(*type.setElementType)[flag]))
      result.parts[flag] = ofBool(false);
  if (kind == Kind::Number && type.bounds)
    result.number = std::clamp(Integer(0), type.bounds->first, type.bounds->second);
  return result;
}

bool Datum::containsKind(Kind sought) const {
  return kind == sought || any_of(parts, [&](const Datum &part) { return part.containsKind(sought); });
}

Datum Datum::ofNumberOrLabel(LabelWordsRef label) {
  int64_t number = 0;
  return label.size() != 1 || StringRef(label.front()).getAsInteger(10, number) ? ofLabelWords(label) : ofInt(number);
}

LabelWords Datum::labelWords() const {
  if (kind != Kind::Label && kind != Kind::Parts)
    return {text()};
  LabelWords all = label;
  for (const Datum &part : parts)
    append_range(all, part.labelWords());
  return all;
}

std::string Datum::text() const {
  if (kind == Kind::Label || kind == Kind::Parts)
    return textOf(labelWords());
  if (kind != Kind::Number)
    return "undefined";
  if (type->kind == Type::Kind::Bool)
    return isTrue(number) ? "true" : "false";
  if (type->kind == Type::Kind::Enum)
    return type->memberNames[static_cast<int64_t>(number.numerator)].str();
  return printInteger(number.numerator) + (number.denominator == 1 ? "" : "/" + printInteger(number.denominator));
}

void Datum::appendScalars(std::vector<Datum *> &scalars) {
  if (kind != Kind::Parts)
    scalars.push_back(this);
  for (Datum &part : parts)
    part.appendScalars(scalars);
}

//===----------------------------------------------------------------------===//
// Conversions
//===----------------------------------------------------------------------===//

static size_t nestingDepthOf(const Type &type) {
  return isOption(&type)      ? nestingDepthOf(type.part(1))
         : isContainer(&type) ? 1
         : type.parts.empty() ? 0
                              : 1 + nestingDepthOf(*type.parts.front());
}

static size_t nestingDepthOf(const Datum &value) {
  return value.type ? nestingDepthOf(*value.type) : value.parts.empty() ? 0 : 1 + nestingDepthOf(value.parts.front());
}

std::optional<Datum> convert(const Datum &value, const Type &type) {
  if (value.kind == Datum::Kind::Undefined)
    return Datum::filledWithKind(type, Datum::Kind::Undefined);
  if (isOption(value.type) && !isOption(&type.innermostElement()))
    return isNone(value) ? std::nullopt : convert(payloadOf(value), type);
  if (type.shape != Type::Shape::Plain || (type.setElementType && isContainer(value.type) && value.type != &type))
    return convertContainer(value, type, convert);
  if (type.isCompound()) {
    bool isForAll = type.kind == Type::Kind::Array && nestingDepthOf(value) < nestingDepthOf(type);
    // If an array's initializer has too few elements, the remaining ones are zero.
    bool isShort = !isForAll && type.kind == Type::Kind::Array && value.parts.size() < type.partCount() &&
                   !value.containsKind(Datum::Kind::Undefined);
    // The sizes can differ only if the value is partly undefined, since an Undefined item has no parts. The whole
    // result is then undefined.
    if (!isForAll && !isShort && value.parts.size() != type.partCount())
      return Datum::filledWithKind(type, Datum::Kind::Undefined);
    Datum result{Datum::Kind::Parts, &type};
    for (size_t i = 0; i < type.partCount(); ++i) {
      if (isShort && i >= value.parts.size()) {
        result.parts.push_back(Datum::filledWithKind(type.part(i), Datum::Kind::Number));
        continue;
      }
      std::optional<Datum> part = convert(isForAll ? value : value.parts[i], type.part(i));
      if (!part)
        return std::nullopt;
      result.parts.push_back(std::move(*part));
    }
    return result;
  }
  Rational number = value.number;
  if (value.kind == Datum::Kind::Label)
    number = Integer(find(type.memberNames, textOf(value.label)) - type.memberNames.begin());
  if (type.kind == Type::Kind::Bool && value.type && value.type != &type) // An integer converts to true unless it is 0.
    number = truth(isTrue(number));
  if (type.bounds && (number.numerator < type.bounds->first || number.numerator > type.bounds->second))
    return std::nullopt;
  return Datum::ofNumber(number, type);
}

Datum castUnchecked(const Rational &number, const Type &type) {
  if (type.kind == Type::Kind::Bits)
    return Datum::ofNumber(moduloPowerOfTwo(number.numerator, type.size), type);
  return Datum::ofNumber(number, type.kind == Type::Kind::Int ? intType() : type);
}

const Type *commonType(const Type *left, const Type *right) {
  return !left || (right && left->kind == Type::Kind::Int) ? right : left;
}

//===----------------------------------------------------------------------===//
// Operators
//===----------------------------------------------------------------------===//

Datum apply(ast::UnaryOperator op, const Datum &operand) {
  if (operand.containsKind(Datum::Kind::Undefined))
    return {};
  switch (op) {
  case ast::UnaryOperator::Address:
  case ast::UnaryOperator::Plus:
    return operand;
  case ast::UnaryOperator::Minus:
    return castUnchecked(-operand.number, *operand.type);
  case ast::UnaryOperator::Not:
    return Datum::ofBool(!isTrue(operand.number));
  case ast::UnaryOperator::Size:
    if (operand.type->isSequence())
      return Datum::ofInt(operand.type->isUnsized() ? operand.parts.size() : tagOrLengthOf(operand));
    return Datum::ofInt(count_if(operand.parts, [](const Datum &flag) { return isTrue(flag.number); }));
  case ast::UnaryOperator::Complement:
    return castUnchecked(-operand.number - Rational(Integer(1)), *operand.type);
  }
  llvm_unreachable("all operators are covered");
}

static Datum power(const Datum &base, Integer exponent) {
  constexpr int64_t MaxExponent = 1 << 18;
  if (exponent > MaxExponent && base.type->kind != Type::Kind::Bits &&
      (abs(base.number.numerator) > 1 || base.number.denominator != 1))
    report_bad_alloc_error("no room for the result of a shift or a power");
  Datum result = castUnchecked(Integer(1), *base.type), square = base;
  for (; exponent != 0; exponent /= 2) {
    if (exponent % 2 != 0)
      result = castUnchecked(result.number * square.number, *base.type);
    if (exponent > 1)
      square = castUnchecked(square.number * square.number, *base.type);
  }
  return result;
}

/// Computes `<<` or `>>`. The result has the type of the left operand, and `>>` rounds down.
static Datum shift(bool isLeft, const Datum &value, Integer distance) {
  Integer number = value.number.numerator;
  if (isLeft && number != 0)
    return castUnchecked(value.number * power(castUnchecked(Integer(2), *value.type), distance).number, *value.type);
  for (; distance > 0 && number != 0 && number != -1; --distance)
    number = floorDiv(number, Integer(2));
  return castUnchecked(number, *value.type);
}

/// Returns `a & b` in two's complement of unlimited width. A negative `a` is handled through its complement `-a - 1`.
static Integer twosComplementAnd(const Integer &a, const Integer &b) {
  return a < 0 ? b - twosComplementAnd(-a - 1, b) : b < 0 ? twosComplementAnd(b, a) : bitwise(TermOp::BitAnd, a, b);
}

/// Applies an operator to two sets. `|`, `&` and `-` are union, intersection and difference. `<=` and `<` test for a
/// subset and a proper subset.
static Datum combineSets(ast::BinaryOperator op, const Datum &left, const Datum &right) {
  using Op = ast::BinaryOperator;
  if (op == Op::Greater || op == Op::GreaterEqual)
    return combineSets(op == Op::Greater ? Op::Less : Op::LessEqual, right, left);
  if (op == Op::Less)
    return areEqual(left, right) ? Datum::ofBool(false) : combineSets(Op::LessEqual, left, right);
  Datum result = left;
  for (auto [flag, other] : zip(result.parts, right.parts)) {
    bool a = isTrue(flag.number), b = isTrue(other.number);
    flag = Datum::ofBool(op == Op::BitOr ? a || b : op == Op::Subtract ? a && !b : a && b);
  }
  return op == Op::LessEqual ? Datum::ofBool(areEqual(result, left)) : result;
}

std::optional<Datum> apply(ast::BinaryOperator op, const Datum &left, const Datum &right) {
  using Op = ast::BinaryOperator;
  if (left.containsKind(Datum::Kind::Undefined) || right.containsKind(Datum::Kind::Undefined))
    return Datum();
  // Records, unions and options compare in the order in which a set enumerates them, with `none` as the least value.
  auto hasMembers = [](const Type *type) { return type && type->kind == Type::Kind::Record; };
  if ((hasMembers(left.type) || hasMembers(right.type)) && op >= Op::Less && op <= Op::GreaterEqual)
    return apply(op, Datum::ofBool(std::is_gt(compareValues(left, right))),
                 Datum::ofBool(std::is_lt(compareValues(left, right))));
  if (left.kind == Datum::Kind::Parts && !is_contained({Op::Equal, Op::NotEqual, Op::In}, op))
    return combineSets(op, left, right);
  const Rational &a = left.number, &b = right.number;
  const Type *type = commonType(left.type, right.type);
  switch (op) {
  case Op::Or:
    return Datum::ofBool(isTrue(a) || isTrue(b));
  case Op::And:
    return Datum::ofBool(isTrue(a) && isTrue(b));
  case Op::BitOr:
    return castUnchecked(a.numerator + b.numerator - twosComplementAnd(a.numerator, b.numerator), *type);
  case Op::BitXor:
    return castUnchecked(a.numerator + b.numerator - 2 * twosComplementAnd(a.numerator, b.numerator), *type);
  case Op::BitAnd:
    return castUnchecked(twosComplementAnd(a.numerator, b.numerator), *type);
  case Op::Equal:
    return Datum::ofBool(areEqual(left, right));
  case Op::NotEqual:
    return Datum::ofBool(!areEqual(left, right));
  case Op::Less:
    return Datum::ofBool(a < b);
  case Op::LessEqual:
    return Datum::ofBool(!(b < a));
  case Op::Greater:
    return Datum::ofBool(b < a);
  case Op::GreaterEqual:
    return Datum::ofBool(!(a < b));
  case Op::ShiftLeft:
  case Op::ShiftRight:
  case Op::Power: // A negative shift distance or exponent fails.
    if (b.numerator < 0)
      return std::nullopt;
    return op == Op::Power ? power(left, b.numerator) : shift(op == Op::ShiftLeft, left, b.numerator);
  case Op::Add:
    return castUnchecked(a + b, *type);
  case Op::Subtract:
    return castUnchecked(a - b, *type);
  case Op::Multiply:
    return castUnchecked(a * b, *type);
  case Op::Divide: // Integer division truncates, so -7/2 == -3. Reals divide exactly.
    if (b.numerator == 0)
      return std::nullopt;
    return castUnchecked(type->kind == Type::Kind::Real ? a / b : truncatingQuotient(a.numerator, b.numerator), *type);
  case Op::Remainder: // The remainder has the sign of the dividend, so -7%2 == -1.
    if (b.numerator == 0)
      return std::nullopt;
    return castUnchecked(truncatingRemainder(a.numerator, b.numerator), *type);
  case Op::In: // The parts of the right operand are the set's members.
    return Datum::ofBool(any_of(right.parts, [&](const Datum &member) { return areEqual(left, member); }));
  }
  llvm_unreachable("all operators are covered");
}

} // namespace tenon::reference
