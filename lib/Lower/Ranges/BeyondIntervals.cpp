//===- BeyondIntervals.cpp - What cannot happen beyond a bound ------------===//

#include "BeyondIntervals.h"

#include "tenon/Lower/Finite/LivenessSteps.h"
#include "tenon/Support/Tuning.h"
#include "tenon/Support/WorkMeter.h"

#include "llvm/ADT/Sequence.h"

using namespace llvm;

namespace tenon {

size_t BeyondIntervals::nodeOf(const Place &place) {
  auto [entry, isNew] = nodeIndexOfPlace.try_emplace(place, nodes.size());
  if (isNew)
    nodes.push_back({place});
  return entry->second;
}

/// Returns the cached edges of a node. Omits crashes, spurious wakeups and steps to ERROR, which unblock no thread. A
/// step that may write shared data without reading any has a second edge for that case.
ArrayRef<IntervalEdge> BeyondIntervals::edgesFrom(Node &node) {
  if (std::exchange(node.isExpanded, true))
    return node.edges;
  for (const SystemStep &step : stepsFrom(system, node.place)) {
    ThreadRoles::Role role =
        threadRolesIgnoringFairness({.step = &step, .message = {}}, system, leaves, isPassiveComponent);
    if (role.isCrash || role.isSpurious || is_contained(step.target, ErrorLocation))
      continue;
    IntervalEdge edge = IntervalEdge::fromStep(step, nodeOf(step.target));
    BitVector writtenSlots = slots.accessOf(step).writes;
    node.edges.push_back(edge);
    node.stepOfEdge.push_back({step, writtenSlots, /*assumesBlindWrite=*/false});
    if (step.overwrites) {
      node.edges.emplace_back(edge).guards.push_back(step.overwrites);
      node.stepOfEdge.push_back({step, writtenSlots, /*assumesBlindWrite=*/true});
    }
  }
  return node.edges;
}

/// Starts each variable with its value in the state, or with its declared range if the bounded search has dropped it as
/// dead. That range is also the first widening threshold, since most variables stay within it beyond the bound too.
void BeyondIntervals::trackVariables(const StateMeaning &state, IntervalFixpoint &fixpoint) const {
  for (auto [id, value] : enumerate(state.values)) {
    std::optional<SmallDomain> ofSort = smallDomainOf(system.variables[id]);
    ValueInterval range = ValueInterval::fromBounds({variablesWithRanges[id].low, variablesWithRanges[id].high});
    fixpoint.track(
        {.id = static_cast<VariableId>(id),
         .initial = value ? ElementIntervals(*value) : ElementIntervals(range, slots.slotOf(id + 1) - slots.slotOf(id)),
         .limits = ofSort ? ValueInterval{ofSort->low, ofSort->high} : ValueInterval(),
         .thresholds = {INT64_MIN, range.low, range.high, INT64_MAX}});
  }
}

/// Returns true if a store may change a live variable in a way that sets NamedStep::changesSharedOrReader, and so may
/// count as progress.
bool BeyondIntervals::mayChangeSharedOrReceiverData(const EdgeStep &move, const IntervalFixpoint::Store &store,
                                                    ElementIntervals before) const {
  const ProgramVariable &variable = system.variables[store.variable];
  if (!isSharedOrReaderVariable(variable, move.step, system) ||
      !liveVariablePlan.locationPlans[variable.component][move.step.target[variable.component]]
           .liveVariables[store.variable])
    return false;
  before.join(store.values);
  return any_of(seq(before.length()), [&](int64_t i) {
    return move.writtenSlots[slots.slotOf(store.variable) + i] && !before.hull({i, i}).isSingleton();
  });
}

BitVector BeyondIntervals::endedOrIdleThreads(const Place &place) const {
  BitVector resting;
  for (auto [program, location] : zip(system.components, place))
    resting.push_back(program.locations[location].end || program.locations[location].idle);
  return resting;
}

std::optional<BitVector> BeyondIntervals::possiblyUnblockedThreads(const StateMeaning &state, const BitVector &waiting,
                                                                   const Budget &budget) {
  IntervalFixpoint fixpoint(system.variables, *system.terms,
                            IntervalUnrolling{budget, tuning::MaxBeyondBoundBinderInstances});
  trackVariables(state, fixpoint);

  BitVector blocked = waiting;
  WorkMeter meter(budget);
  auto visitNode = [&](size_t node) -> ArrayRef<IntervalEdge> {
    blocked.reset(endedOrIdleThreads(nodes[node].place));
    if (blocked.none() || meter.isStopped())
      return {};
    ArrayRef<IntervalEdge> edges = edgesFrom(nodes[node]);
    meter.spend(edges.size() *
                (tuning::WorkPerBeyondBoundEdge + tuning::WorkPerBeyondBoundVariable * system.variables.size()));
    return edges;
  };
  auto noteActors = [&](size_t node, size_t edge, ArrayRef<IntervalFixpoint::Store> stores) {
    const EdgeStep &move = nodes[node].stepOfEdge[edge];
    bool mayChange = any_of(stores, [&](const IntervalFixpoint::Store &store) {
      return mayChangeSharedOrReceiverData(move, store, fixpoint.valuesAt(node, store.variable));
    });
    NamedStep named{.step = &move.step,
                    .message = {},
                    .changesSharedOrReader = mayChange,
                    .isBlindSharedWrite = move.assumesBlindWrite};
    blocked.reset(threadRolesIgnoringFairness(named, system, leaves, isPassiveComponent).progressingThreads);
  };
  fixpoint.run(nodeOf(state.locations), visitNode, noteActors);
  if (meter.isStopped())
    return std::nullopt;
  return BitVector(waiting).reset(blocked);
}

} // namespace tenon
