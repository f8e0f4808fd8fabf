//===- ReportedRuns.h - What reports say about runs -----------------------===//

#ifndef TENON_LIB_REPAIR_SELECTION_REPORTEDRUNS_H
#define TENON_LIB_REPAIR_SELECTION_REPORTEDRUNS_H

#include "tenon/Repair/Selection/RepairSearch.h"

namespace tenon {

/// Returns true if `other` has changed a shared variable that `version` never reads. The state space of `version` then
/// drops the variable and its stores, so the two spaces can be compared only by their actions.
bool dropsStoresSeenIn(llvm::StringRef system, Lowering &version, const StateSpace &other);

/// Recomputes FoundRepair::runs without the runs that violate the question's property. Leaves the counts unchanged if
/// the property cannot monitor a run, or at a limit.
void countPassingRuns(llvm::MutableArrayRef<FoundRepair> repairs, llvm::StringRef text, llvm::StringRef file,
                      const RepairQuestion &question, RepairSettings settings, const Budget &budget);

} // namespace tenon

#endif // TENON_LIB_REPAIR_SELECTION_REPORTEDRUNS_H
