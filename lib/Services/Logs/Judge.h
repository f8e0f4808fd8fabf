//===- Judge.h - Turning the search of a log into an answer ---------------===//

#ifndef TENON_LIB_SERVICES_LOGS_JUDGE_H
#define TENON_LIB_SERVICES_LOGS_JUDGE_H

#include "EventOrder.h"
#include "Subject.h"

namespace tenon::logs {

/// The context of the segment of a log that is to be judged.
struct LogSegment {
  llvm::ArrayRef<NodeRef> from = {}; ///< The states after the earlier events. Empty at the start of a log.
  bool hasMoreEvents = false; ///< True if more events may follow, so that all states after the segment are needed.
  uint64_t mostStates = UINT64_MAX;
  const char *doubt = nullptr; ///< The reason why `from` may lack some states, or null.
  bool needsExplanation = true;
  bool mayShowRun = true;
  /// If true and not `hasMoreEvents`, the silent steps that must follow the segment are checked too (PendingSteps.h).
  bool isLogOver = true;
  /// If true, only a failure counts, because the events will be judged again with later ones.
  bool isTentative = false;
};

struct Judgement {
  std::vector<NodeRef> states; ///< The states after the events, if the log continues.
  NodeRef end;                 ///< The last state of one run that explains the events.
  bool hitStateLimit = false;  ///< True if there is no answer within LogSegment::mostStates.
  bool needsSecondSearch =
      false; ///< True if there is no answer, but a second search will find one (LogSearch::needsSecondSearch).
  const char *doubt = nullptr;
};

/// Searches for a run with these events, and puts the answer and its explanation into `result`.
Judgement judge(Subject &subject, EventOrder &order, const LogSegment &stretch, llvm::ArrayRef<LogSource> sources,
                LogResult &result);

/// Returns why the parsed events could hide a fault although a run explains them, or an empty string. The reason names
/// a goal that was not monitored, or a part of the events that was not compared.
std::string whyUnchecked(const Subject &subject);

/// Sets the result's answer according to LogResult::error.
void concludeFromError(LogResult &result);

constexpr const char *VariableNamedLate = "the log names a variable late, and would have to be read again from a file";

} // namespace tenon::logs

#endif // TENON_LIB_SERVICES_LOGS_JUDGE_H
