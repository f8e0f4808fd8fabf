//===- Cases.h - Computing with unknown integers, case by case ------------===//
//
// A computation runs once for each *case*, which is one way to settle the questions that it asks. For all values of the
// symbols that the zone allows, there is a case in which each answer is the true one. Where a question is beyond a
// zone, both answers are tried and nothing is learned.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_ENGINES_PARAMETERIZED_CASES_H
#define TENON_LIB_ENGINES_PARAMETERIZED_CASES_H

#include "Zone.h"

#include "llvm/ADT/ArrayRef.h"

#include <array>
#include <optional>

namespace tenon {

/// A constant plus a few multiples of symbols, which ascend.
struct Amount {
  struct Multiple {
    uint16_t symbol = 0;
    int16_t factor = 0;
    friend bool operator==(Multiple, Multiple) = default;
  };
  static constexpr uint32_t MaxMultiples = 3;

  int64_t constant = 0;
  uint32_t count = 0;
  std::array<Multiple, MaxMultiples> row = {};

  static Amount of(Zone::Symbol symbol) { return {0, 1, {Multiple{static_cast<uint16_t>(symbol), 1}}}; }
  bool isConstant() const { return count == 0; }
  /// Whether it is a constant, or a symbol plus a constant.
  bool isSimple() const { return count == 0 || (count == 1 && row[0].factor == 1); }
  llvm::ArrayRef<Multiple> multiples() const { return {row.data(), count}; }
  Amount plus(int64_t more) const { return {constant + more, count, row}; }
  friend bool operator==(const Amount &, const Amount &) = default;
};

/// A missing bound is Zone::Unbounded or its negation.
struct AmountBounds {
  int64_t low = -Zone::Unbounded, high = Zone::Unbounded;
};

class Cases {
public:
  /// Forgets all symbols and constraints.
  void reset();
  /// Makes what is known now the beginning of each case.
  void fixStart() { start = zone; }
  /// Begins the first case of a computation.
  void first();
  /// Begins the next case, if there is one. The computation has to ask the same for as long as it is told the same.
  bool next();

  /// Whether the present case has been given up. All results mean nothing then.
  bool isOver() const { return over; }
  void drop() { over = true; }

  /// Any number below `count`.
  int64_t choose(int64_t count);
  /// An integer of which only its bounds are known.
  Amount fresh(AmountBounds within = {});
  /// `a + factor * b`
  Amount combine(const Amount &a, const Amount &b, int64_t factor);
  /// The same value as one that isSimple().
  Amount simplify(const Amount &amount);
  AmountBounds boundsOf(const Amount &amount) const;

  bool isAtMost(const Amount &a, const Amount &b);
  bool isEqual(const Amount &a, const Amount &b) { return a == b || (isAtMost(a, b) && isAtMost(b, a)); }
  /// The value of a - b, clamped to a window.
  int64_t clampedDifference(const Amount &a, const Amount &b, int64_t low, int64_t high);
  /// These two drop the case if their claim cannot hold.
  void assumeAtMost(const Amount &a, const Amount &b);
  void assumeEqual(const Amount &a, const Amount &b) {
    assumeAtMost(a, b);
    assumeAtMost(b, a);
  }
  /// Assumes that clampedDifference() has this value.
  void assumeClamped(const Amount &a, const Amount &b, int64_t value, int64_t low, int64_t high);

  /// It is set whenever a result is coarser than what is known of the operands would allow. Its user clears it.
  bool hasGuessed = false;
  uint64_t splits = 0; ///< How often a question has had several answers.

private:
  struct Choice {
    int64_t taken, count;
  };

  AmountBounds boundsOfDifference(const Amount &a, const Amount &b) const;
  Amount withoutAliases(const Amount &amount) const;
  void assumeNotPositive(const Amount &amount);

  Zone start, zone;
  std::vector<Choice> choices;
  size_t depth = 0;
  bool over = false;
};

} // namespace tenon

#endif // TENON_LIB_ENGINES_PARAMETERIZED_CASES_H
