//===- Sessions.h - One run for each value of a field ---------------------===//

#ifndef TENON_LIB_SERVICES_LOGS_SESSIONS_H
#define TENON_LIB_SERVICES_LOGS_SESSIONS_H

#include "LogReader.h"
#include "Subject.h"

namespace tenon::logs {

/// Follows each session of a log by itself. The first that fails gives `result` its answer and its explanation.
///
/// A session is the set of states that fit its events so far, and is dropped when it has ended or is back at its start.
/// If that set grows large, or if the order of the events is partial, they are collected for one search at the end.
/// Those that are left then are counted as unfinished, unless Endings says otherwise. Without `--by`, the log is one
/// session without a name.
/// It returns false, with the reader rewound, if the log has to be followed again.
bool followSessions(Subject &subject, LogReader &reader, LogResult &result);

} // namespace tenon::logs

#endif // TENON_LIB_SERVICES_LOGS_SESSIONS_H
