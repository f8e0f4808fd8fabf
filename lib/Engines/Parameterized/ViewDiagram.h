//===- ViewDiagram.h - A decision diagram of views ------------------------===//

#ifndef TENON_LIB_ENGINES_PARAMETERIZED_VIEWDIAGRAM_H
#define TENON_LIB_ENGINES_PARAMETERIZED_VIEWDIAGRAM_H

#include "ViewProof.h"

namespace tenon {

/// A set of equally long rows of values, stored as a decision diagram with one level per position. Rows with equal
/// suffixes share their nodes.
class ViewDiagram {
public:
  using Row = std::vector<ClampedValue>;
  /// A callback that returns the condition that the value at a level lies between `low` and `high`. Either both bounds
  /// are NotLiveValue, or neither is.
  using RangeTest = llvm::function_ref<Term(size_t level, ClampedValue low, ClampedValue high)>;

  /// All rows must have the same length. Takes the time of sorting them.
  explicit ViewDiagram(std::vector<Row> rows = {});

  bool contains(llvm::ArrayRef<ClampedValue> row) const;
  /// Returns true if some row matches a partial row: wherever `codes` has a value, the row has the same value or
  /// NotLiveValue.
  bool matchesPartialRow(llvm::ArrayRef<std::optional<ClampedValue>> codes) const;
  /// Returns a formula for membership in this set of rows, built from the range tests of `isBetween`. Omits the
  /// branches whose test is trivially false.
  Term membershipCondition(TermContext &terms, RangeTest isBetween) const;

private:
  struct Edge {
    ClampedValue low, high;
    uint32_t target;
    friend auto operator<=>(const Edge &, const Edge &) = default;
  };
  using Node = std::vector<Edge>;
  static constexpr uint32_t FalseNode = 0, TrueNode = 1;

  uint32_t buildNode(llvm::ArrayRef<Row> rows, size_t level, std::map<Node, uint32_t> &numbers);
  Term conditionOf(uint32_t node, size_t level, TermContext &terms, RangeTest isBetween,
                   std::vector<Term> &known) const;

  std::vector<Node> nodes;
  uint32_t root = FalseNode;
};

} // namespace tenon

#endif // TENON_LIB_ENGINES_PARAMETERIZED_VIEWDIAGRAM_H
