//===- TauGraph.cpp - An LTS for refinement by signatures -----------------===//

#include "tenon/Core/Lts/TauGraph.h"

#include "tenon/Core/Lts/Refinement.h"

#include "tenon/Support/StrongComponents.h"

#include <algorithm>
#include <numeric>

namespace tenon {

TauGraph::TauGraph(const Lts &lts, bool contractSilentCycles)
    : errorMark(lts.alphabet().size() + 1), endMark(lts.alphabet().size() + 2), idleMark(lts.alphabet().size() + 3) {
  uint32_t nodes = lts.stateCount() + 1;
  if (contractSilentCycles) {
    nodes = numberSilentComponents(lts);
  } else {
    nodeOfState.resize(nodes);
    std::iota(nodeOfState.begin(), nodeOfState.end(), 0);
  }
  collectEdges(lts, nodes, contractSilentCycles);
  collectIncoming();
}

/// Silent transitions lead to the same or to a lower number, so ERROR is first.
uint32_t TauGraph::numberSilentComponents(const Lts &lts) {
  Components found = findComponents(lts.stateCount(), [&](StateId s, size_t i) -> std::optional<uint32_t> {
    llvm::ArrayRef<Transition> row = lts.successors(s);
    if (i >= row.size() || row[i].action != TauAction)
      return std::nullopt;
    return row[i].target == ErrorState ? s : row[i].target;
  });
  nodeOfState.assign(lts.stateCount() + 1, 0);
  std::ranges::transform(found.componentOfNode, nodeOfState.begin(), [](uint32_t number) { return number + 1; });
  return found.count() + 1;
}

void TauGraph::collectEdges(const Lts &lts, uint32_t nodes, bool contracted) {
  auto forEachEdge = [&](auto visit) {
    for (StateId s = 0; s < lts.stateCount(); ++s) {
      uint32_t source = nodeOf(s);
      for (const Transition &t : lts.successors(s)) {
        uint32_t target = t.target == ErrorState ? errorNode() : nodeOf(t.target);
        if (!contracted || t.action != TauAction || source != target)
          visit(source, Transition{t.action, target});
      }
      if (lts.mayRest(s))
        visit(source, Transition{lts.isIdle(s) ? idleMark : endMark, source});
    }
    visit(errorNode(), Transition{errorMark, errorNode()});
  };
  rowStart.assign(nodes + 1, 0);
  forEachEdge([&](uint32_t source, Transition) { ++rowStart[source + 1]; });
  std::partial_sum(rowStart.begin(), rowStart.end(), rowStart.begin());
  successors.resize(rowStart.back());
  std::vector<size_t> next(rowStart.begin(), rowStart.end() - 1);
  forEachEdge([&](uint32_t source, Transition t) { successors[next[source]++] = t; });

  size_t kept = 0;
  for (uint32_t node = 0; node < nodes; ++node) {
    Transition *first = successors.data() + rowStart[node], *last = successors.data() + next[node];
    std::sort(first, last);
    last = std::unique(first, last);
    rowStart[node] = kept;
    for (; first != last; ++first)
      successors[kept++] = *first;
  }
  rowStart.back() = kept;
  successors.resize(kept);
}

void TauGraph::collectIncoming() {
  incomingStart.assign(rowStart.size(), 0);
  for (const Transition &t : successors)
    ++incomingStart[t.target + 1];
  std::partial_sum(incomingStart.begin(), incomingStart.end(), incomingStart.begin());
  predecessors.resize(successors.size());
  std::vector<size_t> next(incomingStart.begin(), incomingStart.end() - 1);
  for (uint32_t node = 0; node < nodeCount(); ++node)
    for (const Transition &t : edges(node))
      predecessors[next[t.target]++] = {t.action, node};
}

} // namespace tenon
