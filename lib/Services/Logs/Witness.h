//===- Witness.h - The run that a search has found ------------------------===//

#ifndef TENON_LIB_SERVICES_LOGS_WITNESS_H
#define TENON_LIB_SERVICES_LOGS_WITNESS_H

#include "EventOrder.h"
#include "Subject.h"

namespace tenon::logs {

/// Returns the last steps of the run to `end`, at most `maxSteps`, in the form that reports show.
LoggedRun shownRunTo(const Node &end, Subject &subject, size_t most = 100);
/// Returns all steps of the run to `end`. The search must have kept all its ancestors.
RawRun rawRunTo(const Node &end, const Subject &subject);
/// Certifies the run to `end`: replays it without the search's compiled steps, compares it with the log, and then replays
/// it in the reference interpreter.
void certifyRunTo(const Node &end, const EventOrder &order, const Subject &subject, LogResult &result);

} // namespace tenon::logs

#endif // TENON_LIB_SERVICES_LOGS_WITNESS_H
