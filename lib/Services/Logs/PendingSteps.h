//===- PendingSteps.h - What must happen after the last event -------------===//
//
// The search takes unseen steps only when an event needs them, so a failed assertion behind the last event would go
// unnoticed. A silent step is *due* if none of its components could take part in an action instead, other than a crash.
// A log ends well if the due steps can be taken without ERROR, a violation, or a deadlock that a goal forbids.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_SERVICES_LOGS_PENDINGSTEPS_H
#define TENON_LIB_SERVICES_LOGS_PENDINGSTEPS_H

#include "Subject.h"

namespace tenon::logs {

/// Tries one round-robin schedule of the due steps, for a bounded number of steps. Another may end well if it fails.
bool endsWellInTurns(Subject &subject, Row row);

/// Tries all schedules from the states that fit a log. If none ends well, it returns false, and gives `result` its
/// answer and explanation, but no place. `doubt` says why some states may be missing, or is null.
bool checkPendingSteps(Subject &subject, llvm::ArrayRef<NodeRef> states, const char *doubt, LogResult &result);

} // namespace tenon::logs

#endif // TENON_LIB_SERVICES_LOGS_PENDINGSTEPS_H
