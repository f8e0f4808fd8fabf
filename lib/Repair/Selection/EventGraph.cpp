//===- EventGraph.cpp - All runs of a system, as events -------------------===//

#include "EventGraph.h"

#include "tenon/Repair/Selection/Behavior.h"
#include "tenon/Support/StrongComponents.h"

using namespace llvm;

namespace tenon {

std::optional<EventGraph> EventGraph::explore(StringRef system, Lowering &lowering, SpaceOptions options,
                                              RunEvents &events, uint64_t &work) {
  EventGraph graph;
  graph.events = &events;
  graph.recorder = std::make_shared<EventRecorder>(events, *lowering.theModel().labels);
  options.observer = graph.recorder;
  graph.space = spaceOf(system, lowering, options);
  if (!graph.space)
    return std::nullopt;
  for (LabelId action : make_first_range(graph.space->partners))
    events.isNew(RunEvent::Kind::Action, graph.space->labels->plainText(action));
  std::optional<StateId> count = exploreWhole(*graph.space, WholeSystemWork);
  // To read a text again takes about as long as this part of a whole system.
  work += graph.space->work + WholeSystemWork / 100;
  if (!count)
    return std::nullopt;
  graph.count = *count;
  return graph;
}

namespace {

/// Writes steps into a transition system as a view sees them.
class ChainBuilder : public LtsBuilder {
public:
  ChainBuilder(const RunEvents &events, EventView view, bool inAnyOrder)
      : LtsBuilder(events.labels), view(view), inAnyOrder(inAnyOrder) {}

  /// Without a target, the run stops behind the step.
  void addStep(StateId from, ArrayRef<EventId> events, std::optional<StateId> target) {
    constexpr size_t MaxUnordered = 5;
    SmallVector<EventId> seen;
    for (EventId event : events) {
      auto [entry, isNew] = seenAs.try_emplace(event);
      if (isNew)
        entry->second = view(event);
      if (entry->second != LabelTable::Tau)
        seen.push_back(entry->second);
    }
    if (seen.empty() && !target)
      return;
    StateId to = target ? *target : addState();
    if (seen.empty())
      return add(from, LabelTable::Tau, to);
    if (inAnyOrder && seen.size() <= MaxUnordered)
      return addAllOrders(from, seen, to);
    for (EventId event : drop_end(seen)) {
      StateId middle = addState();
      add(std::exchange(from, middle), event, middle);
    }
    add(from, seen.back(), to);
  }

private:
  /// There is a state for each subset of the events.
  void addAllOrders(StateId from, ArrayRef<EventId> events, StateId to) {
    SmallVector<StateId> after{from};
    while (after.size() + 1 < size_t(1) << events.size())
      after.push_back(addState());
    after.push_back(to);
    for (auto [done, state] : enumerate(after))
      for (auto [position, event] : enumerate(events))
        if (size_t more = done | size_t(1) << position; more != done)
          add(state, event, after[more]);
  }

  EventView view;
  bool inAnyOrder;
  DenseMap<EventId, EventId> seenAs;
};

} // namespace

/// Whether a step is that of one branch of a `select`. The outcomes of a test stand at the same place of the text.
static bool isOneOfSeveral(const SpaceEdge &edge, const StateSpace &space) {
  return any_of(space.transitionsOf(edge.step).take_front(), [&](std::pair<uint32_t, uint32_t> mover) {
    const ProgramTransition &own = transitionAt(*space.programs(), mover);
    return any_of(programAt(*space.programs(), mover.first).from(own.from),
                  [&](const ProgramTransition &other) { return other.range.Start != own.range.Start; });
  });
}

void EventGraph::forEachStep(Turn turn, RunChoice choice, function_ref<void(const SpaceEdge &, Turn)> visit) const {
  ArrayRef<SpaceEdge> edges = space->edges(turn.first);
  bool goesOn = any_of(edges, [&](const SpaceEdge &edge) {
    return (edge.movers & turn.second) && !edge.isCrash && !(choice.yields && isOneOfSeveral(edge, *space));
  });
  for (const SpaceEdge &edge : edges) {
    if ((choice.onlyGood && (edge.target == ErrorState || !good[edge.target])) ||
        (goesOn && edge.movers && !(edge.movers & turn.second)))
      continue;
    Turn next{edge.target, 0};
    if (choice.onlyUninterrupted && edge.target != ErrorState && (edge.isQuiet || !choice.yields) &&
        !space->isQuiescent(edge.target))
      next.second = (edge.movers ? edge.movers : turn.second) & ~space->resting(edge.target);
    visit(edge, next);
  }
}

Lts EventGraph::runs(EventView view, RunChoice choice) const {
  EventId end = events->add({RunEvent::Kind::End, "", 0, "(end)"});
  ChainBuilder builder(*events, view, choice.inAnyOrder);
  std::vector<Turn> turns{{0, 0}};
  DenseMap<Turn, StateId> numbers{{turns.front(), builder.addState()}};
  for (size_t done = 0; done < turns.size(); ++done) {
    Turn turn = turns[done];
    StateId from = numbers[turn];
    if (space->edges(turn.first).empty() && space->mayRest(turn.first))
      builder.addStep(from, end, std::nullopt);
    forEachStep(turn, choice, [&](const SpaceEdge &edge, Turn next) {
      if (edge.target == ErrorState)
        return builder.addStep(from, recorder->eventsOf(edge), std::nullopt);
      auto [entry, isNew] = numbers.try_emplace(next);
      if (isNew) {
        turns.push_back(next);
        entry->second = builder.addState();
      }
      builder.addStep(from, recorder->eventsOf(edge), entry->second);
    });
  }
  return builder.build("");
}

Scenario EventGraph::scenarioOf(RunChoice choice, StringRef system, const Model &model) const {
  ScenarioRecorder scenario(*space, system, model);
  std::vector<Turn> turns{{0, 0}};
  DenseMap<Turn, uint32_t> numbers{{turns.front(), 0}};
  for (size_t done = 0; done < turns.size(); ++done) {
    scenario.enter(turns[done].first);
    forEachStep(turns[done], choice, [&](const SpaceEdge &edge, Turn next) {
      if (edge.target == ErrorState)
        return scenario.add(edge, std::nullopt);
      auto [entry, isNew] = numbers.try_emplace(next, turns.size());
      if (isNew)
        turns.push_back(next);
      scenario.add(edge, entry->second);
    });
  }
  return scenario.finish();
}

DenseSet<LabelId> EventGraph::recurringActions() const {
  auto edgesOf = [&](StateId state) { return good[state] ? space->edges(state) : ArrayRef<SpaceEdge>(); };
  Components cycles = findComponents(count, [&](uint32_t state, size_t i) -> std::optional<uint32_t> {
    if (i == edgesOf(state).size())
      return std::nullopt;
    return edgesOf(state)[i].target == ErrorState ? state : edgesOf(state)[i].target;
  });
  DenseSet<LabelId> actions;
  for (StateId state = 0; state < count; ++state)
    for (const SpaceEdge &edge : edgesOf(state))
      if (edge.target != ErrorState && cycles.of[edge.target] == cycles.of[state])
        actions.insert(edge.action);
  return actions;
}

} // namespace tenon
