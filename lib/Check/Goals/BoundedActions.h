//===- BoundedActions.h - Actions that occur only finitely often ----------===//

#ifndef TENON_LIB_CHECK_GOALS_BOUNDEDACTIONS_H
#define TENON_LIB_CHECK_GOALS_BOUNDEDACTIONS_H

#include "tenon/Lower/Lower.h"

namespace tenon {

/// Returns the actions that some component of a system does only finitely often before it stays idle forever, whatever
/// its partners do. Explores each component that has `idle` in isolation, and skips those with millions of transitions.
llvm::DenseSet<LabelId> finitelyOccurringActions(const SystemModel &system, Lowering &lowering);

} // namespace tenon

#endif // TENON_LIB_CHECK_GOALS_BOUNDEDACTIONS_H
