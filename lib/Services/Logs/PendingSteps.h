//===- PendingSteps.h - The silent steps after the last event -------------===//
//
// The search takes unlogged steps only when an event needs them, so a failed assertion after the last event would go
// unnoticed. A silent step is *pending* if it is enabled and none of its components could take part in a visible action
// instead, other than a crash. The check passes if the pending steps can be taken without reaching ERROR, a violation,
// or a deadlock that a goal forbids.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_SERVICES_LOGS_PENDINGSTEPS_H
#define TENON_LIB_SERVICES_LOGS_PENDINGSTEPS_H

#include "ValidationContext.h"

namespace tenon::logs {

/// Takes the pending silent steps in one round-robin schedule, up to a bounded number. Returns true if that meets no
/// ERROR, violation or forbidden deadlock. After false, another schedule may still pass.
bool pendingStepsPassRoundRobin(ValidationContext &context, Row row);

/// Tries all schedules of the pending silent steps from the `states` that fit a log. If all fail, returns false, and
/// sets the answer and explanation of `result`, but no location. `doubt` says why `states` may be incomplete, or is
/// null.
bool checkPendingSteps(ValidationContext &context, llvm::ArrayRef<NodeRef> states, const char *doubt,
                       LogResult &result);

} // namespace tenon::logs

#endif // TENON_LIB_SERVICES_LOGS_PENDINGSTEPS_H
