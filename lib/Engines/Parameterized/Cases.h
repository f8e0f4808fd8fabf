//===- Cases.h - Symbolic integers with case splits -----------------------===//
//
// A computation on symbolic integers is rerun once for each *case*, that is, for each combination of outcomes of the comparisons that it makes. A difference-bound matrix (Zone) holds the constraints of the current case. For all values of the symbols that satisfy the initial constraints, some case has the correct outcomes. If the matrix cannot express a comparison, both outcomes are tried and no constraint is added.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_ENGINES_PARAMETERIZED_CASES_H
#define TENON_LIB_ENGINES_PARAMETERIZED_CASES_H

#include "Zone.h"

#include "llvm/ADT/ArrayRef.h"

#include <array>
#include <optional>

namespace tenon {

/// A linear expression: a constant plus a few multiples of symbols, in ascending order of the symbols.
struct LinearValue {
  struct Multiple {
    uint16_t symbol = 0;
    int16_t factor = 0;
    friend bool operator==(Multiple, Multiple) = default;
  };
  static constexpr uint32_t MaxMultiples = 3;

  int64_t constant = 0;
  uint32_t count = 0;
  std::array<Multiple, MaxMultiples> row = {};

  static LinearValue of(Zone::Symbol symbol) { return {0, 1, {Multiple{static_cast<uint16_t>(symbol), 1}}}; }
  bool isConstant() const { return count == 0; }
  /// Returns true if this is a constant, or a symbol plus a constant.
  bool isSimple() const { return count == 0 || (count == 1 && row[0].factor == 1); }
  llvm::ArrayRef<Multiple> multiples() const { return {row.data(), count}; }
  LinearValue plus(int64_t more) const { return {constant + more, count, row}; }
  friend bool operator==(const LinearValue &, const LinearValue &) = default;
};

/// An interval. A missing bound is Zone::Unbounded or its negation.
struct ValueBounds {
  int64_t low = -Zone::Unbounded, high = Zone::Unbounded;
};

class Cases {
public:
  /// Removes all symbols and constraints.
  void reset();
  /// Makes the current constraints the starting point of each case.
  void saveStart() { start = zone; }
  /// Begins the first case of a computation.
  void first();
  /// Begins the next case, or returns false if there is none. The computation must be deterministic: after the same outcomes, it must make the same comparisons.
  bool next();

  /// Returns true if the current case has been dropped as infeasible, which makes all its results meaningless.
  bool isDropped() const { return dropped; }
  void drop() { dropped = true; }

  /// Splits into `count` cases, and returns the index of the current one.
  int64_t choose(int64_t count);
  /// Returns a fresh integer of which only the bounds are known.
  LinearValue freshSymbol(ValueBounds within = {});
  /// Returns `a + factor * b`.
  LinearValue combine(const LinearValue &a, const LinearValue &b, int64_t factor);
  /// Returns `amount` as a constant, or as a symbol plus a constant. If necessary, that is a fresh symbol with the bounds of `amount`.
  LinearValue simplify(const LinearValue &amount);
  ValueBounds boundsOf(const LinearValue &amount) const;

  bool isAtMost(const LinearValue &a, const LinearValue &b);
  bool isEqual(const LinearValue &a, const LinearValue &b) { return a == b || (isAtMost(a, b) && isAtMost(b, a)); }
  /// Returns a - b, clamped to the range from `low` to `high`.
  int64_t clampedDifference(const LinearValue &a, const LinearValue &b, int64_t low, int64_t high);
  /// assumeAtMost() and assumeEqual() add a constraint, and drop the case if it cannot hold.
  void assumeAtMost(const LinearValue &a, const LinearValue &b);
  void assumeEqual(const LinearValue &a, const LinearValue &b) {
    assumeAtMost(a, b);
    assumeAtMost(b, a);
  }
  /// Adds the constraint that `clampedDifference(a, b, low, high)` equals `value`.
  void assumeClamped(const LinearValue &a, const LinearValue &b, int64_t value, int64_t low, int64_t high);

  /// Set whenever a result is less precise than its operands would allow. The caller clears it.
  bool hasApproximated = false;
  uint64_t splitCount = 0; ///< The number of case splits so far.

private:
  struct Choice {
    int64_t taken, count;
  };

  ValueBounds boundsOfDifference(const LinearValue &a, const LinearValue &b) const;
  LinearValue withoutAliases(const LinearValue &amount) const;
  void assumeNotPositive(const LinearValue &amount);

  Zone start, zone;
  std::vector<Choice> choices;
  size_t depth = 0;
  bool dropped = false;
};

} // namespace tenon

#endif // TENON_LIB_ENGINES_PARAMETERIZED_CASES_H
