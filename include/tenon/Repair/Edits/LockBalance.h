//===- tenon/Repair/Edits/LockBalance.h - A syntactic check that locks are released -===//
//
// Most edits of a thread with locks merely acquire a lock that is already held, or leave one held on some path. A
// syntactic check rejects them much faster than compiling the edited model and searching its states.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_REPAIR_EDITS_LOCKBALANCE_H
#define TENON_REPAIR_EDITS_LOCKBALANCE_H

#include "tenon/Repair/Edits/ModelEdits.h"

namespace tenon {

/// Records which locks each editable definition releases exactly as often as it acquires them, on every path. A lock is
/// a mutex, a component or library type with acquire and release operations, or a pair of functions of which one waits
/// for a shared variable and the other resets it. A semaphore does not count as a lock.
class LockBalance {
public:
  LockBalance() = default;
  /// Analyzes the editable definitions, in time linear in the code for each lock.
  explicit LockBalance(const EditContext &editContext);

  /// Returns true if the edited definition unbalances a lock, or holds a lock more times at once than before.
  bool isUnbalancedBy(const ast::Definition &edited) const;

  /// The calls that acquire and release one lock, without white space.
  struct Lock {
    std::string acquireCall, releaseCall;
  };

private:
  /// The balanced locks of each definition, each with its maximum nesting depth.
  llvm::StringMap<std::vector<std::pair<Lock, int>>> balancedLocks;
};

} // namespace tenon

#endif // TENON_REPAIR_EDITS_LOCKBALANCE_H
