//===- ReportedRuns.h - Comparing runs for repair reports -----------------===//

#ifndef TENON_LIB_REPAIR_SELECTION_REPORTEDRUNS_H
#define TENON_LIB_REPAIR_SELECTION_REPORTEDRUNS_H

#include "tenon/Repair/Selection/RepairSearch.h"

namespace tenon {

/// Returns true if some shared variable changes in the state space `other`, but is never read in `version`. The state
/// space of `version` then omits the variable and its stores, so the two can be compared only by their actions.
bool dropsStoresSeenIn(llvm::StringRef system, Lowering &version, const StateSpace &other);

/// Recomputes FoundRepair::runCounts without the runs that violate the question's property. Leaves the counts unchanged
/// if the property cannot be used as a monitor, or if a limit is reached.
void countPassingRuns(llvm::MutableArrayRef<FoundRepair> repairs, llvm::StringRef text, llvm::StringRef file,
                      const RepairQuestion &question, RepairSettings settings, const Budget &budget);

} // namespace tenon

#endif // TENON_LIB_REPAIR_SELECTION_REPORTEDRUNS_H
