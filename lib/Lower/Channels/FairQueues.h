//===- FairQueues.h - Eager steps at queues under weak fairness -----------===//
//
// An *eager* step is one that the reduction takes at once, without interleaving. In a state with an eager step, the
// graph counts every thread as enabled, so its fair cycles are fair in the system. Conversely, a fair run of the system
// eventually takes each eager step, because its thread stays enabled. The graph has the run that takes these steps at
// once, and all others in their original order. That run is fair if each thread that moves only finitely often is still
// blocked infinitely often.
//
// Let such a thread be the only user of one end of a queue. After its last move, the queue only fills or only empties,
// so from some point on it is the same in both runs, and blocks the thread in both or in neither. This fails if the end
// is contested: a reader that makes room at once hides the states in which one writer has filled the queue, and another
// is blocked. So only steps at queues with one user at each end may be eager.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_LOWER_CHANNELS_FAIRQUEUES_H
#define TENON_LIB_LOWER_CHANNELS_FAIRQUEUES_H

#include "tenon/Core/CompiledSteps/StepPlan.h"

namespace tenon {

/// Returns true if some buffer has exactly one user at each end.
bool hasOneReaderOneWriterQueue(const ProgramSystem &system);

/// Disables eager steps (taken without interleaving) at each location where one of them would use a buffer that does
/// not have exactly one reader and one writer.
void disableEagerAtSharedQueues(const ProgramSystem &system, StepPlan &plan);

} // namespace tenon

#endif // TENON_LIB_LOWER_CHANNELS_FAIRQUEUES_H
