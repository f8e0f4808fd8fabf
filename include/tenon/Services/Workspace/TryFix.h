//===- tenon/Services/Workspace/TryFix.h - Judging a fix that the user gives -===//

#ifndef TENON_SERVICES_WORKSPACE_TRYFIX_H
#define TENON_SERVICES_WORKSPACE_TRYFIX_H

#include "tenon/Repair/Selection/TriedRepair.h"
#include "tenon/Services/Workspace/RepairInSequence.h"
#include "tenon/Services/Workspace/RepairTasks.h"

namespace tenon {

/// Judges a new version of the workspace's text against each task that a repair would have. The result has the new text
/// only if all tasks accept it. Errors are those of repairTasks() and tryRepair(), and a model with holes is an error
/// too.
llvm::Expected<RepairedModel> tryFix(Workspace &workspace, const TriedText &tried, const RepairScope &scope,
                                     const RepairSettings &how, const RepairListener &listener = {});

} // namespace tenon

#endif // TENON_SERVICES_WORKSPACE_TRYFIX_H
