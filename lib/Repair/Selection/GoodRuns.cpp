//===- GoodRuns.cpp - What a faulty model does right ----------------------===//

#include "GoodRuns.h"

#include "tenon/Support/StrongComponents.h"

using namespace llvm;

namespace tenon {

/// Returns the reachable states breadth first, as far as the work allows. Their numbers may have gaps.
static std::vector<StateId> reachableIn(StateSpace &space, uint64_t maxWork) {
  std::vector<StateId> states{0};
  DenseSet<StateId> seen{0};
  for (size_t next = 0; next < states.size() && space.work <= maxWork && space.isExact(); ++next)
    for (const StateSpace::Edge &edge : space.edges(states[next]))
      if (edge.target != ErrorState && seen.insert(edge.target).second)
        states.push_back(edge.target);
  return states;
}

std::optional<StateId> exploreWhole(StateSpace &space, uint64_t maxWork) {
  std::vector<StateId> states = reachableIn(space, maxWork);
  if (space.work > maxWork || !space.isExact())
    return std::nullopt;
  return std::ranges::max(states) + 1;
}

BitVector goodStatesOf(StateSpace &space, StateId count, GoodEnding ending) {
  std::vector<StateId> states = reachableIn(space, UINT64_MAX);
  erase_if(states, [&](StateId state) { return space.breaksInvariant(state); });
  std::vector<ArrayRef<StateSpace::Edge>> edges(count);
  for (StateId state : states)
    edges[state] = space.edges(state);
  Components parts = findComponents(count, [&](uint32_t state, size_t i) -> std::optional<uint32_t> {
    if (i == edges[state].size())
      return std::nullopt;
    return edges[state][i].target == ErrorState ? state : edges[state][i].target;
  });
  struct Part {
    uint64_t served = 0; ///< These threads get their due on a cycle through all of its edges.
    bool hasCycle = false, isGood = false;
  };
  std::vector<Part> facts(parts.count());
  auto everyThread = maskTrailingOnes<uint64_t>(space.threads.size());
  // Edges lead to lower numbers, so each part is decided before those that lead to it.
  std::ranges::sort(states, {}, [&](StateId state) { return parts.of[state]; });
  for (StateId state : states) {
    Part &own = facts[parts.of[state]];
    uint64_t able = 0;
    for (const StateSpace::Edge &edge : edges[state]) {
      able |= edge.movers;
      if (edge.target == ErrorState)
        continue;
      own.isGood |= facts[parts.of[edge.target]].isGood;
      if (parts.of[edge.target] == parts.of[state]) {
        own.hasCycle = true;
        own.served |= edge.movers;
      }
    }
    own.served |= ending.needsAllThreads ? space.resting(state) : ~able;
    own.isGood |= own.hasCycle && (everyThread & ~own.served) == 0;
    own.isGood |= edges[state].empty() && (ending.mayDeadlock || space.mayRest(state));
  }
  BitVector good(count);
  for (StateId state : states)
    good[state] = facts[parts.of[state]].isGood;
  return good;
}

} // namespace tenon
