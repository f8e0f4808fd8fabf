//===- tenon/Core/Program/JointMonitor.h - Several monitors at once -------===//

#ifndef TENON_CORE_PROGRAM_JOINTMONITOR_H
#define TENON_CORE_PROGRAM_JOINTMONITOR_H

#include "tenon/Core/Program/ProgramSystem.h"

namespace tenon {

/// Whether the system has the same runs with this monitor as without, for as long as it does not violate. Such a
/// monitor blocks nothing, and moves by itself only to violate. That of a target is none, because its system has
/// lost its ways to ERROR.
bool onlyWatches(const Monitor &monitor, const ProgramSystem &system);

/// Whether a run of the system can violate the monitor, as far as the alphabets tell.
bool mayNotice(const Monitor &monitor, const ProgramSystem &system);

/// The system with the product of monitors that only watch, in the place of its own. It violates where it would with
/// any of them. There is none if the product has more than `maxTransitions`, which also bounds the time.
std::optional<ProgramSystem> watchedByAll(ProgramSystem system, llvm::ArrayRef<Monitor> monitors,
                                          size_t maxTransitions);

/// The positions of the monitors that a step may have violated, which is the last of a violating run of `joint`, the
/// result of watchedByAll(). A constraint belongs to one of them, and an event to all that watch it.
llvm::SmallVector<size_t, 2> monitorsViolatedBy(llvm::ArrayRef<std::pair<uint32_t, uint32_t>> movers,
                                                const ProgramSystem &joint, llvm::ArrayRef<Monitor> monitors);

} // namespace tenon

#endif // TENON_CORE_PROGRAM_JOINTMONITOR_H
