//===- PatchHarms.h - What a patch makes worse although all goals hold ----===//

#ifndef TENON_LIB_C_SYNC_PATCHHARMS_H
#define TENON_LIB_C_SYNC_PATCHHARMS_H

#include "ProgramVersions.h"

#include "tenon/C/Threads/ThreadSurvey.h"

namespace tenon::seq::sync {

/// Two versions, with what their runs do.
struct SurveyedVersions {
  const ProgramVersions &code;
  const ThreadSurvey &before, &after;
};

constexpr const char *MayPollSentence = "a thread never leaves its loop, and may only wait there";

struct Harm {
  std::string sentence;
  bool isCertain = true; ///< The patch has caused it, and is refused. Otherwise the user is only warned.
};

/// Finds the places at which a thread of the new version can wait or spin for ever.
std::vector<Harm> findStuckThreads(const SurveyedVersions &versions);
/// Finds the threads that newly wait when the program ends. That is certain harm if it stands in for a deadlock, or if
/// one waits for a lock. It needs only the runs, so it serves both readers.
std::vector<Harm> findAbandonedThreads(const ThreadSurvey &before, const ThreadSurvey &after);
/// Finds the callbacks and waits during which a thread holds more locks than it did. The program's test seldom shows
/// what that costs, since its callbacks are short and take no locks.
std::vector<Harm> findExposures(const SurveyedVersions &versions);
/// Whether a loop computes a place that decides its condition from the earlier value of that, as in `i++`.
bool advancesItself(const Node &loop);
/// If the search is too large to see all waits, this finds the loops that may depend on another thread and that lie
/// within more sections of the text than before.
std::vector<Harm> findLockedLoops(const SurveyedVersions &versions);
/// Finds the reads and writes that raced, of which the write depends on the read and that now lie in different
/// sections. It leaves out the variables whose final values the survey compares.
std::vector<Harm> findSplitUpdates(const SurveyedVersions &versions);

} // namespace tenon::seq::sync

#endif // TENON_LIB_C_SYNC_PATCHHARMS_H
