//===- ReportedRuns.h - What reports say about runs -----------------------===//

#ifndef TENON_LIB_REPAIR_SELECTION_REPORTEDRUNS_H
#define TENON_LIB_REPAIR_SELECTION_REPORTEDRUNS_H

#include "tenon/Repair/Selection/RepairSearch.h"

namespace tenon {

/// Whether `other` has changed a shared variable that `version` never reads. The space of that version does not keep
/// the variable and shows none of its stores, so the two spaces can be compared only by their actions.
bool overlooksStores(llvm::StringRef system, Lowering &version, const StateSpace &other);

/// Counts the `runs` of the repairs again, without those that violate the property of the question. They stay as they
/// are if the property cannot watch a run, or at a limit.
void countPassingRuns(llvm::MutableArrayRef<FoundRepair> repairs, llvm::StringRef text, llvm::StringRef file,
                      const RepairQuestion &question, RepairSettings settings, const Budget &budget);

} // namespace tenon

#endif // TENON_LIB_REPAIR_SELECTION_REPORTEDRUNS_H
