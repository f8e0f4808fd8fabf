//===- AtomicUpdates.h - Changes of shared containers that nothing protects -===//

#ifndef TENON_LIB_CHECK_REVIEW_ATOMICUPDATES_H
#define TENON_LIB_CHECK_REVIEW_ATOMICUPDATES_H

#include "tenon/Lower/Lower.h"

namespace tenon {

/// `+=` and `-=` on a shared set or list are one step, so no update is lost as it would be in a program. For each such
/// container that several threads of the system change, this remarks on the first of these statements that stands
/// neither within one step nor under a lock. It goes through the code of each thread, and searches no states.
void remarkOnAtomicUpdates(llvm::StringRef system, Lowering &lowering);

} // namespace tenon

#endif // TENON_LIB_CHECK_REVIEW_ATOMICUPDATES_H
