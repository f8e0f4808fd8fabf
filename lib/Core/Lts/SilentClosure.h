//===- SilentClosure.h - Closure under silent edges -----------------------===//

#ifndef TENON_LIB_CORE_LTS_SILENTCLOSURE_H
#define TENON_LIB_CORE_LTS_SILENTCLOSURE_H

#include "tenon/Core/Lts/TauGraph.h"

namespace tenon {

/// Computes the tau closure of a set of nodes, in time linear in the edges of the result. One object is reused for many
/// searches. Weak bisimulation algorithms use it instead of saturating the graph with weak steps, which can have cubic
/// size.
class SilentClosure {
public:
  explicit SilentClosure(const TauGraph &graph) : graph(graph), isMember(graph.nodeCount()) {}

  /// Sets the closure to the nodes that the seeds reach silently, skipping nodes numbered below `least`. No other node
  /// is lost that way, because silent edges never lead to a higher number once silent cycles are contracted.
  llvm::ArrayRef<uint32_t> forwardFrom(llvm::ArrayRef<uint32_t> seeds, uint32_t least = 0) {
    return search(seeds, least, [&](uint32_t node) { return graph.silentEdges(node); });
  }
  /// Sets the closure to the nodes that reach a seed silently.
  llvm::ArrayRef<uint32_t> backwardFrom(llvm::ArrayRef<uint32_t> seeds) {
    return search(seeds, 0, [&](uint32_t node) { return graph.incoming(node); });
  }

  bool contains(uint32_t node) const { return isMember[node]; }
  /// Returns the number of nodes and edges that the last search has visited.
  size_t cost() const { return visitCount; }

private:
  template <typename Edges>
  llvm::ArrayRef<uint32_t> search(llvm::ArrayRef<uint32_t> seeds, uint32_t least, Edges edges) {
    for (uint32_t node : members)
      isMember[node] = false;
    members.clear();
    visitCount = 0;
    auto add = [&](uint32_t node) {
      if (node >= least && !std::exchange(isMember[node], true))
        members.push_back(node);
    };
    for (uint32_t seed : seeds)
      add(seed);
    for (size_t done = 0; done < members.size();) {
      llvm::ArrayRef<Transition> row = edges(members[done++]);
      visitCount += 1 + row.size();
      for (const Transition &t : row)
        if (t.action == TauAction)
          add(t.target);
    }
    return members;
  }

  const TauGraph &graph;
  std::vector<uint8_t> isMember;
  std::vector<uint32_t> members;
  size_t visitCount = 0;
};

} // namespace tenon

#endif // TENON_LIB_CORE_LTS_SILENTCLOSURE_H
