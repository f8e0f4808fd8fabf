//===- ActionsWithValues.h - The actions of a system that carry values ----===//

#ifndef TENON_LIB_CHECK_GOALS_ACTIONSWITHVALUES_H
#define TENON_LIB_CHECK_GOALS_ACTIONSWITHVALUES_H

#include "tenon/Lower/Lower.h"

#include "llvm/ADT/MapVector.h"

namespace tenon {

/// The types of the values that follow an action's name in its labels, such as (int, bool) for `pay.1.true`. Structured
/// types are split into scalars, unless hasFlattenedLabel() holds. Never empty.
using LabelSignature = std::vector<DataType>;

/// The visible steps, channels and operations of a system that carry values. They are taken from the source, so dead
/// code and the goals of the model make no difference.
struct ActionsWithValues {
  llvm::MapVector<LabelId, std::vector<LabelSignature>> signatures; ///< The distinct signatures of each name.
  llvm::DenseSet<LabelId> stepNames;                                ///< The names in `signatures` that belong to steps.
  llvm::DenseSet<LabelId>
      stepsWithoutValueLabels; ///< The steps whose labels omit their arguments (`pay` instead of `pay.1`).
};

/// Collects the names that carry values, without lowering. The time is linear in the steps and channels of all
/// instances.
ActionsWithValues actionsWithValuesOf(llvm::StringRef system, const Lowering &lowering);

} // namespace tenon

#endif // TENON_LIB_CHECK_GOALS_ACTIONSWITHVALUES_H
