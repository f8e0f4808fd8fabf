//===- ValueNamer.cpp - Printing values with their member names -----------===//

#include "tenon/Check/Runs/ValueNamer.h"

#include "Recorder.h"

#include "tenon/Check/Runs/QueueTexts.h"
#include "tenon/IR/Types/Primitives.h"
#include "tenon/IR/Types/ValueText.h"

#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon {

/// Returns true if the type is a scalar or a set of scalars, which prints without member names.
static bool printsWithoutMemberNames(DataType cell) {
  return cell.isScalar() || (cell.is(DataType::Kind::Set) && cell.element().isScalar());
}

/// Returns the text of a whole value. If most elements of an array are equal, only the others are listed.
static std::string compactValueText(DataType type, ArrayRef<Rational> value) {
  std::string whole = namedTextOf(type, value);
  if (!type.isArray())
    return whole;
  uint64_t width = type.innermostElement().scalarCount();
  std::vector<std::string> texts, others;
  StringMap<size_t> counts;
  for (size_t offset = 0; offset < value.size(); offset += width)
    ++counts[texts.emplace_back(namedTextOf(type.innermostElement(), value.slice(offset, width)))];
  std::string usual = *std::ranges::max_element(texts, {}, [&](const std::string &text) { return counts[text]; });
  for (auto [item, text] : enumerate(texts)) {
    if (text == usual)
      continue;
    std::string &other = others.emplace_back();
    for (DataType array = type; array.isArray(); array = array.element())
      other += "[" + indexText(array.index(), item * width / array.element().scalarCount() % array.size()) + "]";
    other += " = " + text;
  }
  std::string sparse = "all " + usual + (others.empty() ? "" : " but {" + join(others, ", ") + "}");
  return sparse.size() < whole.size() ? sparse : whole;
}

/// Describes the removed and added members of a container, as in `s -= 1`. The result is empty if these changes would
/// not determine the new order of the members.
static std::vector<std::string> describeMemberChanges(const std::string &name, DataType element,
                                                      const ContainerMembers &before, const ContainerMembers &after) {
  MemberChanges changes(before, after);
  for (size_t old = 0, kept = 0; before.isOrdered && old < before.members.size(); ++old)
    if (!binary_search(changes.removedAt, old) && before.members[old].value != after.members[kept++].value)
      return {};
  std::vector<std::string> texts;
  auto add = [&](const char *sign, ArrayRef<size_t> positions, const ContainerMembers &members) {
    std::vector<std::string> own;
    for (size_t position : positions)
      own.push_back(namedTextOf(element, members.members[position].value));
    if (own.size() > 1 && element.isScalar() && !members.isOrdered)
      own = {"{" + join(own, ", ") + "}"};
    for (const std::string &text : own)
      texts.push_back(join_items("", name, sign, text));
  };
  add(" -= ", changes.removedAt, before);
  add(" += ", changes.addedAt, after);
  return texts;
}

namespace {

/// The change that one step makes to one variable.
struct VariableChange {
  std::vector<std::string> describe(const std::string &name, DataType type, uint64_t offset) const;

  std::vector<Rational> before, after = {};
  std::vector<uint64_t> assignedScalars = {}; ///< The scalars that are shown even if their values do not change.
  Valuation *shownValuation = nullptr;
};

} // namespace

std::vector<std::string> VariableChange::describe(const std::string &name, DataType type, uint64_t offset) const {
  constexpr size_t MinChangesToShowWhole = 8;
  ArrayRef<Rational> old = ArrayRef(before).slice(offset, type.scalarCount()),
                     now = ArrayRef(after).slice(offset, old.size());
  if (old == now && (membersOfValue(type, now) || none_of(assignedScalars, [&](uint64_t scalar) {
                       return scalar >= offset && scalar < offset + now.size();
                     })))
    return {};
  if (isLibraryPrimitive(type)) {
    std::string text = namedTextOf(type, now);
    return text == namedTextOf(type, old) ? std::vector<std::string>() : std::vector{name + " = " + text};
  }
  std::vector<std::string> texts;
  size_t changedParts = 0;
  bool isRecord = type.is(DataType::Kind::Record);
  for (uint32_t i = 0; (isRecord || type.isArray()) && i < type.partCount(); ++i) {
    std::vector<std::string> inner =
        describe(name + (isRecord ? "." + type.memberNames()[i] : "[" + indexText(type.index(), i) + "]"), type.part(i),
                 offset + type.offsetOf(i));
    changedParts += !inner.empty();
    append_range(texts, inner);
  }
  if (texts.empty() && (isRecord || type.isArray()) &&
      containsLibraryPrimitive(type)) // Only hidden members have changed.
    return {};
  // Show a channel's queue whole, since the statement already says which message is sent or received.
  if (std::optional<ContainerMembers> members = membersOfValue(type, now); members && !type.is(DataType::Kind::Queue))
    texts = describeMemberChanges(name, type.element(), *membersOfValue(type, old), *members);
  bool isReplaced = isRecord && changedParts > 1 && changedParts == type.partCount();
  if (!texts.empty() && texts.size() < MinChangesToShowWhole && !isReplaced)
    return texts;
  std::string whole = name + " = " + compactValueText(type, now);
  return texts.empty() || whole.size() < join(texts, ", ").size() ? std::vector{whole} : texts;
}

ValueNamer::ValueNamer(const Run &run) : programs(run.programs), declaredVariables(*programs) {
  for (const Valuation &value : run.initialValues) {
    variableIdOfName[value.variable] = currentValues.size();
    currentValues.push_back(value.value);
  }
}

/// A buffer is stored in several variables. Gives the first one a text with all the messages, as in `jobs = [1, 2]`,
/// and hides the others.
void ValueNamer::describeBuffers(MutableArrayRef<Valuation> values, ArrayRef<DataValue> state, bool withEmpty) const {
  DenseSet<uint32_t> named;
  for (Valuation &value : values) {
    uint32_t owner = programs->variables[variableIdOfName.at(value.variable)].component;
    const Program &buffer = programAt(*programs, owner);
    if (!buffer.isBuffer || value.isScratch)
      continue;
    value.textsWithMemberNames.emplace();
    if (value.isInternal || !named.insert(owner).second)
      continue;
    std::string name = buffer.shownName.empty() ? sourceName(readPath(buffer.name)) : buffer.shownName;
    if (std::vector<std::string> messages = bufferedMessages(*programs, owner, state); withEmpty || !messages.empty())
      value.textsWithMemberNames = {{name + " = [" + join(messages, ", ") + "]"}};
  }
}

void ValueNamer::describeState(MutableArrayRef<Valuation> values) const {
  auto state = to_vector<0>(map_range(values, std::mem_fn(&Valuation::value)));
  describeBuffers(values, state, /*withEmpty=*/false);
  for (const DeclaredVariable &variable : declaredVariables.all()) {
    bool isChosen = programs->variables[variable.columns.front()].sourcePath->isChooseVariable;
    if (printsWithoutMemberNames(variable.type.innermostElement()) && !isChosen)
      continue;
    for (VariableId id : variable.columns)
      values[id].textsWithMemberNames.emplace();
    std::vector<std::string> &texts = *values[variable.columns.front()].textsWithMemberNames;
    std::vector<Rational> value = variable.valueIn(state);
    if (isChosen)
      values[variable.columns.front()].isInternal = true;
    else if (variable.type.innermostElement().is(DataType::Kind::Queue)) // An empty queue is omitted.
      texts = VariableChange{variable.type.valueNearestZero(), value}.describe(variable.name, variable.type, 0);
    else
      texts = {variable.ownerPrefix + variable.name + " = " + compactValueText(variable.type, value)};
  }
}

std::vector<std::string> ValueNamer::describeVariableParts(ArrayRef<VariableElement> elements) const {
  std::vector<std::string> texts;
  std::set<std::pair<const DeclaredVariable *, uint64_t>> seen;
  for (VariableElement element : elements) {
    const DeclaredVariable *variable = declaredVariables.find(element.first);
    if (!variable || programs->variables[element.first].sourcePath->isMutex)
      append_range(
          texts, valuationOf(*programs, element.first, currentValues[element.first]).describeElements(element.second));
    else if (VariablePart cell = declaredVariables.partOf(element); seen.emplace(variable, cell.offset).second) {
      std::vector<std::string> some = declaredVariables.textsOfReadMembers(element, elements, currentValues);
      texts.push_back(variable->ownerPrefix + variable->name + cell.path + " = " +
                      (some.empty() ? namedTextOf(cell.type, cell.sliceOf(variable->valueIn(currentValues)))
                                    : "{" + join(some, ", ") + ", ...}"));
    }
  }
  texts.erase(llvm::unique(texts), texts.end());
  return texts;
}

static bool anyNeedsMemberNames(ArrayRef<VariableElement> elements, const DeclaredVariables &declared) {
  return any_of(elements, [&](VariableElement one) {
    return declared.find(one.first) && !printsWithoutMemberNames(declared.partOf(one).type);
  });
}

void ValueNamer::describeNextStep(Run::Step &step) {
  if (anyNeedsMemberNames(step.readElements, declaredVariables)) {
    // Omit containers and queues, because their long texts would bury the values that matter.
    std::vector<VariableElement> elements = step.readElements;
    llvm::erase_if(elements, [&](VariableElement one) {
      DataType type = declaredVariables.find(one.first) ? declaredVariables.partOf(one).type : DataType();
      return type.isContainer() || type.is(DataType::Kind::Queue);
    });
    step.readsText = joinFirstReads(describeVariableParts(elements));
  }
  std::map<const DeclaredVariable *, VariableChange> changes;
  for (Valuation &value : step.values) {
    VariableId id = variableIdOfName.at(value.variable);
    if (const DeclaredVariable *variable = declaredVariables.find(id);
        variable &&
        (!variable->type.innermostElement().isScalar() || programs->variables[id].sourcePath->isChooseVariable)) {
      if (!changes.contains(variable))
        changes[variable] = {.before = variable->valueIn(currentValues), .shownValuation = &value};
      if (changes[variable].shownValuation->isInternal && !value.isInternal)
        changes[variable].shownValuation = &value;
      if (value.value.sort.kind != SortKind::Array)
        changes[variable].assignedScalars.push_back(declaredVariables.partOf({id, 0}).offset);
      value.textsWithMemberNames.emplace();
    }
    currentValues[id] = value.value;
  }
  describeBuffers(step.values, currentValues, /*withEmpty=*/true);
  for (auto &[variable, change] : changes) {
    change.after = variable->valueIn(currentValues);
    // Show a chosen value as `with x = ...`, unless the step's name and arguments already show it.
    if (!programs->variables[variable->columns.front()].sourcePath->isChooseVariable)
      change.shownValuation->textsWithMemberNames =
          change.describe(variable->ownerPrefix + variable->name, variable->type, 0);
    else if (step.programMove.movers.empty() ||
             !transitionAt(*programs, step.programMove.movers.front()).action.signature)
      change.shownValuation->textsWithMemberNames = {
          {"with " + variable->name + " = " + namedTextOf(variable->type, change.after)}};
  }
}

void ValueNamer::describeConditionReads(Run::Condition &condition) const {
  if (anyNeedsMemberNames(condition.readElements, declaredVariables))
    condition.decidingValues = describeVariableParts(condition.readElements);
}

void addMemberNames(Run &run) {
  if (run.initialValues.empty())
    return;
  ValueNamer namer(run);
  namer.describeState(run.initialValues);
  for (Run::Step &step : concat<Run::Step>(run.trace, run.cycle))
    namer.describeNextStep(step);
  if (run.condition)
    namer.describeConditionReads(*run.condition);
}

} // namespace tenon
