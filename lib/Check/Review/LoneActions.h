//===- LoneActions.h - Actions that lack their partner --------------------===//

#ifndef TENON_LIB_CHECK_REVIEW_LONEACTIONS_H
#define TENON_LIB_CHECK_REVIEW_LONEACTIONS_H

#include "SystemActions.h"

namespace tenon {

/// Warns of actions that one process does alone although another seems meant to synchronize, and of alphabet extensions
/// that block nobody (docs/warnings.md). In a system with a component, definite mistakes are errors. Each source
/// location gets one warning, however many systems contain it. Returns the names of the actions that seem to lack a
/// partner. `neverDoes` says whether a search has shown that none of the given actions can happen.
llvm::StringSet<> warnOfLoneActions(const SystemActions &actions, Lowering &lowering,
                                    llvm::function_ref<bool(llvm::ArrayRef<LabelId>)> neverDoes);

} // namespace tenon

#endif // TENON_LIB_CHECK_REVIEW_LONEACTIONS_H
