//===- IntegerTranslator.cpp - The integers of C as mathematical ones -----===//

#include "IntegerTranslator.h"

#include "tenon/C/Read/SequentialArithmetic.h"

namespace tenon::seq {

InputRange::InputRange(const Program &program, ScalarType type) {
  bool isBounded = !program.usesUnboundedIntegers || type.width < ScalarType::integer().width;
  if (isBounded || !type.isSigned)
    low = lowering::rangeOf(type).low;
  if (isBounded)
    high = lowering::rangeOf(type).high;
}

Integer InputRange::clamp(const Integer &value) const {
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

ExprRef IntegerTranslator::constant(ScalarType type, int64_t bits) const {
  return program.usesUnboundedIntegers ? number(bits) : number(WordArithmetic::toNumber(type, bits));
}

ExprRef IntegerTranslator::readInput(InputId id, ScalarType type) {
  ExprRef value = writer.receiveInput({id, type});
  InputRange range(program, type);
  if (std::optional<int64_t> most = program.inputs[id].maxValue) {
    range.low = Integer(0);
    range.high = Integer(*most);
  }
  writer.assume(andOf(range.low ? isAtMost(number(*range.low), value) : ir::boolLiteral(true),
                      range.high ? isAtMost(value, number(*range.high)) : ir::boolLiteral(true)));
  return value;
}

void IntegerTranslator::assumeInTypeRange(const ExprRef &value, ScalarType type) {
  auto [low, high] = rangeOf(type);
  if (!program.usesUnboundedIntegers && !type.isPointer())
    writer.assume(andOf(isAtMost(number(low), value), isAtMost(value, number(high))));
}

IntegerTranslator::BoundedExpr IntegerTranslator::withTypeBounds(const ExprRef &value, ScalarType type) {
  ir::Interval range = rangeOf(type), own = value->bounds.value_or(range);
  return {value, std::max(range.low, own.low), std::min(range.high, own.high)};
}

ExprRef IntegerTranslator::fitsInType(const BoundedExpr &value, ScalarType type) {
  auto [low, high] = rangeOf(type);
  return andOf(value.low < low ? isAtMost(number(low), value.expr) : ir::boolLiteral(true),
               value.high > high ? isAtMost(value.expr, number(high)) : ir::boolLiteral(true));
}

/// Returns the lowest `width` bits of a value, as an unsigned number.
ExprRef IntegerTranslator::lowBitsOf(const BoundedExpr &value, unsigned width) {
  if (width == 0)
    return number(0);
  ExprRef size = number(powerOfTwo(width));
  if (value.low >= 0)
    return value.high < size->constantInteger() ? value.expr : makeBinaryExpr(ir::Op::Remainder, value.expr, size);
  ExprRef rest = writer.snapshotIfCompound(makeBinaryExpr(ir::Op::Remainder, value.expr, size));
  return conditionalOf(isLess(rest, number(0)), sumOf(rest, size), rest);
}

/// Shifts a value right by `times` bits. This rounds down, whereas a division truncates toward zero.
ExprRef IntegerTranslator::shiftRightFloor(const BoundedExpr &value, unsigned times) {
  ExprRef even = value.low >= 0 ? value.expr : differenceOf(value.expr, lowBitsOf(value, times));
  return makeBinaryExpr(ir::Op::Divide, even, number(powerOfTwo(times)));
}

ExprRef IntegerTranslator::wrapAround(BoundedExpr value, ScalarType type) {
  ExprRef isInside = fitsInType(value, type);
  // Outside loops, inputs often make numbers wrap around, so model wraparound there even in an optimistic translation,
  // which otherwise treats it as an error. 64-bit values seldom wrap.
  bool isLikely = slots.enclosingLoops.empty() && type.width < ScalarType::int64().width;
  if ((isLikely ? isInside : writer.checkOrKeepCondition(isInside))->isConstantBool(true))
    return value.expr;
  auto [low, high] = rangeOf(type);
  Integer size = powerOfTwo(type.width);
  if (value.low < low - size || value.high > high + size)
    value = {lowBitsOf(value, type.width), Integer(0), size - 1};
  ExprRef exact = writer.snapshotIfCompound(value.expr), wrapped = exact;
  if (value.high > high)
    wrapped = conditionalOf(isLess(number(high), exact), differenceOf(exact, number(size)), wrapped);
  if (value.low < low)
    wrapped = conditionalOf(isLess(exact, number(low)), sumOf(exact, number(size)), wrapped);
  return wrapped;
}

ExprRef IntegerTranslator::wrapOrCheckOverflow(const BoundedExpr &exact, ScalarType type) {
  if (program.usesUnboundedIntegers)
    return exact.expr;
  if (!type.isSigned || !writer.options.checkUndefined)
    return wrapAround(exact, type);
  writer.check(fitsInType(exact, type));
  return exact.expr;
}

ExprRef IntegerTranslator::convert(const ExprRef &value, ScalarType from, ScalarType to) {
  if (to.width <= 1 && from.width > 1)
    return asNumber(asCondition(value));
  return program.usesUnboundedIntegers ? value : wrapAround(withTypeBounds(value, from), to);
}

ExprRef IntegerTranslator::complement(const ExprRef &value, ScalarType type) const {
  return differenceOf(type.isSigned || program.usesUnboundedIntegers ? number(-1) : number(rangeOf(type).high), value);
}

ExprRef IntegerTranslator::addOrMultiply(Op op, ScalarType type, BoundedExpr a, BoundedExpr b) {
  // Treat adding a huge unsigned constant as subtracting a small one, which seldom wraps around.
  for (BoundedExpr *operand : {&a, &b})
    if (!program.usesUnboundedIntegers && !type.isSigned && operand->expr->constant &&
        operand->low > powerOfTwo(type.width - 1U)) {
      Integer negative = operand->low - powerOfTwo(type.width);
      *operand = {number(negative), negative, negative};
    }
  if (op == Op::Add)
    return wrapOrCheckOverflow({sumOf(a.expr, b.expr), a.low + b.low, a.high + b.high}, type);
  if (op != Op::Multiply)
    return wrapOrCheckOverflow({differenceOf(a.expr, b.expr), a.low - b.high, a.high - b.low}, type);
  auto [low, high] = std::minmax({a.low * b.low, a.low * b.high, a.high * b.low, a.high * b.high});
  return wrapOrCheckOverflow({productOf(a.expr, b.expr), low, high}, type);
}

ExprRef IntegerTranslator::divide(const Expr &node, const BoundedExpr &a, const BoundedExpr &b) {
  bool isQuotient = node.op == Op::Divide;
  ExprRef byZero = isQuotient ? number(0) : a.expr, overflows = ir::boolLiteral(false);
  if (!program.usesUnboundedIntegers && node.type.isSigned)
    overflows = andOf(isEqual(a.expr, number(rangeOf(node.type).low)), isEqual(b.expr, number(-1)));
  ExprRef hasDivisor = writer.checkOrKeepCondition(asCondition(b.expr), writer.options.checkUndefined);
  ExprRef isInside = writer.checkOrKeepCondition(notOf(overflows), writer.options.checkUndefined);
  if (knownValueOf(b.expr) == 0)
    return byZero;
  ExprRef exact = makeBinaryExpr(isQuotient ? ir::Op::Divide : ir::Op::Remainder, a.expr, b.expr);
  return conditionalOf(hasDivisor, isQuotient ? conditionalOf(isInside, exact, a.expr) : exact, byZero);
}

/// Returns `value & bits`. Each run of ones in the mask becomes the difference of two remainders.
ExprRef IntegerTranslator::andWithConstant(const BoundedExpr &value, const Integer &bits) {
  if (bits < 0)
    return differenceOf(value.expr, andWithConstant(value, -bits - 1));
  ExprRef sum = number(0);
  bool isInRun = false;
  unsigned position = 0;
  for (Integer rest = bits; rest != 0 || isInRun; rest /= 2, ++position)
    if (isInRun != (rest % 2 != 0)) {
      sum = isInRun ? sumOf(sum, lowBitsOf(value, position)) : differenceOf(sum, lowBitsOf(value, position));
      isInRun = !isInRun;
    }
  return sum;
}

ExprRef IntegerTranslator::translateBitwiseOperator(const Expr &node, const BoundedExpr &a, const BoundedExpr &b) {
  ExprRef common;
  if (a.expr->constant || b.expr->constant) {
    common = b.expr->constant ? andWithConstant(a, b.expr->constantInteger())
                              : andWithConstant(b, a.expr->constantInteger());
  } else if (a.low >= 0 && a.high <= 1 && b.low >= 0 && b.high <= 1) {
    common = asNumber(andOf(asCondition(a.expr), asCondition(b.expr)));
  } else {
    // Take `b` modulo 2^width. That does not change its value, but tells the solver how many bits the `&` needs.
    ExprRef size = number(powerOfTwo(node.type.width));
    common = makeBinaryExpr(ir::Op::BitAnd, a.expr, makeBinaryExpr(ir::Op::Remainder, b.expr, size));
  }
  if (node.op == Op::BitAnd)
    return common;
  return differenceOf(sumOf(a.expr, b.expr), productOf(common, number(node.op == Op::BitOr ? 1 : 2)));
}

ExprRef IntegerTranslator::shift(const Expr &node, const BoundedExpr &a, const ExprRef &count) {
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
  exact = writer.snapshotIfCompound(exact);
  if (!isLeft)
    return exact;
  if (!node.type.isSigned || !writer.options.checkUndefined)
    return wrapAround({exact, std::min(a.low * factor, Integer(0)), std::max(a.high * factor, Integer(0))}, node.type);
  writer.check(andOf(isAtMost(number(0), a.expr), isLess(exact, number(powerOfTwo(shiftedWidth(node) - 1)))));
  return exact;
}

ExprRef IntegerTranslator::translateOperator(const Expr &node, const ExprRef &a, const ExprRef &b) {
  BoundedExpr left = withTypeBounds(a, node.type), right = withTypeBounds(b, node.type);
  if (node.op <= Op::Multiply)
    return addOrMultiply(node.op, node.type, left, right);
  left.expr = writer.snapshotIfCompound(a);
  right.expr = writer.snapshotIfCompound(b);
  if (node.op <= Op::Remainder)
    return divide(node, left, right);
  return node.op <= Op::BitXor ? translateBitwiseOperator(node, left, right) : shift(node, left, right.expr);
}

} // namespace lowering
} // namespace tenon::seq
