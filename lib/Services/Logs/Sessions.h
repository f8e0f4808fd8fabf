//===- Sessions.h - Validating each session of a log separately -----------===//

#ifndef TENON_LIB_SERVICES_LOGS_SESSIONS_H
#define TENON_LIB_SERVICES_LOGS_SESSIONS_H

#include "LogReader.h"
#include "ValidationContext.h"

namespace tenon::logs {

/// Validates each session of a log (the events with the same `--by` fields) separately. The first session that fails
/// gives `result` its answer and explanation.
///
/// A session is stored as the set of states that fit its events so far, and is dropped when it has ended or is back at
/// its start. If that set grows large, or if the events are only partially ordered, the events are collected for one
/// search at the end. The sessions that remain at the end count as unfinished, unless `EndingClassifier` says
/// otherwise. Without session fields, the log is one unnamed session. Returns false, with the reader rewound, if the
/// log has to be validated again.
bool followSessions(ValidationContext &context, LogReader &reader, LogResult &result);

} // namespace tenon::logs

#endif // TENON_LIB_SERVICES_LOGS_SESSIONS_H
