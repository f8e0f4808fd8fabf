//===- ViewSearch.h - The fixpoint of views -------------------------------===//

#ifndef TENON_LIB_ENGINES_PARAMETERIZED_VIEWSEARCH_H
#define TENON_LIB_ENGINES_PARAMETERIZED_VIEWSEARCH_H

#include "ViewProof.h"

namespace tenon {

struct ViewOutcome {
  bool isClosed = false;             ///< The proof has its views.
  const FamilyRule *alarm = nullptr; ///< It fails, and the views do not exclude it.
  FieldId strayCounter = NoField;    ///< A share of this counter seems to have no bounds.
  FieldId unboundedField = NoField;  ///< It counts as an alarm; see ViewSteps.h.
  uint64_t views = 0, steps = 0;
  /// These tell where precision was lost; see ViewSteps.h.
  std::vector<const FamilyRule *> guessedRules = {};
  std::vector<Term> openComparisons = {};
};

/// Collects the views of a proof that has all else. It stops at the first alarm or stray counter, or when the budget
/// ends.
ViewOutcome searchViews(ViewProof &proof, const Budget &budget);

} // namespace tenon

#endif // TENON_LIB_ENGINES_PARAMETERIZED_VIEWSEARCH_H
