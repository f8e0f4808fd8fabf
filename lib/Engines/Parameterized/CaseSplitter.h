//===- CaseSplitter.h - Symbolic integers with case splits ----------------===//
//
// A computation on symbolic integers is rerun once for each *case*, that is, for each combination of outcomes of the
// comparisons that it makes. A difference-bound matrix (Zone) holds the constraints of the current case. For all values
// of the symbols that satisfy the initial constraints, some case has the correct outcomes. If the matrix cannot express
// a comparison, both outcomes are tried and no constraint is added.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_ENGINES_PARAMETERIZED_CASESPLITTER_H
#define TENON_LIB_ENGINES_PARAMETERIZED_CASESPLITTER_H

#include "Zone.h"

#include "llvm/ADT/ArrayRef.h"

#include <array>
#include <optional>

namespace tenon {

/// A linear expression: a constant plus a few multiples of symbols, in ascending order of the symbols.
struct LinearValue {
  struct ScaledSymbol {
    uint16_t symbol = 0;
    int16_t factor = 0;
    friend bool operator==(ScaledSymbol, ScaledSymbol) = default;
  };
  static constexpr uint32_t MaxScaledSymbols = 3;

  int64_t constant = 0;
  uint32_t symbolCount = 0;
  std::array<ScaledSymbol, MaxScaledSymbols> symbolStorage = {};

  static LinearValue ofSymbol(Zone::Symbol symbol) { return {0, 1, {ScaledSymbol{static_cast<uint16_t>(symbol), 1}}}; }
  bool isConstant() const { return symbolCount == 0; }
  /// Returns true if this is a constant, or a symbol plus a constant.
  bool isSymbolPlusConstant() const { return symbolCount == 0 || (symbolCount == 1 && symbolStorage[0].factor == 1); }
  llvm::ArrayRef<ScaledSymbol> scaledSymbols() const { return {symbolStorage.data(), symbolCount}; }
  LinearValue plus(int64_t more) const { return {constant + more, symbolCount, symbolStorage}; }
  friend bool operator==(const LinearValue &, const LinearValue &) = default;
};

/// An interval. A missing bound is Zone::Unbounded or its negation.
struct ValueBounds {
  int64_t low = -Zone::Unbounded, high = Zone::Unbounded;
};

class CaseSplitter {
public:
  /// Removes all symbols and constraints.
  void reset();
  /// Makes the current constraints the starting point of each case.
  void saveInitialConstraints() { initialConstraints = constraints; }
  /// Begins the first case of a computation.
  void beginFirstCase();
  /// Begins the next case, or returns false if there is none. The computation must be deterministic: after the same
  /// outcomes, it must make the same comparisons.
  bool beginNextCase();

  /// Returns true if the current case has been dropped as infeasible, which makes all its results meaningless.
  bool isCaseDropped() const { return wasCaseDropped; }
  void dropCase() { wasCaseDropped = true; }

  /// Splits into `count` cases, and returns the index of the current one.
  int64_t chooseBranch(int64_t count);
  /// Returns a fresh integer of which only the bounds are known.
  LinearValue freshSymbol(ValueBounds within = {});
  /// Returns `a + factor * b`.
  LinearValue addScaled(const LinearValue &a, const LinearValue &b, int64_t factor);
  /// Returns `amount` as a constant, or as a symbol plus a constant. If necessary, that is a fresh symbol with the
  /// bounds of `amount`.
  LinearValue toSymbolPlusConstant(const LinearValue &amount);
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
  void assumeClampedDifference(const LinearValue &a, const LinearValue &b, int64_t value, int64_t low, int64_t high);

  /// Set whenever a result is less precise than its operands would allow. The caller clears it.
  bool hasApproximated = false;
  uint64_t splitCount = 0; ///< The number of case splits so far.

private:
  struct Choice {
    int64_t takenBranch, branchCount;
  };

  ValueBounds boundsOfDifference(const LinearValue &a, const LinearValue &b) const;
  LinearValue withoutAliases(const LinearValue &amount) const;
  void assumeNotPositive(const LinearValue &amount);

  Zone initialConstraints, constraints;
  std::vector<Choice> choices;
  size_t nextChoiceIndex = 0;
  bool wasCaseDropped = false;
};

} // namespace tenon

#endif // TENON_LIB_ENGINES_PARAMETERIZED_CASESPLITTER_H
