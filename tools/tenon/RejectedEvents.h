//===- RejectedEvents.h - A rejected event amid its log ---------*- C++ -*-===//

#ifndef TENON_TOOLS_TENON_REJECTEDEVENTS_H
#define TENON_TOOLS_TENON_REJECTEDEVENTS_H

#include "tenon/Services/Logs/Follow.h"
#include "tenon/Services/View/ModelPage.h"

namespace tenon::driver {

/// Returns the event at which each failed log ends, for an HTML report. It reads the log again up to there, for the
/// lines around the event. These are left out unless the log is a regular file of plain text.
std::vector<RejectedEvent> rejectedEventsOf(llvm::ArrayRef<logs::LogResult> logs);

} // namespace tenon::driver

#endif // TENON_TOOLS_TENON_REJECTEDEVENTS_H
