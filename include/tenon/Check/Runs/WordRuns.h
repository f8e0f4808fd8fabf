//===- tenon/Check/Runs/WordRuns.h - Finding a run with a given trace -----===//

#ifndef TENON_CHECK_RUNS_WORDRUNS_H
#define TENON_CHECK_RUNS_WORDRUNS_H

#include "tenon/Check/Runs/Run.h"

namespace tenon {

/// Returns a shortest run of the system whose visible labels are `word`, and whose last step goes to ERROR if and only
/// if `fails` is set. Searches the pairs of a state and a position in the word breadth first. Returns nullopt if that
/// takes more than a few seconds of work, or if the budget ends.
std::optional<Run> findRunWithTrace(llvm::ArrayRef<std::string> word, bool fails, llvm::StringRef system,
                                    Lowering &lowering);

/// Returns the labels of the visible steps in a run's trace, with the values of messages. The run must have a network
/// or programs. This costs as much as listing the steps of each state on the run.
std::vector<LabelId> visibleLabelsOf(const Run &run);

} // namespace tenon

#endif // TENON_CHECK_RUNS_WORDRUNS_H
