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

  bool empty() const { return left.empty() && right.empty() && bare.empty(); }
};

/// It lowers the two sides only if a step has arguments, and visits no state. It fails if a side cannot be lowered,
/// or if the arguments or messages of one name have types whose labels do not mean the same.
Lowered<ComparedSteps> comparedSteps(const SimulationSide &left, const SimulationSide &right);

/// The same behavior, but these steps have no arguments in their labels.
Lts withoutValuesOf(const llvm::DenseSet<LabelId> &steps, const Lts &behavior);

/// Makes a specification watch all `occurring` values of its `steps`, also those that it never has.
Lts watchingValuesOf(const llvm::DenseSet<LabelId> &steps, const Lts &specification, const Alphabet &occurring);

} // namespace tenon

#endif // TENON_LIB_CHECK_GOALS_COMPAREDSTEPS_H
