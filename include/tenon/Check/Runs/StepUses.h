//===- tenon/Check/Runs/StepUses.h - The variables that steps read and write -===//

#ifndef TENON_CHECK_RUNS_STEPUSES_H
#define TENON_CHECK_RUNS_STEPUSES_H

#include "tenon/Check/Runs/Run.h"

namespace tenon {

/// Returns the participant that a step is attributed to, or an empty string. A step is never attributed to a buffer or
/// a library component.
std::string threadOf(const Run::Step &step);

/// Returns what each step of the trace reads and writes, for a model with data or a C program with threads. The result
/// is empty for other runs. A model's run is replayed, and a source variable is identified by its first program
/// variable.
std::vector<std::vector<Run::MemoryAccess>> accessesOfSteps(const Run &run);

/// Returns the variables in the guards on which the threads wait at the end of a run of programs.
std::vector<VariableId> awaitedVariables(const Run &run);
/// Describes the scalar values that keep the guard of a waiting thread false, as in `done[2] = false`. The result may
/// be empty.
std::string describeBlockingValues(const Run &run, const Run::ComponentStatus &leaf);

/// A short trace hides the steps that update loop counters. This keeps such a step visible if its value is read after
/// the loop. `uses` has the accesses of each step of the trace, and `needed` lists the variables that are read after
/// the last step. Takes linear time.
void keepFinalCountersShown(llvm::MutableArrayRef<Run::Step> trace, llvm::ArrayRef<std::vector<Run::MemoryAccess>> uses,
                            llvm::ArrayRef<uint32_t> needed);

} // namespace tenon

#endif // TENON_CHECK_RUNS_STEPUSES_H
