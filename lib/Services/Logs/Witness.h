//===- Witness.h - The run that a search has found ------------------------===//

#ifndef TENON_LIB_SERVICES_LOGS_WITNESS_H
#define TENON_LIB_SERVICES_LOGS_WITNESS_H

#include "EventOrder.h"
#include "Subject.h"

namespace tenon::logs {

/// Returns at most `most` of the last steps to a state, in their user-visible form.
LoggedRun shownRunTo(const Node &end, Subject &subject, size_t most = 100);
/// Returns all steps to a state, whose past must not have been discarded.
RawRun rawRunTo(const Node &end, const Subject &subject);
/// Replays the run to a state without the compiled steps, compares it with the log, and then replays it in the source.
void certifyRunTo(const Node &end, const EventOrder &order, const Subject &subject, LogResult &result);

} // namespace tenon::logs

#endif // TENON_LIB_SERVICES_LOGS_WITNESS_H
