//===- tenon/Services/Workspace/TryFix.h - A given fix, judged for all its tasks -===//

#ifndef TENON_SERVICES_WORKSPACE_TRYFIX_H
#define TENON_SERVICES_WORKSPACE_TRYFIX_H

#include "tenon/Repair/Selection/TriedRepair.h"
#include "tenon/Services/Workspace/RepairInTurn.h"
#include "tenon/Services/Workspace/RepairTasks.h"

namespace tenon {

/// Judges a new version of the workspace's text for each task that a repair would have. The text of the result is the
/// new one only if all tasks take it. It fails as repairTasks() and tryRepair() do, and for a model with holes.
llvm::Expected<RepairedModel> tryFix(Workspace &workspace, const TriedText &tried, const RepairScope &scope,
                                     const RepairSettings &how, const RepairListener &listener = {});

} // namespace tenon

#endif // TENON_SERVICES_WORKSPACE_TRYFIX_H
