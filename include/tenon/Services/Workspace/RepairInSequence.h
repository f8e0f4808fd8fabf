//===- tenon/Services/Workspace/RepairInSequence.h - Several repairs of one model -===//

#ifndef TENON_SERVICES_WORKSPACE_REPAIRINSEQUENCE_H
#define TENON_SERVICES_WORKSPACE_REPAIRINSEQUENCE_H

#include "tenon/Repair/Selection/JoinedSource.h"
#include "tenon/Services/Workspace/Workspace.h"

namespace tenon {

struct RepairedModel {
  std::vector<Answer> results; ///< One result for each repair task, then one for each broken check.
  std::string text;            ///< The text with all repairs applied, or the original if there are none.
};

/// Progress callbacks, for a caller that reports partial results if the run is interrupted.
struct RepairListener {
  std::function<void(const RepairTask &)> onTaskBegin = [](const RepairTask &) {};
  std::function<void(const Answer &)> onTaskEnd = [](const Answer &) {
  }; ///< Called with the result of each task's first attempt, but not for a retry.
};

/// Runs the repair tasks in order, each on the text that the earlier repairs have produced. The first starts from the
/// text of `joined`, or from the workspace's text if `joined` is null. A failed task is retried once if a later repair
/// changes the text. A default check that the repairs have broken gets a turn at the end. Returns the errors of
/// Workspace::repair().
llvm::Expected<RepairedModel> repairInSequence(Workspace &workspace, llvm::ArrayRef<RepairTask> tasks,
                                               const RepairSettings &how, const JoinedSource *joined = nullptr,
                                               const RepairListener &listener = {});

} // namespace tenon

#endif // TENON_SERVICES_WORKSPACE_REPAIRINSEQUENCE_H
