//===- DotGraph.h - A graph as Graphviz reads it --------------------------===//

#ifndef TENON_LIB_CORE_FORMATS_DOTGRAPH_H
#define TENON_LIB_CORE_FORMATS_DOTGRAPH_H

#include "tenon/Support/Diagnostics.h"

#include <optional>
#include <string>
#include <vector>

namespace tenon {

/// The attribute of a graph with the labels that no edge has.
constexpr llvm::StringLiteral DotIdleLabels = "tenon_labels";

/// The nodes and edges of a directed graph, in the order of their first mention. Graphviz has applied the defaults,
/// expanded the groups, and merged the edges that `strict` or a key makes equal. An attribute that is not set is empty.
struct DotGraph {
  struct Node {
    std::string name, label, shape, style;
    bool isIdle = false;
    bool hasRing = false;     ///< The node has `peripheries=2`.
    bool hasOnlyRing = false; ///< The ring is no default, and the shape is the default.
    llvm::SMRange where;
  };
  enum class Direction {
    Forward,
    Back,
    Both,
    Unclear, ///< The edge is drawn without an arrowhead, or with two different ones.
  };
  struct Edge {
    uint32_t tail = 0, head = 0;
    std::string label;
    bool hasMarkup = false; ///< The label is HTML, and more than plain text.
    Direction direction = Direction::Forward;
    llvm::SMRange where;
  };

  std::vector<Node> nodes;
  std::vector<Edge> edges;
  std::vector<std::string> idleLabels; ///< The values of DotIdleLabels in the graph and its subgraphs.
  llvm::SMRange where;
};

/// Parses a text with Graphviz's libcgraph, in time O(n log n) for n nodes and edges. Reports an error and returns
/// nothing unless the text is exactly one directed graph. Calls from several threads take turns.
std::optional<DotGraph> parseDot(llvm::StringRef text, DiagnosticEngine &diagnostics);

} // namespace tenon

#endif // TENON_LIB_CORE_FORMATS_DOTGRAPH_H
