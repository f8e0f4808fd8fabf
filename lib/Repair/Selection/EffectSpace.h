//===- EffectSpace.h - A system with the actions and stores of each step --===//

#ifndef TENON_LIB_REPAIR_SELECTION_EFFECTSPACE_H
#define TENON_LIB_REPAIR_SELECTION_EFFECTSPACE_H

#include "RegressionChecker.h"
#include "StepStores.h"

namespace tenon {

/// A state space that is explored on demand, and reports the action and the stores of each step. A call of an operation
/// is reported only as its stores.
class EffectSpace {
public:
  /// `property` monitors the system, and may be empty.
  EffectSpace(const RegressionChecker &regret, llvm::StringRef system, llvm::StringRef property, LoadedModel &loaded);

  /// Returns the action of a step with its values, and the stores that change a value. Equal effects have the same
  /// label in all versions.
  llvm::SmallVector<LabelId, 4> effectsOf(const SpaceEdge &edge) const;

  /// Returns the action of a step without its values, or tau. Using a shared channel counts as an action.
  LabelId actionOf(const SpaceEdge &edge) const;

  std::unique_ptr<StateSpace> space; ///< The underlying state space. Null if lowering failed or reached a limit.

private:
  class StoreLists;
  std::shared_ptr<StoreLists> stores;
};

} // namespace tenon

#endif // TENON_LIB_REPAIR_SELECTION_EFFECTSPACE_H
