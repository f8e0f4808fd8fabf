//===- MissingThreads.h - Fewer threads than it seems ---------------------===//

#ifndef TENON_LIB_CHECK_REVIEW_MISSINGTHREADS_H
#define TENON_LIB_CHECK_REVIEW_MISSINGTHREADS_H

#include "SystemActions.h"

namespace tenon {

/// Reports an error if copies of a component synchronize on an action because they have no prefixes of their own. Gives
/// only a remark if shared actions are the only way in which the copies can cooperate.
void reviewSynchronizedCopies(const SystemActions &actions, Lowering &lowering);

/// Reports an error for `w[2]:Worker`, which makes one thread with the index 2 and not two threads, if the model has no
/// other `w`. A system without components gets only a remark.
void reviewSingleIndexPrefixes(const SystemActions &actions, Lowering &lowering);

} // namespace tenon

#endif // TENON_LIB_CHECK_REVIEW_MISSINGTHREADS_H
