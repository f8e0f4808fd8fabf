//===- SystemRules.cpp - The rules of a system with data ------------------===//

#include "tenon/Core/CompiledSteps/SystemRules.h"

#include "tenon/Core/Program/StepConditions.h"
#include "tenon/Core/Program/StepParts.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/Sequence.h"

using namespace llvm;

namespace tenon {

bool SystemRule::arePartnersReadyAt(const Place &place) const {
  return all_of(partners, [&](const Partner *partner) { return partner->readyLocations[place[partner->component]]; });
}

Place SystemRule::relevantLocationsIn(const Place &place) const {
  Place locations;
  for (const Partner *partner : partners)
    locations.push_back(place[partner->component]);
  if (dependsOnMonitor)
    locations.push_back(place.back());
  return locations;
}

SystemRules::SystemRules(const ProgramSystem &source) : system(source) {
  bool isEverUrgent = hasStepInvariant(system) || watchesCutSteps(system);
  for (Location at = 0; system.monitor && at < system.monitor->program.locations.size(); ++at)
    isEverUrgent |= monitorAllowsMoves(system, at) != system.terms->boolean(true);
  findLabelUsers();
  for (uint32_t component : seq<uint32_t>(initialPlace(system).size())) {
    const Program &program = programAt(system, component);
    rulesByLocation.emplace_back(program.locations.size());
    for (const ProgramTransition &transition : program.transitions)
      if (leadsSteps(system, component, transition.action))
        addRules(component, transition, isEverUrgent);
  }
}

void SystemRules::findLabelUsers() {
  for (uint32_t component : seq<uint32_t>(system.components.size())) {
    const Program &program = system.components[component];
    auto partnerIn = [&](std::vector<SystemRule::Partner> &list) -> SystemRule::Partner & {
      if (list.empty() || list.back().component != component)
        list.push_back({component, BitVector(program.locations.size())});
      return list.back();
    };
    for (LabelId label : program.channels)
      ++usersOfLabel[label].channelUserCount;
    for (LabelId label : program.events)
      partnerIn(usersOfLabel[label].eventPartners);
    for (const ProgramTransition &transition : program.transitions) {
      const ProgramAction &action = transition.action;
      bool reads = action.kind == ActionKind::Read;
      if (!reads && (action.kind != ActionKind::Event || !binary_search(program.events, action.label)))
        continue;
      SystemRule::Partner &partner =
          partnerIn(reads ? usersOfLabel[action.label].readers : usersOfLabel[action.label].eventPartners);
      partner.readyLocations.set(transition.from);
      partner.transitions.push_back(&transition);
    }
  }
}

void SystemRules::addRules(uint32_t component, const ProgramTransition &transition, bool isEverUrgent) {
  const ProgramAction &action = transition.action;
  LabelId seen = system.visible(action.label);
  bool dependsOnMonitor = system.monitor && (isEverUrgent || binary_search(system.monitor->program.events, seen) ||
                                             binary_search(system.monitor->program.channels, seen));
  const LabelUsers &ofLabel = usersOfLabel[action.label];
  auto add = [&](const SystemRule::Partner *reader) {
    SystemRule rule{
        component, &transition, reader ? std::optional(reader->component) : std::nullopt, {}, dependsOnMonitor};
    if (reader)
      rule.partners.push_back(reader);
    for (const SystemRule::Partner &follower : ofLabel.eventPartners)
      if (action.label != LabelTable::Tau && follower.component != component && follower.component != rule.reader)
        rule.partners.push_back(&follower);
    rulesByLocation[component][transition.from].push_back(static_cast<uint32_t>(rules.size()));
    rules.push_back(std::move(rule));
  };
  if (action.kind != ActionKind::Write || ofLabel.channelUserCount < 2)
    return add(nullptr);
  for (const SystemRule::Partner &reader : ofLabel.readers)
    if (reader.component != component)
      add(&reader);
}

std::vector<SystemStep> SystemRules::stepsOf(const SystemRule &rule, const Place &place) const {
  return stepsLedBy(system, place, rule.component, *rule.transition, rule.reader,
                    rule.reader ? ArrayRef(rule.partners.front()->transitions) : ArrayRef<const ProgramTransition *>());
}

StepAccess SystemRules::accessOf(const SystemRule &rule, StepSlots &slots) const {
  StepAccess access{BitVector(slots.size()), BitVector(slots.size())};
  addAccess(access, rule.component, *rule.transition, slots);
  for (const SystemRule::Partner *partner : rule.partners)
    for (const ProgramTransition *transition : partner->transitions)
      addAccess(access, partner->component, *transition, slots);
  return access;
}

void SystemRules::addAccess(StepAccess &access, uint32_t component, const ProgramTransition &transition,
                            StepSlots &slots) const {
  TermContext &terms = *system.terms;
  const ProgramAction &action = transition.action;
  access.reads.set(component);
  if (transition.from != transition.to)
    access.writes.set(component);
  for (VariableId id : system.bound ? variablesOf(system.bound) : std::vector<VariableId>())
    access.reads.set(slots.slotOf(id), slots.slotOf(id + 1));
  if (!action.halves
           .empty()) { // A synchronizing partner may change the action's array indices, so count whole variables.
    for (VariableId id : action.variablesRead())
      access.reads.set(slots.slotOf(id), slots.slotOf(id + 1));
    for (VariableId id : action.variablesWritten())
      access.writes.set(slots.slotOf(id), slots.slotOf(id + 1));
    return;
  }
  SystemStep part;
  for (const ProgramAction::Store &store : action.stores) {
    Term whole = terms.variable(store.variable, system.variables[store.variable].sort);
    part.updates.push_back({store.variable, store.index ? terms.store(whole, store.index, store.value) : store.value});
  }
  SmallVector<Term, 8> read{action.guard ? action.guard : terms.boolean(true), action.defined, action.guardAfter,
                            action.definedAfter, action.staysInRange};
  append_range(read, concat<const Term>(action.sentValues, action.arguments));
  for (Term term : read)
    if (term) {
      part.guard = term;
      StepAccess more = slots.accessOf(part);
      access.reads |= more.reads;
      access.writes |= more.writes;
      part.updates.clear();
    }
}

} // namespace tenon
