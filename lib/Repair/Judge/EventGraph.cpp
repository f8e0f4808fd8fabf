//===- EventGraph.cpp - All runs of a program, as events ------------------===//

#include "tenon/Repair/Judge/EventGraph.h"

#include "tenon/Support/StrongComponents.h"

#include "llvm/ADT/Sequence.h"

using namespace llvm;

namespace tenon {

BitVector passingStatesOf(const EventGraph &graph, PassingCriteria end) {
  auto count = static_cast<StateId>(graph.states.size());
  auto edgesOf = [&](StateId state) {
    return graph.states[state].isViolation ? ArrayRef<EventGraph::Edge>() : graph.edgesOf(state);
  };
  Components parts = findComponents(count, [&](uint32_t state, size_t i) -> std::optional<uint32_t> {
    if (i == edgesOf(state).size())
      return std::nullopt;
    return edgesOf(state)[i].target == ErrorState ? state : edgesOf(state)[i].target;
  });
  struct SccFacts {
    ThreadSet fairlyTreatedThreads =
        0; ///< The threads that are not starved on a cycle through the whole strongly connected component.
    bool hasCycle = false, hasPassingRun = false;
  };
  std::vector<SccFacts> facts(parts.count());
  // Visit the strongly connected components in reverse topological order, so that successors are decided first.
  SmallVector<StateId, 0> states = to_vector<0>(llvm::seq(count));
  std::ranges::sort(states, {}, [&](StateId state) { return parts.componentOfNode[state]; });
  for (StateId state : states) {
    if (graph.states[state].isViolation)
      continue;
    SccFacts &own = facts[parts.componentOfNode[state]];
    ThreadSet able = 0;
    for (const EventGraph::Edge &edge : edgesOf(state)) {
      ThreadSet movers = graph.steps[edge.step].threads;
      able |= movers;
      if (edge.target == ErrorState)
        continue;
      own.hasPassingRun |= facts[parts.componentOfNode[edge.target]].hasPassingRun;
      if (parts.componentOfNode[edge.target] == parts.componentOfNode[state]) {
        own.hasCycle = true;
        own.fairlyTreatedThreads |=
            end.allThreadsMustProgress && graph.steps[edge.step].hasNoObservableWork ? 0 : movers;
      }
    }
    own.fairlyTreatedThreads |= end.allThreadsMustProgress ? graph.states[state].endedOrIdleThreads : ~able;
    own.hasPassingRun |= own.hasCycle && (graph.fairThreads & ~own.fairlyTreatedThreads) == 0;
    own.hasPassingRun |= edgesOf(state).empty() && (end.mayDeadlock || graph.states[state].isProperTermination);
  }
  BitVector passing(count);
  for (StateId state : states)
    passing[state] = facts[parts.componentOfNode[state]].hasPassingRun;
  return passing;
}

} // namespace tenon
