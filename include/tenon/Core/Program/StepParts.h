//===- tenon/Core/Program/StepParts.h - The steps of one transition -------===//
//
// The parts of stepsFrom(), for a search that caches steps by transition. The monitor counts as the last component.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_CORE_PROGRAM_STEPPARTS_H
#define TENON_CORE_PROGRAM_STEPPARTS_H

#include "tenon/Core/Program/ProgramSystem.h"

namespace tenon {

/// Returns the condition under which the monitor has no urgent constraint to take at this location, so that components
/// may move.
Term monitorAllowsMoves(const ProgramSystem &system, Location location);

/// Returns true if this action *leads* steps, that is, steps are attributed to it. Otherwise it only joins the steps
/// that other actions lead.
bool leadsSteps(const ProgramSystem &system, uint32_t component, const ProgramAction &action);

/// Returns the steps of stepsFrom() that this transition leads. They depend only on the components whose location has a
/// read or an event with its label, and on the monitor if that has constraints or the label. With a `reader`, a write
/// goes only to that component. `reads` may list the reader's transitions with that label, which saves a pass over all
/// of them.
std::vector<SystemStep> stepsLedBy(const ProgramSystem &system, const Place &place, uint32_t component,
                                   const ProgramTransition &transition, std::optional<uint32_t> reader = {},
                                   llvm::ArrayRef<const ProgramTransition *> reads = {});

} // namespace tenon

#endif // TENON_CORE_PROGRAM_STEPPARTS_H
