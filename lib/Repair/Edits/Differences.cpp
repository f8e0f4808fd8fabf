//===- Differences.cpp - The diff of two lists of strings -----------------===//

#include "tenon/Repair/Edits/Differences.h"

#include "llvm/ADT/DenseSet.h"

#include <dtl/dtl.hpp>

using namespace llvm;

namespace tenon {

/// Returns the items that also occur in `others`, and appends their indices to `positions`. The diff algorithm can skip
/// the rest, which never match.
static std::vector<StringRef> itemsAlsoIn(ArrayRef<StringRef> items, ArrayRef<StringRef> others,
                                          std::vector<size_t> &positions) {
  DenseSet<StringRef> known(others.begin(), others.end());
  std::vector<StringRef> common;
  for (auto [position, item] : enumerate(items))
    if (known.contains(item)) {
      common.push_back(item);
      positions.push_back(position);
    }
  return common;
}

std::vector<DiffHunk> diffHunksOf(ArrayRef<StringRef> before, ArrayRef<StringRef> after) {
  std::vector<size_t> oldPositions, newPositions;
  dtl::Diff<StringRef> diff(itemsAlsoIn(before, after, oldPositions), itemsAlsoIn(after, before, newPositions));
  diff.compose();
  std::vector<DiffHunk> differences;
  size_t oldNext = 0, newNext = 0;
  auto keep = [&](size_t oldPosition, size_t newPosition) {
    if (oldPosition > oldNext || newPosition > newNext)
      differences.push_back({oldNext, oldPosition - oldNext, newNext, newPosition - newNext});
    oldNext = oldPosition + 1;
    newNext = newPosition + 1;
  };
  size_t oldItem = 0, newItem = 0;
  for (const auto &[item, step] : diff.getSes().getSequence()) {
    if (step.type == dtl::SES_COMMON)
      keep(oldPositions[oldItem], newPositions[newItem]);
    oldItem += step.type != dtl::SES_ADD;
    newItem += step.type != dtl::SES_DELETE;
  }
  keep(before.size(), after.size());
  return differences;
}

} // namespace tenon
