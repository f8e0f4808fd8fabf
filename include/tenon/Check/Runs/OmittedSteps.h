//===- tenon/Check/Runs/OmittedSteps.h - The middle of a long run ---------===//
//
// A Run::Step with all its texts takes more than a kilobyte, and reports show only the ends of a long run. So with
// Run::Detail::EndsOnly, one *summary step* replaces the middle of a long trace or cycle. It keeps the omitted steps in
// a few bytes each. The functions here expand them into Run::Steps on demand, a chunk at a time, which needs the source
// text to be still in memory.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_CHECK_RUNS_OMITTEDSTEPS_H
#define TENON_CHECK_RUNS_OMITTEDSTEPS_H

#include "tenon/Check/Runs/Run.h"

namespace tenon {

struct StepLog;

struct Run::Omission {
  size_t stepCount = 0;
  ConcreteState stateAfter;           ///< The state of the programs after the omitted steps.
  std::shared_ptr<const StepLog> log; ///< It begins with the omitted steps. Null if they were discarded, as in C.
  /// Callbacks that annotate a chunk of omitted steps when it is expanded, as the other steps were annotated after
  /// recording. The chunk starts with an empty summary step that holds its first state. `first` is the number of
  /// omitted steps before the chunk.
  std::vector<std::function<void(Run &piece, size_t first)>> annotators = {};
};

/// Returns true if the middle of the run's trace or cycle is replaced by a summary step.
bool hasOmittedSteps(const Run &run);
/// Returns the number of steps, including the omitted ones.
size_t lengthOf(llvm::ArrayRef<Run::Step> steps);

/// Visits all steps in chunks, and expands omitted steps in chunks of bounded size as it reaches them. `first` is the
/// position of a chunk among all steps. Steps that were discarded are visited as their summary step.
void forEachStepChunk(llvm::ArrayRef<Run::Step> steps,
                      llvm::function_ref<void(llvm::ArrayRef<Run::Step> piece, size_t first)> visit);
/// Visits all steps one by one, including the omitted ones.
void forEachStep(llvm::ArrayRef<Run::Step> steps, llvm::function_ref<void(const Run::Step &)> visit);
/// Returns Run::Step::programMove for all steps, including the omitted ones, without building their texts.
InternedVector<ConcreteMove> movesOf(llvm::ArrayRef<Run::Step> steps);

/// Calls `mark` for each step with its position. For omitted steps, the call happens later, whenever they are expanded,
/// so `mark` must own its data. The step that summarizes omitted steps gets the position of the last of them.
void annotateSteps(llvm::MutableArrayRef<Run::Step> steps, const std::function<void(Run::Step &, size_t)> &mark);
/// Registers `mark` to be called on each chunk of the run's omitted steps, whenever that chunk is expanded.
void annotateOmittedChunks(Run &run, const std::function<void(Run &piece)> &mark);

} // namespace tenon

#endif // TENON_CHECK_RUNS_OMITTEDSTEPS_H
