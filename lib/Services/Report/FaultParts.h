//===- FaultParts.h - Keys that identify a fault --------------------------===//

#ifndef TENON_LIB_SERVICES_REPORT_FAULTPARTS_H
#define TENON_LIB_SERVICES_REPORT_FAULTPARTS_H

#include "tenon/Check/Runs/Run.h"

#include <set>

namespace tenon {

// These keys are only compared. They omit indices, because identical threads and their locks may have swapped numbers
// in another run.

/// Returns a key that identifies a waiting thread, the resource that it waits for, and that resource's holders.
std::string keyOfWait(const Run &run, const Run::Leaf &leaf);

/// Returns keys that distinguish the fault of a run from others in its system: who fails or waits, where, and for what.
/// The result is empty if only the whole run shows the fault.
std::set<std::string> keysOfFault(const Run &run, bool isAboutEnd);

} // namespace tenon

#endif // TENON_LIB_SERVICES_REPORT_FAULTPARTS_H
