//===- LoneActions.h - Actions that lack their partner --------------------===//

#ifndef TENON_LIB_CHECK_REVIEW_LONEACTIONS_H
#define TENON_LIB_CHECK_REVIEW_LONEACTIONS_H

#include "SystemActions.h"

namespace tenon {

/// Warns of actions that one process of a system does alone although there is a sign that another should take part,
/// and of alphabet extensions that block nobody (docs/warnings.md). In a system with a component, the sure signs are
/// refusals. A place in the source gets one warning, however many systems have it. The result has the names of the
/// actions that are done alone. `neverDoes` says whether a search has shown that none of some actions can happen.
llvm::StringSet<> warnOfLoneActions(const SystemActions &actions, Lowering &lowering,
                                    llvm::function_ref<bool(llvm::ArrayRef<LabelId>)> neverDoes);

} // namespace tenon

#endif // TENON_LIB_CHECK_REVIEW_LONEACTIONS_H
