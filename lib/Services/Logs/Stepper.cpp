//===- Stepper.cpp - Single steps with given values -----------------------===//

#include "Stepper.h"

#include "tenon/Core/Program/StepParts.h"

using namespace llvm;

namespace tenon::logs {

Stepper::Stepper(const Rules &table, ArrayRef<Rational> numbers, uint64_t maxExhaustive)
    : rules(table), steps(table.systemRules, /*keepsAll=*/false), terms(*table.system.terms),
      sampler(numbers, maxExhaustive) {}

static Sort scalarSortOf(const Sort &sort) {
  return sort.kind == SortKind::Array ? sort.elementSort() : sort;
}

static bool fitsInt64(const Rational &number) {
  return number.denominator == 1 && number.numerator > Unspecified && number.numerator <= INT64_MAX;
}

static bool isInRangeOf(const StepInput &type, int64_t value) {
  const Sort &sort = type.name->sort();
  if (type.low)
    return type.low->numerator <= value && type.high->numerator >= value;
  return sort.kind == SortKind::Int || (value >= 0 && isUIntN(std::max(sort.width, 1U), value));
}

static constexpr const char *OverflowMessage = "a number does not fit into 64 bits with a sign";

std::vector<DataValue> toDataValues(ArrayRef<Term> sorts, ArrayRef<int64_t> numbers) {
  std::vector<DataValue> values;
  const int64_t *number = numbers.begin();
  for (Term term : sorts) {
    DataValue &value = values.emplace_back(DataValue{term->sort(), {}});
    while (value.elements.size() < std::max<uint64_t>(value.sort.length, 1))
      value.elements.edit().emplace_back(DynamicAPInt(*number++));
  }
  return values;
}

/// Returns the state that the initializers define. It is empty if the system begins in ERROR, or if a number exceeds 64
/// bits.
Row Stepper::rowOfInitializers() {
  Row row;
  append_range(row, initialPlace(rules.system));
  if (is_contained(row, ErrorLocation))
    return {};
  row.resize(rules.slotCount, Unspecified);
  for (auto [id, variable] : enumerate(rules.system.variables)) {
    if (!variable.initial)
      continue;
    DataValue value = evaluator.evaluate(variable.initial, valuesIn(row));
    if (!all_of(value.elements, fitsInt64)) {
      skippedStepReason = OverflowMessage;
      return {};
    }
    for (auto [element, number] : enumerate(value.elements))
      row[rules.slots.slotOf(id) + element] = static_cast<int64_t>(number.numerator);
  }
  return row;
}

std::vector<Row> Stepper::initialRows() {
  Row common = rowOfInitializers();
  if (common.empty())
    return {};
  const InitialRows *solutions = rules.system.initialRows.get();
  if (!solutions)
    return {common};
  std::vector<Row> rows;
  for (ArrayRef<int64_t> solution : solutions->rows) {
    Row &row = rows.emplace_back(common);
    const int64_t *number = solution.begin();
    for (VariableId id : solutions->variables)
      for (unsigned slot = rules.slots.slotOf(id); slot < rules.slots.slotOf(id + 1); ++slot)
        row[slot] = *number++;
  }
  return rows;
}

std::optional<unsigned> Stepper::firstUnspecified(const BitVector &slots, const Row &row) {
  for (unsigned slot : slots.set_bits())
    if (row[slot] == Unspecified)
      return slot;
  return std::nullopt;
}

VariableId Stepper::variableOfSlot(unsigned slot) const {
  VariableId id = 0;
  while (rules.slots.slotOf(id + 1) <= slot)
    ++id;
  return id;
}

StepInput Stepper::typeAt(unsigned slot) const {
  const ProgramVariable &variable = rules.system.variables[variableOfSlot(slot)];
  return {terms.variable(FirstInput, scalarSortOf(variable.sort)), variable.low, variable.high};
}

bool Stepper::isInDomain(unsigned slot, int64_t value) const {
  return isInRangeOf(typeAt(slot), value);
}

ScalarValues Stepper::domainOf(unsigned slot) {
  ValueSampler::Combinations choices = sampler.combinationsFor(typeAt(slot), terms);
  if (choices.isSampled)
    skippedStepReason = "a variable without an initializer has too many values to try them all";
  ScalarValues numbers;
  for (const ValueSampler::Combination &row : choices.all)
    if (fitsInt64(row.front().scalar()))
      numbers.push_back(static_cast<int64_t>(row.front().scalar().numerator));
  return numbers;
}

void Stepper::executeWithInputs(const FlatStep &step, const Row &row, ArrayRef<int64_t> wanted,
                                function_ref<void(const Move &)> visit) {
  if (!steps.isEnabled(step, row, ArrayRef(inputBuffer).take_front(step.inputs.size())))
    return;
  messageBuffer.assign(rules.ruleOf(step).action || !step.inputs.empty() ? step.message.size() : 0, 0);
  for (size_t i = 0; i < messageBuffer.size(); ++i) {
    std::optional<int64_t> number = steps.evaluateToSlotValue(step.message[i]);
    if (!number)
      skippedStepReason = OverflowMessage;
    if (!number || (i < wanted.size() && wanted[i] != Unspecified && wanted[i] != number))
      return;
    messageBuffer[i] = *number;
  }
  if (steps.computeSuccessor(step, successorBuffer))
    visit({step, messageBuffer, successorBuffer});
  else
    skippedStepReason = OverflowMessage;
}

void Stepper::forEachMove(const StepRule &rule, const Row &row, ArrayRef<int64_t> wanted,
                          function_ref<void(const Move &)> visit) {
  for (const FlatStep &step : steps.stepsOf(&rule - rules.stepRules.data(), steps.placeOf(row))) {
    while (inputBuffer.size() < step.inputs.size())
      inputBuffer.push_back({{}, {Rational()}});
    ScalarValues open;
    bool isPossible = true;
    for (size_t i = 0; i < step.inputs.size(); ++i) {
      int64_t value = step.firstInputInMessage + i < wanted.size() ? wanted[step.firstInputInMessage + i] : Unspecified;
      inputBuffer[i].sort = step.inputs[i].name->sort();
      inputBuffer[i].elements.edit().front().numerator = DynamicAPInt(value);
      if (value == Unspecified)
        open.push_back(static_cast<int64_t>(i));
      else
        isPossible &= isInRangeOf(step.inputs[i], value);
    }
    if (isPossible && open.empty())
      executeWithInputs(step, row, wanted, visit);
    if (!isPossible || open.empty())
      continue;
    auto [known, isNew] = inputChoicesCache.try_emplace({&step, open});
    if (isNew)
      known->second =
          sampler.combinationsFor(to_vector<1>(map_range(open, [&](int64_t i) { return step.inputs[i]; })), terms);
    bool isWatched = rule.access.writes.find_last() >= static_cast<int>(rules.slots.size());
    if (known->second.isSampled && (step.usesInputs || isWatched))
      skippedStepReason = "a value that the log leaves out has too many possibilities to try them all";
    for (const ValueSampler::Combination &values : known->second.all) {
      for (size_t i = 0; i < open.size(); ++i)
        inputBuffer[open[i]].elements.edit().front() = values[i].scalar();
      executeWithInputs(step, row, wanted, visit);
    }
  }
}

} // namespace tenon::logs
