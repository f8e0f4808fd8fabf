//===- ParametricSplitSteps.cpp - Mutual exclusion for split atomic steps -===//

#include "ParametricLowering.h"

using namespace llvm;

namespace tenon {

/// Returns the value that an action stores in a variable, or null.
static Term valueStoredIn(const ProgramAction &action, Term variable) {
  auto found =
      find_if(action.stores, [&](const ProgramAction::Store &store) { return store.variable == variable->variable(); });
  return found == action.stores.end() ? nullptr : found->value;
}

static bool isCrashRestartOrOperation(const ProgramTransition &transition, const ComponentModel &source) {
  return transition.isRestart || (transition.action.kind == ActionKind::Read && transition.action.isOperation()) ||
         (source.crash && transition.range.Start == source.crash->range.Start);
}

/// Returns the locations at which a component is inside an atomic step that runs as several steps, and so holds `lock`.
static DenseSet<Location> locationsHoldingStepLock(const Program &program, const ComponentModel &source, Term lock,
                                                   Term taken) {
  DenseSet<Location> inside;
  for (bool grows = true; std::exchange(grows, false);)
    for (const ProgramTransition &transition : program.transitions) {
      Term stored = valueStoredIn(transition.action, lock);
      bool holds =
          stored ? stored == taken : inside.contains(transition.from) && !isCrashRestartOrOperation(transition, source);
      if (holds && transition.to != ErrorLocation && transition.to != transition.from)
        grows |= inside.insert(transition.to).second;
    }
  return inside;
}

static void trackStepLockOwnership(ParametricSystem &system, uint32_t number, Term lock, Term holds,
                                   const ParametricConstant &open) {
  Program &program = system.programs.components[number];
  const ComponentModel &source = *open.system.leaves[number].component;
  DenseSet<Location> inside = locationsHoldingStepLock(program, source, lock, system.programs.terms->boolean(true));
  erase_if(program.transitions, [&](const ProgramTransition &one) {
    return inside.contains(one.from) && isCrashRestartOrOperation(one, source);
  });
  for (ProgramTransition &transition : program.transitions) {
    ProgramAction &action = transition.action;
    Term stored = valueStoredIn(action, lock);
    if (stored)
      action.stores.push_back({holds->variable(), nullptr, stored});
    if (!stored && !inside.contains(transition.from))
      continue;
    for (auto [other, partner] : enumerate(system.programs.components))
      if (other != number && system.extraGuards[other] &&
          (is_contained(partner.events, action.label) || is_contained(partner.channels, action.label)))
        open.passContext.reportUnsupported(
            transition.range,
            "this step has a partner, and loops over the threads in rounds that depend on each other");
  }
}

Term guardSplitSteps(ParametricSystem &system, const ParametricConstant &open) {
  ProgramSystem &programs = system.programs;
  TermContext &terms = *programs.terms;
  auto found = find_if(programs.variables, [&](const ProgramVariable &variable) {
    return open.passContext.splitStepLock && variable.name == open.passContext.splitStepLock->name;
  });
  if (found == programs.variables.end())
    return terms.boolean(false);
  Term lock = terms.variable(found - programs.variables.begin(), Sort::boolean());
  // A component without shared variables cannot observe a partial step, so it need not be blocked.
  for (const SystemLeaf &leaf : open.system.leaves)
    system.extraGuards.push_back(leaf.component->shared.empty() ? nullptr : terms.notOf(lock));
  for (uint32_t number = 0; number < programs.components.size(); ++number)
    if (Term holds = findGeneratedVariable(programs, number, HoldsStepLockVariableName)) {
      system.extraGuards[number] = terms.implies(lock, holds);
      trackStepLockOwnership(system, number, lock, holds, open);
    }
  return lock;
}

} // namespace tenon
