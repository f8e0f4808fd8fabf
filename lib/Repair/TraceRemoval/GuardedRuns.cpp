//===- GuardedRuns.cpp - Which steps the guards must block ----------------===//

#include "GuardedRuns.h"

#include "ErrorSearch.h"

#include "tenon/Support/Advice.h"
#include "tenon/Support/Problem.h"
#include "tenon/Support/Tuning.h"
#include "tenon/Support/WorkMeter.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/SetVector.h"

using namespace llvm;

namespace tenon {

/// Returns the edges of a step. A failing step may not list all its participants, so it gets one edge for each
/// transition by which a guarded component could take part.
std::vector<GuardedRuns::Edge> GuardedRuns::edgesOf(const FiniteStates::Successor &step, FiniteStates &states,
                                                    uint32_t from, ValueRow row) {
  if (step.step.isCut)
    return {};
  Edge edge{from, step.state, {}};
  for (GuardedMove move : step.step.movers)
    edge.movers.push_back({move, guards.valuationOf(step, move, row)});
  if (edge.hasValuation() || step.action.label == LabelTable::Tau ||
      !is_contained(states.place(step.state), ErrorLocation))
    return {edge};
  Place place = states.place(from);
  for (uint32_t component = 0; component < system.components.size(); ++component) {
    std::vector<Edge> variants;
    for (uint32_t position : unlistedPartsIn(step.step, system, component, place[component])) {
      const ProgramAction &event = system.components[component].transitions[position].action;
      if (!event.choices.empty() || states.evaluator().holds(event.guard, row))
        variants.emplace_back(edge).movers.push_back(
            {{component, position}, guards.valuationOf(step, {component, position}, row)});
    }
    if (any_of(variants, [](const Edge &variant) { return variant.hasValuation(); }))
      return variants;
  }
  return {edge};
}

uint64_t stateLimitOfGuards(const Budget &budget) {
  return budget.stateLimit() == UINT64_MAX ? DefaultMaxStates : budget.stateLimit();
}

Error tooLargeForGuards(const Budget &budget) {
  return problem("traces of this system are removed state by state, and it has more than " +
                 Twine(stateLimitOfGuards(budget)) + " states or inputs" +
                 optionAdvice("; --max-states raises the limit, and --method=best has none"));
}

Error GuardedRuns::explore(FiniteStates &states, uint64_t horizon, const Budget &budget) {
  uint64_t most = stateLimitOfGuards(budget);
  if (states.initialValuationCount() > most)
    return tooLargeForGuards(budget);
  states.forEachInitialState([&](uint32_t state) {
    if (discoveredStates.insert(state))
      initialStates.push_back(state);
    return true;
  });
  WorkMeter meter(budget);
  while (!isComplete() && (expandedCount == 0 || states.size() <= horizon)) {
    uint32_t state = discoveredStates[expandedCount++];
    std::vector<Edge> edges;
    bool isLost = isViolation(system, states.place(state));
    std::vector<int64_t> row = states.row(state);
    auto add = [&](const FiniteStates::Successor &step) {
      for (Edge &edge : edgesOf(step, states, state, row)) {
        isLost |= !edge.hasValuation() && isViolation(system, states.place(edge.to));
        edges.push_back(std::move(edge));
      }
    };
    if (uint64_t steps = most; (!isLost && !states.forEachSuccessor(state, steps, add)) || states.hasOverflowed())
      return tooLargeForGuards(budget);
    if (!meter.spend(tuning::WorkPerGuardSearchStep * (1 + edges.size())))
      return problem(budget.describe(meter.limit()));
    outgoing.resize(states.size());
    depths.resize(states.size());
    violations.resize(states.size());
    violations[state] = isLost;
    if (isLost) // Do not expand a violating state. It may have infinitely many descendants, and the guards will make it
                // unreachable.
      continue;
    for (const Edge &edge : edges)
      if (discoveredStates.insert(edge.to))
        depths[edge.to] = depths[state] + 1;
    outgoing[state] = std::move(edges);
  }
  incoming.assign(outgoing.size(), {});
  for (const std::vector<Edge> &edges : outgoing)
    for (const Edge &edge : edges)
      incoming[edge.to].push_back(&edge);
  return Error::success();
}

/// Returns true if a state is within half of the explored depth. A deeper one may only seem harmless because its
/// failure has not been explored.
bool GuardedRuns::isFarFromFrontier(uint32_t state) const {
  return isComplete() || depths[state] <= depths[discoveredStates.back()] / 2;
}

/// Returns the first participant of an edge whose guard could block it, or null.
const GuardedRuns::Mover *GuardedRuns::blockableParticipantOf(const Edge &edge, const BitVector &usable) const {
  const Mover *holder = find_if(edge.movers, [&](const Mover &mover) {
    return mover.valuation && usable[guards.valuations[*mover.valuation].site];
  });
  return holder == edge.movers.end() ? nullptr : holder;
}

void GuardedRuns::addPredecessors(BitVector &states, function_ref<bool(const Edge &)> follows) const {
  SmallVector<uint32_t> pending(states.set_bits());
  while (!pending.empty())
    for (const Edge *edge : incoming[pending.pop_back_val()])
      if (!states[edge->from] && follows(*edge)) {
        states.set(edge->from);
        pending.push_back(edge->from);
      }
}

/// Adds to `doomed` (the states that the guards must avoid) each state in which a guard blocks a component that can
/// never move again. Returns true if it added any.
bool GuardedRuns::markForeverBlockedStates(BitVector &doomed, const BitVector &usable) const {
  std::vector<BitVector> waits(system.components.size() + 1, BitVector(doomed.size())), moves = waits;
  for (const std::vector<Edge> &edges : outgoing)
    for (const Edge &edge : edges) {
      if (doomed[edge.from])
        break;
      if (doomed[edge.to])
        waits[blockableParticipantOf(edge, usable)->move.first].set(edge.from);
      else
        for (const Mover &mover : edge.movers)
          moves[mover.move.first].set(edge.from);
    }
  size_t before = doomed.count();
  for (auto [waiting, moving] : zip(waits, moves))
    if (waiting.any()) {
      for (uint32_t unexpanded : drop_begin(discoveredStates, expandedCount))
        moving.set(unexpanded);
      addPredecessors(moving, [&](const Edge &edge) { return !doomed[edge.from]; });
      doomed |= waiting.reset(moving);
    }
  return doomed.count() > before;
}

/// Searches breadth-first along the edges that `takes` accepts. Returns the edge by which each state was first reached.
std::vector<const GuardedRuns::Edge *> GuardedRuns::breadthFirstTree(function_ref<bool(const Edge &)> takes) const {
  std::vector<const Edge *> arrivals(outgoing.size());
  SetVector<uint32_t> queue(initialStates.begin(), initialStates.end());
  for (size_t next = 0; next < queue.size(); ++next)
    for (const Edge &edge : outgoing[queue[next]])
      if (takes(edge) && queue.insert(edge.to))
        arrivals[edge.to] = &edge;
  return arrivals;
}

RemainingBehavior GuardedRuns::behaviorWithout(const BitVector &removed, const BitVector &doomed) const {
  RemainingBehavior rest;
  rest.allowedValuations = rest.blockedValuations = rest.valuationsBlockingSafeSteps = BitVector(removed.size());
  DenseSet<GuardedMove> taken;
  std::map<uint32_t, std::pair<const Edge *, uint32_t>> firstHeld;
  std::vector<const Edge *> arrivals = breadthFirstTree([&](const Edge &edge) {
    for (const Mover &mover : edge.movers)
      if (mover.valuation && removed[*mover.valuation]) {
        rest.blockedValuations.set(*mover.valuation);
        if (!doomed[edge.to] && isFarFromFrontier(edge.from))
          rest.valuationsBlockingSafeSteps.set(*mover.valuation);
        firstHeld.try_emplace(guards.valuations[*mover.valuation].site, &edge, mover.move.first);
        return false;
      }
    for (const Mover &mover : edge.movers) {
      taken.insert(mover.move);
      if (mover.valuation && isFarFromFrontier(edge.from))
        rest.allowedValuations.set(*mover.valuation);
    }
    return true;
  });
  rest.takenTransitionCount = taken.size();
  for (auto [site, held] : firstHeld) {
    std::vector<GuardedMove> &trace = rest.blockedTraceBySite[site];
    for (const Edge *edge = held.first; edge; edge = arrivals[edge->from])
      for (const Mover &mover : edge->movers)
        if (mover.move.first == held.second)
          trace.push_back(mover.move);
    std::reverse(trace.begin(), trace.end());
  }
  return rest;
}

std::optional<RemainingBehavior> GuardedRuns::removeErrorTraces(const BitVector &usable, bool avoidsStalls,
                                                                const Budget &budget) const {
  BitVector doomed = violations;
  do {
    addPredecessors(doomed, [&](const Edge &edge) { return !blockableParticipantOf(edge, usable); });
    if (any_of(initialStates, [&](uint32_t state) { return doomed[state]; }) ||
        budget.exceeded() != Budget::Limit::None)
      return std::nullopt;
  } while (avoidsStalls && markForeverBlockedStates(doomed, usable));
  // Returns the valuations that must be blocked to avoid the doomed states, given that the `known` ones are blocked
  // too.
  auto neededBeside = [&](BitVector known) {
    BitVector needed(known.size());
    breadthFirstTree([&](const Edge &edge) {
      if (!doomed[edge.to])
        return none_of(edge.movers, [&](const Mover &mover) { return mover.valuation && known[*mover.valuation]; });
      known.set(*blockableParticipantOf(edge, usable)->valuation);
      needed.set(*blockableParticipantOf(edge, usable)->valuation);
      return false;
    });
    return needed;
  };
  // Blocking one valuation can make an earlier one unnecessary, so a second pass drops those. A third pass restores any
  // that were still needed.
  BitVector removed = neededBeside(neededBeside(BitVector(guards.valuations.size())));
  removed |= neededBeside(removed);
  return behaviorWithout(removed, doomed);
}

} // namespace tenon
