//===- tenon/Core/Program/StepParts.h - The steps of one transition -------===//
//
// stepsFrom() in parts, for a search that keeps them. The monitor counts as the last component.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_CORE_PROGRAM_STEPPARTS_H
#define TENON_CORE_PROGRAM_STEPPARTS_H

#include "tenon/Core/Program/ProgramSystem.h"

namespace tenon {

/// The condition under which the monitor has no urgent constraint to take at this location, so that components move.
Term monitorWaits(const ProgramSystem &system, Location location);

/// Whether steps count as those of this action. If not, it only takes part in the steps of others.
bool leadsSteps(const ProgramSystem &system, uint32_t component, const ProgramAction &action);

/// The steps of stepsFrom() that count as those of this transition. Of the other components, only those matter whose
/// location has a read or an event with its label, and the monitor if it has constraints or the label. With a
/// `reader`, a write goes to that component only.
/// `reads` may list the transitions of the reader with that label, which saves a pass over all of them.
std::vector<SystemStep> stepsLedBy(const ProgramSystem &system, const Place &place, uint32_t component,
                                   const ProgramTransition &transition, std::optional<uint32_t> reader = {},
                                   llvm::ArrayRef<const ProgramTransition *> reads = {});

} // namespace tenon

#endif // TENON_CORE_PROGRAM_STEPPARTS_H
