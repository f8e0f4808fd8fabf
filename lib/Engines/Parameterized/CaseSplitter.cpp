//===- CaseSplitter.cpp - Symbolic integers with case splits --------------===//

#include "CaseSplitter.h"
#include "FamilySystem.h"

#include "llvm/Support/MathExtras.h"

using namespace llvm;

namespace tenon {

/// Returns `a + factor * b`, or nullopt if the result has too many terms or its numbers are too large.
static std::optional<LinearValue> tryAddScaled(const LinearValue &a, const LinearValue &b, int64_t factor) {
  constexpr int64_t LargestFactor = 1024;
  if (std::abs(factor) > LargestFactor)
    return std::nullopt;
  LinearValue sum{a.constant + factor * b.constant};
  for (uint32_t i = 0, j = 0; i < a.symbolCount || j < b.symbolCount;) {
    bool takesA = j == b.symbolCount || (i < a.symbolCount && a.symbolStorage[i].symbol <= b.symbolStorage[j].symbol);
    bool takesB = i == a.symbolCount || (j < b.symbolCount && b.symbolStorage[j].symbol <= a.symbolStorage[i].symbol);
    uint16_t symbol = takesA ? a.symbolStorage[i].symbol : b.symbolStorage[j].symbol;
    int64_t multiple = (takesA ? a.symbolStorage[i++].factor : 0) + (takesB ? factor * b.symbolStorage[j++].factor : 0);
    if (multiple == 0)
      continue;
    if (sum.symbolCount == LinearValue::MaxScaledSymbols || std::abs(multiple) > LargestFactor)
      return std::nullopt;
    sum.symbolStorage[sum.symbolCount++] = {symbol, static_cast<int16_t>(multiple)};
  }
  return std::abs(sum.constant) <= MaxTrackedMagnitude ? std::optional(sum) : std::nullopt;
}

namespace {

/// The expression `factor * (plus - minus)`, with a positive factor.
struct ScaledDifference {
  Zone::Symbol plus = Zone::Zero, minus = Zone::Zero;
  int64_t factor = 1;
};

} // namespace

static std::optional<ScaledDifference> asDifference(ArrayRef<LinearValue::ScaledSymbol> multiples) {
  if (multiples.size() > 2 || (multiples.size() == 2 && multiples[0].factor != -multiples[1].factor))
    return std::nullopt;
  ScaledDifference difference;
  for (LinearValue::ScaledSymbol multiple : multiples) {
    (multiple.factor > 0 ? difference.plus : difference.minus) = multiple.symbol;
    difference.factor = std::abs(multiple.factor);
  }
  return difference;
}

/// Returns the bounds of `sum + difference`.
static ValueBounds boundsPlusDifference(ValueBounds sum, ScaledDifference difference, const Zone &zone) {
  auto add = [&](int64_t bound, int64_t more) {
    return bound == Zone::Unbounded || std::abs(more) > MaxTrackedMagnitude ? Zone::Unbounded
                                                                            : bound + difference.factor * more;
  };
  return {-add(-sum.low, zone.upperBound(difference.minus, difference.plus)),
          add(sum.high, zone.upperBound(difference.plus, difference.minus))};
}

void CaseSplitter::reset() {
  constraints.clear();
  wasCaseDropped = false;
}

void CaseSplitter::beginFirstCase() {
  choices.clear();
  constraints = initialConstraints;
  nextChoiceIndex = 0;
  wasCaseDropped = false;
}

bool CaseSplitter::beginNextCase() {
  while (!choices.empty() && ++choices.back().takenBranch == choices.back().branchCount)
    choices.pop_back();
  if (choices.empty())
    return false;
  constraints = initialConstraints;
  nextChoiceIndex = 0;
  wasCaseDropped = false;
  return true;
}

int64_t CaseSplitter::chooseBranch(int64_t count) {
  if (wasCaseDropped || count == 1)
    return 0;
  ++splitCount;
  if (nextChoiceIndex == choices.size())
    choices.push_back({0, count});
  assert(choices[nextChoiceIndex].branchCount == count && "a computation repeats itself");
  return choices[nextChoiceIndex++].takenBranch;
}

LinearValue CaseSplitter::freshSymbol(ValueBounds within) {
  if (within.low == within.high)
    return {within.low};
  Zone::Symbol symbol = constraints.addSymbol();
  assert(symbol <= UINT16_MAX && "no memory holds such a zone");
  if (std::abs(within.high) <= MaxTrackedMagnitude)
    constraints.addBound(symbol, Zone::Zero, within.high);
  if (std::abs(within.low) <= MaxTrackedMagnitude)
    constraints.addBound(Zone::Zero, symbol, -within.low);
  return LinearValue::ofSymbol(symbol);
}

LinearValue CaseSplitter::addScaled(const LinearValue &a, const LinearValue &b, int64_t factor) {
  if (std::optional<LinearValue> sum = tryAddScaled(a, b, factor))
    return *sum;
  hasApproximated = true;
  return freshSymbol();
}

LinearValue CaseSplitter::toSymbolPlusConstant(const LinearValue &amount) {
  if (amount.isSymbolPlusConstant())
    return amount;
  if (LinearValue shorter = withoutAliases(amount); shorter.isSymbolPlusConstant())
    return shorter;
  LinearValue result = freshSymbol(boundsOf(amount));
  for (LinearValue::ScaledSymbol multiple : amount.scaledSymbols()) {
    LinearValue other = LinearValue::ofSymbol(multiple.symbol);
    ValueBounds distance = boundsOfDifference(amount, other);
    if (distance.high != Zone::Unbounded)
      assumeAtMost(result, other.plus(distance.high));
    if (distance.low != -Zone::Unbounded)
      assumeAtMost(other.plus(distance.low), result);
  }
  return result;
}

/// Replaces each symbol that differs from an earlier one by a known constant. For example, y becomes `x + 1` if `y - x
/// == 1` is known.
LinearValue CaseSplitter::withoutAliases(const LinearValue &amount) const {
  std::optional<LinearValue> sum = LinearValue{amount.constant};
  for (LinearValue::ScaledSymbol multiple : amount.scaledSymbols()) {
    Zone::Symbol root = Zone::Zero;
    while (constraints.upperBound(multiple.symbol, root) != -constraints.upperBound(root, multiple.symbol))
      ++root;
    LinearValue value = (root == Zone::Zero ? LinearValue() : LinearValue::ofSymbol(root))
                            .plus(constraints.upperBound(multiple.symbol, root));
    sum = sum ? tryAddScaled(*sum, value, multiple.factor) : std::nullopt;
  }
  return sum.value_or(amount);
}

ValueBounds CaseSplitter::boundsOf(const LinearValue &amount) const {
  LinearValue shorter = asDifference(amount.scaledSymbols()) ? amount : withoutAliases(amount);
  ValueBounds sum{shorter.constant, shorter.constant};
  if (std::optional<ScaledDifference> difference = asDifference(shorter.scaledSymbols()))
    return boundsPlusDifference(sum, *difference, constraints);
  // Bound the sum in two ways: term by term, and with positive terms paired against negative ones. The latter bounds `x
  // - 2 * N` through `x - N`.
  ValueBounds apart = sum;
  for (LinearValue::ScaledSymbol multiple : shorter.scaledSymbols())
    apart = boundsPlusDifference(apart, *asDifference(multiple), constraints);
  for (LinearValue::ScaledSymbol &plus : shorter.symbolStorage)
    for (LinearValue::ScaledSymbol &minus : shorter.symbolStorage)
      if (int16_t common = std::min<int16_t>(plus.factor, -minus.factor); common > 0) {
        sum = boundsPlusDifference(sum, {plus.symbol, minus.symbol, common}, constraints);
        plus.factor -= common;
        minus.factor += common;
      }
  for (LinearValue::ScaledSymbol multiple : shorter.scaledSymbols())
    if (multiple.factor != 0)
      sum = boundsPlusDifference(sum, *asDifference(multiple), constraints);
  return {std::max(sum.low, apart.low), std::min(sum.high, apart.high)};
}

ValueBounds CaseSplitter::boundsOfDifference(const LinearValue &a, const LinearValue &b) const {
  int64_t distance = a.constant - b.constant;
  if (a.isSymbolPlusConstant() && b.isSymbolPlusConstant())
    return boundsPlusDifference({distance, distance}, {a.symbolStorage[0].symbol, b.symbolStorage[0].symbol},
                                constraints);
  std::optional<LinearValue> difference = tryAddScaled(a, b, -1);
  return difference ? boundsOf(*difference) : ValueBounds();
}

bool CaseSplitter::isAtMost(const LinearValue &a, const LinearValue &b) {
  return clampedDifference(a, b, 0, 1) == 0;
}

int64_t CaseSplitter::clampedDifference(const LinearValue &a, const LinearValue &b, int64_t low, int64_t high) {
  if (a.isConstant() && b.isConstant())
    return std::clamp(a.constant - b.constant, low, high);
  ValueBounds bounds = boundsOfDifference(a, b);
  int64_t least = std::clamp(bounds.low, low, high), upperBound = std::clamp(bounds.high, low, high);
  if (least == upperBound)
    return least;
  int64_t value = least + chooseBranch(upperBound - least + 1);
  assumeClampedDifference(a, b, value, low, high);
  return value;
}

void CaseSplitter::assumeClampedDifference(const LinearValue &a, const LinearValue &b, int64_t value, int64_t low,
                                           int64_t high) {
  if (value < high)
    assumeAtMost(a, b.plus(value));
  if (value > low)
    assumeAtMost(b.plus(value), a);
}

void CaseSplitter::assumeAtMost(const LinearValue &a, const LinearValue &b) {
  if (a.isSymbolPlusConstant() && b.isSymbolPlusConstant())
    wasCaseDropped |=
        !constraints.addBound(a.symbolStorage[0].symbol, b.symbolStorage[0].symbol, b.constant - a.constant);
  else if (std::optional<LinearValue> difference = tryAddScaled(a, b, -1))
    assumeNotPositive(withoutAliases(*difference));
  else
    hasApproximated = true;
}

void CaseSplitter::assumeNotPositive(const LinearValue &amount) {
  if (std::optional<ScaledDifference> difference = asDifference(amount.scaledSymbols()))
    wasCaseDropped |= !constraints.addBound(difference->plus, difference->minus,
                                            divideFloorSigned(-amount.constant, difference->factor));
  else if (boundsOf(amount).low > 0)
    wasCaseDropped = true;
  else
    hasApproximated = true;
}

} // namespace tenon
