//===- tenon/Repair/Edits/LockBalance.h - Locks that are used in pairs ----===//
//
// Most edits of a thread with locks only put a `lock()` where the lock is held, or leave it held on some way out. The
// syntax shows that, at a small part of the cost of compiling the edit and searching its states.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_REPAIR_EDITS_LOCKBALANCE_H
#define TENON_REPAIR_EDITS_LOCKBALANCE_H

#include "tenon/Repair/Edits/ModelEdits.h"

namespace tenon {

/// Knows which locks each editable definition releases exactly as often as it takes them, on every way through its
/// code. A lock is a mutex, a provider or primitive with such operations, or a pair of functions of which one waits
/// and the other resets the same shared variable. A semaphore is none.
class LockBalance {
public:
  LockBalance() = default;
  /// The time is linear in the code for each lock.
  explicit LockBalance(const EditWords &words);

  /// Whether a new version of a definition no longer has that balance, or holds a lock more often at once than before.
  bool isUpsetBy(const ast::Definition &edited) const;

  /// The calls of one lock, without white space.
  struct Lock {
    std::string take, release;
  };

private:
  /// For each definition, this has its locks that are in balance, and how often it holds each at once.
  llvm::StringMap<std::vector<std::pair<Lock, int>>> balanced;
};

} // namespace tenon

#endif // TENON_REPAIR_EDITS_LOCKBALANCE_H
