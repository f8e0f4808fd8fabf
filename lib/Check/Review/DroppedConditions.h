//===- DroppedConditions.h - Conditions that silently do not apply --------===//

#ifndef TENON_LIB_CHECK_REVIEW_DROPPEDCONDITIONS_H
#define TENON_LIB_CHECK_REVIEW_DROPPEDCONDITIONS_H

#include "tenon/Check/Goals/Question.h"
#include "tenon/Lower/Lower.h"

namespace tenon {

/// Reports an error for each requirement, `bound` or `initially` that seems meant for a question's system, but would be
/// ignored because the system lacks its variables. For example, `Worker.x` does not exist if there are two threads
/// `Worker`. It seems meant if the system has all components and prefixes that it names. Requirements are reviewed only
/// if a question checks all of them. Returns whether there was an error.
bool refuseDroppedConditions(llvm::ArrayRef<Question> questions, Lowering &lowering);

} // namespace tenon

#endif // TENON_LIB_CHECK_REVIEW_DROPPEDCONDITIONS_H
