//===- ComparedSteps.h - The steps whose arguments a comparison counts ----===//

#ifndef TENON_LIB_CHECK_GOALS_COMPAREDSTEPS_H
#define TENON_LIB_CHECK_GOALS_COMPAREDSTEPS_H

#include "tenon/Check/Goals/OpenVariables.h"

#include "llvm/ADT/DenseSet.h"

namespace tenon {

/// What has to change in the labels of two sides before their values can be compared.
struct ComparedSteps {
  /// The visible names of steps, on each side, whose labels lack their arguments although the other side has values
  /// behind the same name.
  llvm::DenseSet<LabelId> left, right;
  /// The reverse: these steps have their arguments in their labels, and the other side has only the bare name.
  llvm::DenseSet<LabelId> bareLeft = {}, bareRight = {};
  /// These labels begin with the name of a step, and go on with something else than its arguments, as `pay.done` does.
  llvm::DenseSet<LabelId> unrelated = {};
  /// Why a comparison may overlook values, so that it can refute but cannot prove. It is empty if none can be missed.
  std::string doubt = {};

  bool empty() const { return left.empty() && right.empty() && bareLeft.empty() && bareRight.empty(); }
  /// The behavior in which these steps have lost their arguments.
  Lts withoutArguments(Lts behavior, const llvm::DenseSet<LabelId> &steps) const;
  /// Lets the behavior of the right side watch all `occurring` values of its steps, also those that it never has.
  Lts watchingValues(Lts behavior, const Alphabet &occurring) const;

private:
  /// The one of the `steps` of which a label is a value.
  std::optional<LabelId> stepOf(LabelId label, const llvm::DenseSet<LabelId> &steps, const LabelTable &labels) const;
};

/// A comparison counts values only where the two sides spell them alike, and has a doubt otherwise. This lowers the
/// sides only if one has values, and visits no state. It fails if a side cannot be lowered, if equal values could have
/// different labels, or if just one side has a name both with and without values.
Lowered<ComparedSteps> comparedSteps(const SimulationSide &left, const SimulationSide &right, ComparisonKind kind);

} // namespace tenon

#endif // TENON_LIB_CHECK_GOALS_COMPAREDSTEPS_H
