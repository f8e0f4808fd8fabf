//===- Assumptions.h - Bounds and fairness in a grade ---------------------===//
//
// A bound and a mark of fairness say which runs count, and `idle` says which waiting is a fault. That is a part of the
// question, so the exercise decides it.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_SERVICES_GRADE_ASSUMPTIONS_H
#define TENON_LIB_SERVICES_GRADE_ASSUMPTIONS_H

#include "Exercise.h"

namespace tenon {

/// The `bound` and `initially` definitions that apply to a system.
std::vector<const ast::Definition *> restrictionsOf(llvm::StringRef system, const Model &model);
/// Those of the exercise that apply to no graded system.
std::vector<const ast::Definition *> restrictionsOfOthers(const LoadedModel &exercise,
                                                          llvm::ArrayRef<GradedSystem> graded);
/// The bounds of the exercise that apply to a graded system.
std::vector<const ast::Definition *> boundsOfReference(const Exercise &exercise);

/// A piece of a file, and the text in its place, which is not longer.
struct Overwrite {
  llvm::StringRef place, text = {};
};
/// What takes the place of each `weak` and `strong` of a submission that assumes more than the reference does anywhere.
std::vector<Overwrite> withoutExcessFairness(const LoadedModel &submission, const Exercise &exercise);
/// What removes the marks with which a submission would excuse a thread that waits for ever, where the reference has no
/// such excuse: `idle`, `or crash`, `or restart` and `// tenon: allow open-channel`.
std::vector<Overwrite> withoutExcuses(const LoadedModel &submission, const Exercise &exercise);
/// What removes the bounds of a submission.
std::vector<Overwrite> withoutBounds(const LoadedModel &submission);
/// Whether a system has an `unfair` statement.
bool isUnfair(llvm::StringRef system, const Model &model);

} // namespace tenon

#endif // TENON_LIB_SERVICES_GRADE_ASSUMPTIONS_H
