//===- EffectSpace.h - A system with the actions and stores of each step --===//

#ifndef TENON_LIB_REPAIR_SELECTION_EFFECTSPACE_H
#define TENON_LIB_REPAIR_SELECTION_EFFECTSPACE_H

#include "Regret.h"
#include "StepStores.h"

namespace tenon {

/// A space that is explored on demand, and tells what each step does. A call shows only by what it stores.
class EffectSpace {
public:
  /// The `property` watches, and may be empty.
  EffectSpace(const Regret &regret, llvm::StringRef system, llvm::StringRef property, LoadedModel &loaded);

  /// Returns the action of a step with its values, and the stores that change something. Equal ones have the same label
  /// in all versions.
  llvm::SmallVector<LabelId, 4> effectsOf(const SpaceEdge &edge) const;

  /// Returns the action of a step without its values, or tau. To use a shared channel is an action, too.
  LabelId actionOf(const SpaceEdge &edge) const;

  std::unique_ptr<StateSpace> space; ///< It is null after an error, or at a limit.

private:
  class StoreLists;
  std::shared_ptr<StoreLists> stores;
};

} // namespace tenon

#endif // TENON_LIB_REPAIR_SELECTION_EFFECTSPACE_H
