//===- StepStores.cpp - What a step stores --------------------------------===//

#include "StepStores.h"

#include "tenon/Check/Runs/QueueTexts.h"
#include "tenon/Support/Numbers.h"

#include "llvm/ADT/SetVector.h"
#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon {

StepStores::StepStores(const ProgramSystem &system, bool onlyChanges)
    : system(system), reportsOnlyChanges(onlyChanges) {
  for (auto [id, variable] : enumerate(system.variables)) {
    variableTerms.push_back(system.terms->variable(id, variable.sort));
    for (size_t column = 0; variable.channelQueuesType && column < variable.channelQueuesType->columns().size();
         ++column)
      channelOf[id + column] = id;
  }
}

/// Resolves the outer if-then-else terms of a value. A conditional store in an atomic step is encoded as a choice
/// between the new and the old value.
static Term takenBranchOf(Term term, StepObserver::Evaluator valueOf) {
  while (term->op() == TermOp::IfThenElse)
    term = term->operand(isTrue(valueOf(term->operand(0)).scalar()) ? 1 : 2);
  return term;
}

bool StepStores::termMentionsVariable(Term term, VariableId id) {
  auto [entry, isNew] = termMentionCache.try_emplace({term, id}, false);
  if (isNew)
    entry->second = is_contained(variablesOf(term), id);
  return entry->second;
}

const ObservedStore &StepStores::storeOf(VariableId id, const DataValue &value, size_t first, size_t count) {
  auto [entry, isNew] =
      storeCache.try_emplace({id, first, to_vector<1>(ArrayRef(value.elements.all()).slice(first, count))});
  if (!isNew)
    return entry->second;
  Valuation valuation = valuationOf(system, id, value);
  entry->second = {id, valuation.shownName(first), valuation.describeElements(first).front()};
  if (valuation.elementType.isSet() && count == 1) {
    DataValue other = value;
    other.elements.edit()[first] = truth(!isTrue(value.elements[first]));
    valuation.recordChangesSince(other);
    entry->second.text = valuation.describeChanges().front();
  }
  return entry->second;
}

const ObservedStore &StepStores::currentValueOf(VariableId id, StepObserver::Evaluator valueOf) {
  return storeOf(id, valueOf(variableTerms[id]), 0, 1);
}

void StepStores::addUpdate(const SystemStep::Update &update, StepObserver::Evaluator valueOf) {
  VariableId id = update.variable;
  SmallSetVector<size_t, 4> elements;
  Term rest = takenBranchOf(update.value, valueOf);
  for (; rest->op() == TermOp::Store; rest = takenBranchOf(rest->operand(0), valueOf)) {
    Term stored = takenBranchOf(rest->operand(2), valueOf);
    if (stored->op() != TermOp::Select || stored->operands() != rest->operands().take_front(2))
      elements.insert(static_cast<int64_t>(valueOf(rest->operand(1)).scalar().numerator));
  }
  if (rest == variableTerms[id] && elements.empty())
    return;
  DataValue value = valueOf(update.value);
  // If a loop computes an array from itself, the term does not show which elements are stored. Compare the values
  // instead.
  bool isComputed = rest != variableTerms[id] && value.sort.kind == SortKind::Array && termMentionsVariable(rest, id);
  if (reportsOnlyChanges || isComputed) {
    DataValue old = valueOf(variableTerms[id]);
    if (reportsOnlyChanges)
      elements.clear();
    for (size_t element = 0; element < old.elements.size(); ++element)
      if (old.elements[element] != value.elements[element])
        elements.insert(element);
  } else if (rest != variableTerms[id]) {
    DataType item = system.variables[id].elementType;
    size_t width = item.isSet() ? item.size() : 1;
    for (size_t first = 0; first < value.elements.size(); first += width)
      currentStepStores.push_back(&storeOf(id, value, first, width));
    return;
  }
  for (size_t element : elements)
    if (element < value.elements.size()) // Removing an out-of-range number from a set has no effect.
      currentStepStores.push_back(&storeOf(id, value, element, 1));
}

/// Adds the stores to a variable that contains lists, options or unions. The program variables that encode it are
/// meaningless individually, so each changed source-level value is reported as one store. Overwriting a whole list,
/// option or union counts as a store even if nothing changes.
void StepStores::addStoresToVariantData(const DeclaredVariable &variable, const SystemStep &step,
                                        StepObserver::Evaluator valueOf) {
  std::vector<DataValue> state(variableTerms.size());
  for (VariableId id : variable.columns)
    state[id] = valueOf(variableTerms[id]);
  std::vector<Rational> before = variable.valueIn(state);
  bool isOverwritten = false;
  for (const SystemStep::Update &update : step.updates) {
    if (declaredVariables.find(update.variable) != &variable)
      continue;
    state[update.variable] = valueOf(update.value);
    // The first encoding variable holds the length or the tag, so it shows whether the whole value is overwritten.
    if (!reportsOnlyChanges && variable.type.hasVariants() && update.variable == variable.columns.front())
      isOverwritten = !termMentionsVariable(takenBranchOf(update.value, valueOf), update.variable);
  }
  std::vector<Rational> after = variable.valueIn(state);
  for (const VariablePart &cell : variable.parts())
    if (isOverwritten || cell.sliceOf(before) != cell.sliceOf(after)) {
      std::string name = variable.ownerPrefix + variable.name + cell.path,
                  text = name + " = " + namedTextOf(cell.type, cell.sliceOf(after));
      currentStepStores.push_back(
          &storesByText.try_emplace(text, ObservedStore{variable.columns.front(), name, text}).first->second);
    }
}

void StepStores::addSharedChannelStores(VariableId first, const SystemStep &step, StepObserver::Evaluator valueOf) {
  DataType type = *system.variables[first].channelQueuesType;
  std::vector<DataValue> before;
  for (Term column : ArrayRef(variableTerms).slice(first, type.columns().size()))
    before.push_back(valueOf(column));
  std::vector<DataValue> after = before;
  for (const SystemStep::Update &update : step.updates)
    if (update.variable >= first && update.variable < first + after.size())
      after[update.variable - first] = valueOf(update.value);
  for (auto [position, old, now] : enumerate(queuedMessages(type, before), queuedMessages(type, after))) {
    std::string name = queueName(system.variables[first], position);
    auto add = [&](const std::string &text) {
      currentStepStores.push_back(&storesByText.try_emplace(text, ObservedStore{first, name, text}).first->second);
    };
    for (const std::string &message : old)
      if (auto kept = find(now, message); kept != now.end())
        now.erase(kept);
      else
        add(join_items("?", name, message));
    for (const std::string &message : now)
      add(join_items("!", name, message));
  }
}

ArrayRef<const ObservedStore *> StepStores::storesOf(const SystemStep &step, StepObserver::Evaluator valueOf) {
  currentStepStores.clear();
  SmallSetVector<VariableId, 2> channels;
  SmallSetVector<const DeclaredVariable *, 2> wholes;
  for (const SystemStep::Update &update : step.updates) {
    const ProgramVariable &variable = system.variables[update.variable];
    if (variable.sourcePath && variable.sourcePath->isChooseVariable)
      continue;
    if (auto channel = channelOf.find(update.variable); channel != channelOf.end())
      channels.insert(channel->second);
    else if (const DeclaredVariable *whole = declaredVariables.find(update.variable);
             whole && whole->type.mayHaveUnusedSlots())
      wholes.insert(whole);
    else if (variable.sourcePath && !variable.isScratch && !system.components[variable.component].isBuffer)
      addUpdate(update, valueOf);
  }
  for (const DeclaredVariable *whole : wholes)
    addStoresToVariantData(*whole, step, valueOf);
  for (VariableId first : channels)
    addSharedChannelStores(first, step, valueOf);
  if (currentStepStores.size() > 1)
    std::ranges::stable_sort(currentStepStores, {}, &ObservedStore::targetText);
  return currentStepStores;
}

namespace {

class StoreLabeler final : public StepObserver {
  void onStart(const ProgramSystem &system) override {
    labels = system.labels;
    stores.emplace(system, /*onlyChanges=*/true);
  }

  void onStep(const SystemStep &step, Evaluator valueOf, SpaceEdge &edge) override {
    if (edge.target == ErrorState)
      return;
    SmallVector<StringRef> parts;
    for (const ObservedStore *store : stores->storesOf(step, valueOf))
      parts.push_back(store->text);
    if (parts.empty())
      return;
    if (edge.label != LabelTable::Tau)
      parts.insert(parts.begin(), labels->plainText(edge.label));
    edge.label = edge.action = labels->intern(join(parts, " and "));
  }

  bool readsDeadVariables() const override { return true; }

  std::shared_ptr<LabelTable> labels;
  std::optional<StepStores> stores;
};

} // namespace

std::shared_ptr<StepObserver> makeStoreLabeler() {
  return std::make_shared<StoreLabeler>();
}

} // namespace tenon
