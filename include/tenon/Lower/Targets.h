//===- tenon/Lower/Targets.h - Systems in which only a target counts ------===//
//
// The engines look for ERROR. To find a target with them, its property goes to ERROR there (Sema/Conditions.h), and the
// system loses all other ways to ERROR. As ERROR ends a run, that changes nothing about what can be reached.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LOWER_TARGETS_H
#define TENON_LOWER_TARGETS_H

#include "tenon/Core/Program/ProgramSystem.h"
#include "tenon/Lower/Lower.h"

namespace tenon {

/// Makes the components suit the role of the monitor. Under an invariant or a target, they accept everywhere. Under a
/// target, a step that would go to ERROR is impossible, unless it is itself an action of the target. Locations and
/// transitions keep their numbers, so that each run is one of the system as it was. The time is linear. Under a
/// property, it only calls letThreadsStayUnstarted().
void suitToMonitor(ProgramSystem &system);

/// Makes each step impossible that would go to ERROR, unless it takes the monitor there, too. If the system starts in
/// ERROR, the monitor sees nothing.
void blockFailures(ProgramSystem &system);

/// Makes an action wait unless the condition, which may be null, holds. Its halves stay as they are.
void addGuard(ProgramAction &action, Term condition, TermContext &terms);

/// Blocks the failures of a network, without priority, that `property` is to watch, and of its operands. States keep
/// their numbers. A component with data may still fail in an action of the target, because its LTS does not tell that
/// from doing the action.
void blockFailures(Network &network, const Lts &property, llvm::MutableArrayRef<Operand> operands = {});

} // namespace tenon

#endif // TENON_LOWER_TARGETS_H
