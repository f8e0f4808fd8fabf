//===- Model.cpp - A model with all names resolved ------------------------===//

#include "tenon/Front/Sema/Model.h"

#include "tenon/Front/Sema/Conditions.h"

namespace tenon {

Value Value::ofLabel(LabelId label, const LabelTable &table) {
  int32_t number;
  if (!table.text(label).getAsInteger(10, number))
    return Value(number);
  Value value;
  value.labelValue = label;
  return value;
}

void appendValue(const Value &value, const LabelTable &table, llvm::SmallVectorImpl<char> &text) {
  if (value.isLabel()) {
    llvm::StringRef label = table.text(value.label());
    text.append(label.begin(), label.end());
    return;
  }
  char digits[12];
  char *end = digits + sizeof digits, *begin = end;
  uint32_t magnitude = value.number() < 0 ? 0u - static_cast<uint32_t>(value.number()) : value.number();
  do
    *--begin = static_cast<char>('0' + magnitude % 10);
  while (magnitude /= 10);
  if (value.number() < 0)
    *--begin = '-';
  text.append(begin, end);
}

template <typename Entries>
static auto *findByName(Entries &entries, const llvm::StringMap<uint32_t> &numbers, llvm::StringRef name) {
  auto number = numbers.find(name);
  return number == numbers.end() ? nullptr : &entries[number->second];
}

static llvm::StringRef textOf(const Name &name) {
  return name.text;
}
static llvm::StringRef textOf(const std::string &name) {
  return name;
}

template <typename Entries> static void indexEntries(const Entries &entries, llvm::StringMap<uint32_t> &numbers) {
  for (size_t i = 0; i < entries.size(); ++i)
    numbers.try_emplace(textOf(entries[i].name), static_cast<uint32_t>(i));
}

void collectUses(const CompositeBodyModel &body, llvm::StringSet<> &used) {
  if (body.kind == CompositeBodyModel::Kind::Instance && body.target == DefinitionKind::Composite)
    used.insert(body.name.text);
  for (const CompositeBodyModel::Branch &branch : body.branches)
    collectUses(*branch.body, used);
  if (body.otherwise)
    collectUses(*body.otherwise, used);
  if (body.body)
    collectUses(*body.body, used);
  for (const CompositeBodyModel *operand : body.operands)
    collectUses(*operand, used);
}

bool isPropositional(const TemporalFormula &formula) {
  using Op = TemporalFormula::Op;
  return !llvm::is_contained({Op::Next, Op::Eventually, Op::Always, Op::Until, Op::WeakUntil}, formula.op) &&
         (!formula.lhs || isPropositional(*formula.lhs)) && (!formula.rhs || isPropositional(*formula.rhs));
}

void Model::indexNames() {
  indexEntries(processes, processNumbers);
  indexEntries(imports, importNumbers);
  indexEntries(composites, compositeNumbers);
  indexEntries(assertions, assertionNumbers);
  for (size_t i = 0; i < channels.size(); ++i)
    channelNumbers.try_emplace(channels[i].label, static_cast<uint32_t>(i));
  indexEntries(fluents, fluentNumbers);
  systemNumbers.clear();
  indexEntries(systems, systemNumbers);
  indexEntries(observers, observerNumbers);
  definitionsByName.clear();
  for (const DefinitionRef &definition : definitions)
    if (DefinitionRef &known = definitionsByName.try_emplace(definitionName(definition), definition).first->second;
        known.kind == DefinitionKind::Composite)
      known = definition;
  // The process that stands for a target is no definition of the file.
  for (uint32_t number = 0; number < processes.size(); ++number)
    if (isTarget(processes[number].name.text))
      definitionsByName.try_emplace(processes[number].name.text, DefinitionRef{DefinitionKind::Process, number});
  progressFamilies.clear();
  for (auto [number, test] : llvm::enumerate(progressTests))
    progressFamilies[llvm::StringRef(test.name).split('.').first].push_back(number);
  goalsBySubject.clear();
  for (const Goal &goal : goals)
    for (llvm::StringRef property : {goal.property.text, llvm::StringRef("*")})
      goalsBySubject[{goal.kind == Goal::Kind::Repair ? goal.system.text : goal.subject.text, property}].push_back(
          &goal);
  users.clear();
  for (const CompositeModel &composite : composites) {
    llvm::StringSet<> used;
    collectUses(*composite.body, used);
    for (llvm::StringRef part : used.keys())
      users[part].push_back(&composite);
  }
}

ComponentModel &Model::addComponent(ComponentModel component) {
  componentNumbers.try_emplace(component.name, static_cast<uint32_t>(components.size()));
  return components.emplace_back(std::move(component));
}

llvm::ArrayRef<const Goal *> Model::goalsAbout(llvm::StringRef system, llvm::StringRef property) const {
  auto found = goalsBySubject.find({system, property});
  return found == goalsBySubject.end() ? llvm::ArrayRef<const Goal *>() : found->second;
}
llvm::ArrayRef<const CompositeModel *> Model::usersOf(const CompositeModel &part) const {
  auto found = users.find(part.name.text);
  return found == users.end() ? llvm::ArrayRef<const CompositeModel *>() : found->second;
}
std::vector<const ProgressTest *> Model::findProgressTests(llvm::StringRef name) const {
  std::vector<const ProgressTest *> tests;
  for (uint32_t number : progressFamilies.lookup(name.split('.').first))
    if (isInFamily(progressTests[number].name, name))
      tests.push_back(&progressTests[number]);
  return tests;
}
const ProcessModel *Model::findProcess(llvm::StringRef name) const {
  return findByName(processes, processNumbers, name);
}
const ImportModel *Model::findImport(llvm::StringRef name) const {
  return findByName(imports, importNumbers, name);
}
const CompositeModel *Model::findComposite(llvm::StringRef name) const {
  return findByName(composites, compositeNumbers, name);
}
const ComponentModel *Model::findComponent(llvm::StringRef name, llvm::ArrayRef<Value> arguments) const {
  const ComponentModel *first = findByName(components, componentNumbers, name);
  if (!first || arguments.empty() || arguments == llvm::ArrayRef<Value>(first->arguments))
    return first;
  return findByName(components, componentNumbers, instanceName(name, arguments, *labels));
}
const SystemModel *Model::findSystem(llvm::StringRef name) const {
  const SystemModel *system = findByName(systems, systemNumbers, name);
  return system && system->isFlatteningPending ? systemOf(*findComposite(name)) : system;
}
const SystemModel *Model::systemOf(const CompositeModel &composite) const {
  SystemModel *system = composite.system ? &systems[*composite.system] : nullptr;
  if (system && std::exchange(system->isFlatteningPending, false))
    takeApart(composite, *system);
  return system;
}
const ObserverModel *Model::findObserver(llvm::StringRef name) const {
  return findByName(observers, observerNumbers, name);
}
std::optional<uint32_t> Model::findChannel(LabelId label) const {
  auto number = channelNumbers.find(label);
  return number == channelNumbers.end() ? std::nullopt : std::optional<uint32_t>(number->second);
}
std::optional<uint32_t> Model::findFluent(llvm::StringRef name) const {
  auto number = fluentNumbers.find(name);
  return number == fluentNumbers.end() ? std::nullopt : std::optional<uint32_t>(number->second);
}
const AssertionModel *Model::findAssertion(llvm::StringRef name) const {
  return findByName(assertions, assertionNumbers, name);
}

std::optional<DefinitionRef> Model::findDefinition(llvm::StringRef name) const {
  auto found = definitionsByName.find(name);
  return found == definitionsByName.end() ? std::nullopt : std::optional(found->second);
}

llvm::StringRef definitionKindName(DefinitionKind kind) {
  switch (kind) {
  case DefinitionKind::Process:
    return "process";
  case DefinitionKind::Import:
    return "import";
  case DefinitionKind::Composite:
    return "composite";
  case DefinitionKind::Constraint:
    return "constraint";
  case DefinitionKind::Component:
    return "component";
  }
  llvm_unreachable("all kinds of definition are covered");
}

llvm::StringRef Model::definitionName(const DefinitionRef &definition) const {
  switch (definition.kind) {
  case DefinitionKind::Process:
    return processes[definition.index].name.text;
  case DefinitionKind::Import:
    return imports[definition.index].name.text;
  case DefinitionKind::Composite:
    return composites[definition.index].name.text;
  case DefinitionKind::Constraint:
    return assertions[definition.index].name.text;
  case DefinitionKind::Component:
    return components[definition.index].name;
  }
  return "";
}

} // namespace tenon
