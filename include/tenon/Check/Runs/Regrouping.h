//===- tenon/Check/Runs/Regrouping.h - Reordering runs to reduce context switches -===//

#ifndef TENON_CHECK_RUNS_REGROUPING_H
#define TENON_CHECK_RUNS_REGROUPING_H

#include "tenon/Check/Runs/Run.h"

namespace tenon {

/// Returns the run with its trace reordered to have fewer context switches, or unchanged if no better order is found.
/// Only independent steps are swapped (Mazurkiewicz, "Trace theory", 1986), so each step reads and writes what it did
/// before, and the trace ends in the same state. Labelled steps keep their order unless the run ends in a fault of the
/// code. The method is greedy, since the best order is NP-hard to find (Jalbert and Sen, "A trace simplification
/// technique for effective debugging of concurrent programs", 2010).
///
/// The intermediate states change, so do not use this on a run that violates a temporal formula. The result is only for
/// display, and has no network. The time is quadratic in the number of steps, and runs of over
/// tuning::MaxStepsToReorder steps are not reordered.
Run withFewerContextSwitches(Run run);

} // namespace tenon

#endif // TENON_CHECK_RUNS_REGROUPING_H
