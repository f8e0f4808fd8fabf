//===- SystemMemory.h - The variables of a whole system -------------------===//

#ifndef TENON_LIB_LOWER_SYSTEMMEMORY_H
#define TENON_LIB_LOWER_SYSTEMMEMORY_H

#include "tenon/Core/Program/ProgramSystem.h"
#include "tenon/Support/Diagnostics.h"

namespace tenon {

/// Takes the halves from each step whose partners neither write what it uses nor use what it writes. The programs have
/// the labels of their rules, and still their own variables. It returns false, with an error, if a step needs halves
/// and has none. The time is linear in the steps times the partners of each.
bool keepNeededHalves(ProgramSystem &system, DiagnosticEngine &diagnostics);

/// Adds the memories that its action uses to those of a transition.
void noteMemories(ProgramTransition &step, const ProgramSystem &system);

} // namespace tenon

#endif // TENON_LIB_LOWER_SYSTEMMEMORY_H
