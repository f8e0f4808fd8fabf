//===- ComparedSteps.h - The steps whose arguments a comparison counts ----===//

#ifndef TENON_LIB_CHECK_GOALS_COMPAREDSTEPS_H
#define TENON_LIB_CHECK_GOALS_COMPAREDSTEPS_H

#include "tenon/Check/Goals/OpenVariables.h"

#include "llvm/ADT/DenseSet.h"

namespace tenon {

/// Describes how the labels of two compared systems (the left and right *side*) must change, so that the arguments of
/// their steps can be compared.
struct ComparedSteps {
  /// For each side, the visible steps whose arguments must be added to their labels (`pay` becomes `pay.1`), because
  /// the other side has values after the same name.
  llvm::DenseSet<LabelId> stepsToExtendLeft, stepsToExtendRight;
  /// For each side, the steps whose arguments must be removed from their labels (`pay.1` becomes `pay`), because the
  /// other side has the name only without values.
  llvm::DenseSet<LabelId> stepsToStripLeft = {}, stepsToStripRight = {};
  /// The labels that start with a step's name but continue with something other than its arguments, such as `pay.done`.
  llvm::DenseSet<LabelId> nonValueLabels = {};
  /// Why the comparison may overlook values, so that it can refute but not prove. Empty if no value can be missed.
  std::string whyInexact = {};

  bool empty() const {
    return stepsToExtendLeft.empty() && stepsToExtendRight.empty() && stepsToStripLeft.empty() &&
           stepsToStripRight.empty();
  }
  /// Returns the behavior with the arguments removed from the labels of these steps.
  Lts withoutArguments(Lts behavior, const llvm::DenseSet<LabelId> &steps) const;
  /// Adds to the alphabet each label in `occurring` that is one of `stepsToExtendRight` with arguments, such as
  /// `pay.1`, even if the behavior never uses that label.
  Lts withValuesInAlphabet(Lts behavior, const Alphabet &occurring) const;

private:
  /// Returns the step in `steps` such that `label` is that step with arguments, if any. For `pay.1`, that is `pay`.
  std::optional<LabelId> stepNameOfLabel(LabelId label, const llvm::DenseSet<LabelId> &steps,
                                         const LabelTable &labels) const;
};

/// Determines which step arguments a comparison of two systems takes into account. Sets `whyInexact` unless both
/// systems write values in labels the same way. Lowers the systems only if one has values, and visits no state. Fails
/// if a system cannot be lowered, if equal values could have different labels, or if just one has a name both with and
/// without values.
Lowered<ComparedSteps> comparedSteps(const ComparedSystem &left, const ComparedSystem &right, ComparisonKind kind);

} // namespace tenon

#endif // TENON_LIB_CHECK_GOALS_COMPAREDSTEPS_H
