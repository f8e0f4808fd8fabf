//===- ViewSearch.h - The fixpoint of views -------------------------------===//

#ifndef TENON_LIB_ENGINES_PARAMETERIZED_VIEWSEARCH_H
#define TENON_LIB_ENGINES_PARAMETERIZED_VIEWSEARCH_H

#include "ViewProof.h"

namespace tenon {

struct ViewOutcome {
  bool isClosed = false;                   ///< True if the fixpoint was reached, so that the proof has its views.
  const FamilyRule *failingRule = nullptr; ///< A failure rule that the views do not exclude.
  FieldId unboundedCounter = NoField;      ///< A counter with a share that seems unbounded.
  FieldId unboundedField = NoField; ///< A field that may leave its bounds, which counts as an alarm; see ViewSteps.h.
  uint64_t views = 0, steps = 0;
  /// The rules and comparisons in which precision was lost; see ViewSteps.h.
  std::vector<const FamilyRule *> approximatedRules = {};
  std::vector<Term> undecidedComparisons = {};
};

/// Computes the views of an otherwise complete proof. Stops at the first alarm or unbounded share, or when the budget
/// runs out.
ViewOutcome searchViews(ViewProof &proof, const Budget &budget);

} // namespace tenon

#endif // TENON_LIB_ENGINES_PARAMETERIZED_VIEWSEARCH_H
