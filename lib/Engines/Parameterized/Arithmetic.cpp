//===- Arithmetic.cpp - Term operators on symbolic integers ---------------===//

#include "Arithmetic.h"
#include "FamilySystem.h"

#include "tenon/Support/Tuning.h"

using namespace llvm;

namespace tenon {

LinearValue linearValueOf(const Rational &number, CaseSplitter &cases) {
  if (std::optional<int64_t> small = toInt64IfTracked(number))
    return {*small};
  return cases.freshSymbol(number.numerator > 0 ? ValueBounds{.low = MaxTrackedMagnitude}
                                                : ValueBounds{.high = -MaxTrackedMagnitude});
}

/// If `amount` has only a few possible values, splits into one case per value and returns the constant of the current
/// case. Otherwise returns `amount` unchanged.
static LinearValue splitIfFewValues(const LinearValue &amount, CaseSplitter &cases) {
  auto [low, high] = cases.boundsOf(amount);
  if (high - low >= tuning::MaxOperandValuesToSplit || std::abs(low) > MaxTrackedMagnitude)
    return amount;
  return {cases.clampedDifference(amount, {}, low, high)};
}

static LinearValue approximateWithin(const LinearValue &low, const LinearValue &high, CaseSplitter &cases) {
  LinearValue result = cases.freshSymbol();
  cases.assumeAtMost(low, result);
  cases.assumeAtMost(result, high);
  cases.hasApproximated = true;
  return result;
}

/// Returns the quotient or remainder for a >= 0 and b > 0. The result is exact if the quotient is below 2, as in `(i +
/// 1) % N`, or if b is a constant that divides all coefficients of a. Otherwise it is only bounded.
static LinearValue divideNonNegative(TermOp op, const LinearValue &a, const LinearValue &b, CaseSplitter &cases) {
  bool wantsRest = op == TermOp::Remainder;
  if (b.isConstant() &&
      all_of(a.scaledSymbols(), [&](LinearValue::ScaledSymbol one) { return one.factor % b.constant == 0; })) {
    LinearValue quotient = a;
    quotient.constant = divideFloorSigned(a.constant, b.constant);
    for (LinearValue::ScaledSymbol &multiple : quotient.symbolStorage)
      multiple.factor = static_cast<int16_t>(multiple.factor / b.constant);
    return wantsRest ? LinearValue{a.constant - quotient.constant * b.constant} : quotient;
  }
  LinearValue rest = a;
  for (int64_t quotient : {0, 1}) {
    if (!cases.isAtMost(b, rest))
      return wantsRest ? rest : LinearValue{quotient};
    rest = cases.addScaled(rest, b, -1);
  }
  if (wantsRest)
    return approximateWithin({}, b.plus(-1), cases);
  return cases.isAtMost(b, {1}) ? a : approximateWithin({2}, a.plus(-2), cases);
}

static std::optional<LinearValue> applyToConstants(TermOp op, const Sort &result, ArrayRef<LinearValue> operands,
                                                   CaseSplitter &cases) {
  SmallVector<Rational, 2> numbers;
  for (const LinearValue &operand : operands) {
    if (!operand.isConstant())
      return std::nullopt;
    numbers.emplace_back(DynamicAPInt(operand.constant));
  }
  SmallVector<const Rational *, 2> pointers(make_pointer_range(numbers));
  if (!isComputable(op, result, pointers))
    return std::nullopt;
  return linearValueOf(applyScalar(op, result, pointers), cases);
}

LinearValue applyToLinearValues(TermOp op, const Sort &result, ArrayRef<LinearValue> operands, CaseSplitter &cases) {
  bool isInteger = result.kind == SortKind::Int;
  if (op == TermOp::BitsToInt)
    return operands.front();
  if (isInteger && (op == TermOp::Add || op == TermOp::Negate)) {
    LinearValue sum;
    for (const LinearValue &operand : operands)
      sum = cases.addScaled(sum, operand, op == TermOp::Add ? 1 : -1);
    return sum;
  }
  SmallVector<LinearValue, 2> pinned;
  for (const LinearValue &operand : operands)
    pinned.push_back(splitIfFewValues(operand, cases));
  if (std::optional<LinearValue> value = applyToConstants(op, result, pinned, cases))
    return *value;
  const LinearValue &a = pinned.front(), &b = pinned.back();
  if (isInteger && op == TermOp::Multiply && (a.isConstant() || b.isConstant()))
    return a.isConstant() ? cases.addScaled({}, b, a.constant) : cases.addScaled({}, a, b.constant);
  if ((op == TermOp::Divide || op == TermOp::Remainder) && cases.isAtMost({}, a) && cases.isAtMost({1}, b))
    return divideNonNegative(op, a, b, cases);
  // Cap the width: larger numbers are not tracked anyway, and are slow to compute.
  constexpr unsigned MaxBoundedBitWidth = 62;
  if (!isInteger)
    return approximateWithin(
        {}, linearValueOf(powerOfTwo(std::min<unsigned>(result.width, MaxBoundedBitWidth)) - 1, cases), cases);
  if (op == TermOp::BitAnd && b.isConstant() && b.constant >= 0)
    return approximateWithin({}, b, cases);
  cases.hasApproximated = true;
  return cases.freshSymbol();
}

} // namespace tenon
