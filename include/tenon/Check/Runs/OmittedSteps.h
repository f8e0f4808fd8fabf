//===- tenon/Check/Runs/OmittedSteps.h - The middle of a long run ---------===//
//
// A described step takes more than a kilobyte, and reports show only the ends of a long run. So with Run::Detail::Ends,
// one summary step stands for the middle of a long trace or cycle. It keeps the omitted steps in a few bytes each. The
// functions here describe them on demand, a piece at a time, which needs the source text to be still in memory.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_CHECK_RUNS_OMITTEDSTEPS_H
#define TENON_CHECK_RUNS_OMITTEDSTEPS_H

#include "tenon/Check/Runs/Run.h"

namespace tenon {

struct StepLog;

struct Run::Omission {
  size_t count = 0;
  ConcreteState after;                ///< The state of the programs after the omitted steps.
  std::shared_ptr<const StepLog> log; ///< The log whose first `count` steps are the omitted ones.
  /// Callbacks that give a newly described piece the annotations that the other steps got after recording. The piece
  /// starts with an empty summary step that holds its first state. `first` is the number of omitted steps before the
  /// piece.
  std::vector<std::function<void(Run &piece, size_t first)>> marks = {};
};

/// Whether the trace or the cycle has a summary step.
bool hasOmissions(const Run &run);
/// Returns the number of steps, including the omitted ones.
size_t lengthOf(llvm::ArrayRef<Run::Step> steps);

/// Visits all steps in pieces of bounded size, and describes the omitted steps as it reaches them. `first` is the
/// position of the piece among all steps. Without a summary step there is one piece.
void forEachPiece(llvm::ArrayRef<Run::Step> steps,
                  llvm::function_ref<void(llvm::ArrayRef<Run::Step> piece, size_t first)> visit);
/// Visits all steps one by one, including the omitted ones.
void forEachStep(llvm::ArrayRef<Run::Step> steps, llvm::function_ref<void(const Run::Step &)> visit);
/// Returns Run::Step::inPrograms for all steps, without describing the omitted ones.
InternedVector<ConcreteMove> movesOf(llvm::ArrayRef<Run::Step> steps);

/// Calls `mark` for each step with its position. For the omitted steps that happens whenever they are described, so
/// `mark` must own its data. A summary step has the position of its last step.
void annotateSteps(llvm::MutableArrayRef<Run::Step> steps, const std::function<void(Run::Step &, size_t)> &mark);
/// Appends `mark` to Run::Omission::marks of each summary step.
void annotateOmittedPieces(Run &run, const std::function<void(Run &piece)> &mark);

} // namespace tenon

#endif // TENON_CHECK_RUNS_OMITTEDSTEPS_H
