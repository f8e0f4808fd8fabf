//===- RepairText.h - The text of a repaired model --------------*- C++ -*-===//

#ifndef TENON_LIB_REPAIR_TRACEREMOVAL_REPAIRTEXT_H
#define TENON_LIB_REPAIR_TRACEREMOVAL_REPAIRTEXT_H

#include "RepairTarget.h"

namespace tenon {

/// Writes the repair of the instance `target.copies[copy]` into its definition. Uses local edits if possible, and
/// otherwise reprints the definition: a component as an automaton, a process with a local process for each state. Fails
/// if the source language cannot express the repair.
llvm::Error writeRepair(LoadedModel &loaded, const RepairTarget &target, size_t copy, const ComponentRepair &repair,
                        RepairedText &written);

} // namespace tenon

#endif // TENON_LIB_REPAIR_TRACEREMOVAL_REPAIRTEXT_H
