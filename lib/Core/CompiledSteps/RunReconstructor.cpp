//===- RunReconstructor.cpp - Undoing symmetry in a counterexample --------===//

#include "RunReconstructor.h"

#include "tenon/Core/Program/Expansion.h"

using namespace llvm;

namespace tenon {

/// Returns the step that a symmetry maps each step to, or an empty vector if that is not unique and injective. Steps
/// that the symmetry does not map get the remaining step numbers, to complete the permutation.
static std::vector<uint32_t> permutationOfSteps(const StepSymmetry &symmetry) {
  BitVector isTaken(symmetry.counterparts.size());
  for (ArrayRef<uint32_t> counterparts : symmetry.counterparts)
    for (uint32_t other : counterparts) {
      if (counterparts.size() > 1 || isTaken[other])
        return {};
      isTaken.set(other);
    }
  std::vector<uint32_t> images;
  int gap = -1;
  for (ArrayRef<uint32_t> counterparts : symmetry.counterparts) {
    if (counterparts.empty())
      gap = isTaken.find_first_unset_in(gap + 1, isTaken.size());
    images.push_back(counterparts.empty() ? gap : counterparts.front());
  }
  return images;
}

RunReconstructor::RunReconstructor(StepTable &steps, const StepReducers &shared)
    : table(steps), reducers(shared), runner(steps, /*records=*/false) {
  if (!reducers.representatives || needsExpansion(table.system))
    return;
  for (const StepSymmetry &symmetry : table.plan.reductions->symmetries)
    if (stepPermutations.emplace_back(permutationOfSteps(symmetry)).empty())
      return;
  for (const StaticStep &step : table.plan.reductions->steps) {
    realSteps.push_back(&table.compiledStepOf(step));
    indexOfStep[realSteps.back()] = realSteps.size() - 1;
  }
}

/// Applies the inverses of the symmetries to a state, in reverse order. Each is inverted by repeating it until just
/// before the state recurs, which usually takes two applications.
RunReconstructor::State RunReconstructor::undoSymmetries(State state, ArrayRef<uint32_t> symmetries) const {
  if (state.empty())
    return state;
  State image, next = state;
  for (uint32_t symmetry : reverse(symmetries))
    for (image = state;; state.swap(next)) {
      reducers.representatives->apply(symmetry, state.data(), next.data());
      if (next == image)
        break;
    }
  return state;
}

std::vector<RunReconstructor::State> RunReconstructor::successorsOf(const PackedStep &step, const State &state) {
  std::vector<State> successors;
  if (!runner.holds(step, step.guard, nullptr, state.data()))
    return successors;
  StepRunner::ChoiceRows chosen;
  runner.listChoices(step, state.data(), chosen);
  State after(state.size());
  for (uint64_t row = 0; row < chosen.count; ++row)
    for (uint64_t sending = 0; sending < step.inputCombinationCount; ++sending) {
      const int64_t *inputs = runner.buildInputValues(step, sending, chosen.row(step, row));
      if (auto result = runner.takeStep(step, inputs, state.data(), after.data());
          result != StepRunner::Result::Disabled)
        successors.push_back(result == StepRunner::Result::Taken ? after : State());
    }
  return successors;
}

/// Returns the state after each of the steps that lead from `from` to `to`. Only the first step can be
/// nondeterministic, since the search merges only deterministic steps into it.
std::vector<RunReconstructor::State> RunReconstructor::statesAlong(const StepRunner::StepSequence &taken,
                                                                   const State &from, const State &to) {
  for (const State &first : successorsOf(*taken.front(), from)) {
    std::vector<State> states{first};
    while (states.size() < taken.size() && !states.back().empty()) {
      std::vector<State> next = successorsOf(*taken[states.size()], states.back());
      if (next.size() != 1)
        break;
      states.push_back(std::move(next.front()));
    }
    if (states.size() == taken.size() && states.back() == to)
      return states;
  }
  llvm_unreachable("the search has taken these steps");
}

const PackedStep *RunReconstructor::stepBetween(const State &from, const State &to) {
  for (uint32_t component : table.leadingComponents)
    for (uint32_t rule : table.locationRules[table.locationIndexIn(component, from.data())].rules)
      for (const PackedStep &step : runner.stepsOf(rule, from.data()))
        if (is_contained(successorsOf(step, from), to))
          return &step;
  llvm_unreachable("each step has a counterpart under a symmetry");
}

void RunReconstructor::appendRealSteps(const StepRunner::StepSequence &taken, ArrayRef<uint32_t> symmetries,
                                       const State &from, const State *to, StepRunner::StepSequence &run) {
  if (appliedSymmetries.empty()) {
    for (const PackedStep *step : taken)
      run.push_back(realSteps.empty() || step == &table.stepToInitialStates() ? step : realSteps[indexOfStep.at(step)]);
  } else {
    State before = undoSymmetries(from, appliedSymmetries);
    for (const State &state : statesAlong(taken, from, undoSymmetries(to ? *to : State(), symmetries))) {
      State after = undoSymmetries(state, appliedSymmetries);
      run.push_back(stepBetween(before, after));
      before = std::move(after);
    }
  }
  if (realSteps.empty())
    return append_range(appliedSymmetries, symmetries);
  for (uint32_t symmetry : symmetries) {
    std::vector<const PackedStep *> before = realSteps;
    for (auto [step, image] : zip(before, stepPermutations[symmetry]))
      realSteps[image] = step;
  }
}

} // namespace tenon
