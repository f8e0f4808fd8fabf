//===- ConcreteStates.cpp - States with any data --------------------------===//

#include "tenon/Check/Runs/ConcreteStates.h"

#include "Recorder.h"

#include "tenon/Core/Program/FiniteValues.h"
#include "tenon/Core/Program/SharedMemory.h"
#include "tenon/Core/Program/StepConditions.h"
#include "tenon/Support/Tuning.h"

using namespace llvm;

namespace tenon {

ConcreteStates::ConcreteStates(const ProgramSystem &system, ValueSampler sampler, StateId first,
                               std::vector<ConcreteMove> known)
    : system(system), sampler(std::move(sampler)), firstNumber(first), movesWithExtraInputs(std::move(known)),
      monitoredVariables(system.variables.size()), numbers(first) {
  for (uint32_t component = 0; component < system.components.size(); ++component)
    liveVariablesAt.push_back(liveVariables(system, component));
  if (system.monitor)
    for (const ProgramTransition &transition : system.monitor->program.transitions)
      for (VariableId id : transition.action.variablesRead())
        monitoredVariables.set(id);
}

//===----------------------------------------------------------------------===//
// States
//===----------------------------------------------------------------------===//

bool ConcreteStates::isLive(const Place &place, VariableId id) const {
  uint32_t owner = system.variables[id].component;
  return place[owner] != ErrorLocation && liveVariablesAt[owner][place[owner]][id];
}

StateId ConcreteStates::numberOf(StateRow row) {
  work += tuning::WorkPerConcreteStateVariable * (system.variables.size() + system.components.size() + 1);
  Place place = steps.placeOf(row);
  StateKey key(place.begin(), place.end());
  for (VariableId id = 0; id < system.variables.size(); ++id)
    if (monitoredVariables[id] || isLive(place, id))
      append_range(key, steps.valuesIn(row).slice(layout.offset(id), layout.size(id)));
  StateId number = numbers.numberOf(key);
  if (number - firstNumber == states.size()) {
    states.push_back(steps.stateOf(row));
    encodedStates.push_back(std::move(row));
  }
  return number;
}

EdgeCoverage ConcreteStates::initialStates(std::vector<ConcreteState> &found) const {
  ConcreteState state = defaultInitialState(system);
  std::vector<VariableId> open, onlyWatched;
  for (auto [id, variable] : enumerate(system.variables)) {
    if (system.initialRows && is_contained(system.initialRows->variables, id))
      continue;
    if (!variable.initial && isLive(state.place, id))
      open.push_back(id);
    else if (!variable.initial && monitoredVariables[id])
      onlyWatched.push_back(id);
  }
  // Variables that only the property reads get fewer initial samples, since they are nearly always assigned before they
  // matter.
  size_t important = open.size();
  append_range(open, onlyWatched);
  std::vector<StepInput> inputs;
  for (VariableId id : open) {
    const ProgramVariable &variable = system.variables[id];
    inputs.push_back({system.terms->variable(id, variable.sort), variable.low, variable.high});
  }
  ValueSampler::Combinations choices = sampler.combinationsFor(inputs, *system.terms, important);
  for (const ValueSampler::Combination &row : choices.all) {
    for (auto [id, value] : zip(open, row))
      state.values[id] = value;
    for (size_t listed = 0; listed < (system.initialRows ? system.initialRows->rows.size() : 1); ++listed) {
      if (system.initialRows)
        setInitialRow(system, listed, state.values);
      if (meetsInitially(system, state.values))
        found.push_back(state);
    }
  }
  if (found.empty() && system.initially) // No sample satisfies `initially`.
    if (state = defaultInitialState(system); meetsInitially(system, state.values))
      found.push_back(state);
  return choices.isSampled ? EdgeCoverage::Sampled : EdgeCoverage::Complete;
}

//===----------------------------------------------------------------------===//
// Steps
//===----------------------------------------------------------------------===//

std::vector<const FlatStep *> ConcreteStates::stepsAt(StateId state) {
  const Place &place = (*this)[state].place;
  return isViolation(system, place) ? std::vector<const FlatStep *>() : steps.stepsAt(place);
}

const ValueSampler::Combinations &ConcreteStates::inputsOf(const FlatStep &flat) {
  auto [entry, isNew] = inputsOfStep.try_emplace(&flat);
  ValueSampler::Combinations &own = entry->second;
  if (!isNew)
    return own;
  const SystemStep &step = flat.sourceStep;
  own = sampler.combinationsFor(step.inputs, *system.terms);
  for (const ConcreteMove &move : movesWithExtraInputs)
    if (own.isSampled && move.inputs.size() == step.inputs.size() && move.movers.front() == step.movers.front() &&
        !is_contained(own.all, move.inputs))
      own.all.push_back(move.inputs);
  work += 8 * tuning::WorkPerConcreteEvaluation;
  return own;
}

std::vector<ConcreteStates::EnabledStep> ConcreteStates::enabledStepsAt(StateId state) {
  std::vector<EnabledStep> choices;
  for (const FlatStep *step : stepsAt(state))
    for (const ValueSampler::Combination &values : inputsOf(*step).all) {
      work += tuning::WorkPerConcreteEvaluation;
      if (steps.isEnabled(*step, encodedStates[state - firstNumber], values))
        choices.push_back({&step->sourceStep, values, step});
    }
  return choices;
}

StateId ConcreteStates::successor(StateId state, const EnabledStep &choice) {
  // Huge numbers are charged extra work. They tend to keep growing, so that each step takes longer than the last.
  static const DynamicAPInt Huge = powerOfTwo(1024);
  StateRow next;
  steps.isEnabled(*choice.flatStep, encodedStates[state - firstNumber], choice.inputs);
  steps.computeSuccessor(*choice.flatStep, next);
  work += tuning::WorkPerConcreteEvaluation * choice.step->updates.size();
  if (isViolation(system, steps.placeOf(next)))
    return ErrorState;
  StateId target = numberOf(std::move(next));
  for (const SystemStep::Update &update : choice.step->updates)
    for (const Rational &number : (*this)[target].values[update.variable].elements)
      if (abs(number.numerator) > Huge || number.denominator > Huge)
        work += tuning::WorkPerHugeNumber;
  return target;
}

EdgeCoverage ConcreteStates::edgeCoverage(StateId state) {
  bool isSampled = any_of(stepsAt(state), [&](const FlatStep *step) { return inputsOf(*step).isSampled; });
  return isSampled ? EdgeCoverage::Sampled : EdgeCoverage::Complete;
}

bool ConcreteStates::mayMissStep(StateId state) {
  return any_of(stepsAt(state),
                [&](const FlatStep *step) { return inputsOf(*step).isSampled && mentionsInputs(step->guard); });
}

} // namespace tenon
