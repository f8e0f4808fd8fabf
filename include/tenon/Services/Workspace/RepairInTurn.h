//===- tenon/Services/Workspace/RepairInTurn.h - Several repairs of one model -===//

#ifndef TENON_SERVICES_WORKSPACE_REPAIRINTURN_H
#define TENON_SERVICES_WORKSPACE_REPAIRINTURN_H

#include "tenon/Repair/Selection/JoinedSource.h"
#include "tenon/Services/Workspace/Workspace.h"

namespace tenon {

struct RepairedModel {
  std::vector<Answer> results; ///< One for each task.
  std::string text;            ///< With all repairs. It is the text as it was if there are none.
};

/// For a caller that reports what is known if the run is ended from outside.
struct RepairListener {
  std::function<void(const RepairTask &)> begins = [](const RepairTask &) {};
  std::function<void(const Answer &)> ends = [](const Answer &) {}; ///< It gets the first answer to each task.
};

/// Repairs for each task the text that the repairs before it have made, beginning with that of the workspace, or with
/// that of `joined` if it is not null. A task is tried at most twice. It fails as Workspace::repair() does.
llvm::Expected<RepairedModel> repairInTurn(Workspace &workspace, llvm::ArrayRef<RepairTask> tasks,
                                           const RepairSettings &how, const JoinedSource *joined = nullptr,
                                           const RepairListener &listener = {});

} // namespace tenon

#endif // TENON_SERVICES_WORKSPACE_REPAIRINTURN_H
