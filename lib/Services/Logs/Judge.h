//===- Judge.h - From a search to an answer -------------------------------===//

#ifndef TENON_LIB_SERVICES_LOGS_JUDGE_H
#define TENON_LIB_SERVICES_LOGS_JUDGE_H

#include "EventOrder.h"
#include "Subject.h"

namespace tenon::logs {

/// How the events that are to be judged stand within their log.
struct Stretch {
  llvm::ArrayRef<NodeRef> from = {}; ///< The states behind the earlier events. There are none at the start of a log.
  bool goesOn = false;               ///< More events may follow, so all states behind these are needed.
  uint64_t mostStates = UINT64_MAX;
  const char *doubt = nullptr; ///< Why `from` may lack some states, if it may.
  bool needsExplanation = true;
  bool mayShowRun = true;
  bool isLogOver = true;    ///< Unless it `goesOn`, the steps that are due after these events must end well.
  bool isTentative = false; ///< Only a failure counts, because the events will be judged again with later ones.
};

struct Judgement {
  std::vector<NodeRef> states; ///< The states behind the events, if the log goes on.
  NodeRef end;                 ///< The last state of one run that explains them.
  bool isTooLarge = false;     ///< There is no answer within Stretch::mostStates.
  bool isBlurred = false;      ///< There is no answer, but a second search will have one.
  const char *doubt = nullptr;
};

/// Searches for a run with these events, and puts the answer and its explanation into `result`.
Judgement judge(Subject &subject, EventOrder &order, const Stretch &stretch, llvm::ArrayRef<LogSource> sources,
                LogResult &result);

/// Why the events that were parsed could hide a fault although a run explains them, or nothing. The reason names a goal
/// that was not watched, or a part of the events that was not compared.
std::string whyUnchecked(const Subject &subject);

/// Makes LogResult::error the answer.
void concludeFromError(LogResult &result);

constexpr const char *NamedLate = "the log names a variable late, and would have to be read again from a file";

} // namespace tenon::logs

#endif // TENON_LIB_SERVICES_LOGS_JUDGE_H
