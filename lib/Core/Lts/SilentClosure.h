//===- SilentClosure.h - Closure under silent edges -----------------------===//

#ifndef TENON_LIB_CORE_LTS_SILENTCLOSURE_H
#define TENON_LIB_CORE_LTS_SILENTCLOSURE_H

#include "tenon/Core/Lts/TauGraph.h"

namespace tenon {

/// A set of nodes that is closed under silent edges. One object serves many searches, each of which takes time linear
/// in the edges of its result. That spares the weak algorithms the saturated graph, whose size can be cubic.
class SilentClosure {
public:
  explicit SilentClosure(const TauGraph &graph) : graph(graph), isMember(graph.nodeCount()) {}

  /// Sets the closure to the nodes that the seeds reach silently. Skips nodes below `least`, since in a contracted
  /// graph no silent edge leads to a higher node.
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
