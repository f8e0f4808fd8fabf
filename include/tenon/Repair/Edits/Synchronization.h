//===- tenon/Repair/Edits/Synchronization.h - Who waits for whom ----------===//
//
// These edits rule out interruptions and orders of threads, and leave what each thread computes as it is (Vechev, Yahav
// and Yorsh, "Abstraction-Guided Synthesis of Synchronization", 2010; Cerny and others, "From Non-preemptive to
// Preemptive Scheduling Using Synchronization Synthesis", 2015).
//
//===----------------------------------------------------------------------===//

#ifndef TENON_REPAIR_EDITS_SYNCHRONIZATION_H
#define TENON_REPAIR_EDITS_SYNCHRONIZATION_H

#include "tenon/Repair/Edits/ModelEdits.h"

namespace tenon {

/// Adds the edits that put a lock around one or two regions, move a statement past others that it does not depend
/// on, test again after a wait, wake others, or add a missing call of a lock or a wakeup. Most claim to be a
/// synchronization, and each replaces an edit that gives the same text. Their number is at most quadratic in the
/// statements of each block.
void addSynchronizations(std::vector<ModelEdit> &edits, const EditWords &words);

/// The names of the operations with which the threads of a system wait for each other.
struct LockWords {
  llvm::StringSet<> takes, releases; ///< These take or release a lock.
  llvm::StringSet<> waits;           ///< These wait for something else.
  llvm::StringSet<> all;             ///< These take or release a lock, wait or wake.
};
LockWords lockWordsOf(const EditWords &words);

} // namespace tenon

#endif // TENON_REPAIR_EDITS_SYNCHRONIZATION_H
