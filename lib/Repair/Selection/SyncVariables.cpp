//===- SyncVariables.cpp - Variables used only for synchronization --------===//

#include "SyncVariables.h"

using namespace llvm;

namespace tenon {

/// Marks the unshared variables that occur in `term`, which may be null.
static void markUnsharedVariables(Term term, const ProgramSystem &system, BitVector &marks) {
  for (VariableId id : term ? variablesOf(term) : std::vector<VariableId>())
    if (id < marks.size() && !system.variables[id].isShared)
      marks.set(id);
}

static BitVector variablesThatBlockCalls(ArrayRef<const ProgramAction *> operations, const ProgramSystem &system) {
  BitVector awaited(system.variables.size()), returned = awaited;
  for (const ProgramAction *operation : operations) {
    markUnsharedVariables(operation->guard, system, awaited);
    markUnsharedVariables(operation->guardAfter, system, awaited);
    for (Term result : operation->sentValues)
      if (operation->stores.empty())
        markUnsharedVariables(result, system, returned);
      else if (operation->inputs.empty() &&
               result->sort().kind == SortKind::Bool) // An operation that stores, has no arguments and returns a
                                                      // Boolean is treated as a try-lock.
        markUnsharedVariables(result, system, awaited);
  }
  for (size_t known = 0; std::exchange(known, awaited.count()) != awaited.count();)
    for (const ProgramAction *operation : operations)
      for (const ProgramAction::Store &store : operation->stores)
        if (awaited[store.variable]) {
          markUnsharedVariables(store.index, system, awaited);
          markUnsharedVariables(store.value, system, awaited);
        }
  return awaited.reset(returned);
}

/// Returns the variables that are used outside the operations, by ordinary statements or by the monitor. These count as
/// data.
static BitVector variablesUsedOutsideCalls(const ProgramSystem &system) {
  BitVector used(system.variables.size());
  for (size_t number = 0; number < initialPlace(system).size(); ++number)
    for (const ProgramTransition &transition : programAt(system, number).transitions) {
      const ProgramAction &action = transition.action;
      if ((action.kind == ActionKind::Read && action.isOperation()) || transition.isRestart)
        continue;
      for (Term term : action.terms())
        markUnsharedVariables(term, system, used);
      for (const ProgramAction::Store &store : action.stores)
        used.set(store.variable);
    }
  return used;
}

static BitVector ticketVariablesOf(const DenseSet<LabelId> &calls, const ProgramSystem &system) {
  BitVector passed(system.variables.size()), usedOtherwise = passed;
  for (const Program &component : system.components)
    for (const ProgramTransition &transition : component.transitions) {
      const ProgramAction &action = transition.action;
      if (calls.contains(action.label) && action.kind == ActionKind::Write) {
        for (Term argument : action.sentValues)
          markUnsharedVariables(argument, system, passed);
      } else if (!transition.isRestart) {
        for (Term term : action.terms())
          markUnsharedVariables(term, system, usedOtherwise);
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
  variables = variablesThatBlockCalls(operations, system).reset(variablesUsedOutsideCalls(system));
  for (const ProgramAction *operation : operations)
    if (operation->guard || operation->guardAfter || !operation->stores.empty())
      synchronizingCalls.insert(operation->label);
  for (const ProgramAction *operation : operations)
    if (!operation->sentValues.empty() && !synchronizingCalls.contains(operation->label))
      readOnlyCalls.insert(operation->label);
  for (const ProgramAction *operation : operations)
    for (const ProgramAction::Store &store : operation->stores)
      if (!variables[store.variable])
        synchronizingCalls.erase(operation->label);
  variables |= ticketVariablesOf(synchronizingCalls, system);
}

} // namespace tenon
