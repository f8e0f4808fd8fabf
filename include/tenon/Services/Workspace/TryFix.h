//===- tenon/Services/Workspace/TryFix.h - Judging a fix that the user gives -===//

#ifndef TENON_SERVICES_WORKSPACE_TRYFIX_H
#define TENON_SERVICES_WORKSPACE_TRYFIX_H

#include "tenon/Repair/Selection/TriedRepair.h"
#include "tenon/Services/Workspace/RepairInSequence.h"
#include "tenon/Services/Workspace/RepairTasks.h"

namespace tenon {

/// Checks a user's edited text against each task that repairTasks() selects. The result has the edited text only if it
/// passes all tasks, and otherwise the original. Returns the errors of repairTasks() and tryRepair(), or an error if
/// the model has holes (`??`).
llvm::Expected<RepairedModel> tryFix(Workspace &workspace, const TriedText &tried, const RepairScope &scope,
                                     const RepairSettings &how, const RepairListener &listener = {});

} // namespace tenon

#endif // TENON_SERVICES_WORKSPACE_TRYFIX_H
