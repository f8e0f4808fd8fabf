//===- ViewSearch.h - The fixpoint of views -------------------------------===//

#ifndef TENON_LIB_ENGINES_PARAMETERIZED_VIEWSEARCH_H
#define TENON_LIB_ENGINES_PARAMETERIZED_VIEWSEARCH_H

#include "ViewProof.h"

namespace tenon {

struct ViewSearchResult {
  bool reachedFixpoint =
      false; ///< True if the search has reached a fixpoint without a failure, and has filled in ViewProof::views.
  const FamilyRule *failingRule = nullptr; ///< A failure rule whose guard may hold in some state that the views cover.
  FieldId unboundedCounter = NoField;      ///< A counter to which a single thread's contribution seems unbounded.
  FieldId outOfBoundsField =
      NoField; ///< A field that a step may take out of its declared bounds, which makes the proof fail.
  uint64_t viewCount = 0, stepCount = 0;
  /// For explaining a failed proof: the rules whose arithmetic was approximated, and the comparisons that the views did
  /// not decide.
  std::vector<const FamilyRule *> approximatedRules = {};
  std::vector<Term> undecidedComparisons = {};
};

/// Computes `proof.views`; the other members of `proof` must be set. Stops early if a failure cannot be ruled out, a
/// thread's share of a counter seems unbounded, or the budget runs out.
ViewSearchResult searchViews(ViewProof &proof, const Budget &budget);

} // namespace tenon

#endif // TENON_LIB_ENGINES_PARAMETERIZED_VIEWSEARCH_H
