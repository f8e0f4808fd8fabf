//===- Search.cpp - Exploring and replaying in the source -----------------===//

#include "tenon/Check/Reference/Search.h"

#include "tenon/Support/Tuning.h"

#include "llvm/ADT/MapVector.h"

using namespace llvm;

namespace tenon::reference {

ExploreResult explore(System &system, size_t maxStates, const Budget &budget,
                      function_ref<bool(State, const Expansion &)> visit) {
  bool isPartial = false;
  for (State state = 0; state < system.size(); ++state) {
    if (system.size() > maxStates || (state % 64 == 0 && budget.exceeded() != Budget::Limit::None))
      return ExploreResult::Incomplete;
    Expansion expansion = system.expand(state);
    isPartial |= expansion.isPartial;
    if (!visit(state, expansion))
      return ExploreResult::Stopped;
  }
  return isPartial ? ExploreResult::Incomplete : ExploreResult::Complete;
}

/// Maps each state to the 1-based number of the recorded step that led to it.
using IncomingStepOfState = MapVector<State, size_t>;

/// Expands the given states, and all that they reach by choosing initial values or by steps of the monitor alone.
/// Returns nullopt if there are too many. For each expansion, `origins` receives the number of the step that led there.
static std::optional<std::vector<Expansion>> expandSilentClosure(System &system, IncomingStepOfState states,
                                                                 std::vector<size_t> &origins,
                                                                 std::optional<ArrayRef<Rational>> inputs) {
  std::vector<Expansion> all;
  for (size_t next = 0; next < states.size(); ++next) {
    auto [state, origin] = *(states.begin() + next);
    Expansion expansion = system.expand(state, inputs);
    if (states.size() > tuning::MaxReplayCandidateStates ||
        (expansion.isPartial && !expansion.initialValueChoices.empty()))
      return std::nullopt;
    for (State choice : expansion.initialValueChoices)
      states.insert({choice, origin});
    for (const Step &step : expansion.steps)
      if (step.leaves.empty())
        states.insert({step.target, origin});
    if (expansion.initialValueChoices.empty())
      all.push_back(std::move(expansion));
    origins.resize(all.size(), origin);
  }
  return all;
}

static bool matchesStepToReplay(System &system, const Step &step, const StepToReplay &seen) {
  if (seen.fails || step.target == ErrorState)
    return seen.fails && step.target == ErrorState;
  bool isSame = step.leaves == seen.leaves && (step.isHidden ? "" : textOf(step.label)) == seen.label;
  if (isSame)
    system.forEachValue(step.target,
                        [&](const ScalarSlot &slot, const Rational &value) { isSame &= seen.hasValue(slot, value); });
  return isSame;
}

Replay replay(System &system, function_ref<std::optional<StepToReplay>()> next, const Budget &budget,
              function_ref<void(const Step &)> onStep) {
  Replay result;
  IncomingStepOfState states;
  std::vector<std::pair<Step, size_t>> taken;
  if (system.initialState() == ErrorState)
    return result;
  states.insert({system.initialState(), 0});
  for (;; ++result.replayedStepCount) {
    std::optional<StepToReplay> seen = next();
    std::vector<size_t> origins;
    std::optional<std::vector<Expansion>> here = expandSilentClosure(
        system, std::exchange(states, {}), origins, seen ? std::optional(ArrayRef(seen->inputs)) : std::nullopt);
    if (!here || budget.exceeded() != Budget::Limit::None) {
      result.outcome = Replay::Outcome::GivenUp;
      return result;
    }
    if (!seen) {
      for (size_t last = onStep && !origins.empty() ? origins.front() : 0; last != 0; last = taken[last - 1].second)
        onStep(taken[last - 1].first);
      result.finalStates = std::move(*here);
      return result;
    }
    bool hasFailed = false;
    result.violatesInvariant = false;
    for (auto [expansion, origin] : zip(*here, origins))
      for (const Step &step : expansion.steps) {
        if (!matchesStepToReplay(system, step, *seen))
          continue;
        hasFailed = seen->fails;
        result.violatesMonitor |= step.violatesMonitor;
        result.violatesInvariant |= step.violatesInvariant;
        if (!seen->fails && states.insert({step.target, taken.size() + 1}).second && onStep)
          taken.emplace_back(step, origin);
      }
    if (states.empty()) {
      result.outcome = hasFailed                                           ? Replay::Outcome::Reproduced
                       : any_of(*here, std::mem_fn(&Expansion::isPartial)) ? Replay::Outcome::GivenUp
                                                                           : Replay::Outcome::Mismatch;
      return result;
    }
  }
}

} // namespace tenon::reference
