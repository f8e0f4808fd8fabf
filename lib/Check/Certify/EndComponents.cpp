//===- EndComponents.cpp - Maximal end components -------------------------===//

#include "EndComponents.h"

namespace tenon {

std::vector<std::vector<uint32_t>> endComponentsOf(ConfigurationGraph &graph, size_t count, EdgePredicate isAllowed,
                                                   EdgePredicate isOptional) {
  Rows next(count), forced(count);
  std::vector<uint32_t> lost;
  for (uint32_t c = 0; c < count; ++c)
    for (const ConfigurationGraph::Edge &edge : graph.edges(c)) {
      bool isUsable = edge.target != ConfigurationGraph::Error && isAllowed(edge);
      if (isUsable)
        next[c].push_back(edge.target);
      if (!isOptional(edge))
        isUsable ? forced[c].push_back(edge.target) : lost.push_back(c);
    }
  for (Rows forcedBack = reversed(forced);;) {
    std::vector<bool> isLost = reachableNodes(forcedBack, lost);
    for (uint32_t c = 0; c < count; ++c)
      if (isLost[c])
        next[c].clear();
    std::vector<uint32_t> component = strongComponents(next);
    size_t lostBefore = lost.size();
    std::map<uint32_t, std::vector<uint32_t>> members;
    for (uint32_t c = 0; c < count; ++c) {
      if (isLost[c])
        continue;
      members[component[c]].push_back(c);
      if (llvm::any_of(forced[c], [&](uint32_t target) { return component[target] != component[c]; }))
        lost.push_back(c);
    }
    if (lost.size() == lostBefore)
      return {llvm::make_second_range(members).begin(), llvm::make_second_range(members).end()};
  }
}

} // namespace tenon
