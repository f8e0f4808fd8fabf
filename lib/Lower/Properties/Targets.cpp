//===- Targets.cpp - Systems in which only a target counts ----------------===//

#include "tenon/Lower/Properties/Targets.h"

#include "tenon/Lower/Processes/Participants.h"
#include "tenon/Lower/Properties/UnstartedThreads.h"

#include "llvm/ADT/STLExtras.h"

using namespace llvm;

namespace tenon {

/// Returns the condition, over an action's variables and inputs, under which the action takes the monitor to ERROR.
static Term targetHitCondition(const ProgramAction &action, const ProgramSystem &system) {
  TermContext &terms = *system.terms;
  if (!system.monitor)
    return terms.boolean(false);
  std::vector<Term> message, disjuncts;
  if (action.kind == ActionKind::Write)
    message = action.sentValues;
  for (const StepInput &input : action.inputs)
    message.push_back(input.name);
  if (action.kind == ActionKind::Read)
    append_range(message, action.sentValues);
  LabelId seen = system.visible(action.label);
  for (const ProgramTransition &watched : system.monitor->program.transitions)
    if (Term picks = watched.action.guardAfter;
        seen != LabelTable::Tau && watched.action.label == seen && watched.to == ErrorLocation)
      disjuncts.push_back(picks && !action.communicates() ? picks : withInputs(terms, picks, message));
  return terms.orOf(disjuncts);
}

void addGuard(ProgramAction &action, Term condition, TermContext &terms) {
  if (!condition || condition == terms.boolean(true))
    return;
  Term &guard = mentionsInputs(condition) ? action.guardAfter : action.guard;
  guard = guard ? terms.andOf({guard, condition}) : condition;
  action.isCompound |= action.kind != ActionKind::Constraint && action.kind != ActionKind::Event;
}

static void blockFailuresOf(ProgramAction &action, const ProgramSystem &system) {
  TermContext &terms = *system.terms;
  bool checksRanges = action.isCompound;
  for (const ProgramAction::Store &store : action.stores)
    if (const ProgramVariable &target = system.variables[store.variable]; target.low && !checksRanges) {
      addGuard(action, withinRange(terms, target, store.value, store.index != nullptr), terms);
      action.isCompound = true;
    }
  addGuard(action, std::exchange(action.defined, nullptr), terms);
  addGuard(action, std::exchange(action.definedAfter, nullptr), terms);
  // With a reachability target, do not block a step whose result is outside both the `bound` and a variable's range.
  // The target is still tested after that step, so stepsFrom() must return it.
  if (!system.monitor || system.monitor->role != Monitor::Role::Target)
    addGuard(action, std::exchange(action.staysInRange, nullptr), terms);
  action.failureCauses = {};
  for (ProgramAction &half : action.halves)
    blockFailuresOf(half, system);
}

void adaptComponentsToMonitor(ProgramSystem &system) {
  if (!system.monitor)
    return;
  if (system.monitor->role == Monitor::Role::Property)
    return addStayUnstartedSteps(system);
  for (Program &program : system.components)
    for (ProgramLocation &location : program.locations)
      location.accepting = true;
  for (ProgramTransition &transition : system.monitor->program.transitions)
    transition.testsCutSteps = system.bound && transition.action.kind == ActionKind::Constraint;
  if (system.monitor->role != Monitor::Role::Target)
    return;
  for (ProgramTransition &transition : system.monitor->program.transitions)
    blockFailuresOf(transition.action, system);
  blockStepsToError(system);
}

void blockStepsToError(ProgramSystem &system) {
  auto failsAtOnce = [](const Program &program) { return program.initial == ErrorLocation; };
  if (system.monitor && any_of(system.components, failsAtOnce)) { // The system starts in ERROR, so it has no run.
    system.monitor->program.transitions.clear();
    system.monitor->program.events.clear();
  }
  for (Program &program : system.components) {
    if (program.initial == ErrorLocation) {
      program.initial = static_cast<Location>(program.locations.size());
      program.locations.emplace_back().name = "Failed";
    }
    for (ProgramTransition &transition : program.transitions) {
      blockFailuresOf(transition.action, system);
      if (transition.to != ErrorLocation)
        continue;
      Term hits = targetHitCondition(transition.action, system);
      addGuard(transition.action, hits, *system.terms);
      if (!transition.action.halves.empty())
        addGuard(transition.action.halves.back(), hits, *system.terms);
      if (hits == system.terms->boolean(false))
        transition.to = transition.from;
    }
  }
}

void blockStepsToError(Network &network, const Lts &property, MutableArrayRef<Operand> operands) {
  LtsRef seen = network.restrictToVisible(property);
  DenseSet<LabelId> harmless = transitionLabelsOf(*seen, /*isProperty=*/true);
  auto isTarget = [&](LabelId rule) { return seen->alphabet().contains(rule) && !harmless.contains(rule); };
  DenseMap<const Lts *, std::pair<LtsRef, LtsRef>> blocked; // Keeps each old LTS alive, since its address is the key.
  auto block = [&](Component &component) {
    const Lts &lts = *component.lts;
    if (!lts.hasError())
      return;
    auto &[before, after] = blocked[&lts];
    if (!before) {
      LtsBuilder builder(lts.alphabet());
      builder.copy(lts, [&](StateId, const Transition &t) {
        bool stays = t.target != ErrorState || (t.action != TauAction && isTarget(lts.alphabet().label(t.action)));
        return stays ? std::optional(t.target) : std::nullopt;
      });
      builder.copyMarks(lts);
      before = component.lts;
      after = std::make_shared<const Lts>(builder.build(lts.name(), LtsBuilder::Keep::All));
    }
    component.lts = after;
  };
  for_each(network.components, block);
  for (Operand &operand : operands)
    for_each(operand.components, block);
}

} // namespace tenon
