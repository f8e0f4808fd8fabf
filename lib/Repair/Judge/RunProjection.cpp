//===- RunProjection.cpp - Projections of runs onto some of their events --===//

#include "RunProjection.h"

#include "tenon/Core/Lts/Minimize.h"
#include "tenon/Support/StrongComponents.h"

using namespace llvm;

namespace tenon {

using Edge = EventGraph::Edge;
using VisibleEventsByStep = std::vector<SmallVector<EventId, 2>>; ///< The projected events of each step.

BitVector RunSet::takenSteps() const {
  BitVector taken(graph.steps.size());
  for (StateId state : states.set_bits())
    for (const Edge &edge : graph.edgesOf(state))
      if (contains(edge))
        taken.set(edge.step);
  return taken;
}

/// Returns the states from which the runs have no more visible events. Optional steps, such as crashes, are considered
/// only if `takesOptional` is set.
static BitVector silentStatesOf(const RunSet &runs, const VisibleEventsByStep &seen, bool takesOptional) {
  auto count = static_cast<StateId>(runs.graph.states.size());
  auto isTaken = [&](const Edge &edge) { return takesOptional || !runs.graph.steps[edge.step].isOptional; };
  Components parts = findComponents(count, [&](uint32_t state, size_t i) -> std::optional<uint32_t> {
    ArrayRef<Edge> edges = runs.graph.edgesOf(state);
    if (i == edges.size() || !runs.states[state])
      return std::nullopt;
    return runs.contains(edges[i]) && isTaken(edges[i]) ? edges[i].target : state;
  });
  // Visit the strongly connected components in reverse topological order, so that successors are decided first.
  SmallVector<StateId, 0> states = to_vector_of<StateId, 0>(runs.states.set_bits());
  std::ranges::sort(states, {}, [&](StateId state) { return parts.componentOfNode[state]; });
  BitVector goesOn(parts.count()), silent(count);
  for (StateId state : states)
    for (const Edge &edge : make_filter_range(runs.graph.edgesOf(state), isTaken))
      if (runs.contains(edge) ? !seen[edge.step].empty() || goesOn[parts.componentOfNode[edge.target]] : !takesOptional)
        goesOn.set(parts.componentOfNode[state]);
  for (StateId state : states)
    silent[state] = !goesOn[parts.componentOfNode[state]];
  return silent;
}

/// Returns the threads that must keep running after `edge` under `schedule`. `turn` is the same set before the edge.
static ThreadSet unpreemptedThreadsAfter(const EventGraph &graph, const Edge &edge, ThreadSet turn, Schedule schedule) {
  const EventGraph::Step &step = graph.steps[edge.step];
  const EventGraph::State &target = graph.states[edge.target];
  bool goesOn = schedule == Schedule::NonPreemptive ? !step.spawnsThread && !target.isQuiescent
                                                    : schedule == Schedule::RaceFree && step.endsInRacyAccess;
  return goesOn ? (step.threads ? step.threads : turn) & ~target.endedOrIdleThreads : 0;
}

Lts RunSet::project(EventProjection view, Schedule schedule, EventId silence, RunEvents &events, uint64_t &work) const {
  VisibleEventsByStep seen;
  for (const EventGraph::Step &step : graph.steps) {
    SmallVector<EventId, 2> &own = seen.emplace_back();
    for (EventId event : step.events)
      if (EventId shown = view(event); shown != LabelTable::Tau)
        own.push_back(shown);
  }
  BitVector silent = silentStatesOf(*this, seen, /*takesOptional=*/true);
  // Also find the states that reach no visible event without a crash or spurious wakeup. Otherwise a restart could hide
  // that a thread is stuck.
  BitVector mayStaySilent = any_of(graph.steps, std::mem_fn(&EventGraph::Step::isOptional))
                                ? silentStatesOf(*this, seen, /*takesOptional=*/false)
                                : silent;

  LtsBuilder builder(events.labels);
  using ScheduledState = std::pair<StateId, ThreadSet>;
  std::vector<ScheduledState> turns{{0, 0}};
  DenseMap<ScheduledState, StateId> numbers{{turns.front(), builder.addState()}};
  StateId last = builder.addState();
  for (size_t done = 0; done < turns.size() && states[0]; ++done) {
    auto [state, turn] = turns[done];
    StateId source = numbers[turns[done]];
    if (silent[state] || mayStaySilent[state])
      builder.add(source, silence, last);
    if (silent[state])
      continue;
    ArrayRef<Edge> edges = graph.edgesOf(state);
    bool goesOn = any_of(edges, [&](const Edge &edge) {
      return (graph.steps[edge.step].threads & turn) && !graph.steps[edge.step].isOptional;
    });
    for (const Edge &edge : edges) {
      if (ThreadSet movers = graph.steps[edge.step].threads; !contains(edge) || (goesOn && movers && !(movers & turn)))
        continue;
      auto [entry, isNew] = numbers.try_emplace({edge.target, unpreemptedThreadsAfter(graph, edge, turn, schedule)});
      if (isNew) {
        turns.push_back(entry->first);
        entry->second = builder.addState();
      }
      ArrayRef<EventId> chain = seen[edge.step];
      StateId from = source;
      for (; chain.size() > 1; chain = chain.drop_front()) {
        StateId middle = builder.addState();
        builder.add(std::exchange(from, middle), chain.front(), middle);
      }
      builder.add(from, chain.empty() ? LabelTable::Tau : chain.front(), entry->second);
    }
  }
  Lts whole = builder.build("");
  work += (graph.edges.size() + whole.transitionCount()) / 2;
  return cantFail(minimized(whole, Equivalence::Branching, Budget()));
}

} // namespace tenon
