//===- FiniteStates.cpp - States of a finite system -----------------------===//

#include "tenon/Core/CompiledSteps/FiniteStates.h"

#include "tenon/Core/Search/Walkable.h"

#include "StepRunner.h"

#include "llvm/ADT/STLExtras.h"

#include <cstring>

using namespace llvm;

namespace tenon {

FiniteStates::FiniteStates(const ProgramSystem &source, bool keepsAll)
    : system(source), table(std::make_unique<StepTable>(source, planSteps(source, {.resetDeadVariables = !keepsAll}),
                                                        /*stopsAtViolation=*/false)),
      runner(std::make_unique<StepRunner>(*table, /*records=*/false)), rowEvaluator(source.variables),
      currentWords(table->layout.words() + divideCeil(source.components.size(), 64)), nextWords(currentWords) {}
FiniteStates::~FiniteStates() = default;

//===----------------------------------------------------------------------===//
// States
//===----------------------------------------------------------------------===//

std::optional<SmallDomain> FiniteStates::domainOf(const ProgramVariable &variable) {
  if (std::optional<SmallDomain> small = smallDomainOf(variable))
    return small;
  if ((variable.sort.kind == SortKind::Array ? variable.sort.element : variable.sort.kind) != SortKind::Int)
    return std::nullopt;
  SmallDomain word{INT32_MIN, INT32_MAX};
  if (!variable.low)
    return word;
  if (!word.contains(*variable.low) || !word.contains(*variable.high))
    return std::nullopt;
  return SmallDomain{static_cast<int64_t>(variable.low->numerator), static_cast<int64_t>(variable.high->numerator)};
}

bool FiniteStates::canEnumerate(const ProgramSystem &system) {
  return all_of(system.variables, [](const ProgramVariable &variable) {
    return domainOf(variable) && (!variable.initial || variablesOf(variable.initial).empty());
  });
}

FiniteStates::PackedState FiniteStates::wordsOf(uint32_t state) const {
  PackedState words(currentWords.size());
  std::memcpy(words.data(), states[state].data(), states[state].size());
  return words;
}

Place FiniteStates::placeOf(const PackedState &words) const {
  Place place = table->layout.placeOf(words.data());
  for (size_t i = 0; i < system.components.size(); ++i)
    if (words[table->layout.words() + i / 64] >> i % 64 & 1)
      place[i] = ErrorLocation;
  return place;
}

void FiniteStates::unpack(const PackedState &words, UnstoredState &state) const {
  state.place = placeOf(words);
  state.row.resize(table->layout.scalarFields.size());
  for (auto [field, number] : zip(table->layout.scalarFields, state.row))
    number = field.get(words.data());
}

Place FiniteStates::place(uint32_t state) const {
  return placeOf(wordsOf(state));
}

std::vector<int64_t> FiniteStates::row(uint32_t state) const {
  UnstoredState loose;
  unpack(wordsOf(state), loose);
  return std::move(loose.row);
}

bool FiniteStates::hasOverflowed() const {
  return table->isIncomplete;
}

Work FiniteStates::takeWork() {
  return runner->takeWork();
}

bool FiniteStates::isLive(const Place &place, VariableId variable) const {
  return table->isLive(place, variable);
}

uint32_t FiniteStates::internNextState() {
  auto [entry, isNew] = numberOfState.try_emplace(
      {reinterpret_cast<const char *>(nextWords.data()), nextWords.size() * sizeof(uint64_t)}, size());
  if (isNew)
    states.push_back(entry->getKey());
  return entry->second;
}

//===----------------------------------------------------------------------===//
// Steps
//===----------------------------------------------------------------------===//

std::vector<DataValue> FiniteStates::CandidateStep::appendChoiceValues(std::vector<DataValue> sent) const {
  for (int64_t value : choiceValues)
    sent.push_back({Sort::integer(), {DynamicAPInt(value)}});
  return sent;
}

const int64_t *FiniteStates::flattenInputs(ArrayRef<DataValue> inputs, ArrayRef<int64_t> chosen) {
  flattenedInputs.clear();
  for (const DataValue &input : inputs)
    for (const Rational &number : input.elements)
      flattenedInputs.push_back(static_cast<int64_t>(number.numerator));
  append_range(flattenedInputs, chosen);
  return flattenedInputs.data();
}

/// Computes `nextWords` for a step to ERROR by evaluating the step's updates. The compiled code lacks these updates,
/// because searches do not need the state after an error.
void FiniteStates::takeStepToError(const PackedStep &step, ArrayRef<DataValue> inputs) {
  const PackedLayout &layout = table->layout;
  UnstoredState state;
  unpack(nextWords = currentWords, state);
  for (auto [component, location] : step.targetLocations)
    if (state.place[component] = location; location == ErrorLocation && component < system.components.size()) {
      layout.locationFields[component].set(nextWords.data(), layout.locationFields[component].domain.low);
      nextWords[layout.words() + component / 64] |= uint64_t(1) << component % 64;
    } else {
      layout.locationFields[component].set(nextWords.data(), static_cast<int32_t>(location));
    }
  rowEvaluator.setInputs(inputs);
  for (const SystemStep::Update &update : step.source.updates) {
    DataValue value = rowEvaluator.evaluate(update.value, state.row);
    for (auto [field, number] : zip(layout.fieldsOf(update.variable), value.elements))
      field.set(nextWords.data(),
                field.domain.contains(number) ? static_cast<int64_t>(number.numerator) : field.domain.low);
  }
  for (VariableId id = 0; id < system.variables.size(); ++id)
    for (const BitField &field : isLive(state.place, id) ? ArrayRef<BitField>() : layout.fieldsOf(id))
      field.set(nextWords.data(), field.domain.low);
}

/// Computes `nextWords` from `currentWords` by a step. Returns false if it rejects the inputs or a value does not fit.
bool FiniteStates::takeStep(const PackedStep &step, ArrayRef<DataValue> inputs) {
  std::fill(nextWords.begin(), nextWords.end(), 0);
  StepRunner::Result result = runner->takeStep(step, flattenInputs(inputs), currentWords.data(), nextWords.data());
  if (result == StepRunner::Result::Failed)
    takeStepToError(step, inputs);
  return result != StepRunner::Result::Disabled;
}

void FiniteStates::addCandidatePerChoice(CandidateStep offer, std::vector<CandidateStep> &list) {
  if (offer.step->choices.empty())
    return list.push_back(std::move(offer));
  StepRunner::ChoiceRows rows;
  runner->listChoices(*offer.step, currentWords.data(), rows);
  offer.mayRejectInputs &= !offer.inputs.empty();
  for (uint64_t number = 0; number < rows.count; ++number) {
    offer.choiceValues = SmallVector<int64_t, 2>(rows.row(*offer.step, number));
    if (offer.inputs.empty() && !isEnabledWith(offer, {}))
      continue;
    uint64_t &name = list.emplace_back(offer).stableId;
    for (int64_t value : offer.choiceValues)
      name = splitMix64(splitMix64(name) + value + 1) >> 1;
  }
}

uint32_t FiniteStates::listCurrentCandidates(std::vector<CandidateStep> &list) {
  list.clear();
  uint32_t position = 0;
  if (any_of(drop_begin(currentWords, table->layout.words()), [](uint64_t failed) { return failed != 0; }))
    return position;
  for (uint32_t component : table->leadingComponents)
    for (uint32_t rule : table->locationRules[table->locationIndexIn(component, currentWords.data())].rules)
      for (auto [variant, step] : enumerate(runner->stepsOf(rule, currentWords.data()))) {
        if (step.inputCombinationCount != 0 && runner->guardHolds(step, position, currentWords.data()))
          addCandidatePerChoice({&table->rules[rule].transition->action, uint64_t(rule) << 32 | variant, position,
                                 step.receivedInputs(), step.source.movers, step.inputGuard.term != nullptr,
                                 step.leadsToError, &step, &step.source},
                                list);
        ++position;
      }
  return position;
}

uint64_t FiniteStates::initialValuationCount() const {
  return table->stepToInitialStates().inputCombinationCount;
}

void FiniteStates::forEachInitialState(function_ref<bool(uint32_t)> visit) {
  std::fill(currentWords.begin(), currentWords.end(), 0);
  bool continues = true;
  if (const PackedStep &first = table->stepToInitialStates(); system.initialRows) {
    for (uint64_t number = 0; continues && number < first.inputCombinationCount; ++number)
      if (takeStep(first, first.code.inputValues(runner->buildInputValues(first, number, {}))))
        continues = visit(internNextState());
    return;
  }
  forEachValue(table->stepToInitialStates().source.inputs, [&](ArrayRef<DataValue> values) {
    if (continues && takeStep(table->stepToInitialStates(), values))
      continues = visit(internNextState());
  });
}

bool FiniteStates::forEachSuccessor(uint32_t state, uint64_t &maxSteps, function_ref<void(const Successor &)> visit) {
  currentWords = wordsOf(state);
  listCurrentCandidates(candidateBuffer);
  for (const CandidateStep &offer : candidateBuffer) {
    const PackedStep &step = *offer.step;
    if (step.inputCombinationCount > maxSteps || step.inputCombinationCount == UINT64_MAX)
      return false;
    maxSteps -= step.inputCombinationCount;
    forEachValue(offer.inputs, [&](ArrayRef<DataValue> inputs) {
      std::vector<DataValue> all;
      if (!offer.choiceValues.empty())
        inputs = all = offer.appendChoiceValues(inputs);
      rowEvaluator.setInputs(inputs);
      if (takeStep(step, inputs))
        visit({*offer.action, offer.stepIndex, inputs, step.source.message, step.source.delivery, internNextState(),
               step.source});
    });
  }
  return true;
}

//===----------------------------------------------------------------------===//
// States that are not stored
//===----------------------------------------------------------------------===//

bool FiniteStates::makeInitialState(function_ref<int64_t(SmallDomain)> choose, UnstoredState &state) {
  std::vector<DataValue> values;
  const InitialRows *listed = system.initialRows.get();
  const int64_t *number = listed ? listed->rows[choose({0, std::ssize(listed->rows) - 1})].data() : nullptr;
  for (const SystemStep::Update &update : table->stepToInitialStates().source.updates) {
    if (system.variables[update.variable].initial)
      continue;
    DataValue &value = values.emplace_back(DataValue{update.value->sort(), {}});
    for (const BitField &field : table->layout.fieldsOf(update.variable))
      value.elements.edit().emplace_back(
          DynamicAPInt(listed && is_contained(listed->variables, update.variable) ? *number++ : choose(field.domain)));
  }
  std::fill(currentWords.begin(), currentWords.end(), 0);
  if (!takeStep(table->stepToInitialStates(), values))
    return false;
  unpack(nextWords, state);
  return true;
}

uint32_t FiniteStates::listCandidateSteps(const UnstoredState &state, std::vector<CandidateStep> &list) {
  const PackedLayout &layout = table->layout;
  std::fill(currentWords.begin(), currentWords.end(), 0);
  if (is_contained(ArrayRef<Location>(state.place).take_front(system.components.size()), ErrorLocation)) {
    list.clear();
    return 0;
  }
  for (auto [field, location] : zip(layout.locationFields, state.place))
    field.set(currentWords.data(), static_cast<int32_t>(location));
  for (auto [field, number] : zip(layout.scalarFields, state.row))
    field.set(currentWords.data(), number);
  return listCurrentCandidates(list);
}

bool FiniteStates::isEnabledWith(const CandidateStep &offer, ArrayRef<DataValue> inputs) {
  return runner->holds(*offer.step, offer.step->inputGuard, flattenInputs(inputs, offer.choiceValues),
                       currentWords.data());
}

bool FiniteStates::computeSuccessor(const CandidateStep &offer, ArrayRef<DataValue> inputs, UnstoredState &state) {
  if (!takeStep(*offer.step, offer.appendChoiceValues(inputs)))
    return false;
  unpack(nextWords, state);
  return true;
}

} // namespace tenon
