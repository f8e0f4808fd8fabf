//===- tenon/Repair/Edits/Synchronization.h - Edits that add synchronization -===//
//
// These edits rule out some interleavings of threads, and do not change what each thread computes (Vechev, Yahav and
// Yorsh, "Abstraction-Guided Synthesis of Synchronization", 2010; Cerny and others, "From Non-preemptive to Preemptive
// Scheduling Using Synchronization Synthesis", 2015).
//
//===----------------------------------------------------------------------===//

#ifndef TENON_REPAIR_EDITS_SYNCHRONIZATION_H
#define TENON_REPAIR_EDITS_SYNCHRONIZATION_H

#include "tenon/Repair/Edits/ModelEdits.h"

namespace tenon {

/// Adds the edits that lock one or two regions, move a statement past independent ones, repeat a test after a wait,
/// change a wakeup, or insert a missing lock call or wakeup. Most have RepairKind::Synchronization as their
/// ModelEdit::claimedKind. Each replaces any existing edit that gives the same text. Their number is at most quadratic
/// in the statements of each block.
void addSynchronizationEdits(std::vector<ModelEdit> &edits, const EditContext &editContext);

/// The names of the operations with which the threads of a system synchronize.
struct LockOperations {
  llvm::StringSet<> acquires, releases; ///< The operations that acquire a lock, and those that release one.
  llvm::StringSet<> waits;              ///< The operations that wait for something other than a lock.
  llvm::StringSet<> allOperations;      ///< All operations that acquire or release a lock, wait or wake.
};
LockOperations lockOperationsOf(const EditContext &editContext);

} // namespace tenon

#endif // TENON_REPAIR_EDITS_SYNCHRONIZATION_H
