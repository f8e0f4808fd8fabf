//===- ConcreteStates.cpp - States with any data --------------------------===//

#include "tenon/Check/Runs/ConcreteStates.h"

#include "Recorder.h"

#include "tenon/Core/Program/FiniteValues.h"
#include "tenon/Core/Program/SharedMemory.h"
#include "tenon/Core/Program/StepConditions.h"

using namespace llvm;

namespace tenon {

/// The work of one call of evaluate().
static constexpr Work EvaluationWork = 1000;

static bool isSmallInteger(const Rational &number) {
  return number.denominator == 1 && number.numerator > INT64_MIN / 2 && number.numerator < INT64_MAX / 2;
}

ConcreteStates::ConcreteStates(const ProgramSystem &system, ValueSampler sampler, StateId first,
                               std::vector<ConcreteMove> known)
    : system(system), sampler(std::move(sampler)), first(first), known(std::move(known)),
      watched(system.variables.size()), numbers(first) {
  for (uint32_t component = 0; component < system.components.size(); ++component)
    live.push_back(liveVariables(system, component));
  if (system.monitor)
    for (const ProgramTransition &transition : system.monitor->program.transitions)
      for (VariableId id : transition.action.variablesRead())
        watched.set(id);
}

//===----------------------------------------------------------------------===//
// States
//===----------------------------------------------------------------------===//

bool ConcreteStates::isLive(const Place &place, VariableId id) const {
  uint32_t owner = system.variables[id].component;
  return place[owner] != ErrorLocation && live[owner][place[owner]][id];
}

size_t ConcreteStates::HashOfNumber::operator()(const Rational &number) const {
  return hash_combine(number.numerator, number.denominator);
}

/// A small integer has an even code. Other numbers get the odd ones as they are met.
int64_t ConcreteStates::codeOf(const Rational &number) {
  if (isSmallInteger(number))
    return 2 * static_cast<int64_t>(number.numerator);
  return 2 * largeNumbers.try_emplace(number, std::ssize(largeNumbers)).first->second + 1;
}

StateId ConcreteStates::numberOf(ConcreteState state) {
  constexpr Work VariableWork = 600;
  work += VariableWork * (system.variables.size() + system.components.size() + 1);
  StateKey key(state.place.begin(), state.place.end());
  for (auto [id, value] : enumerate(state.values))
    if (watched[id] || isLive(state.place, id))
      for (const Rational &number : value.elements)
        key.push_back(codeOf(number));
  StateId number = numbers.numberOf(key);
  if (number - first == states.size())
    states.push_back(std::move(state));
  return number;
}

Extent ConcreteStates::initialStates(std::vector<ConcreteState> &found) const {
  ConcreteState state = leastInitialState(system);
  std::vector<VariableId> open, onlyWatched;
  for (auto [id, variable] : enumerate(system.variables)) {
    if (system.initialRows && is_contained(system.initialRows->variables, id))
      continue;
    if (!variable.initial && isLive(state.place, id))
      open.push_back(id);
    else if (!variable.initial && watched[id])
      onlyWatched.push_back(id);
  }
  // What only the property looks at is nearly always stored first.
  size_t important = open.size();
  append_range(open, onlyWatched);
  std::vector<StepInput> inputs;
  for (VariableId id : open) {
    const ProgramVariable &variable = system.variables[id];
    inputs.push_back({system.terms->variable(id, variable.sort), variable.low, variable.high});
  }
  ValueSampler::Choices choices = sampler.choicesFor(inputs, *system.terms, important);
  for (const ValueSampler::Row &row : choices.rows) {
    for (auto [id, value] : zip(open, row))
      state.values[id] = value;
    for (size_t listed = 0; listed < (system.initialRows ? system.initialRows->rows.size() : 1); ++listed) {
      if (system.initialRows)
        setInitialRow(system, listed, state.values);
      if (meetsInitially(system, state.values))
        found.push_back(state);
    }
  }
  if (found.empty() && system.initially) // No sample meets it.
    if (state = leastInitialState(system); meetsInitially(system, state.values))
      found.push_back(state);
  return choices.isSampled ? Extent::Sampled : Extent::Whole;
}

//===----------------------------------------------------------------------===//
// Steps
//===----------------------------------------------------------------------===//

ArrayRef<ConcreteStates::Offer> ConcreteStates::offersAt(StateId state) {
  const Place &place = (*this)[state].place;
  auto [entry, isNew] = offers.try_emplace(place);
  if (!isNew || isViolation(system, place))
    return entry->second;
  for (SystemStep &step : stepsFrom(system, place)) {
    ValueSampler::Choices inputs = sampler.choicesFor(step.inputs, *system.terms);
    for (const ConcreteMove &move : known)
      if (inputs.isSampled && move.inputs.size() == step.inputs.size() && move.movers.front() == step.movers.front() &&
          !is_contained(inputs.rows, move.inputs))
        inputs.rows.push_back(move.inputs);
    entry->second.push_back({std::move(step), std::move(inputs)});
    work += 8 * EvaluationWork;
  }
  return entry->second;
}

std::vector<ConcreteStates::Choice> ConcreteStates::choicesAt(StateId state) {
  std::vector<Choice> choices;
  const ConcreteState &now = (*this)[state];
  for (const Offer &offer : offersAt(state))
    for (const ValueSampler::Row &inputs : offer.inputs.rows) {
      work += offer.step.guard ? EvaluationWork : 0;
      if (holdsIn(now, offer.step.guard, inputs))
        choices.push_back({&offer.step, inputs});
    }
  return choices;
}

StateId ConcreteStates::follow(StateId state, const Choice &choice) {
  // Such numbers only grow, and each step with them takes longer than the last.
  static const DynamicAPInt Huge = powerOfTwo(1024);
  constexpr Work HugeWork = 200 * WorkPerMillisecond;
  const ConcreteState &before = (*this)[state];
  ConcreteState after{choice.step->target, before.values};
  for (const SystemStep::Update &update : choice.step->updates) {
    after.values[update.variable] = valueIn(before, choice.inputs, update.value);
    work += EvaluationWork;
    for (const Rational &number : after.values[update.variable].elements)
      if (!isSmallInteger(number) && (abs(number.numerator) > Huge || number.denominator > Huge))
        work += HugeWork;
  }
  return isViolation(system, after.place) ? ErrorState : numberOf(std::move(after));
}

Extent ConcreteStates::extent(StateId state) {
  bool isSampled = any_of(offersAt(state), [](const Offer &offer) { return offer.inputs.isSampled; });
  return isSampled ? Extent::Sampled : Extent::Whole;
}

bool ConcreteStates::mayMissStep(StateId state) {
  return any_of(offersAt(state),
                [](const Offer &offer) { return offer.inputs.isSampled && mentionsInputs(offer.step.guard); });
}

} // namespace tenon
