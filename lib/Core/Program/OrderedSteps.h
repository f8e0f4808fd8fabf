//===- OrderedSteps.h - Partners that use the same variables --------------===//

#ifndef TENON_LIB_CORE_PROGRAM_ORDEREDSTEPS_H
#define TENON_LIB_CORE_PROGRAM_ORDEREDSTEPS_H

#include "tenon/Core/Program/ProgramSystem.h"

namespace tenon {

using StepMovers = decltype(SystemStep::movers);

/// Returns the distinct orders in which the components of one synchronized step can execute. The sender and the
/// receiver stay first. Two orders count as equal if they only swap adjacent components that access different variables
/// or array elements, or that do the same. For n components that join by an event, there can still be n! orders.
std::vector<StepMovers> distinctExecutionOrders(const ProgramSystem &system, const StepMovers &movers);

/// Symbolically executes the ProgramAction::halves of the synchronizing transitions in the given order. The first
/// returned step is the successful one, and each further step is a possible failure. The monitor takes no part in them.
std::vector<SystemStep> stepsInOrder(const ProgramSystem &system, const Place &place, const StepMovers &movers);

} // namespace tenon

#endif // TENON_LIB_CORE_PROGRAM_ORDEREDSTEPS_H
