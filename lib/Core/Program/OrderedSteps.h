//===- OrderedSteps.h - Partners that use the same variables --------------===//

#ifndef TENON_LIB_CORE_PROGRAM_ORDEREDSTEPS_H
#define TENON_LIB_CORE_PROGRAM_ORDEREDSTEPS_H

#include "tenon/Core/Program/ProgramSystem.h"

namespace tenon {

using StepMovers = decltype(SystemStep::movers);

/// Returns the orders in which the movers of a step can run. The communicating movers stay first. Orders count as equal
/// if they only swap neighbors that use different elements, or that do the same. There can still be n! for n events.
std::vector<StepMovers> ordersOf(const ProgramSystem &system, const StepMovers &movers);

/// Runs the movers' ProgramAction::halves in the given order. The first step of the result succeeds, and each of the
/// others is a possible failure. The monitor takes no part in them.
std::vector<SystemStep> stepsInOrder(const ProgramSystem &system, const Place &place, const StepMovers &movers);

} // namespace tenon

#endif // TENON_LIB_CORE_PROGRAM_ORDEREDSTEPS_H
