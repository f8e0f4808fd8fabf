//===- Hints.h - Edits after which a submission passes --------------------===//

#ifndef TENON_LIB_SERVICES_GRADE_HINTS_H
#define TENON_LIB_SERVICES_GRADE_HINTS_H

#include "Exercise.h"

namespace tenon {

struct HintedText {
  std::string text;
  std::vector<GradeHint> hints;
  bool isSmall = false;     ///< True if only one word or one step has changed.
  bool needsReview = false; ///< True if the text passes, but does not behave like the reference.
};

/// Runs the repair search for up to two edits, with the reference as its judge. Its limit counts work, not time. It
/// composes each version, and needs the `visible` LTS of the reference.
std::optional<HintedText> findHints(Exercise &exercise, const GradedSystem &system, LoadedModel &submission,
                                    llvm::StringRef file);

} // namespace tenon

#endif // TENON_LIB_SERVICES_GRADE_HINTS_H
