//===- Judge.h - Turning the search of a log into an answer ---------------===//

#ifndef TENON_LIB_SERVICES_LOGS_JUDGE_H
#define TENON_LIB_SERVICES_LOGS_JUDGE_H

#include "EventOrder.h"
#include "ValidationContext.h"

namespace tenon::logs {

/// The starting states and the options for validating a consecutive part of a log's events.
struct LogSegment {
  llvm::ArrayRef<NodeRef> startStates = {}; ///< The states after the earlier events. Empty at the start of a log.
  bool hasMoreEvents = false; ///< True if more events may follow, so that all states after the segment are needed.
  uint64_t maxStates = UINT64_MAX;
  const char *incompletenessReason = nullptr; ///< The reason why `startStates` may be incomplete, or null.
  bool needsExplanation = true;
  bool mayShowRun = true;
  /// If true and `hasMoreEvents` is false, also check that the silent steps after the last event do not fail
  /// (PendingSteps.h).
  bool isLogOver = true;
  /// If true, the events will be validated again together with later ones, so a matching run is not shown or certified
  /// yet.
  bool isTentative = false;
};

struct Judgement {
  std::vector<NodeRef>
      finalStates;            ///< The states that fit all events of the segment. Set only if more events may follow.
  NodeRef runEndNode;         ///< The last state of one run that explains the events.
  bool hitStateLimit = false; ///< True if the search reached LogSegment::maxStates without an answer.
  bool needsSecondSearch =
      false; ///< True if the search gave no answer, and must be repeated (see LogSearch::needsSecondSearch).
  const char *incompletenessReason = nullptr;
};

/// Searches for a run with these events, and puts the answer and its explanation into `result`.
Judgement validateSegment(ValidationContext &context, EventOrder &order, const LogSegment &segment,
                          llvm::ArrayRef<LogSource> sources, LogResult &result);

/// Returns why a log that matches a run of the model could still hide a fault, or an empty string. The reason names a
/// goal that was not monitored, or a part of the events that was not compared.
std::string partialCheckReason(const ValidationContext &context);

/// Sets the result's answer according to LogResult::error.
void setAnswerFromError(LogResult &result);

constexpr const char *LateVariableMessage =
    "the log names a variable late, and would have to be read again from a file";

} // namespace tenon::logs

#endif // TENON_LIB_SERVICES_LOGS_JUDGE_H
