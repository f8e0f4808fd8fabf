//===- tenon/Support/LabelMaps.h - Renaming and matching by prefix --------===//

#ifndef TENON_SUPPORT_LABELMAPS_H
#define TENON_SUPPORT_LABELMAPS_H

#include "tenon/Support/LabelTable.h"

#include "llvm/ADT/DenseSet.h"
#include "llvm/ADT/SmallVector.h"

#include <memory>

namespace tenon {

/// A simultaneous substitution of labels, given as pairs (old, new). A label is replaced by the new labels of its
/// longest prefix that is an old label, with the rest appended: a -> b turns `a.1` into `b.1`. Other labels are
/// unchanged. Mapping one label to several duplicates transitions, and mapping several to one merges them.
class Relabelling {
public:
  Relabelling() = default;
  Relabelling(std::shared_ptr<LabelTable> table, const std::vector<std::pair<LabelId, LabelId>> &oldToNew);
  bool empty() const { return newLabelsOfPrefix.empty(); }
  /// Computes the new labels for `label`, which are just {label} if nothing matches.
  void apply(LabelId label, llvm::SmallVectorImpl<LabelId> &images) const;

private:
  std::shared_ptr<LabelTable> table;
  llvm::DenseMap<LabelId, llvm::SmallVector<LabelId, 1>> newLabelsOfPrefix;
};

/// A set of label prefixes, as used by hiding, exposing and priority. The member `a` matches `a` and `a.1`, but not
/// `ab`.
class LabelMatcher {
public:
  LabelMatcher() = default;
  LabelMatcher(std::shared_ptr<LabelTable> table, const std::vector<LabelId> &members);
  bool empty() const { return members.empty(); }
  bool matches(LabelId label) const;

private:
  std::shared_ptr<LabelTable> table;
  llvm::DenseSet<LabelId> members;
};

} // namespace tenon

#endif // TENON_SUPPORT_LABELMAPS_H
