//===- Rules.cpp - The synchronization rules and their accesses -----------===//

#include "Rules.h"

#include "tenon/Core/Program/SharedMemory.h"
#include "tenon/Core/Program/StepConditions.h"
#include "tenon/Support/LabelMaps.h"

#include "llvm/ADT/StringExtras.h"

#include <set>

using namespace llvm;

namespace tenon::logs {

NameParts splitName(StringRef name) {
  SmallVector<StringRef, 4> parts;
  SplitString(name, parts, ".[]");
  return {parts.begin(), parts.end()};
}

NameParts namePartsOf(LabelPath path) {
  NameParts parts;
  for (const PathPart &part : path)
    parts.push_back(part.text().str());
  return parts;
}

std::string formatLabel(ArrayRef<std::string> parts) {
  std::string name;
  for (const std::string &part : parts)
    name += isDigit(part.front()) || part.front() == '-' ? "[" + part + "]" : name.empty() ? part : "." + part;
  return name;
}

bool labelContainsName(const NameParts &label, const NameParts &name) {
  return !name.empty() && std::search(label.begin(), label.end(), name.begin(), name.end()) != label.end();
}

void mergeAccess(StepAccess &sum, const StepAccess &part) {
  sum.reads |= part.reads;
  sum.writes |= part.writes;
}

Rules::Rules(const ProgramSystem &programs, ArrayRef<Watcher> watchers, ArrayRef<std::string> unlogged)
    : system(programs), systemRules(programs), slots(programs), slotCount(slots.size() + watchers.size()),
      components(programs.components.size()), monitoredSlots(slotCount) {
  for (auto [number, program] : enumerate(system.components)) {
    components[number].locations.resize(program.locations.size());
    components[number].isAlwaysAccepting = all_of(program.locations, std::mem_fn(&ProgramLocation::accepting));
  }
  for (const SystemRule &rule : systemRules.all())
    addRule(rule);
  for (auto [number, watcher] : enumerate(watchers))
    addMonitorAccesses(watcher.programs->monitor->program, slots.size() + number);
  DenseSet<LabelId> labelsWithRules, unseen;
  for (StepRule &rule : stepRules) {
    rule.isUnlogged = !rule.action || any_of(unlogged, [&](StringRef name) {
      return labelContainsName(rule.action->parts, splitName(name));
    });
    labelsWithRules.insert(rule.transition->action.label);
    if (rule.isUnlogged)
      unseen.insert(rule.transition->action.label);
  }
  std::set<LabelId> labels;
  for (const Program &program : system.components)
    for (LabelId label : concat<const LabelId>(program.channels, program.events))
      labels.insert(label);
  for (LabelId label : labels) // Register the actions without steps too, since a log may name them.
    if (!labelsWithRules.contains(label))
      internAction(label, {});
  for (auto [id, variable] : enumerate(system.variables)) {
    ComponentInfo &owner = components[variable.component];
    owner.firstVariable = owner.endVariable == 0 ? id : owner.firstVariable;
    owner.endVariable = id + 1;
  }
  for (uint32_t component = 0; component < components.size(); ++component)
    computeLocationInfo(component, unseen);
  findPrivateSteps();
}

static std::shared_ptr<const MessageType> messageTypeOf(const ProgramAction &action) {
  if (action.signature)
    return action.signature;
  if (action.message && action.communicates())
    return action.message;
  std::vector<DataType> parameters;
  if (action.communicates() && action.sentValues.size() + action.inputs.size() != 0) {
    const Sort &sort = (action.sentValues.empty() ? action.inputs.front().name : action.sentValues.front())->sort();
    DataType type = sort.kind == SortKind::Bool || sort.element == SortKind::Bool ? DataType::boolean() : DataType();
    parameters.push_back(sort.length == 0 ? type : DataType::array(type, sort.length));
  }
  return std::make_shared<const MessageType>(false, std::move(parameters), std::nullopt);
}

NamedAction *Rules::internAction(LabelId label, const ProgramAction &action) {
  LabelId seen = system.visible(label);
  if (seen == LabelTable::Tau)
    return nullptr;
  std::string name = system.labels->plainText(seen).str();
  NamedAction named{namePartsOf(system.labels->path(seen)), messageTypeOf(action)};
  for (const DataType &scalar :
       named.messageType->scalarTypes) // Relabeling can give one name to actions of different types.
    name += " " + toString(scalar);
  return &actionsByName.try_emplace(name, std::move(named)).first->second;
}

void Rules::addRule(const SystemRule &given) {
  const ProgramTransition &transition = *given.transition;
  StepRule rule{&transition, {given.component}, given.reader, nullptr, true, transition.action.kind == ActionKind::Read,
                noAccess()};
  mergeAccess(rule.access, systemRules.accessOf(given, slots));
  for (const SystemRule::Partner *partner : given.partners)
    rule.participants.push_back(partner->component);
  if (NamedAction *action = internAction(transition.action.label, transition.action)) {
    action->ruleIndices.push_back(stepRules.size());
    rule.action = action;
  }
  components[given.component].locations[transition.from].rulesAsLeader.push_back(stepRules.size());
  stepRules.push_back(std::move(rule));
}

void Rules::addMonitorAccesses(const Program &monitor, unsigned slot) {
  BitVector read(slotCount);
  for (const ProgramTransition &transition : monitor.transitions)
    for (VariableId id : transition.action.variablesRead())
      read.set(slots.slotOf(id), slots.slotOf(id + 1));
  bool seesAll = false;
  for (const ProgramTransition &transition : monitor.transitions)
    for (VariableId id : transition.stepViolation ? variablesOf(transition.stepViolation) : std::vector<VariableId>()) {
      id %= system.variables.size();
      read.set(slots.slotOf(id), slots.slotOf(id + 1));
      seesAll = true;
    }
  for (auto [number, component] : enumerate(components))
    read[number] = !component.isAlwaysAccepting;
  monitoredSlots |= read;
  for (StepRule &rule : stepRules) {
    LabelId seen = system.visible(rule.transition->action.label);
    if (seesAll || rule.access.writes.anyCommon(read) || is_contained(monitor.events, seen) ||
        is_contained(monitor.channels, seen))
      rule.access.writes.set(slot);
  }
}

void Rules::computeLocationInfo(uint32_t component, const DenseSet<LabelId> &unseen) {
  const Program &program = system.components[component];
  ComponentInfo &own = components[component];
  BitVector speaks(own.locations.size());
  for (const ProgramTransition &transition : program.transitions)
    if (!unseen.contains(transition.action.label))
      speaks.set(transition.from);
    else if (transition.to != ErrorLocation && transition.to != transition.from)
      own.locations[transition.to].unloggedPredecessors.push_back(transition.from);
  speaks = locationsReaching(component, std::move(speaks));
  std::vector<BitVector> live = liveVariables(system, component);
  std::vector<Location> changed;
  for (auto [location, at] : enumerate(own.locations)) {
    at.hasNoMoreEvents = !speaks[location];
    at.hasEnded = !program.isShared && program.transitionsFrom(location).empty();
    for (VariableId id = own.firstVariable; id < own.endVariable; ++id)
      at.liveVariableMask.push_back(live[location][id]);
    for (uint32_t rule : at.rulesAsLeader)
      if (stepRules[rule].isUnlogged)
        mergeAccess(at.unloggedAccess, stepRules[rule].access);
    changed.push_back(location);
  }
  while (!changed.empty()) {
    const LocationInfo &later = own.locations[changed.back()];
    changed.pop_back();
    for (Location from : later.unloggedPredecessors)
      if (StepAccess &unloggedAccess = own.locations[from].unloggedAccess;
          later.unloggedAccess.reads.test(unloggedAccess.reads) ||
          later.unloggedAccess.writes.test(unloggedAccess.writes)) {
        mergeAccess(unloggedAccess, later.unloggedAccess);
        changed.push_back(from);
      }
  }
}

void Rules::findPrivateSteps() {
  for (auto [number, component] : enumerate(components)) {
    component.ownedSlots.resize(slotCount);
    component.ownedSlots.set(number).set(slots.slotOf(component.firstVariable), slots.slotOf(component.endVariable));
  }
  BitVector common(slotCount), foreign;
  DenseSet<std::pair<uint32_t, LabelId>> followed;
  for (const StepRule &rule : stepRules) {
    foreign = rule.access.reads;
    foreign |= rule.access.writes;
    for (uint32_t partner : rule.participants) {
      foreign.reset(components[partner].ownedSlots);
      if (rule.isUnlogged && partner != rule.leader())
        followed.insert({partner, rule.transition->action.label});
    }
    common |= foreign;
  }
  for (ComponentInfo &component : components)
    component.ownedSlots.reset(common);
  for (StepRule &rule : stepRules) {
    const BitVector &ownedSlots = components[rule.leader()].ownedSlots;
    rule.readsOnlyOwnSlots = rule.participants.size() == 1 && !rule.access.reads.test(ownedSlots);
    rule.accessesOnlyOwnSlots = rule.readsOnlyOwnSlots && !rule.access.writes.test(ownedSlots);
  }
  auto passesOn = [&](uint32_t number) {
    const StepRule &rule = stepRules[number];
    return rule.accessesOnlyOwnSlots && !rule.action && rule.transition->to > rule.transition->from;
  };
  for (auto [number, program] : enumerate(system.components))
    for (auto [location, at] : enumerate(components[number].locations)) {
      for (const ProgramTransition &transition : program.transitionsFrom(location))
        at.mayJoinUnloggedStep |= followed.contains({number, transition.action.label});
      at.hasOnlyPrivateSteps = !at.hasEnded && at.rulesAsLeader.size() == program.transitionsFrom(location).size() &&
                               all_of(at.rulesAsLeader, passesOn);
    }
}

BitVector Rules::locationsReaching(uint32_t component, BitVector marked) const {
  SmallVector<Location> pending(marked.set_bits());
  while (!pending.empty())
    for (Location from : components[component].locations[pending.pop_back_val()].unloggedPredecessors)
      if (!marked[from]) {
        marked.set(from);
        pending.push_back(from);
      }
  return marked;
}

} // namespace tenon::logs
