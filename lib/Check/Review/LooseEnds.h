//===- LooseEnds.h - Unconnected channels and processes -------------------===//

#ifndef TENON_LIB_CHECK_REVIEW_LOOSEENDS_H
#define TENON_LIB_CHECK_REVIEW_LOOSEENDS_H

#include "SystemActions.h"

namespace tenon {

/// Warns of channels whose only partner is the environment in a system that looks closed, and of different processes
/// that share no action (docs/warnings.md). `lone` names the actions that have a warning already. No product is built.
void warnOfUnconnectedParts(const SystemActions &actions, const llvm::StringSet<> &lone, Lowering &lowering);

} // namespace tenon

#endif // TENON_LIB_CHECK_REVIEW_LOOSEENDS_H
