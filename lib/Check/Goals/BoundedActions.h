//===- BoundedActions.h - Actions that are meant to cease -----------------===//

#ifndef TENON_LIB_CHECK_GOALS_BOUNDEDACTIONS_H
#define TENON_LIB_CHECK_GOALS_BOUNDEDACTIONS_H

#include "tenon/Lower/Lower.h"

namespace tenon {

/// Returns the actions of a system that one of its components does only finitely often, whatever its partners do, on
/// its way to being idle for good. It explores each component with `idle` by itself, and passes over those that have
/// millions of transitions.
llvm::DenseSet<LabelId> boundedActions(const SystemModel &system, Lowering &lowering);

} // namespace tenon

#endif // TENON_LIB_CHECK_GOALS_BOUNDEDACTIONS_H
