//===- Witness.h - The run that a search has found ------------------------===//

#ifndef TENON_LIB_SERVICES_LOGS_WITNESS_H
#define TENON_LIB_SERVICES_LOGS_WITNESS_H

#include "EventOrder.h"
#include "ValidationContext.h"

namespace tenon::logs {

/// Returns the last steps of the run to `end`, at most `maxSteps`, in the form that reports show.
LoggedRun displayRunTo(const Node &end, ValidationContext &context, size_t maxSteps = 100);
/// Returns all steps of the run to `end`. The search must have kept all its ancestors.
RawRun rawRunTo(const Node &end, const ValidationContext &context);
/// Certifies the run to `end`: replays it without the search's compiled steps, compares it with the log, and then
/// replays it in the reference interpreter.
void certifyRunTo(const Node &end, const EventOrder &order, const ValidationContext &context, LogResult &result);

} // namespace tenon::logs

#endif // TENON_LIB_SERVICES_LOGS_WITNESS_H
