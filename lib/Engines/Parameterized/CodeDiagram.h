//===- CodeDiagram.h - A decision diagram of views ------------------------===//

#ifndef TENON_LIB_ENGINES_PARAMETERIZED_CODEDIAGRAM_H
#define TENON_LIB_ENGINES_PARAMETERIZED_CODEDIAGRAM_H

#include "ViewProof.h"

namespace tenon {

/// A set of equally long rows of values, stored as a decision diagram with one level per position. Rows with equal suffixes share their nodes.
class CodeDiagram {
public:
  using Row = std::vector<ViewCode>;
  /// A callback that returns the condition that the value at a level lies between `low` and `high`. Either both bounds are NotLiveValue, or neither is.
  using RangeTest = llvm::function_ref<Term(size_t level, ViewCode low, ViewCode high)>;

  /// All rows must have the same length. Takes the time of sorting them.
  explicit CodeDiagram(std::vector<Row> rows = {});

  bool contains(llvm::ArrayRef<ViewCode> row) const;
  /// Returns true if some row matches a partial row: wherever `codes` has a value, the row has the same value or NotLiveValue.
  bool agreesWith(llvm::ArrayRef<std::optional<ViewCode>> codes) const;
  /// Returns a formula for membership in this set of rows, built from the range tests of `isBetween`. Omits the branches whose test is trivially false.
  Term condition(TermContext &terms, RangeTest isBetween) const;

private:
  struct Edge {
    ViewCode low, high;
    uint32_t target;
    friend auto operator<=>(const Edge &, const Edge &) = default;
  };
  using Node = std::vector<Edge>;
  static constexpr uint32_t Nothing = 0, End = 1;

  uint32_t add(llvm::ArrayRef<Row> rows, size_t level, std::map<Node, uint32_t> &numbers);
  Term conditionOf(uint32_t node, size_t level, TermContext &terms, RangeTest isBetween,
                   std::vector<Term> &known) const;

  std::vector<Node> nodes;
  uint32_t root = Nothing;
};

} // namespace tenon

#endif // TENON_LIB_ENGINES_PARAMETERIZED_CODEDIAGRAM_H
