//===- FairQueues.h - Eager steps at queues under weak fairness -----------===//
//
// In a state with an eager step, a graph counts every thread as able to move. So its fair cycles are fair in the
// system. Conversely, a fair run of the system takes each eager step sooner or later, because its thread stays able to.
// The graph has the run that takes them at once, and all other steps in their old order. That run is fair if each
// thread that moves only finitely often is still blocked again and again.
//
// Let such a thread be the only user of one end of a queue. After its last move, the queue only fills or only empties,
// so from some point on it is the same in both runs, and blocks the thread in both or in neither. This fails if the end
// is contested: a reader that makes room at once hides the states in which one writer has filled the queue, and another
// is blocked. So only steps at queues with one user at each end may be eager.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_LOWER_FAIRQUEUES_H
#define TENON_LIB_LOWER_FAIRQUEUES_H

#include "tenon/Core/CompiledSteps/StepPlan.h"

namespace tenon {

/// Whether some buffer has exactly one user at each end.
bool hasExclusiveQueue(const ProgramSystem &system);

/// Lets no component be eager at a location where it would use any other buffer.
void keepOrderAtContestedQueues(const ProgramSystem &system, StepPlan &plan);

} // namespace tenon

#endif // TENON_LIB_LOWER_FAIRQUEUES_H
