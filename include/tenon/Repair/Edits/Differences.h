//===- tenon/Repair/Edits/Differences.h - The diff of two lists of strings -===//

#ifndef TENON_REPAIR_EDITS_DIFFERENCES_H
#define TENON_REPAIR_EDITS_DIFFERENCES_H

#include "llvm/ADT/ArrayRef.h"
#include "llvm/ADT/StringRef.h"

#include <vector>

namespace tenon {

/// One hunk of a diff: `removedCount` items at `oldPosition` are replaced by `addedCount` items at `newPosition`.
struct DiffHunk {
  size_t oldPosition = 0, removedCount = 0;
  size_t newPosition = 0, addedCount = 0;
};

/// Returns the hunks in order, with unchanged items between them. Takes O(items × moved items) time. If thousands of
/// items have moved, the diff may not be minimal.
std::vector<DiffHunk> diffHunksOf(llvm::ArrayRef<llvm::StringRef> before, llvm::ArrayRef<llvm::StringRef> after);

} // namespace tenon

#endif // TENON_REPAIR_EDITS_DIFFERENCES_H
