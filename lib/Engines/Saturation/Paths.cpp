//===- Paths.cpp - Single states and the steps between them ---------------===//
//
// A breadth-first search would be much slower than saturation, so a path is reconstructed backward by replaying the
// saturation. A node is rebuilt from the caches, with a log of the event firings that added states to it. The first
// firing whose result contains the wanted state gives a predecessor of that state. The firing's own result is then
// analyzed in the same way, one level down.
//
//===----------------------------------------------------------------------===//

#include "StateSpace.h"

#include "llvm/ADT/STLExtras.h"

using namespace llvm;

namespace tenon::diagram {

struct Saturator::TraceBackState {
  StateVector currentState;                ///< The current state, which moves backward step by step.
  std::vector<LevelChanges> reversedSteps; ///< The steps found so far, in reverse order.
  std::map<std::tuple<Node, RelationId, Node>, std::vector<Firing>> firingLogs = {};
};

/// Moves `history.currentState`, which is among the states that computeImage() adds for `request`, back to a state of
/// `request.node` from which it was reached. Appends the steps that saturation took in between to
/// `history.reversedSteps`, and returns the change that `request.relation` itself made.
Saturator::LevelChanges Saturator::traceBack(uint32_t level, const ImageRequest &request, TraceBackState &history) {
  if (level == 0 || request.relation == IdentityRelation)
    return {};
  auto [known, isNew] = history.firingLogs.try_emplace({request.node, request.relation, request.base});
  std::vector<Firing> &log = known->second;
  if (isNew) {
    hasSeenError = false;
    frames[level].firingLog = &log;
    computeImageUncached(level, request);
    frames[level].firingLog = nullptr;
    for (const Firing &firing : log)
      gcRoots.insert(gcRoots.end(), {firing.source, firing.childBefore, firing.childAfter});
    stable_sort(log, [](const Firing &a, const Firing &b) { return a.move.to < b.move.to; });
  }
  uint32_t &value = history.currentState[level - 1];
  while (meter.spend(300)) {
    // Binary search for the first firing whose result contains the state. The set below a value only grows from firing
    // to firing, and the last one contains the state.
    ArrayRef<Firing> own(partition_point(ArrayRef(log), [&](const Firing &other) { return other.move.to < value; }),
                         partition_point(ArrayRef(log), [&](const Firing &other) { return other.move.to <= value; }));
    const Firing *firing = partition_point(own.drop_back(), [&](const Firing &other) {
      return !forest.contains(other.childAfter, ArrayRef(history.currentState).take_front(level - 1));
    });
    LevelChanges change = traceBack(level - 1, {firing->source, firing->move.next, firing->childBefore}, history);
    if (firing->move.from != value)
      change.emplace_back(level, std::exchange(value, firing->move.from));
    if (!firing->isSaturationStep)
      return change;
    history.reversedSteps.push_back(std::move(change));
  }
  return {};
}

std::vector<Saturator::LevelChanges> Saturator::pathTo(StateVector &point, Node from) {
  size_t keptBefore = gcRoots.size();
  gcRoots.push_back(from);
  TraceBackState history{std::move(point), {}};
  traceBack(levelCount(), {from, EmptyRelation}, history);
  gcRoots.resize(keptBefore);
  point = std::move(history.currentState);
  std::reverse(history.reversedSteps.begin(), history.reversedSteps.end());
  return std::move(history.reversedSteps);
}

StateVector Saturator::pickState(Node set) {
  StateVector point(levelCount());
  for (uint32_t &value : reverse(point)) {
    Edge edge = forest.edges(set)[random() % forest.edges(set).size()];
    value = edge.value;
    set = edge.child;
  }
  forest.chargeAccesses(point.size());
  return point;
}

static ArrayRef<std::pair<uint32_t, uint32_t>> movesFrom(const Effect &effect, uint32_t value) {
  ArrayRef all(effect);
  return ArrayRef(lower_bound(all, std::pair(value, 0u)), all.end()).take_while([&](auto move) {
    return move.first == value;
  });
}

std::vector<Step> StateSpace::path(const StateVector &from, StateVector to) {
  std::vector<LevelChanges> changes = pathTo(to, forest.singleton(from));

  // Try high-priority events first, so that a step which events of both priorities could make is attributed to a
  // high-priority one.
  std::vector<std::vector<const Event *>> eventsAt(frames.size());
  for (bool isLow : {false, true})
    for (const Event &event : encoding->events)
      if (meter.spend(40) && event.isLowPriority == isLow && event.changesState)
        for (const VariableEffect &part : *event.nonErrorEffects)
          eventsAt[levelOf[part.variable]].push_back(&event);
  std::vector<Step> steps;
  StateVector before = from, after = from;
  for (const LevelChanges &change : changes) {
    if (meter.isStopped())
      break;
    for (auto [level, value] : change)
      after[level - 1] = value;
    const Event *event = *find_if(eventsAt[change.front().first], [&](const Event *candidate) {
      size_t changed = 0;
      auto fits = [&](const VariableEffect &part) {
        std::pair move(before[levelOf[part.variable] - 1], after[levelOf[part.variable] - 1]);
        changed += move.first != move.second;
        meter.spend(20);
        return binary_search(*part.effect, move);
      };
      return all_of(*candidate->nonErrorEffects, fits) && changed == change.size();
    });
    steps.push_back(stepOf(*event, after));
    for (auto [level, value] : change)
      before[level - 1] = value;
  }
  return steps;
}

std::vector<StateId> StateSpace::componentStatesOf(const StateVector &point) const {
  std::vector<StateId> states;
  for (auto [variable, member] : encoding->componentPositions)
    states.push_back(encoding->variables[variable].stateOf(member, point[levelOf[variable] - 1]));
  return states;
}

bool StateSpace::holds(const Conjunction &condition, const StateVector &point) const {
  return all_of(condition, [&](const VariableEffect &part) {
    return !movesFrom(*part.effect, point[levelOf[part.variable] - 1]).empty();
  });
}

Step StateSpace::stepOf(const Event &event, const StateVector &target) const {
  Step step{encoding->network.visibleLabelOf(event.rule), event.rule, event.participants};
  for (uint32_t mover : event.participants) {
    auto [variable, member] = encoding->componentPositions[mover];
    step.targets.push_back(encoding->variables[variable].stateOf(member, target[levelOf[variable] - 1]));
  }
  return step;
}

/// Returns the first event for which `fits` is true, preferring high-priority ones.
static const Event &firstEvent(const Encoding &encoding, function_ref<bool(const Event &)> fits) {
  auto high = find_if(encoding.events, [&](const Event &event) { return !event.isLowPriority && fits(event); });
  return high != encoding.events.end() ? *high : *find_if(encoding.events, fits);
}

Step StateSpace::failingStep(const StateVector &point) const {
  const Event &event = firstEvent(*encoding, [&](const Event &candidate) {
    return any_of(candidate.failureConditions, [&](const Conjunction &failure) { return holds(failure, point); });
  });
  Step step = stepOf(event, point);
  for (auto [mover, target] : zip(step.movers, step.targets)) {
    const Lts &lts = *encoding->network.components[mover].lts;
    target = lts.successors(target, *lts.alphabet().find(event.rule)).back().target; // ERROR sorts last.
  }
  return step;
}

Step StateSpace::takeAnyStep(StateVector &point) const {
  const Event &event = firstEvent(*encoding, [&](const Event &candidate) {
    return candidate.nonErrorEffects && holds(*candidate.nonErrorEffects, point);
  });
  for (const VariableEffect &part : *event.nonErrorEffects) {
    uint32_t &value = point[levelOf[part.variable] - 1];
    value = movesFrom(*part.effect, value).front().second;
  }
  return stepOf(event, point);
}

} // namespace tenon::diagram
