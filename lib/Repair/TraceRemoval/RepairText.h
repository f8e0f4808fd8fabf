//===- RepairText.h - The text of a repaired model --------------*- C++ -*-===//

#ifndef TENON_LIB_REPAIR_TRACEREMOVAL_REPAIRTEXT_H
#define TENON_LIB_REPAIR_TRACEREMOVAL_REPAIRTEXT_H

#include "RepairTarget.h"

namespace tenon {

/// Writes what has become of copy number `copy` into the definition, by edits where these can say it, or else anew: a
/// component as an automaton, a process with a local process for each state. An error if the source has no words for
/// it.
llvm::Error writeRepair(LoadedModel &loaded, const RepairTarget &target, size_t copy, const ComponentRepair &repair,
                        RepairedText &written);

} // namespace tenon

#endif // TENON_LIB_REPAIR_TRACEREMOVAL_REPAIRTEXT_H
