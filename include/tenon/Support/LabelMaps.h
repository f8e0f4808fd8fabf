//===- tenon/Support/LabelMaps.h - Renaming and matching by prefix --------===//

#ifndef TENON_SUPPORT_LABELMAPS_H
#define TENON_SUPPORT_LABELMAPS_H

#include "tenon/Support/LabelTable.h"

#include "llvm/ADT/DenseSet.h"
#include "llvm/ADT/SmallVector.h"

#include <memory>

namespace tenon {

/// A relabelling: pairs (old, new). It is applied as one simultaneous substitution: a label maps to the new labels of
/// its exact match, else of its longest mapped proper dot-prefix (with the rest appended), else to itself. One old with
/// several new labels duplicates transitions; several old with one new merge.
class Relabelling {
public:
  Relabelling() = default;
  Relabelling(std::shared_ptr<LabelTable> table, const std::vector<std::pair<LabelId, LabelId>> &oldToNew);
  bool empty() const { return map.empty(); }
  /// Computes the new labels for `label`, which are just {label} if nothing matches.
  void apply(LabelId label, llvm::SmallVectorImpl<LabelId> &images) const;

private:
  std::shared_ptr<LabelTable> table;
  llvm::DenseMap<LabelId, llvm::SmallVector<LabelId, 1>> map;
};

/// A set of label prefixes, as hiding, exposing and priority use them: a member matches itself and everything it is a
/// dot-prefix of.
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
