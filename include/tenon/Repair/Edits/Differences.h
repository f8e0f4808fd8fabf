//===- tenon/Repair/Edits/Differences.h - Where two lists of texts differ -===//

#ifndef TENON_REPAIR_EDITS_DIFFERENCES_H
#define TENON_REPAIR_EDITS_DIFFERENCES_H

#include "llvm/ADT/ArrayRef.h"
#include "llvm/ADT/StringRef.h"

#include <vector>

namespace tenon {

/// So many items from a position on are `removed`, and so many are `added` in their place.
struct ListDifference {
  size_t oldPosition = 0, removed = 0;
  size_t newPosition = 0, added = 0;
};

/// Returns the differences in their order, with kept items between them. The time is linear in the items, times the
/// number of those that have moved. If these are thousands, the result can have more differences than there need be.
std::vector<ListDifference> differencesOf(llvm::ArrayRef<llvm::StringRef> before,
                                          llvm::ArrayRef<llvm::StringRef> after);

} // namespace tenon

#endif // TENON_REPAIR_EDITS_DIFFERENCES_H
