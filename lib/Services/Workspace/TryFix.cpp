//===- TryFix.cpp - A given fix, judged for all its tasks -----------------===//

#include "tenon/Services/Workspace/TryFix.h"

#include "SizeRepair.h"

#include "tenon/Repair/Selection/HoleRepair.h"
#include "tenon/Support/Problem.h"
#include "tenon/Support/Stopwatch.h"

using namespace llvm;

namespace tenon {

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
    task.question.component.clear(); // The author of a fix has chosen what to edit.
    task.method = RepairMethod::Best;
    listener.begins(task);
    Stopwatch watch;
    std::optional<SizeRepair> sized = SizeRepair::of(workspace, task.question, workspace.text());
    Expected<Answer> result =
        sized ? sized->judge(tried, settings)
              : tryRepair(workspace.text(), file, tried, task.question, settings, workspace.lowering().theBudget());
    if (!result)
      return result.takeError();
    result->seconds = watch.seconds();
    if (!result->repair()->source.empty())
      model.text = result->repair()->source;
    listener.ends(model.results.emplace_back(std::move(*result)));
  }
  if (any_of(model.results, [](const Answer &result) { return result.verdict != Verdict::Holds; }))
    model.text = workspace.text();
  return model;
}

} // namespace tenon
