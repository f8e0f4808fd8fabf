//===- tenon/Check/Runs/Regrouping.h - Reordering runs to reduce context switches -===//

#ifndef TENON_CHECK_RUNS_REGROUPING_H
#define TENON_CHECK_RUNS_REGROUPING_H

#include "tenon/Check/Runs/Run.h"

namespace tenon {

/// Returns the run with its trace in an order that changes threads less often, or else as it is. Only independent steps
/// change places (Mazurkiewicz, "Trace theory", 1986), so each step reads and writes what it did before, and the trace
/// ends in the same state. Labelled steps keep their order if the run does not end in a fault of the code. The order is
/// greedy, since the best is NP-hard to find (Jalbert and Sen, "A trace simplification technique for effective
/// debugging of concurrent programs", 2010).
///
/// The states in between differ, so this is wrong for a run that violates a temporal formula. The result is only for
/// showing, and has no network. The time is quadratic in the number of steps, and runs of over 1,000 stay as they are.
Run regrouped(Run run);

} // namespace tenon

#endif // TENON_CHECK_RUNS_REGROUPING_H
