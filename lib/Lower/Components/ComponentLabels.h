//===- ComponentLabels.h - The labels that a component uses ---------------===//

#ifndef TENON_LIB_LOWER_COMPONENTS_COMPONENTLABELS_H
#define TENON_LIB_LOWER_COMPONENTS_COMPONENTLABELS_H

#include "tenon/Lower/Lower.h"

#include "llvm/ADT/DenseSet.h"

namespace tenon {

struct ComponentLabels {
  std::vector<LabelId> events, channels;       ///< The alphabet, as Program::events and Program::channels.
  llvm::DenseSet<LabelId> labelsOnTransitions; ///< The labels on some transition, even an unreachable one.
};

/// Caches the labels of each component, because the review of a system's verdicts needs them and its goals have usually
/// lowered the same components.
struct ComponentLabelCache : llvm::DenseMap<const ComponentModel *, ComponentLabels> {
  /// Keeps alive the components that leaves own, so that the address of a key is never reused.
  std::vector<std::shared_ptr<const void>> keptAliveComponents;
};

/// Returns the labels of a leaf's component, lowering it unless they are cached. Returns nothing if the budget runs
/// out, or if the component has an invalid step, whose action would wrongly look blocked.
std::optional<ComponentLabels> labelsOfComponent(const SystemLeaf &leaf, Lowering &lowering);

} // namespace tenon

#endif // TENON_LIB_LOWER_COMPONENTS_COMPONENTLABELS_H
