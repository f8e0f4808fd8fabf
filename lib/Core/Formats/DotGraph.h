//===- DotGraph.h - A graph as Graphviz reads it --------------------------===//

#ifndef TENON_LIB_CORE_FORMATS_DOTGRAPH_H
#define TENON_LIB_CORE_FORMATS_DOTGRAPH_H

#include "tenon/Support/Diagnostics.h"

#include <optional>
#include <string>
#include <vector>

namespace tenon {

/// The graph attribute that lists the labels which no edge has.
constexpr llvm::StringLiteral DotUnusedLabelsAttribute = "tenon_labels";

/// The nodes and edges of a directed graph, in the order of their first mention. Graphviz has applied the defaults,
/// expanded the groups, and merged the edges that `strict` or a key makes equal. An attribute that is not set is empty.
struct DotGraph {
  struct Node {
    std::string name, label, shape, style;
    bool isIdle = false;
    bool hasDoubleOutline = false; ///< The node has `peripheries=2`.
    bool hasExplicitOutline =
        false; ///< True if the node itself sets `peripheries=2`, not by a default, and keeps the default shape.
    llvm::SMRange sourceRange;
  };
  enum class Direction {
    Forward,
    Back,
    Both,
    Ambiguous, ///< The edge is drawn without an arrowhead, or with two different ones.
  };
  struct Edge {
    uint32_t tail = 0, head = 0;
    std::string label;
    bool hasMarkup = false; ///< True if the label is HTML with more than plain text.
    Direction direction = Direction::Forward;
    llvm::SMRange sourceRange;
  };

  std::vector<Node> nodes;
  std::vector<Edge> edges;
  std::vector<std::string> unusedLabels; ///< The values of DotUnusedLabelsAttribute in the graph and its subgraphs.
  llvm::SMRange sourceRange;
};

/// Parses a text with Graphviz's libcgraph, in time O(n log n) for n nodes and edges. Reports an error and returns
/// nullopt unless the text is exactly one directed graph. Calls from several threads are serialized.
std::optional<DotGraph> parseDot(llvm::StringRef text, DiagnosticEngine &diagnostics);

} // namespace tenon

#endif // TENON_LIB_CORE_FORMATS_DOTGRAPH_H
