//===- tenon/Check/Runs/StepUses.h - What the steps of a run use ----------===//

#ifndef TENON_CHECK_RUNS_STEPUSES_H
#define TENON_CHECK_RUNS_STEPUSES_H

#include "tenon/Check/Runs/Run.h"

namespace tenon {

/// The one of its movers that a step is shown for, or nothing if it has none. Buffers and the library only serve it.
std::string threadOf(const Run::Step &step);

/// What each step of the trace reads and changes, in a model with data or a C program with threads. It is empty for any
/// other run. The run of a model is replayed for this, and a variable of its source goes by its first column.
std::vector<std::vector<Run::Use>> usesOfSteps(const Run &run);

/// The variables in the conditions at which the threads wait at the end of a run that has programs.
std::vector<VariableId> awaitedVariables(const Run &run);
/// The plain values that keep the condition of a waiting leaf false, as in `done[2] = false`. It may be empty.
std::string awaitedValuesOf(const Run &run, const Run::Leaf &leaf);

/// Takes the role of bookkeeping from each step that leaves a loop's counter with a value which is read after the loop.
/// `uses` has an entry for each step of the trace, and `needed` the objects that are read behind the last. The time is
/// linear.
void unfoldFinalCounters(llvm::MutableArrayRef<Run::Step> trace, llvm::ArrayRef<std::vector<Run::Use>> uses,
                         llvm::ArrayRef<uint32_t> needed);

} // namespace tenon

#endif // TENON_CHECK_RUNS_STEPUSES_H
