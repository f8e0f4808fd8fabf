//===- Intervals.cpp - Interval arithmetic --------------------------------===//

#include "Intervals.h"

#include "tenon/C/Read/SequentialArithmetic.h"

#include <cmath>

using namespace llvm;

namespace tenon::seq::threads {

/// Returns the interval that represents all numbers, including infinity and NaN.
static Interval allNumbers() {
  static const DynamicAPInt Limit = powerOfTwo(100);
  return {-Limit, Limit};
}

static bool isUnbounded(const Interval &values) {
  static const Interval All = allNumbers();
  return values.low <= All.low || values.high >= All.high;
}

static Interval intervalBetween(int64_t low, int64_t high) {
  return {DynamicAPInt(low), DynamicAPInt(high)};
}

Interval Interval::ofType(ScalarType type, bool isMath) {
  if (type.width <= 1)
    return intervalBetween(0, 1);
  if (type.isFloat || isMath)
    return allNumbers();
  return type.isSigned ? intervalBetween(minIntN(type.width), maxIntN(type.width))
                       : Interval{DynamicAPInt(0), powerOfTwo(type.width) - 1};
}

Interval Interval::ofNumber(int64_t bits, ScalarType type, bool isMath) {
  if (!type.isFloat) {
    DynamicAPInt number = isMath ? DynamicAPInt(bits) : WordArithmetic::toNumber(type, bits);
    return {number, number};
  }
  double real = doubleFromBits(bits);
  return std::abs(real) < 0x1p62
             ? intervalBetween(static_cast<int64_t>(std::floor(real)), static_cast<int64_t>(std::ceil(real)))
             : allNumbers();
}

std::optional<bool> Interval::truthValue() const {
  return !hasZero() ? std::optional(true) : low == high ? std::optional(false) : std::nullopt;
}

bool Interval::include(const Interval &other) {
  if (contains(other))
    return false;
  *this = isEmpty() ? other : Interval{std::min(low, other.low), std::max(high, other.high)};
  return true;
}

/// Returns the range of an operator's results for the four pairs of bounds of two intervals. The operator must be
/// monotonic in each operand.
static Interval evaluateAtBounds(const Interval &a, const Interval &b,
                                 function_ref<DynamicAPInt(const DynamicAPInt &, const DynamicAPInt &)> apply) {
  Interval result;
  for (const DynamicAPInt &x : {a.low, a.high})
    for (const DynamicAPInt &y : {b.low, b.high}) {
      DynamicAPInt corner = apply(x, y);
      result.include({corner, corner});
    }
  return result;
}

static Interval compareIntervals(Op op, const Interval &a, const Interval &b) {
  if (op != Op::Equal && op != Op::NotEqual)
    return evaluateAtBounds(a, b, [&](const auto &x, const auto &y) { return DynamicAPInt(compareValues(op, x, y)); });
  bool areApart = a.high < b.low || b.high < a.low, areSame = a.low == b.high && a.high == b.low;
  int64_t result = areSame == (op == Op::Equal);
  return areApart || areSame ? intervalBetween(result, result) : intervalBetween(0, 1);
}

static std::optional<Interval> computeRingOperator(Op op, const Interval &a, const Interval &b) {
  switch (op) {
  case Op::Convert:
    return a;
  case Op::Negate:
    return Interval{-a.high, -a.low};
  case Op::Add:
    return Interval{a.low + b.low, a.high + b.high};
  case Op::Subtract:
    return Interval{a.low - b.high, a.high - b.low};
  case Op::Multiply:
    return evaluateAtBounds(a, b, std::multiplies<>());
  default:
    return std::nullopt;
  }
}

/// Evaluates a floating-point operator on intervals, assuming that rounding errors are below one part in a thousand.
static IntervalResult computeOnReals(const bytecode::Instruction &now, const Interval &a, const Interval &b) {
  Interval all = Interval::ofType(now.type, /*isMath=*/false);
  bool truncates = now.op == Op::Convert && !now.type.isFloat && now.type.width > 1;
  if (truncates)
    return all.contains(a) ? IntervalResult{a} : IntervalResult{all, true};
  std::optional<Interval> result = computeRingOperator(now.op, a, b);
  if (now.op == Op::Divide && !b.hasZero())
    result = evaluateAtBounds(a, b, truncatingQuotient);
  if (!now.type.isFloat || !result || isUnbounded(a) || isUnbounded(b))
    return {all};
  DynamicAPInt slack = std::max(abs(result->low), abs(result->high)) / 1000 + 1;
  Interval rounded{result->low - slack, result->high + slack};
  return {isUnbounded(rounded) ? all : rounded};
}

/// Returns the possible results of division, shifts and bitwise operators. If no tighter bound is known, the result is
/// the whole type.
static IntervalResult computeDivisionOrBitwise(const bytecode::Instruction &now, const Interval &a, const Interval &b,
                                               const Interval &all) {
  switch (now.op) {
  case Op::Divide:
  case Op::Remainder: {
    if (b.hasZero() || (a.low <= all.low && now.type.isSigned && b.contains(intervalBetween(-1, -1))))
      return {all, true};
    if (now.op == Op::Divide)
      return {evaluateAtBounds(a, b, truncatingQuotient)};
    DynamicAPInt most = std::max(abs(b.low), abs(b.high)) - 1, zero(0);
    return {{std::max(std::min(a.low, zero), -most), std::min(std::max(a.high, zero), most)}};
  }
  case Op::BitAnd:
    if (a.low < 0 && b.low < 0)
      return {all};
    return {{DynamicAPInt(0), a.low < 0 ? b.high : b.low < 0 ? a.high : std::min(a.high, b.high)}};
  case Op::ShiftLeft:
  case Op::ShiftRight:
    if (!intervalBetween(0, shiftedWidth(now) - 1).contains(b))
      return {all, true};
    if (now.op == Op::ShiftRight)
      return {a.low < 0 ? all : Interval{DynamicAPInt(0), a.high / powerOfTwo(static_cast<int64_t>(b.low))}};
    if (DynamicAPInt most = a.high * powerOfTwo(static_cast<int64_t>(b.high));
        a.low >= 0 && most < powerOfTwo(shiftedWidth(now) - 1))
      return {{a.low, most}};
    return {all, now.type.isSigned};
  default:
    return {all};
  }
}

IntervalResult computeOnIntervals(const bytecode::Instruction &now, Interval a, Interval b, bool isMath) {
  // An operand outside its type, such as a negative number cast to a pointer, is widened to the whole type.
  Interval possible = Interval::ofType(now.operandType, isMath), all = Interval::ofType(now.type, isMath);
  for (Interval *operand : {&a, &b})
    if (!possible.contains(*operand) || isUnbounded(*operand))
      *operand = possible;
  if (now.operandType.isFloat || now.type.isFloat)
    return computeOnReals(now, a, b);
  if (isUnbounded(a) || isUnbounded(b))
    return {all, (now.op == Op::Divide || now.op == Op::Remainder) && b.hasZero()};
  if (now.op >= Op::Less && now.op <= Op::NotEqual)
    return {compareIntervals(now.op, a, b)};
  if (now.op == Op::Not || (now.op == Op::Convert && now.type.width <= 1))
    return {compareIntervals(now.op == Op::Not ? Op::Equal : Op::NotEqual, a, intervalBetween(0, 0))};
  std::optional<Interval> exact = computeRingOperator(now.op, a, b);
  if (!exact)
    return computeDivisionOrBitwise(now, a, b, all);
  if (all.contains(*exact))
    return {*exact};
  return {all, now.op != Op::Convert && now.type.isSigned && !now.overflowWraps && !isMath};
}

} // namespace tenon::seq::threads
