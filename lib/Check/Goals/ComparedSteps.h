//===- ComparedSteps.h - The steps whose arguments a comparison counts ----===//

#ifndef TENON_LIB_CHECK_GOALS_COMPAREDSTEPS_H
#define TENON_LIB_CHECK_GOALS_COMPAREDSTEPS_H

#include "tenon/Check/Goals/SimulationCheck.h"

#include "llvm/ADT/DenseSet.h"

namespace tenon {

/// The visible names of steps, on each side, whose arguments are missing in their labels although the other side has
/// values behind the same name.
struct ComparedSteps {
  llvm::DenseSet<LabelId> left, right;
  /// The reverse: the right side has their arguments in its labels, and the left one has the bare name.
  llvm::DenseSet<LabelId> bare = {};
  /// These labels begin with the name of a step, and go on with something else than its arguments, as `pay.done` does.
  llvm::DenseSet<LabelId> unrelated = {};

  bool empty() const { return left.empty() && right.empty() && bare.empty(); }
  /// The behavior of the right side, in which the `bare` steps have lost their arguments. It watches all `occurring`
  /// values of its other steps, also those that it never has.
  Lts asSeenFromLeft(const Lts &behavior, const Alphabet &occurring) const;

private:
  /// The one of the `steps` of which a label is a value.
  std::optional<LabelId> stepOf(LabelId label, const llvm::DenseSet<LabelId> &steps, const LabelTable &labels) const;
};

/// It lowers the two sides only if a step has arguments, and visits no state. It fails if a side cannot be lowered,
/// if the arguments or messages of one name have types whose labels do not mean the same, or if just one side has a
/// name both with and without values.
Lowered<ComparedSteps> comparedSteps(const SimulationSide &left, const SimulationSide &right);

} // namespace tenon

#endif // TENON_LIB_CHECK_GOALS_COMPAREDSTEPS_H
