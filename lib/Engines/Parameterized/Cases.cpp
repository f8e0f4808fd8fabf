//===- Cases.cpp - Symbolic integers with case splits ---------------------===//

#include "Cases.h"
#include "FamilySystem.h"

#include "llvm/Support/MathExtras.h"

using namespace llvm;

namespace tenon {

/// Returns `a + factor * b`, or nullopt if the result has too many terms or its numbers are too large.
static std::optional<LinearValue> combined(const LinearValue &a, const LinearValue &b, int64_t factor) {
  constexpr int64_t LargestFactor = 1024;
  if (std::abs(factor) > LargestFactor)
    return std::nullopt;
  LinearValue sum{a.constant + factor * b.constant};
  for (uint32_t i = 0, j = 0; i < a.count || j < b.count;) {
    bool takesA = j == b.count || (i < a.count && a.row[i].symbol <= b.row[j].symbol);
    bool takesB = i == a.count || (j < b.count && b.row[j].symbol <= a.row[i].symbol);
    uint16_t symbol = takesA ? a.row[i].symbol : b.row[j].symbol;
    int64_t multiple = (takesA ? a.row[i++].factor : 0) + (takesB ? factor * b.row[j++].factor : 0);
    if (multiple == 0)
      continue;
    if (sum.count == LinearValue::MaxMultiples || std::abs(multiple) > LargestFactor)
      return std::nullopt;
    sum.row[sum.count++] = {symbol, static_cast<int16_t>(multiple)};
  }
  return std::abs(sum.constant) <= LargestTracked ? std::optional(sum) : std::nullopt;
}

namespace {

/// The expression `factor * (plus - minus)`, with a positive factor.
struct ScaledDifference {
  Zone::Symbol plus = Zone::Zero, minus = Zone::Zero;
  int64_t factor = 1;
};

} // namespace

static std::optional<ScaledDifference> asDifference(ArrayRef<LinearValue::Multiple> multiples) {
  if (multiples.size() > 2 || (multiples.size() == 2 && multiples[0].factor != -multiples[1].factor))
    return std::nullopt;
  ScaledDifference difference;
  for (LinearValue::Multiple multiple : multiples) {
    (multiple.factor > 0 ? difference.plus : difference.minus) = multiple.symbol;
    difference.factor = std::abs(multiple.factor);
  }
  return difference;
}

/// Returns the bounds of `sum + difference`.
static ValueBounds withDifference(ValueBounds sum, ScaledDifference difference, const Zone &zone) {
  auto add = [&](int64_t bound, int64_t more) {
    return bound == Zone::Unbounded || std::abs(more) > LargestTracked ? Zone::Unbounded
                                                                       : bound + difference.factor * more;
  };
  return {-add(-sum.low, zone.upperBound(difference.minus, difference.plus)),
          add(sum.high, zone.upperBound(difference.plus, difference.minus))};
}

void Cases::reset() {
  zone.clear();
  dropped = false;
}

void Cases::first() {
  choices.clear();
  zone = start;
  depth = 0;
  dropped = false;
}

bool Cases::next() {
  while (!choices.empty() && ++choices.back().taken == choices.back().count)
    choices.pop_back();
  if (choices.empty())
    return false;
  zone = start;
  depth = 0;
  dropped = false;
  return true;
}

int64_t Cases::choose(int64_t count) {
  if (dropped || count == 1)
    return 0;
  ++splitCount;
  if (depth == choices.size())
    choices.push_back({0, count});
  assert(choices[depth].count == count && "a computation repeats itself");
  return choices[depth++].taken;
}

LinearValue Cases::freshSymbol(ValueBounds within) {
  if (within.low == within.high)
    return {within.low};
  Zone::Symbol symbol = zone.add();
  assert(symbol <= UINT16_MAX && "no memory holds such a zone");
  if (std::abs(within.high) <= LargestTracked)
    zone.addBound(symbol, Zone::Zero, within.high);
  if (std::abs(within.low) <= LargestTracked)
    zone.addBound(Zone::Zero, symbol, -within.low);
  return LinearValue::of(symbol);
}

LinearValue Cases::combine(const LinearValue &a, const LinearValue &b, int64_t factor) {
  if (std::optional<LinearValue> sum = combined(a, b, factor))
    return *sum;
  hasApproximated = true;
  return freshSymbol();
}

LinearValue Cases::simplify(const LinearValue &amount) {
  if (amount.isSimple())
    return amount;
  if (LinearValue shorter = withoutAliases(amount); shorter.isSimple())
    return shorter;
  LinearValue result = freshSymbol(boundsOf(amount));
  for (LinearValue::Multiple multiple : amount.multiples()) {
    LinearValue other = LinearValue::of(multiple.symbol);
    ValueBounds distance = boundsOfDifference(amount, other);
    if (distance.high != Zone::Unbounded)
      assumeAtMost(result, other.plus(distance.high));
    if (distance.low != -Zone::Unbounded)
      assumeAtMost(other.plus(distance.low), result);
  }
  return result;
}

/// Replaces each symbol that differs from an earlier one by a known constant. For example, y becomes `x + 1` if `y - x == 1` is known.
LinearValue Cases::withoutAliases(const LinearValue &amount) const {
  std::optional<LinearValue> sum = LinearValue{amount.constant};
  for (LinearValue::Multiple multiple : amount.multiples()) {
    Zone::Symbol root = Zone::Zero;
    while (zone.upperBound(multiple.symbol, root) != -zone.upperBound(root, multiple.symbol))
      ++root;
    LinearValue value =
        (root == Zone::Zero ? LinearValue() : LinearValue::of(root)).plus(zone.upperBound(multiple.symbol, root));
    sum = sum ? combined(*sum, value, multiple.factor) : std::nullopt;
  }
  return sum.value_or(amount);
}

ValueBounds Cases::boundsOf(const LinearValue &amount) const {
  LinearValue shorter = asDifference(amount.multiples()) ? amount : withoutAliases(amount);
  ValueBounds sum{shorter.constant, shorter.constant};
  if (std::optional<ScaledDifference> difference = asDifference(shorter.multiples()))
    return withDifference(sum, *difference, zone);
  // Bound the sum in two ways: term by term, and with positive terms paired against negative ones. The latter bounds `x
  // - 2 * N` through `x - N`.
  ValueBounds apart = sum;
  for (LinearValue::Multiple multiple : shorter.multiples())
    apart = withDifference(apart, *asDifference(multiple), zone);
  for (LinearValue::Multiple &plus : shorter.row)
    for (LinearValue::Multiple &minus : shorter.row)
      if (int16_t common = std::min<int16_t>(plus.factor, -minus.factor); common > 0) {
        sum = withDifference(sum, {plus.symbol, minus.symbol, common}, zone);
        plus.factor -= common;
        minus.factor += common;
      }
  for (LinearValue::Multiple multiple : shorter.multiples())
    if (multiple.factor != 0)
      sum = withDifference(sum, *asDifference(multiple), zone);
  return {std::max(sum.low, apart.low), std::min(sum.high, apart.high)};
}

ValueBounds Cases::boundsOfDifference(const LinearValue &a, const LinearValue &b) const {
  int64_t distance = a.constant - b.constant;
  if (a.isSimple() && b.isSimple())
    return withDifference({distance, distance}, {a.row[0].symbol, b.row[0].symbol}, zone);
  std::optional<LinearValue> difference = combined(a, b, -1);
  return difference ? boundsOf(*difference) : ValueBounds();
}

bool Cases::isAtMost(const LinearValue &a, const LinearValue &b) {
  return clampedDifference(a, b, 0, 1) == 0;
}

int64_t Cases::clampedDifference(const LinearValue &a, const LinearValue &b, int64_t low, int64_t high) {
  if (a.isConstant() && b.isConstant())
    return std::clamp(a.constant - b.constant, low, high);
  ValueBounds bounds = boundsOfDifference(a, b);
  int64_t least = std::clamp(bounds.low, low, high), upperBound = std::clamp(bounds.high, low, high);
  if (least == upperBound)
    return least;
  int64_t value = least + choose(upperBound - least + 1);
  assumeClamped(a, b, value, low, high);
  return value;
}

void Cases::assumeClamped(const LinearValue &a, const LinearValue &b, int64_t value, int64_t low, int64_t high) {
  if (value < high)
    assumeAtMost(a, b.plus(value));
  if (value > low)
    assumeAtMost(b.plus(value), a);
}

void Cases::assumeAtMost(const LinearValue &a, const LinearValue &b) {
  if (a.isSimple() && b.isSimple())
    dropped |= !zone.addBound(a.row[0].symbol, b.row[0].symbol, b.constant - a.constant);
  else if (std::optional<LinearValue> difference = combined(a, b, -1))
    assumeNotPositive(withoutAliases(*difference));
  else
    hasApproximated = true;
}

void Cases::assumeNotPositive(const LinearValue &amount) {
  if (std::optional<ScaledDifference> difference = asDifference(amount.multiples()))
    dropped |=
        !zone.addBound(difference->plus, difference->minus, divideFloorSigned(-amount.constant, difference->factor));
  else if (boundsOf(amount).low > 0)
    dropped = true;
  else
    hasApproximated = true;
}

} // namespace tenon
