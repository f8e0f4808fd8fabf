//===- tenon/Check/Runs/WordRuns.h - A run that does a word ---------------===//

#ifndef TENON_CHECK_RUNS_WORDRUNS_H
#define TENON_CHECK_RUNS_WORDRUNS_H

#include "tenon/Check/Runs/Run.h"

namespace tenon {

/// A shortest run of the system with these visible labels, whose last step goes to ERROR if and only if `fails` is set.
/// It searches the pairs of a state and a position in the word breadth first. There is no result if that takes more
/// than a few seconds' worth of work, or if the budget ends.
std::optional<Run> runDoing(llvm::ArrayRef<std::string> word, bool fails, llvm::StringRef system, Lowering &lowering);

/// The labels of the visible steps in the trace of a run of a network or of programs, with the values of messages. It
/// takes as long as listing the steps of each state on the way.
std::vector<LabelId> visibleLabelsOf(const Run &run);

} // namespace tenon

#endif // TENON_CHECK_RUNS_WORDRUNS_H
