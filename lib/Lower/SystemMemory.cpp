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

/// For the name of each shared variable that is used, this says whether it is written.
using SharedNames = std::map<StringRef, bool>;

/// The net effect of a step can lack what a partner sees or changes halfway, as in `n++; f(); n--;`.
static void addSharedNames(const ProgramTransition &step, const Program &user, SharedNames &names) {
  std::vector<VariableId> used = sharedVariablesOf(step.action, user.variables);
  std::vector<VariableId> written = step.action.variablesWritten();
  if (step.code.lacksHalves) {
    append_range(used, concat<const VariableId>(step.code.named, step.code.stored));
    append_range(written, step.code.stored);
  }
  for (VariableId id : used)
    names[user.variables[id].name] |= is_contained(written, id);
}

/// What the steps with one label use, by their component and their kind.
using UsersOfLabel = std::map<std::pair<const Program *, ActionKind>, SharedNames>;

static bool isContested(const ProgramTransition &step, const Program &user, const UsersOfLabel &users) {
  const ProgramAction &action = step.action;
  SharedNames own;
  if (!users.empty())
    addSharedNames(step, user, own);
  for (const auto &[partner, theirs] : users) {
    if (partner.first == &user || (partner.second == action.kind && action.communicates()))
      continue;
    for (auto [name, isWritten] : own)
      if (auto same = theirs.find(name); same != theirs.end() && (isWritten || same->second))
        return true;
  }
  return false;
}

bool keepNeededHalves(ProgramSystem &system, DiagnosticEngine &diagnostics) {
  auto sharing = make_filter_range(system.components, hasSharedVariables);
  DenseMap<LabelId, unsigned> counts;
  for (const Program &program : sharing)
    for (LabelId label : concat<const LabelId>(program.channels, program.events))
      ++counts[label];
  std::map<LabelId, UsersOfLabel> users, usersInCode;
  for (Program &program : sharing)
    for (const ProgramTransition &step : program.transitions) {
      if (counts.lookup(step.action.label) <= 1)
        continue;
      addSharedNames(step, program, users[step.action.label][{&program, step.action.kind}]);
      for (VariableId id : step.code.named)
        usersInCode[step.action.label][{&program, step.action.kind}].try_emplace(program.variables[id].name);
    }
  for (Program &program : sharing)
    for (ProgramTransition &step : program.transitions) {
      ProgramAction &action = step.action;
      // The terms of a partner rely on the ranges, so they may lack a variable that this step takes out of its range.
      if (!isContested(step, program, users[action.label]) &&
          !(step.code.mayLeaveRange && isContested(step, program, usersInCode[action.label]))) {
        action.halves.clear();
      } else if (step.code.mayLeaveRange && (step.code.lacksHalves || action.fits)) {
        diagnostics
            .error(step.range, "under a `bound`, this step could show a partner in '" +
                                   system.labels->plainText(action.label) + "' a value outside of its range")
            .note("both use the same shared variables; store the value in a step of its own");
        return false;
      } else if (action.halves.empty() && !(action.kind == ActionKind::Read && action.isOperation())) {
        diagnostics
            .error(step.range, "a partner in '" + system.labels->plainText(action.label) +
                                   "' uses the shared variables that bound the loops or the actions of this step")
            .note("decide these by a variable of the component, which no partner can change within the step");
        return false;
      }
      step.code = {};
    }
  return true;
}

void noteMemories(ProgramTransition &step, const ProgramSystem &system) {
  for (VariableId id : sharedVariablesOf(step.action, system.variables))
    if (uint32_t memory = system.variables[id].component; !is_contained(step.memories, memory))
      step.memories.insert(lower_bound(step.memories, memory), memory);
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
      for (PlaceAccess &read : location.reads)
        read.rewrite([&](Term term) {
          return system.terms->substitute(
              term, [&](VariableId id) { return system.terms->variable(ids[id], system.variables[ids[id]].sort); });
        });
    for (ProgramTransition &step : program.transitions) {
      step.action.renumber(*system.terms, [&](VariableId id) { return ids[id]; });
      if (isUser)
        noteMemories(step, system);
    }
  }
}

} // namespace tenon
