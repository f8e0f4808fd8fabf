//===- Stepper.cpp - Single steps with given values -----------------------===//

#include "Stepper.h"

#include "tenon/Core/Program/StepParts.h"

using namespace llvm;

namespace tenon::logs {

Stepper::Stepper(const Rules &table, ArrayRef<Rational> numbers, uint64_t maxWhole)
    : rules(table), evaluator(table.system.variables), terms(*table.system.terms), sampler(numbers, maxWhole),
      compiled(table.all.size()) {}

static Sort scalarSortOf(const Sort &sort) {
  return sort.kind == SortKind::Array ? sort.elementSort() : sort;
}

static bool fitsWord(const Rational &number) {
  return number.denominator == 1 && number.numerator > Open && number.numerator <= INT64_MAX;
}

static bool isWithin(const StepInput &type, int64_t value) {
  const Sort &sort = type.name->sort();
  if (type.low)
    return type.low->numerator <= value && type.high->numerator >= value;
  return sort.kind == SortKind::Int || (value >= 0 && isUIntN(std::max(sort.width, 1U), value));
}

static constexpr const char *TooLong = "a number does not fit into 64 bits with a sign";

std::vector<DataValue> valuesOf(ArrayRef<Term> sorts, ArrayRef<int64_t> numbers) {
  std::vector<DataValue> values;
  const int64_t *number = numbers.begin();
  for (Term term : sorts) {
    DataValue &value = values.emplace_back(DataValue{term->sort(), {}});
    while (value.elements.size() < std::max<uint64_t>(value.sort.length, 1))
      value.elements.emplace_back(DynamicAPInt(*number++));
  }
  return values;
}

/// It is empty if the system begins in ERROR, or with a number that is too long.
Row Stepper::rowOfInitializers() {
  Row row;
  append_range(row, initialPlace(rules.system));
  if (is_contained(row, ErrorLocation))
    return {};
  row.resize(rules.width, Open);
  for (auto [id, variable] : enumerate(rules.system.variables)) {
    if (!variable.initial)
      continue;
    DataValue value = evaluator.evaluate(variable.initial, valuesIn(row));
    if (!all_of(value.elements, fitsWord)) {
      omission = TooLong;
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

ConcreteState Stepper::concrete(const Row &row) const {
  ConcreteState state{Place(ArrayRef(row).take_front(rules.components.size())), {}};
  const int64_t *number = valuesIn(row).begin();
  for (const ProgramVariable &variable : rules.system.variables)
    for (Rational &element : state.values.emplace_back(leastValue(variable)).elements)
      if (int64_t value = *number++; value != Open)
        element.numerator = DynamicAPInt(value);
  return state;
}

std::optional<unsigned> Stepper::firstOpen(const BitVector &slots, const Row &row) {
  for (unsigned slot : slots.set_bits())
    if (row[slot] == Open)
      return slot;
  return std::nullopt;
}

VariableId Stepper::variableAt(unsigned slot) const {
  VariableId id = 0;
  while (rules.slots.slotOf(id + 1) <= slot)
    ++id;
  return id;
}

StepInput Stepper::typeAt(unsigned slot) const {
  const ProgramVariable &variable = rules.system.variables[variableAt(slot)];
  return {terms.variable(FirstInput, scalarSortOf(variable.sort)), variable.low, variable.high};
}

bool Stepper::admits(unsigned slot, int64_t value) const {
  return isWithin(typeAt(slot), value);
}

Numbers Stepper::choicesAt(unsigned slot) {
  ValueSampler::Choices choices = sampler.choicesFor(typeAt(slot), terms);
  if (choices.isSampled)
    omission = "a variable without an initializer has too many values to try them all";
  Numbers numbers;
  for (const ValueSampler::Row &row : choices.rows)
    if (fitsWord(row.front().scalar()))
      numbers.push_back(static_cast<int64_t>(row.front().scalar().numerator));
  return numbers;
}

void Stepper::addStores(FlatStep &flat, VariableId variable, Term value) const {
  unsigned slot = rules.slots.slotOf(variable), length = value->sort().length;
  if (value->op() == TermOp::Variable && value->variable() == variable)
    return;
  if (length == 0) {
    flat.stores.push_back({slot, 1, nullptr, value});
  } else if (value->op() == TermOp::Store) {
    addStores(flat, variable, value->operand(0));
    flat.stores.push_back({slot, length, value->operand(1), value->operand(2)});
  } else {
    for (unsigned i = 0; i < length; ++i)
      flat.stores.push_back({slot + i, 1, nullptr, terms.select(value, terms.integer(i))});
  }
}

FlatStep Stepper::flatten(const StepRule &rule, SystemStep step) const {
  FlatStep flat;
  std::vector<Term> given;
  for (const StepInput &input : step.inputs) {
    const Sort &sort = input.name->sort();
    Term whole = nullptr;
    for (unsigned i = 0; i < std::max<uint64_t>(sort.length, 1); ++i) {
      Term name = terms.variable(FirstInput + flat.inputs.size(), scalarSortOf(sort));
      flat.inputs.push_back({name, input.low, input.high});
      whole = sort.length == 0 ? name
              : whole          ? terms.store(whole, terms.integer(i), name)
                               : terms.fill(name, sort.length);
    }
    given.push_back(whole);
  }
  auto flattened = [&](Term term) { return given.empty() ? term : withInputs(terms, term, given); };
  flat.guard = flattened(step.guard);
  flat.usesInputs = mentionsInputs(step.guard);
  for (const SystemStep::Update &update : step.updates) {
    addStores(flat, update.variable, flattened(update.value));
    flat.usesInputs |= mentionsInputs(update.value);
  }
  size_t sent = rule.isInput ? 0 : rule.transition->action.sent.size();
  for (auto [position, part] : enumerate(step.message)) {
    if (position == sent)
      flat.firstInput = flat.message.size();
    flat.usesInputs |= position >= sent + given.size() && mentionsInputs(part);
    if (part->sort().length == 0)
      flat.message.push_back(flattened(part));
    for (unsigned i = 0; i < part->sort().length; ++i)
      flat.message.push_back(terms.select(flattened(part), terms.integer(i)));
  }
  flat.usesInputs |= rule.access.writes.find_last() >= static_cast<int>(rules.slots.size());
  flat.fails = is_contained(step.target, ErrorLocation);
  flat.rule = &rule;
  flat.original = std::move(step);
  return flat;
}

ArrayRef<FlatStep> Stepper::stepsOf(const StepRule &rule, const Row &row) {
  Place locations;
  for (uint32_t partner : drop_begin(rule.partners))
    locations.push_back(row[partner]);
  auto [known, isNew] = compiled[&rule - rules.all.data()].try_emplace(locations);
  if (isNew) {
    Place place(ValueRow{row}.take_front(rules.components.size()));
    for (SystemStep &step : stepsLedBy(rules.system, place, rule.leader(), *rule.transition, rule.reader))
      known->second.push_back(flatten(rule, std::move(step)));
  }
  return known->second;
}

/// `number` has the old value, since an Open element of an array may be copied onto itself.
bool Stepper::compute(Term term, const Row &row, int64_t &number) {
  Rational value = evaluator.scalar(term, valuesIn(row));
  if (!fitsWord(value) && (number != Open || value.numerator != Open)) {
    omission = TooLong;
    return false;
  }
  number = static_cast<int64_t>(value.numerator);
  return true;
}

void Stepper::tryInputs(const FlatStep &step, const Row &row, ArrayRef<int64_t> wanted,
                        function_ref<void(const Move &)> visit) {
  evaluator.setInputs(ArrayRef(inputs).take_front(step.inputs.size()));
  if (!isConstant(step.guard) ? !evaluator.holds(step.guard, valuesIn(row)) : step.guard->constant().numerator == 0)
    return;
  message.assign(step.rule->action || !step.inputs.empty() ? step.message.size() : 0, 0);
  for (size_t i = 0; i < message.size(); ++i)
    if (!compute(step.message[i], row, message[i]) ||
        (i < wanted.size() && wanted[i] != Open && wanted[i] != message[i]))
      return;
  next = row;
  for (const FlatStep::Store &store : step.stores) {
    int64_t index = 0;
    if (store.index && !compute(store.index, row, index))
      return;
    if (index >= 0 && index < store.length && !compute(store.value, row, next[store.slot + index]))
      return;
  }
  for (uint32_t partner : step.rule->partners)
    next[partner] = step.original.target[partner];
  visit({step, message, next});
}

void Stepper::take(const StepRule &rule, const Row &row, ArrayRef<int64_t> wanted,
                   function_ref<void(const Move &)> visit) {
  for (const FlatStep &step : stepsOf(rule, row)) {
    while (inputs.size() < step.inputs.size())
      inputs.push_back({{}, {Rational()}});
    Numbers open;
    bool isPossible = true;
    for (size_t i = 0; i < step.inputs.size(); ++i) {
      int64_t value = step.firstInput + i < wanted.size() ? wanted[step.firstInput + i] : Open;
      inputs[i].sort = step.inputs[i].name->sort();
      inputs[i].elements.front().numerator = DynamicAPInt(value);
      if (value == Open)
        open.push_back(static_cast<int64_t>(i));
      else
        isPossible &= isWithin(step.inputs[i], value);
    }
    if (isPossible && open.empty())
      tryInputs(step, row, wanted, visit);
    if (!isPossible || open.empty())
      continue;
    auto [known, isNew] = openInputs.try_emplace({&step, open});
    if (isNew)
      known->second =
          sampler.choicesFor(to_vector<1>(map_range(open, [&](int64_t i) { return step.inputs[i]; })), terms);
    if (known->second.isSampled && step.usesInputs)
      omission = "a value that the log leaves out has too many possibilities to try them all";
    for (const ValueSampler::Row &values : known->second.rows) {
      for (size_t i = 0; i < open.size(); ++i)
        inputs[open[i]].elements.front() = values[i].scalar();
      tryInputs(step, row, wanted, visit);
    }
  }
}

} // namespace tenon::logs
