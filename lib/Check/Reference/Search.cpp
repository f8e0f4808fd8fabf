//===- Search.cpp - Exploring and replaying in the source -----------------===//

#include "tenon/Check/Reference/Search.h"

#include "llvm/ADT/SetVector.h"

using namespace llvm;

namespace tenon::reference {

Explored explore(System &system, size_t maxStates, const Budget &budget,
                 function_ref<bool(State, const Expansion &)> visit) {
  bool isPartial = false;
  for (State state = 0; state < system.size(); ++state) {
    if (system.size() > maxStates || (state % 64 == 0 && budget.exceeded() != Budget::Limit::None))
      return Explored::Some;
    Expansion expansion = system.expand(state);
    isPartial |= expansion.isPartial;
    if (!visit(state, expansion))
      return Explored::Stopped;
  }
  return isPartial ? Explored::Some : Explored::All;
}

/// The states with all that they can get to while no leaf moves. There is nothing if they are too many.
static std::optional<std::vector<Expansion>> closureOf(System &system, SetVector<State> states,
                                                       std::optional<ArrayRef<Rational>> inputs) {
  constexpr size_t MaxStates = 4096;
  std::vector<Expansion> all;
  for (size_t next = 0; next < states.size(); ++next) {
    Expansion expansion = system.expand(states[next], inputs);
    if (states.size() > MaxStates || (expansion.isPartial && !expansion.choices.empty()))
      return std::nullopt;
    states.insert(expansion.choices.begin(), expansion.choices.end());
    for (const Step &step : expansion.steps)
      if (step.leaves.empty())
        states.insert(step.target);
    if (expansion.choices.empty())
      all.push_back(std::move(expansion));
  }
  return all;
}

static bool fits(System &system, const Step &step, const SeenStep &seen) {
  if (seen.fails || step.target == ErrorState)
    return seen.fails && step.target == ErrorState;
  bool isSame = step.leaves == seen.leaves && (step.isHidden ? "" : step.label) == seen.label;
  if (isSame)
    system.forEachValue(step.target,
                        [&](const Slot &slot, const Rational &value) { isSame &= seen.hasValue(slot, value); });
  return isSame;
}

Replay replay(System &system, function_ref<std::optional<SeenStep>()> next, const Budget &budget) {
  Replay result;
  SetVector<State> states;
  if (system.initial() == ErrorState)
    return result;
  states.insert(system.initial());
  for (;; ++result.steps) {
    std::optional<SeenStep> seen = next();
    std::optional<std::vector<Expansion>> here =
        closureOf(system, std::exchange(states, {}), seen ? std::optional(ArrayRef(seen->inputs)) : std::nullopt);
    if (!here || budget.exceeded() != Budget::Limit::None) {
      result.outcome = Replay::Outcome::GivenUp;
      return result;
    }
    if (!seen) {
      result.ends = std::move(*here);
      return result;
    }
    bool hasFailed = false;
    for (const Expansion &expansion : *here)
      for (const Step &step : expansion.steps) {
        if (!fits(system, step, *seen))
          continue;
        hasFailed = seen->fails;
        result.breaksWatcher |= step.breaksWatcher;
        if (!seen->fails)
          states.insert(step.target);
      }
    if (states.empty()) {
      result.outcome = hasFailed ? Replay::Outcome::Followed : Replay::Outcome::Refused;
      return result;
    }
  }
}

} // namespace tenon::reference
