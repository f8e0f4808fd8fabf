//===- tenon/Lower/Properties/Targets.h - Systems in which only a target counts -===//
//
// The engines search for ERROR. To search for a target instead, the target's property goes to ERROR there
// (Sema/Conditions.h), and all other paths to ERROR are blocked. Since ERROR ends a run, this does not change which
// states are reachable.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LOWER_PROPERTIES_TARGETS_H
#define TENON_LOWER_PROPERTIES_TARGETS_H

#include "tenon/Core/Program/ProgramSystem.h"
#include "tenon/Lower/Lower.h"

namespace tenon {

/// Adapts the components to the kind of monitor. For an invariant or a reachability target, all their locations become
/// accepting. For a target, a step that would go to ERROR is also blocked, unless it is an action of the target. For a
/// property, this only calls addStayUnstartedSteps(). Locations and transitions keep their numbers, so each run is also
/// a run of the original system. The time is linear.
void adaptComponentsToMonitor(ProgramSystem &system);

/// Blocks each step that would go to ERROR, unless it takes the monitor to ERROR too. If the system starts in ERROR,
/// the monitor's transitions are removed.
void blockStepsToError(ProgramSystem &system);

/// Adds a condition, which may be null, to the guard of an action. ProgramAction::halves is not changed.
void addGuard(ProgramAction &action, Term condition, TermContext &terms);

/// Blocks the steps to ERROR in a network and in its operands, so that only `property`, a reachability target, can
/// fail. The network must have no priority. States keep their numbers. A step to ERROR with an action of the target
/// stays, because the LTS of a component with data does not distinguish that failure from doing the action.
void blockStepsToError(Network &network, const Lts &property, llvm::MutableArrayRef<Operand> operands = {});

} // namespace tenon

#endif // TENON_LOWER_PROPERTIES_TARGETS_H
