//===- EssentialTransitions.cpp -------------------------------------------===//

#include "SilentClosure.h"

#include "tenon/Core/Lts/Refinement.h"

namespace tenon {
namespace {

/// It takes up to one search of the graph for each state and each of its actions, and memory linear in the graph.
class EssentialTransitions {
public:
  EssentialTransitions(const Lts &input, const Budget &budget)
      : lts(input), graph(input, true), meter(budget, LtsSteps), closure(graph), seedsOf(graph.idleMark + 1),
        isWanted(graph.idleMark + 1) {}

  /// A transition of s is implied if it can be made of a silent one of s and a weak one of its target, or of a
  /// transition of s to somewhere else and a silent way on. All implied transitions may go at once, as silent ways have
  /// no cycles.
  llvm::Expected<Lts> run(LtsBuilder::Keep keep) {
    meter.spend(graph.cost());
    std::vector<size_t> rowStart{0};
    std::vector<Transition> kept;
    for (StateId s = 0; s < lts.stateCount(); ++s) {
      collectImplied(graph.nodeOf(s));
      for (const Transition &t : lts.successors(s)) {
        uint32_t target = t.target == ErrorState ? graph.errorNode() : graph.nodeOf(t.target);
        if (!std::binary_search(implied.begin(), implied.end(), Transition{t.action, target}))
          kept.push_back(t);
      }
      rowStart.push_back(kept.size());
      if (!meter.spend(2 * lts.successors(s).size() + 4))
        return budgetError(meter, "weak bisimulation");
    }
    return LtsBuilder::fromRows(lts.name(), lts.alphabet(), std::move(rowStart), std::move(kept), lts.end(), keep,
                                Lts::initial(), lts.idleStates());
  }

private:
  /// For each action of the node, it finds where a weak step can be that has more than one edge and has done the
  /// action.
  void collectSeeds(uint32_t node) {
    for (const Transition &t : graph.edges(node)) {
      isWanted[t.action] = true;
      for (const Transition &next : graph.silentEdges(t.target))
        seedsOf[t.action].push_back(next.target);
    }
    llvm::SmallVector<uint32_t> successors;
    for (const Transition &t : graph.silentEdges(node))
      successors.push_back(t.target);
    if (successors.size() == graph.edges(node).size())
      return;
    for (uint32_t later : closure.forwardFrom(successors))
      for (const Transition &t : graph.edges(later))
        if (t.action != TauAction && isWanted[t.action])
          seedsOf[t.action].push_back(t.target);
    meter.spend(closure.cost());
  }

  /// Lists the implied edges of a node, in their order.
  void collectImplied(uint32_t node) {
    implied.clear();
    collectSeeds(node);
    for (const Transition &t : graph.edges(node)) {
      if (isWanted[t.action]) { // This is the first edge with the action, and so has the least target.
        std::ignore = closure.forwardFrom(seedsOf[t.action], t.target);
        meter.spend(seedsOf[t.action].size() + closure.cost());
        seedsOf[t.action].clear();
        isWanted[t.action] = false;
      }
      if (closure.contains(t.target))
        implied.push_back(t);
    }
  }

  const Lts &lts;
  TauGraph graph;
  WorkMeter meter;
  SilentClosure closure;
  std::vector<std::vector<uint32_t>> seedsOf; ///< By action.
  std::vector<bool> isWanted;                 ///< By action.
  std::vector<Transition> implied;
};

} // namespace

llvm::Expected<Lts> essentialTransitions(const Lts &lts, const Budget &budget, LtsBuilder::Keep keep) {
  return EssentialTransitions(lts, budget).run(keep);
}

} // namespace tenon
