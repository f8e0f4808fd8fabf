//===- ViewInvariant.h - A proof's invariant, for certificates ------------===//

#ifndef TENON_LIB_ENGINES_PARAMETERIZED_VIEWINVARIANT_H
#define TENON_LIB_ENGINES_PARAMETERIZED_VIEWINVARIANT_H

#include "ViewDiagram.h"

namespace tenon {

/// The family of each thread of a view, in ascending order.
using FamilyTuple = llvm::SmallVector<FamilyId, 2>;

/// A difference of two fields in a view, with the index of the view's thread at which each field is read.
struct DifferenceInView : FieldDifference {
  unsigned leftThread = 0, rightThread = 0;

  ClampedValue clampToWindow(const Rational &value) const;
};

/// All views whose threads belong to one FamilyTuple. Each view is a row with one value for each of `differences`.
struct ViewTable {
  std::vector<DifferenceInView> differences;
  ViewDiagram rows;
};

/// Bounds on each thread's share of a counter. They hold in the states whose shared values match one of `sharedRows`.
struct ShareRange {
  std::optional<int64_t> low, high;
  ViewDiagram sharedRows;
};

struct ViewInvariant {
  /// The proof must outlive this object.
  explicit ViewInvariant(const ViewProof &proof);

  /// Returns true if removing a thread from any view gives another view of the proof.
  bool isDownwardClosed() const;

  const ViewProof &proof;
  std::map<FamilyTuple, ViewTable> viewsByFamilies; ///< The views, grouped by the families of their threads. Each tuple
                                                    ///< of at most ViewProof::threadsPerView families has an entry.
  /// The bounds for each field that holds the threads' shares of a counter. If a state matches none of a field's
  /// ranges, the field's family has no threads in that state.
  std::map<FieldId, std::vector<ShareRange>> shareRanges;
};

/// Calls `visit` for each ascending sequence of `size` numbers below `count`.
void forEachCombination(unsigned size, unsigned count, llvm::function_ref<void(llvm::ArrayRef<unsigned>)> visit);

} // namespace tenon

#endif // TENON_LIB_ENGINES_PARAMETERIZED_VIEWINVARIANT_H
