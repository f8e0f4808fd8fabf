//===- MissingThreads.h - Fewer threads than it seems ---------------------===//

#ifndef TENON_LIB_CHECK_REVIEW_MISSINGTHREADS_H
#define TENON_LIB_CHECK_REVIEW_MISSINGTHREADS_H

#include "SystemActions.h"

namespace tenon {

/// Remarks on copies of a component that do an action as one step, because they have no prefixes of their own.
void remarkOnJointActions(const SystemActions &actions, Lowering &lowering);

/// Remarks on `w[2]:Worker`, if the model has no other `w`.
void remarkOnSingleCopies(const SystemActions &actions, Lowering &lowering);

} // namespace tenon

#endif // TENON_LIB_CHECK_REVIEW_MISSINGTHREADS_H
