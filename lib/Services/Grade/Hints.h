//===- Hints.h - Edits after which a submission passes --------------------===//

#ifndef TENON_LIB_SERVICES_GRADE_HINTS_H
#define TENON_LIB_SERVICES_GRADE_HINTS_H

#include "Exercise.h"

namespace tenon {

struct HintedText {
  std::string text;
  std::vector<GradeHint> hints;
  bool isSmallEdit = false; ///< True if only one word or one step has changed.
  bool needsReview = false; ///< True if the text passes, but does not behave like the reference.
};

/// Searches for up to two edits that make a submission pass, with the reference as the judge. The limit counts work,
/// not time. Each edited version is composed in full, and the reference's `visible` LTS must be set.
std::optional<HintedText> findHints(Exercise &exercise, const GradedSystem &system, LoadedModel &submission,
                                    llvm::StringRef file);

} // namespace tenon

#endif // TENON_LIB_SERVICES_GRADE_HINTS_H
