//===- ViewInvariant.h - What a proof claims, for its certificates --------===//

#ifndef TENON_LIB_ENGINES_PARAMETERIZED_VIEWINVARIANT_H
#define TENON_LIB_ENGINES_PARAMETERIZED_VIEWINVARIANT_H

#include "CodeDiagram.h"

namespace tenon {

/// The families of some members, in ascending order.
using FamilyTuple = llvm::SmallVector<FamilyId, 2>;

/// A difference, with the places among the members of a view for which its two operands are read.
struct PlacedDifference : FieldDifference {
  unsigned leftPlace = 0, rightPlace = 0;

  ViewCode codeOf(const Rational &value) const;
};

/// The views whose members have one tuple of families. A row has a code for each of the differences.
struct ViewTable {
  std::vector<PlacedDifference> differences;
  CodeDiagram rows;
};

/// Beside each of these rows of shared codes, the share of every member is within the bounds.
struct ShareRange {
  std::optional<int64_t> low, high;
  CodeDiagram sharedRows;
};

struct ViewInvariant {
  /// The proof must outlive it.
  explicit ViewInvariant(const ViewProof &proof);

  /// Whether each view is still one if a member is left out.
  bool hasAllParts() const;

  const ViewProof &proof;
  std::map<FamilyTuple, ViewTable> tables; ///< It has each tuple of at most ViewProof::members families.
  /// By share. Its family has no member beside shared codes that none of the ranges has.
  std::map<FieldId, std::vector<ShareRange>> shareRanges;
};

/// Visits each ascending choice of `size` numbers below `count`.
void forEachChoiceOf(unsigned size, unsigned count, llvm::function_ref<void(llvm::ArrayRef<unsigned>)> visit);

} // namespace tenon

#endif // TENON_LIB_ENGINES_PARAMETERIZED_VIEWINVARIANT_H
