//===- SystemMemory.cpp - The variables of a whole system -----------------===//

#include "SystemMemory.h"

#include "tenon/Core/Program/SharedMemory.h"
#include "tenon/Lower/SystemParts.h"

#include "llvm/ADT/StringMap.h"

#include <map>

using namespace llvm;

namespace tenon {

static bool hasSharedVariables(const Program &program) {
  return !program.isShared && any_of(program.variables, std::mem_fn(&ProgramVariable::isShared));
}

/// Maps the name of each used shared variable to whether it is written.
using IsWrittenByVariableName = std::map<StringRef, bool>;

static void collectSharedVariableUses(const ProgramAction &action, const Program &user,
                                      IsWrittenByVariableName &names) {
  std::vector<VariableId> written = action.variablesWritten();
  for (VariableId id : sharedVariablesOf(action, user.variables))
    names[user.variables[id].name] |= is_contained(written, id);
}

/// The shared variables that the steps with one label use, grouped by component and kind of action.
using SharedUsesByParticipant = std::map<std::pair<const Program *, ActionKind>, IsWrittenByVariableName>;

/// Returns true if a step of this kind and one of its partners use the same variable, and at least one of them writes
/// it.
static bool conflictsWithSyncPartner(const IsWrittenByVariableName &own, ActionKind kind, const Program &user,
                                     const SharedUsesByParticipant &users) {
  for (const auto &[partner, theirs] : users) {
    if (partner.first == &user || (partner.second == kind && kind != ActionKind::Event))
      continue;
    for (auto [name, isWritten] : own)
      if (auto same = theirs.find(name); same != theirs.end() && (isWritten || same->second))
        return true;
  }
  return false;
}

static void collectSharedVariableUses(const JointStep &step, const Program &user, IsWrittenByVariableName &names) {
  for (VariableId id : step.mentionedVariables)
    names[user.variables[id].name] |= is_contained(step.storedVariables, id);
}

/// Returns true if a step temporarily takes a shared variable out of its range, and a partner's program has that
/// variable.
static bool mayExposeOutOfRangeValue(const JointStep &step, const Program &own, const ProgramSystem &system) {
  auto isUser = [&](const Program &other) {
    return any_of(other.variables, [&](const ProgramVariable &variable) {
      return variable.isShared &&
             any_of(step.brieflyOutOfRange, [&](VariableId id) { return own.variables[id].name == variable.name; });
    });
  };
  auto takesPart = [&](const Program &other) {
    return any_of(other.jointSteps, [&](const JointStep &theirs) {
      return theirs.label == step.label && (theirs.kind != step.kind || step.kind == ActionKind::Event);
    });
  };
  return !step.brieflyOutOfRange.empty() && any_of(system.components, [&](const Program &other) {
    return &other != &own && takesPart(other) && isUser(other);
  });
}

/// Reports an error and returns false if a step conflicts with a partner on shared variables, but cannot be split into
/// the parts before and after its synchronization.
static bool checkConflictsAreSplittable(const ProgramSystem &system, DiagnosticEngine &diagnostics) {
  std::map<LabelId, SharedUsesByParticipant> users;
  for (const Program &program : system.components)
    for (const JointStep &step : program.jointSteps)
      collectSharedVariableUses(step, program, users[step.label][{&program, step.kind}]);
  for (const Program &program : system.components)
    for (const JointStep &step : program.jointSteps) {
      if (step.obstacle == JointStep::Obstacle::None)
        continue;
      IsWrittenByVariableName own;
      collectSharedVariableUses(step, program, own);
      if (!conflictsWithSyncPartner(own, step.kind, program, users[step.label]) &&
          !mayExposeOutOfRangeValue(step, program, system))
        continue;
      StringRef name = system.labels->plainText(step.label);
      if (step.obstacle == JointStep::Obstacle::MayLeaveRange)
        diagnostics
            .error(step.range,
                   "under a `bound`, this step could show a partner in '" + name + "' a value outside of its range")
            .note("both use the same shared variables; store the value in a step of its own");
      else
        diagnostics
            .error(step.range, "a partner in '" + name +
                                   "' uses the shared variables that bound the loops or the actions of this step")
            .note("decide these by a variable of the component, which no partner can change within the step");
      return false;
    }
  return true;
}

bool unsplitConflictFreeSteps(ProgramSystem &system, DiagnosticEngine &diagnostics) {
  if (!checkConflictsAreSplittable(system, diagnostics))
    return false;
  auto sharing = make_filter_range(system.components, hasSharedVariables);
  DenseMap<LabelId, unsigned> counts;
  for (Program &program : sharing) {
    program.jointSteps.clear();
    for (LabelId label : concat<const LabelId>(program.channels, program.events))
      ++counts[label];
  }
  std::map<LabelId, SharedUsesByParticipant> users;
  for (const Program &program : sharing)
    for (const ProgramTransition &step : program.transitions)
      if (counts.lookup(step.action.label) > 1)
        collectSharedVariableUses(step.action, program, users[step.action.label][{&program, step.action.kind}]);
  for (Program &program : sharing)
    for (ProgramTransition &step : program.transitions) {
      ProgramAction &action = step.action;
      IsWrittenByVariableName own;
      if (!action.halves.empty() && !users[action.label].empty())
        collectSharedVariableUses(action, program, own);
      if (!conflictsWithSyncPartner(own, action.kind, program, users[action.label]))
        action.halves.clear();
    }
  return true;
}

void recordSharedVariableOwners(ProgramTransition &step, const ProgramSystem &system) {
  for (VariableId id : sharedVariablesOf(step.action, system.variables))
    if (uint32_t memory = system.variables[id].component; !is_contained(step.sharedVariableOwners, memory))
      step.sharedVariableOwners.insert(lower_bound(step.sharedVariableOwners, memory), memory);
}

void gatherVariables(ProgramSystem &system) {
  StringMap<VariableId> shared;
  std::vector<VariableId> offsets;
  for (auto [number, program] : enumerate(system.components)) {
    offsets.push_back(static_cast<VariableId>(system.variables.size()));
    for (ProgramVariable variable : program.variables) {
      if (program.isShared)
        shared[variable.name] = static_cast<VariableId>(system.variables.size());
      else if (variable.isShared)
        continue;
      else
        variable.name = program.name + "." + variable.name;
      variable.component = static_cast<uint32_t>(number);
      system.variables.push_back(std::move(variable));
    }
  }
  for (auto [program, offset] : zip(system.components, offsets)) {
    bool isUser = hasSharedVariables(program);
    std::vector<VariableId> ids;
    for (const ProgramVariable &variable : std::exchange(program.variables, {}))
      ids.push_back(variable.isShared ? shared.at(variable.name) : offset + static_cast<VariableId>(ids.size()));
    if (!isUser && (offset == 0 || ids.empty()))
      continue;
    for (ProgramLocation &location : program.locations)
      for (SharedAccess &read : location.reads)
        read.rewrite([&](Term term) {
          return system.terms->substitute(
              term, [&](VariableId id) { return system.terms->variable(ids[id], system.variables[ids[id]].sort); });
        });
    DenseMap<Term, Term> renumbered;
    for (ProgramTransition &step : program.transitions) {
      step.action.renumber(
          *system.terms, [&](VariableId id) { return ids[id]; }, renumbered);
      if (isUser)
        recordSharedVariableOwners(step, system);
    }
  }
}

} // namespace tenon
