//===- ThreadRegressions.h - What an edit makes worse in a single thread --===//

#ifndef TENON_LIB_REPAIR_SELECTION_THREADREGRESSIONS_H
#define TENON_LIB_REPAIR_SELECTION_THREADREGRESSIONS_H

#include "tenon/Engines/RelyGuarantee/ThreadSurvey.h"
#include "tenon/Repair/Selection/EditSearch.h"

namespace tenon {

/// Compares a thread's behavior under its assumptions `before` and `after` an edit of the text `faulty`. Sets the
/// revision's drawbacks, ranking penalties and `losesBehavior`.
void assessThreadRegressions(Revision &revision, llvm::StringRef thread, llvm::StringRef faulty,
                             const ThreadSurvey &before, const ThreadSurvey &after);

} // namespace tenon

#endif // TENON_LIB_REPAIR_SELECTION_THREADREGRESSIONS_H
