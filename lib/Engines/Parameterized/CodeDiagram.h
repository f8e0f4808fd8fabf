//===- CodeDiagram.h - A decision diagram of view codes -------------------===//

#ifndef TENON_LIB_ENGINES_PARAMETERIZED_CODEDIAGRAM_H
#define TENON_LIB_ENGINES_PARAMETERIZED_CODEDIAGRAM_H

#include "ViewProof.h"

namespace tenon {

/// A decision diagram with a level for each position of a row. Rows with equal suffixes share their nodes.
class CodeDiagram {
public:
  using Row = std::vector<ViewCode>;
  /// A callback that returns the condition that the code at a level lies between `low` and `high`, which are both
  /// DeadCode or neither.
  using RangeTest = llvm::function_ref<Term(size_t level, ViewCode low, ViewCode high)>;

  /// All rows must have the same length. Takes the time of sorting them.
  explicit CodeDiagram(std::vector<Row> rows = {});

  bool contains(llvm::ArrayRef<ViewCode> row) const;
  /// Returns true if some row has, at each given position, either the given code or DeadCode.
  bool agreesWith(llvm::ArrayRef<std::optional<ViewCode>> codes) const;
  /// Returns the condition that the tested codes form one of the rows. Omits the branches whose test is trivially
  /// false.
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
