//===- ComparedSteps.h - The steps whose arguments a comparison counts ----===//

#ifndef TENON_LIB_CHECK_GOALS_COMPAREDSTEPS_H
#define TENON_LIB_CHECK_GOALS_COMPAREDSTEPS_H

#include "tenon/Check/Goals/OpenVariables.h"

#include "llvm/ADT/DenseSet.h"

namespace tenon {

/// Describes how the labels of two compared systems (the *sides*) must change before their values can be compared.
struct ComparedSteps {
  /// For each side, the visible step names whose labels lack their arguments, although the other side has values for
  /// the same name.
  llvm::DenseSet<LabelId> left, right;
  /// The reverse: these steps have their arguments in their labels, and the other side has only the bare name.
  llvm::DenseSet<LabelId> stepsToStripLeft = {}, stepsToStripRight = {};
  /// The labels that start with a step's name but continue with something other than its arguments, such as `pay.done`.
  llvm::DenseSet<LabelId> nonValueLabels = {};
  /// Why the comparison may overlook values, so that it can refute but not prove. Empty if no value can be missed.
  std::string whyInexact = {};

  bool empty() const { return left.empty() && right.empty() && stepsToStripLeft.empty() && stepsToStripRight.empty(); }
  /// Returns the behavior with the arguments removed from the labels of these steps.
  Lts withoutArguments(Lts behavior, const llvm::DenseSet<LabelId> &steps) const;
  /// Adds all `occurring` values of the right side's steps to its alphabet, including those that it never uses.
  Lts withValuesInAlphabet(Lts behavior, const Alphabet &occurring) const;

private:
  /// Returns the step among `steps` of which the label is a value, if any.
  std::optional<LabelId> stepOf(LabelId label, const llvm::DenseSet<LabelId> &steps, const LabelTable &labels) const;
};

/// Determines which step arguments a comparison counts. Values count only if both sides spell them alike, and otherwise
/// `whyInexact` is set. This lowers the sides only if one has values, and visits no state. It fails if a side cannot be
/// lowered, if equal values could have different labels, or if just one side has a name both with and without values.
Lowered<ComparedSteps> comparedSteps(const ComparedSystem &left, const ComparedSystem &right, ComparisonKind kind);

} // namespace tenon

#endif // TENON_LIB_CHECK_GOALS_COMPAREDSTEPS_H
