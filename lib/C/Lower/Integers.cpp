//===- Integers.cpp - The integers of C as mathematical ones --------------===//

#include "Integers.h"

#include "tenon/C/Read/SequentialArithmetic.h"

namespace tenon::seq {

InputRange::InputRange(const Program &program, ScalarType type) {
  bool isBounded = !program.isMath || type.width < ScalarType::integer().width;
  if (isBounded || !type.isSigned)
    low = lowering::rangeOf(type).low;
  if (isBounded)
    high = lowering::rangeOf(type).high;
}

Integer InputRange::nearestTo(const Integer &value) const {
  if (low && value < *low)
    return *low;
  return high && value > *high ? *high : value;
}

namespace lowering {

ir::Interval rangeOf(ScalarType type) {
  if (type.width <= 1)
    return {Integer(0), Integer(1)};
  Integer half = powerOfTwo(type.width - 1U);
  return type.isSigned ? ir::Interval{-half, half - 1} : ir::Interval{Integer(0), half + half - 1};
}

ExprRef Integers::constant(ScalarType type, int64_t bits) const {
  return program.isMath ? number(bits) : number(WordArithmetic::toNumber(type, bits));
}

ExprRef Integers::input(InputId id, ScalarType type) {
  ExprRef value = writer.receive({id, type});
  InputRange range(program, type);
  if (std::optional<int64_t> most = program.inputs[id].most) {
    range.low = Integer(0);
    range.high = Integer(*most);
  }
  writer.assume(andOf(range.low ? isAtMost(number(*range.low), value) : ir::truth(true),
                      range.high ? isAtMost(value, number(*range.high)) : ir::truth(true)));
  return value;
}

void Integers::assumeWithin(const ExprRef &value, ScalarType type) {
  auto [low, high] = rangeOf(type);
  if (!program.isMath && !type.isPointer())
    writer.assume(andOf(isAtMost(number(low), value), isAtMost(value, number(high))));
}

Integers::Bounded Integers::within(const ExprRef &value, ScalarType type) {
  ir::Interval range = rangeOf(type), own = value->bounds.value_or(range);
  return {value, std::max(range.low, own.low), std::min(range.high, own.high)};
}

ExprRef Integers::fits(const Bounded &value, ScalarType type) {
  auto [low, high] = rangeOf(type);
  return andOf(value.low < low ? isAtMost(number(low), value.expr) : ir::truth(true),
               value.high > high ? isAtMost(value.expr, number(high)) : ir::truth(true));
}

/// Returns the lowest `width` bits of a value, as an unsigned number.
ExprRef Integers::modulo(const Bounded &value, unsigned width) {
  if (width == 0)
    return number(0);
  ExprRef size = number(powerOfTwo(width));
  if (value.low >= 0)
    return value.high < size->number() ? value.expr : compute(ir::Op::Remainder, value.expr, size);
  ExprRef rest = writer.nameIfCompound(compute(ir::Op::Remainder, value.expr, size));
  return conditionalOf(isLess(rest, number(0)), sumOf(rest, size), rest);
}

/// Shifts a value right by `times` bits. This rounds down, whereas a division truncates toward zero.
ExprRef Integers::shiftRightFloor(const Bounded &value, unsigned times) {
  ExprRef even = value.low >= 0 ? value.expr : differenceOf(value.expr, modulo(value, times));
  return compute(ir::Op::Divide, even, number(powerOfTwo(times)));
}

ExprRef Integers::wrap(Bounded value, ScalarType type) {
  ExprRef isInside = fits(value, type);
  // Outside loops, inputs often make numbers wrap around, so model wraparound there even in an optimistic translation, which otherwise treats it as an error. 64-bit values seldom wrap.
  bool isLikely = slots.loops.empty() && type.width < ScalarType::wide().width;
  if ((isLikely ? isInside : writer.checkOrReturn(isInside))->isConstantBool(true))
    return value.expr;
  auto [low, high] = rangeOf(type);
  Integer size = powerOfTwo(type.width);
  if (value.low < low - size || value.high > high + size)
    value = {modulo(value, type.width), Integer(0), size - 1};
  ExprRef exact = writer.nameIfCompound(value.expr), wrapped = exact;
  if (value.high > high)
    wrapped = conditionalOf(isLess(number(high), exact), differenceOf(exact, number(size)), wrapped);
  if (value.low < low)
    wrapped = conditionalOf(isLess(exact, number(low)), sumOf(exact, number(size)), wrapped);
  return wrapped;
}

ExprRef Integers::resultOf(const Bounded &exact, ScalarType type) {
  if (program.isMath)
    return exact.expr;
  if (!type.isSigned || !writer.options.checkUndefined)
    return wrap(exact, type);
  writer.check(fits(exact, type));
  return exact.expr;
}

ExprRef Integers::convert(const ExprRef &value, ScalarType from, ScalarType to) {
  if (to.width <= 1 && from.width > 1)
    return asNumber(asCondition(value));
  return program.isMath ? value : wrap(within(value, from), to);
}

ExprRef Integers::complement(const ExprRef &value, ScalarType type) const {
  return differenceOf(type.isSigned || program.isMath ? number(-1) : number(rangeOf(type).high), value);
}

ExprRef Integers::addOrMultiply(Op op, ScalarType type, Bounded a, Bounded b) {
  // Treat adding a huge unsigned constant as subtracting a small one, which seldom wraps around.
  for (Bounded *operand : {&a, &b})
    if (!program.isMath && !type.isSigned && operand->expr->constant && operand->low > powerOfTwo(type.width - 1U)) {
      Integer negative = operand->low - powerOfTwo(type.width);
      *operand = {number(negative), negative, negative};
    }
  if (op == Op::Add)
    return resultOf({sumOf(a.expr, b.expr), a.low + b.low, a.high + b.high}, type);
  if (op != Op::Multiply)
    return resultOf({differenceOf(a.expr, b.expr), a.low - b.high, a.high - b.low}, type);
  auto [low, high] = std::minmax({a.low * b.low, a.low * b.high, a.high * b.low, a.high * b.high});
  return resultOf({productOf(a.expr, b.expr), low, high}, type);
}

ExprRef Integers::divide(const Expr &node, const Bounded &a, const Bounded &b) {
  bool isQuotient = node.op == Op::Divide;
  ExprRef byZero = isQuotient ? number(0) : a.expr, overflows = ir::truth(false);
  if (!program.isMath && node.type.isSigned)
    overflows = andOf(isEqual(a.expr, number(rangeOf(node.type).low)), isEqual(b.expr, number(-1)));
  ExprRef hasDivisor = writer.checkOrReturn(asCondition(b.expr), writer.options.checkUndefined);
  ExprRef isInside = writer.checkOrReturn(notOf(overflows), writer.options.checkUndefined);
  if (knownValueOf(b.expr) == 0)
    return byZero;
  ExprRef exact = compute(isQuotient ? ir::Op::Divide : ir::Op::Remainder, a.expr, b.expr);
  return conditionalOf(hasDivisor, isQuotient ? conditionalOf(isInside, exact, a.expr) : exact, byZero);
}

/// Returns `value & bits`. Each run of ones in the mask becomes the difference of two remainders.
ExprRef Integers::mask(const Bounded &value, const Integer &bits) {
  if (bits < 0)
    return differenceOf(value.expr, mask(value, -bits - 1));
  ExprRef sum = number(0);
  bool isInRun = false;
  unsigned position = 0;
  for (Integer rest = bits; rest != 0 || isInRun; rest /= 2, ++position)
    if (isInRun != (rest % 2 != 0)) {
      sum = isInRun ? sumOf(sum, modulo(value, position)) : differenceOf(sum, modulo(value, position));
      isInRun = !isInRun;
    }
  return sum;
}

ExprRef Integers::combineBits(const Expr &node, const Bounded &a, const Bounded &b) {
  ExprRef common;
  if (a.expr->constant || b.expr->constant) {
    common = b.expr->constant ? mask(a, b.expr->number()) : mask(b, a.expr->number());
  } else if (a.low >= 0 && a.high <= 1 && b.low >= 0 && b.high <= 1) {
    common = asNumber(andOf(asCondition(a.expr), asCondition(b.expr)));
  } else {
    // Take `b` modulo 2^width. That does not change its value, but tells the solver how many bits the `&` needs.
    ExprRef size = number(powerOfTwo(node.type.width));
    common = compute(ir::Op::BitAnd, a.expr, compute(ir::Op::Remainder, b.expr, size));
  }
  if (node.op == Op::BitAnd)
    return common;
  return differenceOf(sumOf(a.expr, b.expr), productOf(common, number(node.op == Op::BitOr ? 1 : 2)));
}

ExprRef Integers::shift(const Expr &node, const Bounded &a, const ExprRef &count) {
  bool isLeft = node.op == Op::ShiftLeft;
  if (writer.options.checkUndefined)
    writer.check(isBetween(count, 0, shiftedWidth(node) - 1));
  ExprRef exact = isLeft ? number(0) : conditionalOf(isLess(a.expr, number(0)), number(-1), number(0));
  Integer factor(1);
  for (unsigned distance = 0; distance < node.type.width; ++distance)
    if (ExprRef isMeant = isEqual(count, number(distance)); !isMeant->isConstantBool(false)) {
      factor = powerOfTwo(distance);
      exact = conditionalOf(isMeant, isLeft ? productOf(a.expr, number(factor)) : shiftRightFloor(a, distance), exact);
    }
  exact = writer.nameIfCompound(exact);
  if (!isLeft)
    return exact;
  if (!node.type.isSigned || !writer.options.checkUndefined)
    return wrap({exact, std::min(a.low * factor, Integer(0)), std::max(a.high * factor, Integer(0))}, node.type);
  writer.check(andOf(isAtMost(number(0), a.expr), isLess(exact, number(powerOfTwo(shiftedWidth(node) - 1)))));
  return exact;
}

ExprRef Integers::apply(const Expr &node, const ExprRef &a, const ExprRef &b) {
  Bounded left = within(a, node.type), right = within(b, node.type);
  if (node.op <= Op::Multiply)
    return addOrMultiply(node.op, node.type, left, right);
  left.expr = writer.nameIfCompound(a);
  right.expr = writer.nameIfCompound(b);
  if (node.op <= Op::Remainder)
    return divide(node, left, right);
  return node.op <= Op::BitXor ? combineBits(node, left, right) : shift(node, left, right.expr);
}

} // namespace lowering
} // namespace tenon::seq
