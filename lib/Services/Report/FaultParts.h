//===- FaultParts.h - What tells one fault from another -------------------===//

#ifndef TENON_LIB_SERVICES_REPORT_FAULTPARTS_H
#define TENON_LIB_SERVICES_REPORT_FAULTPARTS_H

#include "tenon/Check/Runs/Run.h"

#include <set>

namespace tenon {

// These texts are only compared. They have no indices, because equal threads and their locks may have each other's
// numbers in another run.

/// Who waits, for what, and who holds that.
std::string keyOfWait(const Run &run, const Run::Leaf &leaf);

/// What tells the fault of a run from others in its system: who fails or waits, where, and for what. It is empty if
/// only the whole run shows the fault.
std::set<std::string> partsOfFault(const Run &run, bool isAboutEnd);

} // namespace tenon

#endif // TENON_LIB_SERVICES_REPORT_FAULTPARTS_H
