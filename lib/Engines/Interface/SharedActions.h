//===- SharedActions.h - What a component shares with others ----*- C++ -*-===//

#ifndef TENON_LIB_ENGINES_INTERFACE_SHAREDACTIONS_H
#define TENON_LIB_ENGINES_INTERFACE_SHAREDACTIONS_H

#include "tenon/Lower/Lower.h"

namespace tenon {

/// Those of a definition's `actions` that have a partner in a composition, under whatever name they have there. If no
/// composition has it beside something else, the partners are the other definitions. Properties are no partners. An
/// action may be a channel or one of its values. The states of components are not explored. With `countsNested`, a
/// composition also has the definition if one of its inner composites does.
Lowered<llvm::DenseSet<LabelId>> sharedActions(Lowering &lowering, llvm::StringRef definition,
                                               llvm::ArrayRef<LabelId> actions, bool countsNested);

} // namespace tenon

#endif // TENON_LIB_ENGINES_INTERFACE_SHAREDACTIONS_H
