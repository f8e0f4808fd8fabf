//===- StepMarks.h - User-visible annotations of steps --------------------===//

#ifndef TENON_LIB_CHECK_RUNS_STEPMARKS_H
#define TENON_LIB_CHECK_RUNS_STEPMARKS_H

#include "tenon/Check/Runs/Run.h"
#include "tenon/Front/Sema/Model.h"

namespace tenon {

// locate() calls these functions for a run with programs, while the source text is still in memory.

/// Gives steps the text of the source where their labels differ from it: `jobs?j` for `jobs.out!1`, and
/// `Guest[0].arrive` for `Guest.0.arrive`.
void useSourceSpelling(Run &run);

/// Adds `(lost)` or `(duplicated)` to the steps in which a shared channel loses or duplicates a message. The buffer of
/// any other channel has its own transitions for this. If the system has such channels, all paths through each send are
/// tried.
void markFaultsOfChannels(Run &run);

/// Sets Run::Step::bookkeeping, in time linear in the run and the source. A run with loops is replayed for this.
void markBookkeeping(Run &run, const Model &model);

} // namespace tenon

#endif // TENON_LIB_CHECK_RUNS_STEPMARKS_H
