//===- FiniteStates.cpp - States of a finite system -----------------------===//

#include "tenon/Core/CompiledSteps/FiniteStates.h"

#include "tenon/Core/Search/Walkable.h"

#include "StepRunner.h"

#include "llvm/ADT/STLExtras.h"

#include <cstring>

using namespace llvm;

namespace tenon {

FiniteStates::FiniteStates(const ProgramSystem &source, bool keepsAll)
    : system(source), table(std::make_unique<StepTable>(source, planSteps(source, {.resetDead = !keepsAll}),
                                                        /*stopsAtViolation=*/false)),
      runner(std::make_unique<StepRunner>(*table, /*records=*/false)), terms(source.variables),
      currentWords(table->layout.words() + divideCeil(source.components.size(), 64)), next(currentWords) {}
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

FiniteStates::Words FiniteStates::wordsOf(uint32_t state) const {
  Words words(currentWords.size());
  std::memcpy(words.data(), states[state].data(), states[state].size());
  return words;
}

Place FiniteStates::placeOf(const Words &words) const {
  Place place = table->layout.placeOf(words.data());
  for (size_t i = 0; i < system.components.size(); ++i)
    if (words[table->layout.words() + i / 64] >> i % 64 & 1)
      place[i] = ErrorLocation;
  return place;
}

void FiniteStates::unpack(const Words &words, UnstoredState &state) const {
  state.place = placeOf(words);
  state.row.resize(table->layout.cells.size());
  for (auto [field, number] : zip(table->layout.cells, state.row))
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

uint32_t FiniteStates::numberOfNext() {
  auto [entry, isNew] =
      numbers.try_emplace({reinterpret_cast<const char *>(next.data()), next.size() * sizeof(uint64_t)}, size());
  if (isNew)
    states.push_back(entry->getKey());
  return entry->second;
}

//===----------------------------------------------------------------------===//
// Steps
//===----------------------------------------------------------------------===//

std::vector<DataValue> FiniteStates::Offer::withChosen(std::vector<DataValue> sent) const {
  for (int64_t value : chosen)
    sent.push_back({Sort::integer(), {DynamicAPInt(value)}});
  return sent;
}

const int64_t *FiniteStates::numbersOf(ArrayRef<DataValue> inputs, ArrayRef<int64_t> chosen) {
  sent.clear();
  for (const DataValue &input : inputs)
    for (const Rational &number : input.elements)
      sent.push_back(static_cast<int64_t>(number.numerator));
  append_range(sent, chosen);
  return sent.data();
}

/// Computes `nextWords` for a step to ERROR by evaluating the step's updates. The compiled code lacks these updates,
/// because searches do not need the state after an error.
void FiniteStates::fail(const PackedStep &step, ArrayRef<DataValue> inputs) {
  const PackedLayout &layout = table->layout;
  UnstoredState state;
  unpack(next = currentWords, state);
  for (auto [component, location] : step.targets)
    if (state.place[component] = location; location == ErrorLocation && component < system.components.size()) {
      layout.locations[component].set(next.data(), layout.locations[component].domain.low);
      next[layout.words() + component / 64] |= uint64_t(1) << component % 64;
    } else {
      layout.locations[component].set(next.data(), static_cast<int32_t>(location));
    }
  terms.setInputs(inputs);
  for (const SystemStep::Update &update : step.source.updates) {
    DataValue value = terms.evaluate(update.value, state.row);
    for (auto [field, number] : zip(layout.cellsOf(update.variable), value.elements))
      field.set(next.data(), field.domain.contains(number) ? static_cast<int64_t>(number.numerator) : field.domain.low);
  }
  for (VariableId id = 0; id < system.variables.size(); ++id)
    for (const BitField &field : isLive(state.place, id) ? ArrayRef<BitField>() : layout.cellsOf(id))
      field.set(next.data(), field.domain.low);
}

/// Computes `nextWords` from `currentWords` by a step. Returns false if it rejects the inputs or a value does not fit.
bool FiniteStates::take(const PackedStep &step, ArrayRef<DataValue> inputs) {
  std::fill(next.begin(), next.end(), 0);
  StepRunner::Result result = runner->takeStep(step, numbersOf(inputs), currentWords.data(), next.data());
  if (result == StepRunner::Result::Failed)
    fail(step, inputs);
  return result != StepRunner::Result::Disabled;
}

void FiniteStates::addChoices(Offer offer, std::vector<Offer> &list) {
  if (offer.step->choices.empty())
    return list.push_back(std::move(offer));
  StepRunner::ChoiceRows rows;
  runner->listChoices(*offer.step, currentWords.data(), rows);
  offer.mayRejectInputs &= !offer.inputs.empty();
  for (uint64_t number = 0; number < rows.count; ++number) {
    offer.chosen = SmallVector<int64_t, 2>(rows.row(*offer.step, number));
    if (offer.inputs.empty() && !admits(offer, {}))
      continue;
    uint64_t &name = list.emplace_back(offer).name;
    for (int64_t value : offer.chosen)
      name = splitMix64(splitMix64(name) + value + 1) >> 1;
  }
}

uint32_t FiniteStates::listOffers(std::vector<Offer> &list) {
  list.clear();
  uint32_t position = 0;
  if (any_of(drop_begin(currentWords, table->layout.words()), [](uint64_t failed) { return failed != 0; }))
    return position;
  for (uint32_t component : table->leadingComponents)
    for (uint32_t rule : table->stations[table->stationOf(component, currentWords.data())].rules)
      for (auto [variant, step] : enumerate(runner->stepsOf(rule, currentWords.data()))) {
        if (step.inputCount != 0 && runner->guardHolds(step, position, currentWords.data()))
          addChoices({&table->rules[rule].transition->action, uint64_t(rule) << 32 | variant, position, step.received(),
                      step.source.movers, step.filter.term != nullptr, step.fails, &step, &step.source},
                     list);
        ++position;
      }
  return position;
}

uint64_t FiniteStates::initialCount() const {
  return table->start().inputCount;
}

void FiniteStates::initialStates(function_ref<bool(uint32_t)> visit) {
  std::fill(currentWords.begin(), currentWords.end(), 0);
  bool goesOn = true;
  if (const PackedStep &first = table->start(); system.initialRows) {
    for (uint64_t number = 0; goesOn && number < first.inputCount; ++number)
      if (take(first, first.code.inputValues(runner->inputsOf(first, number, {}))))
        goesOn = visit(numberOfNext());
    return;
  }
  forEachValue(table->start().source.inputs, [&](ArrayRef<DataValue> values) {
    if (goesOn && take(table->start(), values))
      goesOn = visit(numberOfNext());
  });
}

bool FiniteStates::successors(uint32_t state, uint64_t &maxSteps, function_ref<void(const Successor &)> visit) {
  currentWords = wordsOf(state);
  listOffers(offerBuffer);
  for (const Offer &offer : offerBuffer) {
    const PackedStep &step = *offer.step;
    if (step.inputCount > maxSteps || step.inputCount == UINT64_MAX)
      return false;
    maxSteps -= step.inputCount;
    forEachValue(offer.inputs, [&](ArrayRef<DataValue> inputs) {
      std::vector<DataValue> all;
      if (!offer.chosen.empty())
        inputs = all = offer.withChosen(inputs);
      terms.setInputs(inputs);
      if (take(step, inputs))
        visit({*offer.action, offer.position, inputs, step.source.message, step.source.delivery, numberOfNext(),
               step.source});
    });
  }
  return true;
}

//===----------------------------------------------------------------------===//
// States that are not stored
//===----------------------------------------------------------------------===//

bool FiniteStates::start(function_ref<int64_t(SmallDomain)> choose, UnstoredState &state) {
  std::vector<DataValue> values;
  const InitialRows *listed = system.initialRows.get();
  const int64_t *number = listed ? listed->rows[choose({0, std::ssize(listed->rows) - 1})].data() : nullptr;
  for (const SystemStep::Update &update : table->start().source.updates) {
    if (system.variables[update.variable].initial)
      continue;
    DataValue &value = values.emplace_back(DataValue{update.value->sort(), {}});
    for (const BitField &field : table->layout.cellsOf(update.variable))
      value.elements.edit().emplace_back(
          DynamicAPInt(listed && is_contained(listed->variables, update.variable) ? *number++ : choose(field.domain)));
  }
  std::fill(currentWords.begin(), currentWords.end(), 0);
  if (!take(table->start(), values))
    return false;
  unpack(next, state);
  return true;
}

uint32_t FiniteStates::offers(const UnstoredState &state, std::vector<Offer> &list) {
  const PackedLayout &layout = table->layout;
  std::fill(currentWords.begin(), currentWords.end(), 0);
  if (is_contained(ArrayRef<Location>(state.place).take_front(system.components.size()), ErrorLocation)) {
    list.clear();
    return 0;
  }
  for (auto [field, location] : zip(layout.locations, state.place))
    field.set(currentWords.data(), static_cast<int32_t>(location));
  for (auto [field, number] : zip(layout.cells, state.row))
    field.set(currentWords.data(), number);
  return listOffers(list);
}

bool FiniteStates::admits(const Offer &offer, ArrayRef<DataValue> inputs) {
  return runner->holds(*offer.step, offer.step->filter, numbersOf(inputs, offer.chosen), currentWords.data());
}

bool FiniteStates::follow(const Offer &offer, ArrayRef<DataValue> inputs, UnstoredState &state) {
  if (!take(*offer.step, offer.withChosen(inputs)))
    return false;
  unpack(next, state);
  return true;
}

} // namespace tenon
