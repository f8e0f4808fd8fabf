//===- FaultMarks.h - The diagnostics of a verdict ------------------------===//
//
// A *mark* is the diagnostic that a check puts on a line at fault. That line may be in another file than the goal.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_SERVICES_LSP_FAULTMARKS_H
#define TENON_LIB_SERVICES_LSP_FAULTMARKS_H

#include "Tasks.h"

namespace tenon::lsp {

/// Where the verdict of a goal is shown in the text.
struct GoalLocation {
  std::optional<GoalNumber> goal;
  llvm::SMRange range;
};

struct FaultMark {
  std::string uri;
  /// Sorted keys that identify the fault and its system, independently of the goal that found it. Marks are merged by
  /// these keys, and a mark without keys is never merged.
  std::vector<std::string> faultKeys;
  llvm::json::Object diagnostic;
  std::string goalReport = {}; ///< The part of the diagnostic's message that is specific to the goal.
};
llvm::json::Value toJSON(const FaultMark &mark);
/// Reads what toJSON() has written.
FaultMark markFromJson(const llvm::json::Value &value);

/// Returns an editor diagnostic (a mark) for each fault of an answer, with the fault's other locations and the goal as
/// related information. The mark is at the goal if no line is at fault. If the fault is in another file, a model's goal
/// gets a short extra mark. An answer with the expected verdict has no marks, except for a run that reaches a target.
/// `report` is the answer as text.
std::vector<FaultMark> marksOf(const Snapshot &snapshot, const Answer &result, const GoalLocation &goal,
                               const std::string &report);

/// Stores in the diagnostic which goal of the same file produced it, so that the goal's quick fixes can refer to it.
void setGoal(FaultMark &mark, std::optional<GoalNumber> goal);
/// Returns true if a diagnostic that the editor has sent back is a mark of this goal.
bool isMarkOfGoal(const llvm::json::Value &diagnostic, std::optional<GoalNumber> goal);

/// Merges the marks that are about the same fault, combining their reports, related places and goals.
std::vector<FaultMark> mergeByFault(std::vector<FaultMark> marks);

} // namespace tenon::lsp

#endif // TENON_LIB_SERVICES_LSP_FAULTMARKS_H
