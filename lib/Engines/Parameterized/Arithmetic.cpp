//===- Arithmetic.cpp - Term operators on symbolic integers ---------------===//

#include "Arithmetic.h"
#include "FamilySystem.h"

using namespace llvm;

namespace tenon {

Amount amountOf(const Rational &number, Cases &cases) {
  if (std::optional<int64_t> small = trackedNumber(number))
    return {*small};
  return cases.fresh(number.numerator > 0 ? AmountBounds{.low = LargestTracked}
                                          : AmountBounds{.high = -LargestTracked});
}

/// Makes a constant of an amount that has few values, with a case for each.
static Amount pinnedIfNarrow(const Amount &amount, Cases &cases) {
  constexpr int64_t FewValues = 256;
  auto [low, high] = cases.boundsOf(amount);
  if (high - low >= FewValues || std::abs(low) > LargestTracked)
    return amount;
  return {cases.clampedDifference(amount, {}, low, high)};
}

static Amount guessedWithin(const Amount &low, const Amount &high, Cases &cases) {
  Amount result = cases.fresh();
  cases.assumeAtMost(low, result);
  cases.assumeAtMost(result, high);
  cases.hasGuessed = true;
  return result;
}

/// The quotient or remainder for a >= 0 and b > 0. It is exact while the quotient is below 2, as it is for the
/// neighbors in a ring, and if the divisor divides all multiples.
static Amount naturalDivision(TermOp op, const Amount &a, const Amount &b, Cases &cases) {
  bool wantsRest = op == TermOp::Remainder;
  if (b.isConstant() && all_of(a.multiples(), [&](Amount::Multiple one) { return one.factor % b.constant == 0; })) {
    Amount quotient = a;
    quotient.constant = divideFloorSigned(a.constant, b.constant);
    for (Amount::Multiple &multiple : quotient.row)
      multiple.factor = static_cast<int16_t>(multiple.factor / b.constant);
    return wantsRest ? Amount{a.constant - quotient.constant * b.constant} : quotient;
  }
  Amount rest = a;
  for (int64_t quotient : {0, 1}) {
    if (!cases.isAtMost(b, rest))
      return wantsRest ? rest : Amount{quotient};
    rest = cases.combine(rest, b, -1);
  }
  if (wantsRest)
    return guessedWithin({}, b.plus(-1), cases);
  return cases.isAtMost(b, {1}) ? a : guessedWithin({2}, a.plus(-2), cases);
}

static std::optional<Amount> applyToConstants(TermOp op, const Sort &result, ArrayRef<Amount> operands, Cases &cases) {
  SmallVector<Rational, 2> numbers;
  for (const Amount &operand : operands) {
    if (!operand.isConstant())
      return std::nullopt;
    numbers.emplace_back(DynamicAPInt(operand.constant));
  }
  SmallVector<const Rational *, 2> pointers(make_pointer_range(numbers));
  if (!isComputable(op, result, pointers))
    return std::nullopt;
  return amountOf(applyScalar(op, result, pointers), cases);
}

Amount applyToAmounts(TermOp op, const Sort &result, ArrayRef<Amount> operands, Cases &cases) {
  bool isInteger = result.kind == SortKind::Int;
  if (op == TermOp::BitsToInt)
    return operands.front();
  if (isInteger && (op == TermOp::Add || op == TermOp::Negate)) {
    Amount sum;
    for (const Amount &operand : operands)
      sum = cases.combine(sum, operand, op == TermOp::Add ? 1 : -1);
    return sum;
  }
  SmallVector<Amount, 2> pinned;
  for (const Amount &operand : operands)
    pinned.push_back(pinnedIfNarrow(operand, cases));
  if (std::optional<Amount> value = applyToConstants(op, result, pinned, cases))
    return *value;
  const Amount &a = pinned.front(), &b = pinned.back();
  if (isInteger && op == TermOp::Multiply && (a.isConstant() || b.isConstant()))
    return a.isConstant() ? cases.combine({}, b, a.constant) : cases.combine({}, a, b.constant);
  if ((op == TermOp::Divide || op == TermOp::Remainder) && cases.isAtMost({}, a) && cases.isAtMost({1}, b))
    return naturalDivision(op, a, b, cases);
  // Wider numbers are not tracked either, and are slow to compute.
  constexpr unsigned WidestQuick = 62;
  if (!isInteger)
    return guessedWithin({}, amountOf(powerOfTwo(std::min<unsigned>(result.width, WidestQuick)) - 1, cases), cases);
  if (op == TermOp::BitAnd && b.isConstant() && b.constant >= 0)
    return guessedWithin({}, b, cases);
  cases.hasGuessed = true;
  return cases.fresh();
}

} // namespace tenon
