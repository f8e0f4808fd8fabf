//===- SystemMemory.h - The variables of a whole system -------------------===//

#ifndef TENON_LIB_LOWER_MEMORY_SYSTEMMEMORY_H
#define TENON_LIB_LOWER_MEMORY_SYSTEMMEMORY_H

#include "tenon/Core/Program/ProgramSystem.h"
#include "tenon/Support/Diagnostics.h"

namespace tenon {

/// Removes ProgramAction::halves, the parts before and after a synchronization, from each step that has no conflict on
/// shared variables with a partner. Call this after the parts are relabeled with their rules, and before
/// gatherVariables(). Reports an error and returns false if a step needs halves and has none. The time is linear in the
/// steps times the partners of each.
bool unsplitConflictFreeSteps(ProgramSystem &system, DiagnosticEngine &diagnostics);

/// Records in a transition which components own the shared variables that its action uses.
void recordSharedVariableOwners(ProgramTransition &step, const ProgramSystem &system);

} // namespace tenon

#endif // TENON_LIB_LOWER_MEMORY_SYSTEMMEMORY_H
