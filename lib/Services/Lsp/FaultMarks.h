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
  std::vector<std::string> fault; ///< As Alert::fault.
  llvm::json::Object diagnostic;
};
llvm::json::Value toJSON(const Mark &mark);
/// Reads what toJSON() has written.
Mark markFrom(const llvm::json::Value &value);

/// Returns a mark for each fault of an answer, with the other places and the goal as related information. It is at the
/// goal if no line is to blame. An answer that is as wanted has none, unless it has the run to a target. `report` is
/// the answer as text.
std::vector<Mark> marksOf(const Snapshot &snapshot, const Answer &result, const GoalPlace &goal,
                          const std::string &report);

/// Makes one mark of those that are about the same fault, with the related places of all.
std::vector<Mark> onePerFault(std::vector<Mark> marks);

} // namespace tenon::lsp

#endif // TENON_LIB_SERVICES_LSP_FAULTMARKS_H
