//===- ExactSteps.cpp - Single steps on unpacked states -------------------===//

#include "tenon/Core/CompiledSteps/ExactSteps.h"

#include "tenon/Core/Program/MessageColumns.h"
#include "tenon/Core/Program/TermInterpreter.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/Sequence.h"

using namespace llvm;

namespace tenon {

/// UnreadSlotMarker marks a slot that no step reads. The values above it, up to MaxNumberCode, are codes for fractions
/// and big numbers, so an integer in that range must be encoded too.
static constexpr int64_t UnreadSlotMarker = INT64_MIN, MaxNumberCode = INT64_MIN / 2;

ExactSteps::ExactSteps(const SystemRules &given, bool keepsAll)
    : evaluator(given.system.variables), rules(given), system(given.system), encodesLargeNumbers(keepsAll),
      locationCount(initialPlace(system).size()), layout(system.variables), flatStepCache(given.all().size()) {}

//===----------------------------------------------------------------------===//
// Rows
//===----------------------------------------------------------------------===//

size_t ExactSteps::HashOfNumber::operator()(const Rational &number) const {
  return hash_combine(number.numerator, number.denominator);
}

bool ExactSteps::isEncodedNumber(int64_t number) const {
  return encodesLargeNumbers && number <= MaxNumberCode;
}

std::optional<int64_t> ExactSteps::encodeNumber(const Rational &number) {
  if (number.denominator == 1 && number.numerator > (encodesLargeNumbers ? MaxNumberCode : UnreadSlotMarker) &&
      number.numerator <= INT64_MAX)
    return static_cast<int64_t>(number.numerator);
  if (!encodesLargeNumbers)
    return std::nullopt;
  auto [entry, isNew] = codeOfNumber.try_emplace(number, UnreadSlotMarker + 1 + std::ssize(numberOfCode));
  if (isNew)
    numberOfCode.push_back(&entry->first);
  return entry->second;
}

std::optional<StateRow> ExactSteps::rowOf(const ConcreteState &state) {
  StateRow row(state.place.begin(), state.place.end());
  for (const DataValue &value : state.values)
    for (const Rational &number : value.elements) {
      std::optional<int64_t> code = encodeNumber(number);
      if (!code)
        return std::nullopt;
      row.push_back(*code);
    }
  return row;
}

DataValue ExactSteps::variableIn(ArrayRef<int64_t> row, VariableId variable) const {
  ValueRow numbers = valuesIn(row).slice(layout.offset(variable), layout.size(variable));
  DataValue value = layout.valueOf(variable, valuesIn(row));
  for (auto [element, number] : zip(value.elements.edit(), numbers))
    if (number == UnreadSlotMarker)
      element = valueNearestZero(system.variables[variable]).elements.front();
    else if (isEncodedNumber(number))
      element = *numberOfCode[number - UnreadSlotMarker - 1];
  return value;
}

ConcreteState ExactSteps::stateOf(ArrayRef<int64_t> row) const {
  ConcreteState state{placeOf(row), {}};
  for (VariableId id : seq<VariableId>(system.variables.size()))
    state.values.push_back(variableIn(row, id));
  return state;
}

//===----------------------------------------------------------------------===//
// Compiling
//===----------------------------------------------------------------------===//

SystemStep FlatStep::systemStepAt(Place place) const {
  SystemStep step = sourceStep;
  for (auto [component, location] : targetLocations)
    place[component] = location;
  step.target = std::move(place);
  return step;
}

/// Splits an assignment into stores to elements. An array that needs the interpreter, such as the result of a loop,
/// stays one store, so that it is computed only once.
void ExactSteps::addStores(FlatStep &flat, VariableId variable, Term value) const {
  TermContext &terms = *system.terms;
  unsigned slot = locationCount + layout.offset(variable), length = value->sort().length;
  if (value->op() == TermOp::Variable && value->variable() == variable)
    return;
  if (value->op() == TermOp::Store) {
    addStores(flat, variable, value->operand(0));
    flat.stores.push_back({slot, length, value->operand(1), value->operand(2)});
  } else if (length == 0 || needsInterpreter(value)) {
    flat.stores.push_back({slot, 1, nullptr, value});
  } else {
    for (unsigned i = 0; i < length; ++i)
      flat.stores.push_back({slot + i, 1, nullptr, terms.select(value, terms.integer(i))});
  }
}

FlatStep ExactSteps::flatten(uint32_t rule, SystemStep step, const Place &place) const {
  TermContext &terms = *system.terms;
  const ProgramAction &action = rules.all()[rule].transition->action;
  FlatStep flat;
  std::vector<Term> given;
  for (const StepInput &input : step.inputs) {
    const Sort &sort = input.name->sort();
    Term whole = nullptr;
    for (unsigned i = 0; i < std::max<uint64_t>(sort.length, 1); ++i) {
      Term name = terms.variable(FirstInput + flat.inputs.size(), sort.length == 0 ? sort : sort.elementSort());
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
  size_t sent = action.kind == ActionKind::Read ? 0 : action.sentValues.size();
  for (auto [position, part] : enumerate(withoutColumns(action, step.message, terms))) {
    if (position == sent)
      flat.firstInputInMessage = flat.message.size();
    flat.usesInputs |= position >= sent + given.size() && mentionsInputs(part);
    if (part->sort().length == 0)
      flat.message.push_back(flattened(part));
    for (unsigned i = 0; i < part->sort().length; ++i)
      flat.message.push_back(terms.select(flattened(part), terms.integer(i)));
  }
  for (auto [component, location] : enumerate(step.target))
    if (location != place[component])
      flat.targetLocations.emplace_back(component, location);
  flat.leadsToError = is_contained(ArrayRef(step.target).take_front(system.components.size()), ErrorLocation);
  flat.rule = rule;
  flat.sourceStep = std::move(step);
  return flat;
}

ArrayRef<FlatStep> ExactSteps::stepsOf(uint32_t number, const Place &place) {
  const SystemRule &rule = rules.all()[number];
  if (!rule.arePartnersReadyAt(place))
    return {};
  auto [known, isNew] = flatStepCache[number].try_emplace(rule.relevantLocationsIn(place));
  if (isNew)
    for (SystemStep &step : rules.stepsOf(rule, place))
      known->second.push_back(flatten(number, std::move(step), place));
  return known->second;
}

std::vector<const FlatStep *> ExactSteps::stepsAt(const Place &place) {
  std::vector<const FlatStep *> steps;
  if (is_contained(ArrayRef(place).take_front(system.components.size()), ErrorLocation))
    return steps;
  for (auto [component, location] : enumerate(place))
    for (uint32_t rule : location == ErrorLocation ? ArrayRef<uint32_t>() : rules.rulesLedFrom(component, location))
      append_range(steps, make_pointer_range(stepsOf(rule, place)));
  return steps;
}

//===----------------------------------------------------------------------===//
// Running
//===----------------------------------------------------------------------===//

DataValue ExactSteps::valueOf(Term term) {
  if (!currentRowHasCodes)
    return evaluator.evaluate(term, valuesIn(currentRow));
  return evaluate(
      term, [&](VariableId id) { return id < FirstInput ? variableIn(currentRow, id) : inputs[id - FirstInput]; });
}

Rational ExactSteps::scalarOf(Term term) {
  if (isConstant(term))
    return term->constant();
  return currentRowHasCodes ? valueOf(term).scalar() : evaluator.evaluateScalar(term, valuesIn(currentRow));
}

bool ExactSteps::isEnabled(const FlatStep &step, ArrayRef<int64_t> row, ArrayRef<DataValue> values) {
  inputs = values;
  if (any_of(values, [](const DataValue &value) { return value.sort.kind == SortKind::Array; })) {
    flattenedInputs.clear();
    for (const DataValue &value : values)
      for (const Rational &number : value.elements)
        flattenedInputs.push_back({step.inputs[flattenedInputs.size()].name->sort(), {number}});
    inputs = flattenedInputs;
  }
  evaluator.setInputs(inputs);
  currentRow = row;
  currentRowHasCodes = !numberOfCode.empty() && any_of(row, [&](int64_t number) { return isEncodedNumber(number); });
  return isTrue(scalarOf(step.guard));
}

std::optional<int64_t> ExactSteps::evaluateToSlotValue(Term term) {
  return encodeNumber(scalarOf(term));
}

/// Stores a value in a slot, and returns false if it does not fit. An array element that holds UnreadSlotMarker and is
/// copied onto itself keeps the marker.
bool ExactSteps::storeInSlot(const Rational &value, int64_t &slot) {
  if (slot == UnreadSlotMarker && value.numerator == UnreadSlotMarker)
    return true;
  std::optional<int64_t> code = encodeNumber(value);
  slot = code.value_or(slot);
  return code.has_value();
}

bool ExactSteps::computeSuccessor(const FlatStep &step, StateRow &next) {
  next.assign(currentRow.begin(), currentRow.end());
  for (const auto &[slot, length, index, value] : step.stores) {
    if (value->sort().kind == SortKind::Array) {
      DataValue array = valueOf(value);
      for (auto [element, number] : enumerate(array.elements))
        if (!storeInSlot(number, next[slot + element]))
          return false;
    } else if (Rational position = index ? scalarOf(index) : Rational();
               SmallDomain{0, length - 1}.contains(position) &&
               !storeInSlot(scalarOf(value), next[slot + static_cast<int64_t>(position.numerator)])) {
      return false;
    }
  }
  for (auto [component, location] : step.targetLocations)
    next[component] = location;
  return true;
}

} // namespace tenon
