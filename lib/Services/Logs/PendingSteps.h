//===- PendingSteps.h - What must happen after the last event -------------===//
//
// The search takes unlogged steps only when an event needs them, so a failed assertion after the last event would go
// unnoticed. A silent step is *due* if none of its components could take part in an action instead, other than a crash.
// A log *ends well* if the due steps can be taken without ERROR, a violation, or a deadlock that a goal forbids.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_SERVICES_LOGS_PENDINGSTEPS_H
#define TENON_LIB_SERVICES_LOGS_PENDINGSTEPS_H

#include "Subject.h"

namespace tenon::logs {

/// Returns true if one round-robin schedule of the due steps ends well, for a bounded number of steps. If not, another
/// schedule still may.
bool endsWellRoundRobin(Subject &subject, Row row);

/// Tries all schedules from the states that fit a log. If none ends well, returns false, and sets the answer and
/// explanation of `result`, but no location. `doubt` says why some states may be missing, or is null.
bool checkPendingSteps(Subject &subject, llvm::ArrayRef<NodeRef> states, const char *doubt, LogResult &result);

} // namespace tenon::logs

#endif // TENON_LIB_SERVICES_LOGS_PENDINGSTEPS_H
