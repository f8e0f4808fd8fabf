//===- Bounds.cpp - The bounds of values that follow from types -----------===//
//
// The bounds of an index, as in the action `a[i + 1]`, decide which labels are in a component's alphabet. So computing
// tighter bounds here changes the meaning of models.
//
//===----------------------------------------------------------------------===//

#include "Attributes.h"

#include "tenon/IR/Code/Containers.h"
#include "tenon/IR/Code/Zeros.h"

#include "tenon/IR/Code/Interpreter.h"
#include "tenon/IR/Code/ParametricValues.h"

#include <algorithm>

using namespace llvm;

namespace tenon::ir {

using Bounds = std::optional<Interval>;

const Variable *rootVariableOf(const Expr &e) {
  return e.op == Op::Element || e.op == Op::Member ? rootVariableOf(e.operand(0))
         : e.op == Op::Variable                    ? e.variable.get()
                                                   : nullptr;
}

/// Returns true for a Let that may bind a value outside its variable's type, such as a record literal with a field out
/// of range. The Let's body then cannot rely on that type's ranges. A container always fits.
static bool bindsUncheckedValue(const Expr &e) {
  return e.op == Op::Let && !e.variable->type.isContainer() && !isKnownToFit(e.operand(0), e.variable->type);
}

/// Returns the declared type that the value of `e` is known to fit, such as the type of a variable or a call's result.
static std::optional<DataType> guaranteedTypeOf(const Expr &e) {
  if (e.op == Op::ValueAt || (e.op == Op::Element && e.operand(0).type.hasFields()))
    return e.operand(0).type.element();
  if (e.op == Op::CannotFail || ((e.op == Op::Let || e.op == Op::AfterEvaluating) && !e.type.isScalar()))
    return bindsUncheckedValue(e) ? std::nullopt : guaranteedTypeOf(*e.operands.back());
  if (e.op == Op::Convert && e.type.isOption() && commonType(e.operand(0).type, e.type) == e.type &&
      isKnownToFit(e.operand(0), e.operand(0).type))
    return e.type;
  if (e.op == Op::Conditional && e.operand(2).op == Op::Fail && !e.type.isScalar())
    return guaranteedTypeOf(e.operand(1));
  if (e.type.isOption() && e.op == Op::Aggregate && isKnownToFit(e, e.type))
    return e.type;
  if (e.op == Op::Conditional && !e.type.isScalar()) {
    std::optional<DataType> type = guaranteedTypeOf(e.operand(1));
    if (type)
      return isKnownToFit(e.operand(2), *type) ? type : std::nullopt;
    type = guaranteedTypeOf(e.operand(2));
    return type && e.operand(1).op != Op::Conditional && isKnownToFit(e.operand(1), *type) ? type : std::nullopt;
  }
  if (e.op != Op::Element && e.op != Op::Member)
    return e.op == Op::Variable ? e.variable->type
           : e.function         ? e.function->resultType
           : e.name             ? e.name->signature->result
                                : std::nullopt;
  std::optional<DataType> whole = guaranteedTypeOf(e.operand(0));
  return whole ? std::optional(whole->part(e.field)) : std::nullopt;
}

DataType storedType(const Expr &e) {
  if (std::optional<DataType> type = guaranteedTypeOf(e))
    return *type;
  return e.type == DataType() && e.bounds ? DataType::range(e.bounds->low, e.bounds->high) : e.type;
}

bool isKnownToFit(const Expr &e, DataType type) {
  if (type.parametricOffset())
    return guaranteedTypeOf(e) == type || isKnownToFit(e, DataType::range(type.low(), type.high()));
  if (type.isScalar())
    return !type.is(DataType::Kind::Range) ||
           (e.bounds && type.low() <= e.bounds->low && e.bounds->high <= type.high());
  if (e.constant)
    return (e.constant->size() == type.scalarCount() && isAllZero(e.constant) && allowsAllZeroValue(type)) ||
           type.containsValue(*e.constant);
  if (e.op == Op::Aggregate)
    return equal(make_pointee_range(e.operands), type.parts(), isKnownToFit);
  return type.isSet() || guaranteedTypeOf(e) == type;
}

DataType memberType(const Expr &domain) {
  return domain.op == Op::Span ? storedType(domain) : domain.op == Op::AllValues ? domain.type : domain.type.element();
}

std::optional<DynamicAPInt> capacityOf(const Expr &domain) {
  if (domain.op == Op::Span)
    if (const Bounds &low = domain.operand(0).bounds, &high = domain.operand(1).bounds;
        low && high && high->high < low->low)
      return DynamicAPInt(0);
  DataType type = memberType(domain);
  return type.isFinite() ? std::optional(type.valueCount()) : std::nullopt;
}

static DynamicAPInt magnitudeOf(const Interval &a) {
  return std::max(abs(a.low), abs(a.high));
}

static Interval productOf(const Interval &a, const Interval &b) {
  auto [least, most] = std::minmax({a.low * b.low, a.low * b.high, a.high * b.low, a.high * b.high});
  return {least, most};
}

static Bounds hullOf(const Bounds &a, const Bounds &b) {
  return a && b ? Bounds({std::min(a->low, b->low), std::max(a->high, b->high)}) : std::nullopt;
}

/// Returns the bounds of a value that is either `a` or `b`, ignoring an alternative that fails or has no value.
static Bounds boundsOfEither(const Expr &a, const Expr &b) {
  auto isVoid = [](const Expr &e) { return e.op == Op::Fail || (e.constant && e.constant->empty()); };
  return isVoid(a) ? b.bounds : isVoid(b) ? a.bounds : hullOf(a.bounds, b.bounds);
}

static Bounds boundsOfPowers(const Interval &base, const Interval &exponent) {
  constexpr int64_t MaxExponent = 256;
  if (exponent.high > MaxExponent)
    return std::nullopt;
  Interval power{DynamicAPInt(1), DynamicAPInt(1)};
  Bounds all = power;
  for (int64_t i = 1; exponent.high >= i; ++i) {
    power = productOf(power, base);
    all = exponent.low >= i ? power : hullOf(all, power);
  }
  return all;
}

static Bounds boundsOfBitwiseOp(Op op, const Bounds &a, const Bounds &b) {
  bool isMask = a && a->low >= 0, isOtherMask = b && b->low >= 0;
  if (op == Op::BitAnd && (isMask || isOtherMask))
    return Interval{DynamicAPInt(0), std::min((isMask ? a : b)->high, (isOtherMask ? b : a)->high)};
  if (!a || !b)
    return std::nullopt;
  DynamicAPInt limit(1);
  while (limit <= std::max(magnitudeOf(*a), magnitudeOf(*b)))
    limit *= 2;
  return Interval{isMask && isOtherMask ? DynamicAPInt(0) : -limit, limit - 1};
}

static Bounds boundsOfRemainder(const Bounds &a, const Bounds &b) {
  if (!a && !b)
    return std::nullopt;
  DynamicAPInt most = std::max(b ? magnitudeOf(*b) - 1 : magnitudeOf(*a), DynamicAPInt(0));
  return Interval{a && a->low >= 0 ? DynamicAPInt(0) : -most, a ? std::min(most, magnitudeOf(*a)) : most};
}

static Bounds boundsOfArithmetic(const Expr &e, const Interval &a, const Bounds &b) {
  const DynamicAPInt zero(0), two(2);
  switch (e.op) {
  case Op::ToInt: // A ToInt of an int marks a value that may be out of its declared range (Passes/Stretching.h).
    return e.operand(0).type == DataType() ? std::nullopt : Bounds(a);
  case Op::RequireValue:
  case Op::First:
    return a;
  case Op::Negate:
    return Interval{-a.high, -a.low};
  case Op::Complement:
    return Interval{-a.high - 1, -a.low - 1};
  case Op::Divide:
    if (e.operand(1).constant && e.operand(1).constantInteger() > 0)
      return Interval{a.low / e.operand(1).constantInteger(), a.high / e.operand(1).constantInteger()};
    return Interval{-magnitudeOf(a), magnitudeOf(a)};
  case Op::ShiftRight:
    return hullOf(a, Interval{zero, zero});
  case Op::Add:
    return b ? Bounds({a.low + b->low, a.high + b->high}) : std::nullopt;
  case Op::Subtract:
    return b ? Bounds({a.low - b->high, a.high - b->low}) : std::nullopt;
  case Op::Multiply:
    return b ? Bounds(productOf(a, *b)) : std::nullopt;
  case Op::Span:
    return b ? Bounds({a.low, std::max(a.low, b->high)}) : std::nullopt;
  case Op::Power:
    return b ? boundsOfPowers(a, *b) : std::nullopt;
  case Op::ShiftLeft: {
    Bounds factor = b ? boundsOfPowers({two, two}, *b) : std::nullopt;
    return factor ? Bounds(productOf(a, *factor)) : std::nullopt;
  }
  default:
    return std::nullopt;
  }
}

/// If `e` is a constant, or an element or a field of one, returns the bounds of all scalars in that constant.
/// Otherwise returns nothing.
static Bounds boundsOfScalars(const Expr &e) {
  if (e.constant) {
    auto [least, most] = std::minmax_element(e.constant->begin(), e.constant->end());
    return Interval{least->numerator, most->numerator};
  }
  return e.op == Op::Element || e.op == Op::Member ? boundsOfScalars(e.operand(0)) : std::nullopt;
}

Bounds boundsOf(const Expr &e) {
  if (!e.type.isScalar() || e.type.is(DataType::Kind::Real) || e.op == Op::Tuple)
    return std::nullopt;
  if (e.constant)
    return e.constant->empty() ? std::nullopt : Bounds({e.constantInteger(), e.constantInteger()});
  if (DataType type = guaranteedTypeOf(e).value_or(e.type); type.isFinite())
    return Interval{type.low(), type.high()};
  if (e.operands.empty())
    return std::nullopt;
  const Bounds &a = e.operand(0).bounds, &b = e.operands[e.operands.size() > 1]->bounds;
  switch (e.op) {
  case Op::Element:
  case Op::Member:
    return boundsOfScalars(e);
  case Op::Conditional:
    if (e.operand(0).constant)
      return e.operand(e.operand(0).isConstantBool(true) ? 1 : 2).bounds;
    return boundsOfEither(e.operand(1), e.operand(2));
  case Op::MinOfTwo:
  case Op::MaxOfTwo:
    return boundsOfEither(e.operand(0), e.operand(1));
  case Op::Let:
    return bindsUncheckedValue(e) ? std::nullopt : b;
  case Op::Min:
  case Op::Max:
  case Op::AfterEvaluating:
  case Op::Do:
  case Op::CannotFail:
    return b;
  case Op::Size:
    if (isParametricContainer(e.operand(0).type))
      return std::nullopt;
    return Interval{DynamicAPInt(0), DynamicAPInt(e.operand(0).type.size())};
  case Op::Sum: {
    std::optional<DynamicAPInt> count = capacityOf(e.operand(0));
    return count && b ? Bounds(productOf({hasFixedValues(e.operand(0)) ? *count : DynamicAPInt(0), *count}, *b))
                      : std::nullopt;
  }
  case Op::BitAnd:
  case Op::BitOr:
  case Op::BitXor:
    return boundsOfBitwiseOp(e.op, a, b);
  case Op::Remainder:
    return boundsOfRemainder(a, b);
  default:
    return a ? boundsOfArithmetic(e, *a, b) : std::nullopt;
  }
}

bool hasFixedValues(const Expr &domain) {
  return domain.op == Op::AllValues ||
         (domain.op == Op::Span && domain.operand(0).constant && domain.operand(1).constant &&
          (domain.operands.size() == 2 || domain.operand(2).isConstantBool(true)));
}

bool mayLackValue(const Expr &e) {
  if (e.constant)
    return e.constant->empty();
  switch (e.op) {
  case Op::Min:
  case Op::Max:
    return !hasFixedValues(e.operand(0)) || mayLackValue(e.operand(1));
  case Op::MinOfTwo:
  case Op::MaxOfTwo:
    return mayLackValue(e.operand(0)) && mayLackValue(e.operand(1));
  case Op::First:
    return true;
  case Op::Conditional: // Only the else arm can lack a value, as when the filter of `min [i:R if c]` is false.
    return mayLackValue(e.operand(2));
  case Op::Let:
  case Op::AfterEvaluating:
    return mayLackValue(e.operand(1));
  default:
    return false;
  }
}

bool conversionMayFail(DataType from, DataType to) {
  if (from.isOption() || to.isOption())
    return conversionMayFail(from.isOption() ? from.element() : from, to.isOption() ? to.element() : to);
  if (!from.isContainer() || !to.isContainer())
    return false;
  return (to.isSet() && commonType(from, to) != to) || conversionMayFail(from.element(), to.element());
}

bool operatorMayFail(const Expr &e) {
  switch (e.op) {
  case Op::Element: {
    const Bounds &index = e.operand(1).bounds;
    return e.operand(0).type.hasFields() || isParametricContainer(e.operand(0).type) || !index || index->low < 0 ||
           index->high >= int64_t(e.operand(0).type.size());
  }
  case Op::Member:
    return e.requiresVariant;
  case Op::Slice:
    return true;
  case Op::Convert:
    return conversionMayFail(e.operand(0).type, e.type);
  case Op::SetOf:
    return !all_of(e.operands, [&](const ExprRef &member) { return isKnownToFit(*member, e.type.element()); });
  case Op::Divide:
  case Op::Remainder:
    return !e.operand(1).constant || e.operand(1).constantInteger() == 0;
  case Op::ShiftLeft:
  case Op::ShiftRight:
  case Op::Power: {
    const Bounds &count = e.operand(1).bounds;
    return !count || count->low < 0;
  }
  case Op::RequireValue:
    return mayLackValue(e.operand(0));
  default:
    return e.op == Op::Fail || e.function || e.body || e.name || e.accessSite;
  }
}

} // namespace tenon::ir
