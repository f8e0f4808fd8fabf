//===- CodeDiagram.h - A set of rows of codes -----------------------------===//

#ifndef TENON_LIB_ENGINES_PARAMETERIZED_CODEDIAGRAM_H
#define TENON_LIB_ENGINES_PARAMETERIZED_CODEDIAGRAM_H

#include "ViewProof.h"

namespace tenon {

/// A decision diagram with a level for each place of a row. Rows that end alike share their nodes.
class CodeDiagram {
public:
  using Row = std::vector<ViewCode>;
  /// The condition that the code of a level is between two others, which are both DeadCode or neither.
  using RangeTest = llvm::function_ref<Term(size_t level, ViewCode low, ViewCode high)>;

  /// All rows have the same length. It takes the time to sort them.
  explicit CodeDiagram(std::vector<Row> rows = {});

  bool contains(llvm::ArrayRef<ViewCode> row) const;
  /// Whether some row has each of the given codes, or else DeadCode in its place.
  bool agreesWith(llvm::ArrayRef<std::optional<ViewCode>> codes) const;
  /// The condition that some codes are one of the rows. It leaves out what lies behind a test that is plainly false.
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
