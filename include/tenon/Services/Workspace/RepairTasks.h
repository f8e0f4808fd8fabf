//===- tenon/Services/Workspace/RepairTasks.h - What a repair is asked about -===//

#ifndef TENON_SERVICES_WORKSPACE_REPAIRTASKS_H
#define TENON_SERVICES_WORKSPACE_REPAIRTASKS_H

#include "tenon/Services/Workspace/Workspace.h"

namespace tenon {

/// The names that the user has given with --system, --property and --component. Each may be empty.
struct RepairScope {
  std::string system, property, component;
};

/// The `repair` goals and the violated checks that fit the scope, or what its names say where no goal fits. An error if
/// they name what is not there, or do not say enough.
llvm::Expected<std::vector<RepairTask>> repairTasks(Workspace &workspace, const RepairScope &scope,
                                                    RepairMethod method = RepairMethod::Best);

/// Says whether the tasks are for Workspace::mutate() or else for repairInTurn(). An error if they disagree.
llvm::Expected<bool> asksForMutations(llvm::ArrayRef<RepairTask> tasks);

} // namespace tenon

#endif // TENON_SERVICES_WORKSPACE_REPAIRTASKS_H
