//===- tenon/Services/Workspace/RepairTasks.h - Selecting what to repair --===//

#ifndef TENON_SERVICES_WORKSPACE_REPAIRTASKS_H
#define TENON_SERVICES_WORKSPACE_REPAIRTASKS_H

#include "tenon/Services/Workspace/Workspace.h"

namespace tenon {

/// The names that the user has given with --system, --property and --component. Each may be empty.
struct RepairScope {
  std::string system, property, component;
};

/// Returns a task for each `repair` goal and each violated check that matches the scope. If no goal matches, builds a
/// task from the scope's system and property. Returns an error if those names do not exist, or do not determine a task.
llvm::Expected<std::vector<RepairTask>> repairTasks(Workspace &workspace, const RepairScope &scope,
                                                    RepairMethod method = RepairMethod::Best);

/// Returns true if the tasks are for Workspace::listMutationRepairs(), false if they are for repairInSequence(), and an
/// error if they are mixed.
llvm::Expected<bool> usesMutation(llvm::ArrayRef<RepairTask> tasks);

} // namespace tenon

#endif // TENON_SERVICES_WORKSPACE_REPAIRTASKS_H
