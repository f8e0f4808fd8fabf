//===- SharedActions.h - What a component shares with others ----*- C++ -*-===//

#ifndef TENON_LIB_ENGINES_INTERFACE_SHAREDACTIONS_H
#define TENON_LIB_ENGINES_INTERFACE_SHAREDACTIONS_H

#include "tenon/Lower/Lower.h"

#include "llvm/ADT/DenseSet.h"

namespace tenon {

/// Returns those of a component's `labels` that it shares with the rest of the model, as docs/interfaces.md
/// defines that. A label may be a channel or one of its values. The rest is wider for the method maymust.
///
/// It lowers the processes of the rest, and fails if that fails. It lowers no component, so these may be unbounded.
Lowered<llvm::DenseSet<LabelId>> sharedActions(Lowering &lowering, const DefinitionRef &component,
                                               llvm::ArrayRef<LabelId> labels, bool isMayMust);

} // namespace tenon

#endif // TENON_LIB_ENGINES_INTERFACE_SHAREDACTIONS_H
