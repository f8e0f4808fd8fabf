//===- DroppedConditions.h - Conditions that a system is checked without --===//

#ifndef TENON_LIB_CHECK_REVIEW_DROPPEDCONDITIONS_H
#define TENON_LIB_CHECK_REVIEW_DROPPEDCONDITIONS_H

#include "tenon/Check/Goals/Question.h"
#include "tenon/Lower/Lower.h"

namespace tenon {

/// A requirement, a `bound` and an `initially` apply to the systems that have their variables. This refuses each that
/// does not apply to the system of a question although that has all components and prefixes that it names, as when
/// there are two threads `Worker` for a `Worker.x`. Requirements count only where a question asks for all of them.
/// Returns whether there is such a condition.
bool refuseDroppedConditions(llvm::ArrayRef<Question> questions, Lowering &lowering);

} // namespace tenon

#endif // TENON_LIB_CHECK_REVIEW_DROPPEDCONDITIONS_H
