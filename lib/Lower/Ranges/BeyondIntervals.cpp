//===- BeyondIntervals.cpp - What cannot happen beyond a bound ------------===//

#include "BeyondIntervals.h"

#include "tenon/Lower/Finite/LivenessSteps.h"
#include "tenon/Support/WorkMeter.h"

#include "llvm/ADT/Sequence.h"

using namespace llvm;

namespace tenon {

size_t BeyondIntervals::nodeOf(const Place &place) {
  auto [entry, isNew] = nodeNumbers.try_emplace(place, nodes.size());
  if (isNew)
    nodes.push_back({place});
  return entry->second;
}

/// Returns the cached edges of a node. Omits crashes, spurious wakeups and steps to ERROR, which unblock no thread. A step that may write shared data without reading any has a second edge for that case.
ArrayRef<IntervalEdge> BeyondIntervals::edgesFrom(Node &node) {
  if (std::exchange(node.isExpanded, true))
    return node.edges;
  for (const SystemStep &step : stepsFrom(system, node.place)) {
    ThreadRoles::Role role = plainRoleOf({.step = &step, .message = {}}, system, leaves, isPassive);
    if (role.isCrash || role.isSpurious || is_contained(step.target, ErrorLocation))
      continue;
    IntervalEdge edge = IntervalEdge::of(step, nodeOf(step.target));
    BitVector writtenSlots = slots.accessOf(step).writes;
    node.edges.push_back(edge);
    node.moves.push_back({step, writtenSlots, /*overwrites=*/false});
    if (step.overwrites) {
      node.edges.emplace_back(edge).guards.push_back(step.overwrites);
      node.moves.push_back({step, writtenSlots, /*overwrites=*/true});
    }
  }
  return node.edges;
}

/// Starts each variable with its value in the state, or with its declared range if the bounded search has dropped it as dead. That range is also the first widening threshold, since most variables stay within it beyond the bound too.
void BeyondIntervals::trackVariables(const StateMeaning &state, IntervalFixpoint &fixpoint) const {
  for (auto [id, value] : enumerate(state.values)) {
    std::optional<SmallDomain> ofSort = smallDomainOf(system.variables[id]);
    ValueInterval range = ValueInterval::within({declared[id].low, declared[id].high});
    fixpoint.track(
        {.id = static_cast<VariableId>(id),
         .initial = value ? ElementIntervals(*value) : ElementIntervals(range, slots.slotOf(id + 1) - slots.slotOf(id)),
         .limits = ofSort ? ValueInterval{ofSort->low, ofSort->high} : ValueInterval(),
         .thresholds = {INT64_MIN, range.low, range.high, INT64_MAX}});
  }
}

/// Returns true if a store may change a live variable in a way that sets NamedStep::changesSharedOrReader, and so may count as progress.
bool BeyondIntervals::mayChangeSharedOrReader(const Move &move, const IntervalFixpoint::Store &store,
                                              ElementIntervals before) const {
  const ProgramVariable &variable = system.variables[store.variable];
  if (!isReaderVariable(variable, move.step, system) ||
      !livenessPlan.components[variable.component][move.step.target[variable.component]].live[store.variable])
    return false;
  before.join(store.values);
  return any_of(seq(before.length()), [&](int64_t i) {
    return move.writtenSlots[slots.slotOf(store.variable) + i] && !before.hull({i, i}).isSingleton();
  });
}

BitVector BeyondIntervals::restingThreads(const Place &place) const {
  BitVector resting;
  for (auto [program, location] : zip(system.components, place))
    resting.push_back(program.locations[location].end || program.locations[location].idle);
  return resting;
}

std::optional<BitVector> BeyondIntervals::mayBeUnblocked(const StateMeaning &state, const BitVector &waiting,
                                                         const Budget &budget) {
  constexpr Work WorkOfEdge = 3000, WorkOfVariable = 100;
  constexpr uint64_t MaxInstances = 1024;
  IntervalFixpoint fixpoint(system.variables, *system.terms, IntervalUnrolling{budget, MaxInstances});
  trackVariables(state, fixpoint);

  BitVector blocked = waiting;
  WorkMeter meter(budget);
  auto visitNode = [&](size_t node) -> ArrayRef<IntervalEdge> {
    blocked.reset(restingThreads(nodes[node].place));
    if (blocked.none() || meter.isStopped())
      return {};
    ArrayRef<IntervalEdge> edges = edgesFrom(nodes[node]);
    meter.spend(edges.size() * (WorkOfEdge + WorkOfVariable * system.variables.size()));
    return edges;
  };
  auto noteActors = [&](size_t node, size_t edge, ArrayRef<IntervalFixpoint::Store> stores) {
    const Move &move = nodes[node].moves[edge];
    bool mayChange = any_of(stores, [&](const IntervalFixpoint::Store &store) {
      return mayChangeSharedOrReader(move, store, fixpoint.valuesAt(node, store.variable));
    });
    NamedStep named{
        .step = &move.step, .message = {}, .changesSharedOrReader = mayChange, .overwrites = move.overwrites};
    blocked.reset(plainRoleOf(named, system, leaves, isPassive).acts);
  };
  fixpoint.run(nodeOf(state.locations), visitNode, noteActors);
  if (meter.isStopped())
    return std::nullopt;
  return BitVector(waiting).reset(blocked);
}

} // namespace tenon
