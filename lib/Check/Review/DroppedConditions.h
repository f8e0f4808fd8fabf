//===- DroppedConditions.h - Conditions that silently do not apply --------===//

#ifndef TENON_LIB_CHECK_REVIEW_DROPPEDCONDITIONS_H
#define TENON_LIB_CHECK_REVIEW_DROPPEDCONDITIONS_H

#include "tenon/Check/Goals/Question.h"
#include "tenon/Lower/Lower.h"

namespace tenon {

/// Reports an error for each requirement, `bound` or `initially` that does not apply to a question's system, although
/// the system has all components and prefixes that it names. Returns whether there is one. A condition applies only to
/// systems that have its variables, so `Worker.x` does not apply if there are two threads `Worker`. Requirements count
/// only if a question asks for all of them.
bool refuseDroppedConditions(llvm::ArrayRef<Question> questions, Lowering &lowering);

} // namespace tenon

#endif // TENON_LIB_CHECK_REVIEW_DROPPEDCONDITIONS_H
