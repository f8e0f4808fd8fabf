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
struct GoalPlace {
  std::optional<GoalNumber> goal;
  llvm::SMRange range;
};

struct Mark {
  std::string uri;
  /// These sorted keys say which fault of which system it is about, whichever goal has found it. Without any, the mark
  /// is never merged.
  std::vector<std::string> fault;
  llvm::json::Object diagnostic;
  std::string report = {}; ///< The part of the message that another goal would give differently.
};
llvm::json::Value toJSON(const Mark &mark);
/// Reads what toJSON() has written.
Mark markFrom(const llvm::json::Value &value);

/// Returns a mark for each fault of an answer, with the other places and the goal as related information. It is at the
/// goal if no line is to blame. The goal of a model also gets a short one for a fault in another file. An answer that
/// is as wanted has none, unless it has the run to a target. `report` is the answer as text.
std::vector<Mark> marksOf(const Snapshot &snapshot, const Answer &result, const GoalPlace &goal,
                          const std::string &report);

/// Says which goal of its own file a mark is about, so that the quick fixes of that goal can name it.
void setGoal(Mark &mark, std::optional<GoalNumber> goal);
/// Whether a diagnostic that the editor has sent back is a mark with this goal.
bool isMarkOfGoal(const llvm::json::Value &diagnostic, std::optional<GoalNumber> goal);

/// Makes one mark of those that are about the same fault, with the reports, related places and goals of all.
std::vector<Mark> onePerFault(std::vector<Mark> marks);

} // namespace tenon::lsp

#endif // TENON_LIB_SERVICES_LSP_FAULTMARKS_H
