//===- GoodRuns.cpp - What a faulty model does right ----------------------===//

#include "GoodRuns.h"

#include "tenon/Core/Lts/Subsets.h"
#include "tenon/Support/SearchTree.h"
#include "tenon/Support/StrongComponents.h"

#include <deque>
#include <set>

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

Lts runsOf(StateSpace &space, const BitVector &within, StepView view, bool uninterrupted) {
  using Turn = std::pair<StateId, uint64_t>; // It has a state, and the threads that are in the middle of their work.
  LtsBuilder builder(space.labels);
  std::vector<Turn> turns{{0, 0}};
  DenseMap<Turn, StateId> numbers{{turns.front(), builder.addState()}};
  for (StateId from = 0; from < turns.size(); ++from) {
    Turn turn = turns[from];
    ArrayRef<StateSpace::Edge> edges = space.edges(turn.first);
    bool goesOn = any_of(edges, [&](const StateSpace::Edge &edge) { return (edge.movers & turn.second) != 0; });
    for (const StateSpace::Edge &edge : edges) {
      if (edge.target == ErrorState || !within[edge.target] || (goesOn && edge.movers && !(edge.movers & turn.second)))
        continue;
      Turn next{edge.target, 0};
      if (uninterrupted && !space.isQuiescent(edge.target))
        next.second = (edge.movers ? edge.movers : turn.second) & ~space.resting(edge.target);
      auto [entry, isNew] = numbers.try_emplace(next, turns.size());
      if (isNew) {
        turns.push_back(next);
        builder.addState();
      }
      builder.add(from, view(edge), entry->second);
    }
  }
  return builder.build("");
}

RunInclusion findLostRun(ArrayRef<Lts> before, const Lts &after, uint64_t &work, uint64_t maxWork) {
  std::vector<const Lts *> all;
  append_range(all, make_pointer_range(before));
  all.push_back(&after);
  using Position = std::vector<Subsets::Id>;
  std::deque<Subsets> subsets;
  Position start;
  for (const Lts *lts : all)
    start.push_back(subsets.emplace_back(*lts, Subsets::OnError::Drop).initial());
  SearchTree<Position, LabelId, std::set<Position>> tree(start);
  for (size_t node = 0; node < tree.size(); ++node) {
    if (work > maxWork)
      return {/*isDecided=*/false, std::nullopt};
    Position position = tree[node];
    std::vector<LabelId> labels;
    for (const Subsets::Move &move : subsets.front().movesOf(position.front()))
      labels.push_back(before.front().alphabet().label(move.action));
    for (LabelId label : labels) {
      Position next;
      for (auto [lts, sets, set] : zip(all, subsets, position)) {
        std::optional<Action> action = lts->alphabet().find(label);
        Subsets::Id reached = action ? sets.after(set, *action) : sets.close(ArrayRef<StateId>());
        // A member of a set costs much less than an edge of a space, which is the unit.
        work += 1 + (sets[set].size() + sets.lastEffort().silentSteps) / 8;
        if (sets[reached].empty())
          break;
        next.push_back(reached);
      }
      if (next.size() == before.size())
        return {/*isDecided=*/true, tree.pathTo(node, {label})};
      if (next.size() == all.size())
        tree.add(std::move(next), node, label);
    }
  }
  return {};
}

} // namespace tenon
