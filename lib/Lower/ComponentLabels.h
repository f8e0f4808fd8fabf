//===- ComponentLabels.h - The labels that a component uses ---------------===//

#ifndef TENON_LIB_LOWER_COMPONENTLABELS_H
#define TENON_LIB_LOWER_COMPONENTLABELS_H

#include "tenon/Lower/Lower.h"

#include "llvm/ADT/DenseSet.h"

namespace tenon {

struct ComponentLabels {
  std::vector<LabelId> events, channels; ///< As in its Program.
  llvm::DenseSet<LabelId> done;          ///< Some transition has each of these, even if no run gets there.
};

/// The review of a system asks for these, and its goals lower the same components.
struct KnownLabels : llvm::DenseMap<const ComponentModel *, ComponentLabels> {
  /// A leaf may own its component. These keep it alive, so that no other component gets the address of a key.
  std::vector<std::shared_ptr<const void>> owners;
};

/// It lowers the leaf's component, unless that has been done for a system. There is no result if the budget ends, or if
/// the component has an invalid step, whose action would look blocked.
std::optional<ComponentLabels> labelsOfComponent(const SystemLeaf &leaf, Lowering &lowering);

} // namespace tenon

#endif // TENON_LIB_LOWER_COMPONENTLABELS_H
