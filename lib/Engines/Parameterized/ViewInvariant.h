//===- ViewInvariant.h - A proof's invariant, for certificates ------------===//

#ifndef TENON_LIB_ENGINES_PARAMETERIZED_VIEWINVARIANT_H
#define TENON_LIB_ENGINES_PARAMETERIZED_VIEWINVARIANT_H

#include "CodeDiagram.h"

namespace tenon {

/// The families of some members, in ascending order.
using FamilyTuple = llvm::SmallVector<FamilyId, 2>;

/// A difference, with the indices of the view's members at which its two operands are read.
struct PlacedDifference : FieldDifference {
  unsigned leftPlace = 0, rightPlace = 0;

  ViewCode codeOf(const Rational &value) const;
};

/// The views whose members have one tuple of families. A row has a code for each of the differences.
struct ViewTable {
  std::vector<PlacedDifference> differences;
  CodeDiagram rows;
};

/// Bounds on the share of every member, valid in states whose shared codes are in `sharedRows`.
struct ShareRange {
  std::optional<int64_t> low, high;
  CodeDiagram sharedRows;
};

struct ViewInvariant {
  /// The proof must outlive this object.
  explicit ViewInvariant(const ViewProof &proof);

  /// Returns true if the views are closed under removing a member.
  bool isDownwardClosed() const;

  const ViewProof &proof;
  std::map<FamilyTuple, ViewTable> tables; ///< A table for each tuple of at most ViewProof::members families.
  /// The ranges of each share field. If no range has a state's shared codes, the field's family has no member there.
  std::map<FieldId, std::vector<ShareRange>> shareRanges;
};

/// Calls `visit` for each ascending sequence of `size` numbers below `count`.
void forEachCombination(unsigned size, unsigned count, llvm::function_ref<void(llvm::ArrayRef<unsigned>)> visit);

} // namespace tenon

#endif // TENON_LIB_ENGINES_PARAMETERIZED_VIEWINVARIANT_H
