//===- DroppedConditions.h - Conditions that a system is checked without --===//

#ifndef TENON_LIB_CHECK_REVIEW_DROPPEDCONDITIONS_H
#define TENON_LIB_CHECK_REVIEW_DROPPEDCONDITIONS_H

#include "tenon/Check/Goals/Question.h"
#include "tenon/Lower/Lower.h"

namespace tenon {

/// An invariant, a `bound` and an `initially` apply to the systems that have their variables. This remarks on each that
/// does not apply to the question although the system has all components that it names, as when there are two threads
/// `Worker` for a `Worker.x`. Invariants count only where the question asks for all of them.
void remarkOnDroppedConditions(const Question &question, Lowering &lowering);

} // namespace tenon

#endif // TENON_LIB_CHECK_REVIEW_DROPPEDCONDITIONS_H
