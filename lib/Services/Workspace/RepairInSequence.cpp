//===- RepairInSequence.cpp - Several repairs of one model ----------------===//

#include "tenon/Services/Workspace/RepairInSequence.h"

#include "tenon/Lower/LoadedModel.h"
#include "tenon/Repair/Selection/RepairSearch.h"

using namespace llvm;

namespace tenon {

static bool isVacuous(const RepairTask &task, Workspace &workspace, StringRef version) {
  RepairSettings settings = workspace.repairSettings();
  const SourceMgr &sources = workspace.frontend().sourceManager();
  LoadedModel loaded(version, sources.getMemoryBuffer(sources.getMainFileID())->getBufferIdentifier(), settings.sema,
                     workspace.lowering().theBudget());
  std::optional<Answer> answer =
      loaded.isLoaded() ? answerOf(task.question, loaded.lowering(), settings) : std::nullopt;
  return !answer || answer->vacuous;
}

Expected<RepairedModel> repairInSequence(Workspace &workspace, ArrayRef<RepairTask> tasks, const RepairSettings &how,
                                         const JoinedSource *joined, const RepairListener &listener) {
  RepairedModel model{{}, joined ? joined->text() : workspace.text().str()};
  StringSet<> unrepaired; // The systems whose repair has failed. Their other goals often fail for the same fault.
  auto repair = [&](const RepairTask &task) {
    listener.onTaskBegin(task);
    RepairSettings settings = how;
    settings.joinedSource = joined;
    settings.hasEarlierSearchFailed = unrepaired.contains(task.question.system);
    Expected<Answer> result = workspace.repair(task, settings, model.text);
    if (!result)
      return result;
    if (result->verdict == Verdict::Violated)
      unrepaired.insert(task.question.system);
    std::string repaired = result->repair()->source;
    if (joined)
      joined->splitResultIntoFiles(*result, model.text);
    if (!repaired.empty()) {
      model.text = std::move(repaired);
      unrepaired.clear();
    }
    return result;
  };
  size_t lastRepaired = 0;
  for (const RepairTask &task : tasks) {
    Expected<Answer> result = repair(task);
    if (!result)
      return result.takeError();
    if (!result->repair()->source.empty())
      lastRepaired = model.results.size();
    listener.onTaskEnd(*result);
    model.results.push_back(std::move(*result));
  }
  // Retry the tasks that failed before the last repair, which may have fixed them or made them repairable.
  for (auto [task, result] : zip(tasks.take_front(lastRepaired), model.results))
    if (result.verdict == Verdict::Violated ||
        (result.vacuous && !result.meetsExpectation() && !isVacuous(task, workspace, model.text)))
      if (Error error = repair(task).moveInto(result))
        return error;
  return model;
}

} // namespace tenon
