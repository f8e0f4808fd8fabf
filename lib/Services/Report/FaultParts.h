//===- FaultParts.h - Keys that identify a fault --------------------------===//

#ifndef TENON_LIB_SERVICES_REPORT_FAULTPARTS_H
#define TENON_LIB_SERVICES_REPORT_FAULTPARTS_H

#include "tenon/Check/Runs/Run.h"

#include <set>

namespace tenon {

// The keys below are compared to detect repeated faults, and are never printed. They omit indices (`worker[2]` becomes
// `worker`), because identical threads and their locks may have swapped numbers in another counterexample.

/// Returns a key that identifies a waiting thread, the resource that it waits for, and that resource's holders.
std::string keyOfWait(const Run &run, const Run::ComponentStatus &leaf);

/// Returns keys that identify the fault at the end of a counterexample: which threads fail or wait, where, and for
/// what. The result is empty if the fault lies in the whole trace and not in its final state. Waiting threads count
/// only with `isAboutEnd`.
std::set<std::string> keysOfFault(const Run &run, bool isAboutEnd);

} // namespace tenon

#endif // TENON_LIB_SERVICES_REPORT_FAULTPARTS_H
