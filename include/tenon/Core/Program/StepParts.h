//===- tenon/Core/Program/StepParts.h - The steps of one transition -------===//
//
// The parts of stepsFrom(), for a search that caches steps by transition. The monitor counts as the last component.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_CORE_PROGRAM_STEPPARTS_H
#define TENON_CORE_PROGRAM_STEPPARTS_H

#include "tenon/Core/Program/ProgramSystem.h"

namespace tenon {

/// Returns the condition under which the components may move while the monitor is at `location`. They must wait while
/// the monitor has an urgent constraint to take.
Term monitorAllowsMoves(const ProgramSystem &system, Location location);

/// Returns true if this action *leads* steps: stepsFrom() starts from it to build a synchronized step, as from a write.
/// Other actions, such as the matching read, only join such steps.
bool leadsSteps(const ProgramSystem &system, uint32_t component, const ProgramAction &action);

/// Returns those steps of stepsFrom() that this transition leads (see leadsSteps()). They depend only on the components
/// whose location has a read or an event with the same label, and on the monitor if it has constraints or that label.
/// If `reader` is given, a write goes only to that component. `reads` may then list the reader's transitions with the
/// label, which saves scanning for them.
std::vector<SystemStep> stepsLedBy(const ProgramSystem &system, const Place &place, uint32_t component,
                                   const ProgramTransition &transition, std::optional<uint32_t> reader = {},
                                   llvm::ArrayRef<const ProgramTransition *> reads = {});

} // namespace tenon

#endif // TENON_CORE_PROGRAM_STEPPARTS_H
