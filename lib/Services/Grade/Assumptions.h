//===- Assumptions.h - Bounds and fairness in a grade ---------------------===//
//
// Bounds and fairness annotations determine which runs count, and `idle` determines which waiting is a fault. These are
// part of the specification, so they come from the exercise and not from the submission.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_SERVICES_GRADE_ASSUMPTIONS_H
#define TENON_LIB_SERVICES_GRADE_ASSUMPTIONS_H

#include "Exercise.h"

namespace tenon {

/// Returns the `bound` and `initially` definitions that apply to a system.
std::vector<const ast::Definition *> restrictionsOf(llvm::StringRef system, const Model &model);
/// Returns the exercise's `bound` and `initially` definitions that apply to no graded system.
std::vector<const ast::Definition *> ungradedRestrictions(const LoadedModel &exercise,
                                                          llvm::ArrayRef<GradedSystem> graded);
/// Returns the bounds of the exercise that apply to a graded system.
std::vector<const ast::Definition *> boundsOfReference(const Exercise &exercise);

/// A piece of a file and its replacement text, which must not be longer.
struct TextOverwrite {
  llvm::StringRef replacedText, replacement = {};
};
/// Returns edits that weaken a submission's fairness annotations to the strongest kind that the reference solution
/// uses. For example, `strong` becomes `weak`, or is erased if the reference has no fairness annotations.
std::vector<TextOverwrite> editsRemovingExcessFairness(const LoadedModel &submission, const Exercise &exercise);
/// Returns edits that erase a submission's annotations that permit a thread to wait forever: `idle`, `or crash`, `or
/// restart` and `// tenon: allow open-channel`. Annotations that the reference solution also uses are kept.
std::vector<TextOverwrite> editsRemovingWaitAnnotations(const LoadedModel &submission, const Exercise &exercise);
/// Returns edits that remove the bounds of a submission.
std::vector<TextOverwrite> editsRemovingBounds(const LoadedModel &submission);
/// Returns true if a system has an `unfair` statement.
bool hasUnfairStatement(llvm::StringRef system, const Model &model);

} // namespace tenon

#endif // TENON_LIB_SERVICES_GRADE_ASSUMPTIONS_H
