//===- RejectedEvents.h - The log lines around a rejected event -----------===//

#ifndef TENON_TOOLS_TENON_REJECTEDEVENTS_H
#define TENON_TOOLS_TENON_REJECTEDEVENTS_H

#include "tenon/Services/Logs/Follow.h"
#include "tenon/Services/View/ModelPage.h"

namespace tenon::driver {

/// Returns the event at which each failed log was rejected, for the HTML report. If the log is a regular file of plain
/// text, it is read again to get the lines around the event.
std::vector<RejectedEvent> rejectedEventsOf(llvm::ArrayRef<logs::LogResult> logs);

} // namespace tenon::driver

#endif // TENON_TOOLS_TENON_REJECTEDEVENTS_H
