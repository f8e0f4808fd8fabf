//===- Hints.h - Edits after which a submission passes --------------------===//

#ifndef TENON_LIB_SERVICES_GRADE_HINTS_H
#define TENON_LIB_SERVICES_GRADE_HINTS_H

#include "Exercise.h"

namespace tenon {

struct FixedSubmission {
  std::string text;
  std::vector<GradeHint> hints;
  bool isSmallEdit = false; ///< True if only one word or one step has changed.
  bool needsReview =
      false; ///< True if the edited text passes all goals, but behaves differently from the reference solution.
};

/// Searches for up to two edits that make a submission pass, by comparing edited versions with the reference solution.
/// The search is limited by work units, not time. Each edited version is composed in full. `system.reference.gradedLts`
/// must be set.
std::optional<FixedSubmission> findHints(Exercise &exercise, const GradedSystem &system, LoadedModel &submission,
                                         llvm::StringRef file);

} // namespace tenon

#endif // TENON_LIB_SERVICES_GRADE_HINTS_H
