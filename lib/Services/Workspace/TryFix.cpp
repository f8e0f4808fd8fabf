//===- TryFix.cpp - Judging a fix that the user gives ---------------------===//

#include "tenon/Services/Workspace/TryFix.h"

#include "SizeRepair.h"

#include "tenon/Repair/Selection/HoleRepair.h"
#include "tenon/Support/Problem.h"
#include "tenon/Support/Stopwatch.h"

using namespace llvm;

namespace tenon {

/// Softens the rejection of a fix for a stuck thread to "needs review", if the original text also had a stuck thread,
/// had no deadlock, and had another fault. The thread may be a server that polls forever and only lacks an `idle`
/// annotation.
static void softenStuckThreadRejection(const RepairTask &task, ArrayRef<RepairTask> tasks,
                                       const RepairSettings &settings, Answer &result) {
  auto hasKind = [&](Goal::Kind kind) {
    return any_of(tasks, [&](const RepairTask &other) { return other.question.kind == kind; });
  };
  bool hasOtherFault = any_of(tasks, [&](const RepairTask &other) {
    return other.question.system == task.question.system && other.question.kind != Goal::Kind::StuckFree;
  });
  if (task.question.kind != Goal::Kind::StuckFree || result.repair()->diagnosis.empty() || !hasOtherFault ||
      hasKind(Goal::Kind::DeadlockFree) || !settings.allowsGuess)
    return;
  result.verdict = Verdict::Unknown;
  result.reason = "needs review: a thread is stuck in both texts";
}

Expected<RepairedModel> tryFix(Workspace &workspace, const TriedText &tried, const RepairScope &scope,
                               const RepairSettings &how, const RepairListener &listener) {
  if (hasHoles(workspace.frontend()))
    return problem("a model with holes has no runs that a fix could be compared with; check the new text instead");
  Expected<std::vector<RepairTask>> tasks = repairTasks(workspace, scope);
  if (!tasks)
    return tasks.takeError();
  const SourceMgr &sources = workspace.frontend().sourceManager();
  StringRef file = sources.getMemoryBuffer(sources.getMainFileID())->getBufferIdentifier();
  RepairSettings settings = workspace.repairSettings(how);
  RepairedModel model{{}, tried.text.str()};
  for (RepairTask &task : *tasks) {
    task.question.component.clear(); // A user's fix may edit any component.
    task.method = RepairMethod::Best;
    listener.onTaskBegin(task);
    Stopwatch watch;
    std::optional<SizeRepair> sized = SizeRepair::createIfParameterized(workspace, task.question, workspace.text());
    auto earlier = find_if(model.results, [&](const Answer &one) {
      return one.system == task.question.system && one.repair()->outcome != RepairOutcome::Unrepairable &&
             one.repair()->outcome != RepairOutcome::Unknown && !one.sizeReport &&
             task.question.kind != Goal::Kind::Contract;
    });
    Expected<Answer> result =
        sized ? sized->judgeFix(tried, settings)
              : tryRepair(workspace.text(), file, tried, task.question, settings, workspace.lowering().theBudget(),
                          earlier == model.results.end() ? nullptr : &*earlier);
    if (!result)
      return result.takeError();
    softenStuckThreadRejection(task, *tasks, settings, *result);
    result->seconds = watch.seconds();
    if (!result->repair()->source.empty())
      model.text = result->repair()->source;
    listener.onTaskEnd(model.results.emplace_back(std::move(*result)));
  }
  if (any_of(model.results, [](const Answer &result) { return result.verdict != Verdict::Holds; }))
    model.text = workspace.text();
  return model;
}

} // namespace tenon
