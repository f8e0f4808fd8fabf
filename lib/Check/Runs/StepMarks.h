//===- StepMarks.h - User-visible annotations of steps --------------------===//

#ifndef TENON_LIB_CHECK_RUNS_STEPMARKS_H
#define TENON_LIB_CHECK_RUNS_STEPMARKS_H

#include "tenon/Check/Runs/Run.h"
#include "tenon/Front/Sema/Model.h"

namespace tenon {

// addSourceInfo() calls these functions for a run with programs, while the source text is still in memory.

/// Gives steps the text of the source where their labels differ from it: `jobs?j` for `jobs.out!1`, and
/// `Guest[0].arrive` for `Guest.0.arrive`.
void useSourceSpelling(Run &run);

/// Adds `(lost)` or `(duplicated)` to the steps in which a shared channel loses or duplicates a message. Unshared
/// channels need no marks, since their buffers have separate transitions for that. To detect a loss, this replays each
/// alternative transition of a sending statement.
void markFaultsOfChannels(Run &run);

/// Marks the routine steps that a short trace hides (Run::Step::bookkeeping), in time linear in the run and the source.
/// A run with loops is replayed for this.
void markBookkeepingSteps(Run &run, const Model &model);

} // namespace tenon

#endif // TENON_LIB_CHECK_RUNS_STEPMARKS_H
