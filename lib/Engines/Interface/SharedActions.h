//===- SharedActions.h - The shared actions of a component ----------------===//

#ifndef TENON_LIB_ENGINES_INTERFACE_SHAREDACTIONS_H
#define TENON_LIB_ENGINES_INTERFACE_SHAREDACTIONS_H

#include "tenon/Lower/Lower.h"

#include "llvm/ADT/DenseSet.h"

namespace tenon {

/// Returns those `labels` of a component that it shares with the rest of the model, as defined in docs/interfaces.md. A
/// label may be a channel or one of its values. With `isMayMust`, a composite also shares the actions of its own parts.
///
/// Lowers the other processes, and fails if that fails. Components are not lowered, so they may be unbounded.
Lowered<llvm::DenseSet<LabelId>> sharedActions(Lowering &lowering, const DefinitionRef &component,
                                               llvm::ArrayRef<LabelId> labels, bool isMayMust);

} // namespace tenon

#endif // TENON_LIB_ENGINES_INTERFACE_SHAREDACTIONS_H
