//===- tenon/Core/Program/JointMonitor.h - Several monitors at once -------===//

#ifndef TENON_CORE_PROGRAM_JOINTMONITOR_H
#define TENON_CORE_PROGRAM_JOINTMONITOR_H

#include "tenon/Core/Program/ProgramSystem.h"

namespace tenon {

/// Returns true if the monitor leaves the runs of the system unchanged up to a violation: it blocks nothing, and moves
/// by itself only to report a violation. This is false for the monitor of a reachability target, because the system's
/// own transitions to ERROR have been removed there.
bool isPassiveMonitor(const Monitor &monitor, const ProgramSystem &system);

/// Returns true if a run of the system may violate the monitor, judging by the alphabets.
bool mayBeViolated(const Monitor &monitor, const ProgramSystem &system);

/// Replaces the system's monitor by the product of these monitors, which must satisfy isPassiveMonitor(). The result
/// has a violation wherever one of them has. Returns nullopt if the product exceeds `maxTransitions`, which also bounds
/// the time.
std::optional<ProgramSystem> withJointMonitor(ProgramSystem system, llvm::ArrayRef<Monitor> monitors,
                                              size_t maxTransitions);

/// Returns the indices of the monitors that the last step of a violating run may have violated. `joint` is the result
/// of withJointMonitor(). If the step is a monitor's constraint, that monitor is returned. Otherwise all monitors with
/// the step's label in their alphabet are.
llvm::SmallVector<size_t, 2> monitorsViolatedBy(llvm::ArrayRef<std::pair<uint32_t, uint32_t>> movers,
                                                const ProgramSystem &joint, llvm::ArrayRef<Monitor> monitors);

} // namespace tenon

#endif // TENON_CORE_PROGRAM_JOINTMONITOR_H
