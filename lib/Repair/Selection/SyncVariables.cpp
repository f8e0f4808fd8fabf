//===- SyncVariables.cpp - Variables used only for synchronization --------===//

#include "SyncVariables.h"

using namespace llvm;

namespace tenon {

/// Marks the unshared variables that occur in `term`, which may be null.
static void markOwnVariables(Term term, const ProgramSystem &system, BitVector &marks) {
  for (VariableId id : term ? variablesOf(term) : std::vector<VariableId>())
    if (id < marks.size() && !system.variables[id].isShared)
      marks.set(id);
}

static BitVector awaitedBy(ArrayRef<const ProgramAction *> operations, const ProgramSystem &system) {
  BitVector awaited(system.variables.size()), returned = awaited;
  for (const ProgramAction *operation : operations) {
    markOwnVariables(operation->guard, system, awaited);
    markOwnVariables(operation->guardAfter, system, awaited);
    for (Term result : operation->sent)
      if (operation->stores.empty())
        markOwnVariables(result, system, returned);
      else if (operation->inputs.empty() && result->sort().kind == SortKind::Bool) // An operation that stores, has no arguments and returns a Boolean is treated as a try-lock.
        markOwnVariables(result, system, awaited);
  }
  for (size_t known = 0; std::exchange(known, awaited.count()) != awaited.count();)
    for (const ProgramAction *operation : operations)
      for (const ProgramAction::Store &store : operation->stores)
        if (awaited[store.variable]) {
          markOwnVariables(store.index, system, awaited);
          markOwnVariables(store.value, system, awaited);
        }
  return awaited.reset(returned);
}

/// Returns the variables that are used outside the operations, by ordinary statements or by the monitor. These count as
/// data.
static BitVector usedOutsideOfCalls(const ProgramSystem &system) {
  BitVector used(system.variables.size());
  for (size_t number = 0; number < initialPlace(system).size(); ++number)
    for (const ProgramTransition &transition : programAt(system, number).transitions) {
      const ProgramAction &action = transition.action;
      if ((action.kind == ActionKind::Read && action.isOperation()) || transition.isRestart)
        continue;
      for (Term term : action.terms())
        markOwnVariables(term, system, used);
      for (const ProgramAction::Store &store : action.stores)
        used.set(store.variable);
    }
  return used;
}

static BitVector ticketsOf(const DenseSet<LabelId> &calls, const ProgramSystem &system) {
  BitVector passed(system.variables.size()), usedOtherwise = passed;
  for (const Program &component : system.components)
    for (const ProgramTransition &transition : component.transitions) {
      const ProgramAction &action = transition.action;
      if (calls.contains(action.label) && action.kind == ActionKind::Write) {
        for (Term argument : action.sent)
          markOwnVariables(argument, system, passed);
      } else if (!transition.isRestart) {
        for (Term term : action.terms())
          markOwnVariables(term, system, usedOtherwise);
        for (const ProgramAction::Store &store : action.stores)
          usedOtherwise.set(store.variable);
      }
    }
  return passed.reset(usedOtherwise);
}

SyncVariables::SyncVariables(const ProgramSystem &system) {
  std::vector<const ProgramAction *> operations;
  for (const Program &component : system.components)
    for (const ProgramTransition &transition : component.transitions)
      if (transition.action.kind == ActionKind::Read && transition.action.isOperation())
        operations.push_back(&transition.action);
  variables = awaitedBy(operations, system).reset(usedOutsideOfCalls(system));
  for (const ProgramAction *operation : operations)
    if (operation->guard || operation->guardAfter || !operation->stores.empty())
      calls.insert(operation->label);
  for (const ProgramAction *operation : operations)
    if (!operation->sent.empty() && !calls.contains(operation->label))
      readOnlyCalls.insert(operation->label);
  for (const ProgramAction *operation : operations)
    for (const ProgramAction::Store &store : operation->stores)
      if (!variables[store.variable])
        calls.erase(operation->label);
  variables |= ticketsOf(calls, system);
}

} // namespace tenon
