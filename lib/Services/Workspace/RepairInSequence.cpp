//===- RepairInSequence.cpp - Several repairs of one model ----------------===//

#include "tenon/Services/Workspace/RepairInSequence.h"

#include "tenon/Lower/LoadedModel.h"
#include "tenon/Repair/Selection/RepairSearch.h"

using namespace llvm;

namespace tenon {

/// Asks a question about a version of the text. Returns nothing if that version does not compile.
static std::optional<Answer> answerIn(StringRef version, const RepairQuestion &question, Workspace &workspace) {
  RepairSettings settings = workspace.repairSettings();
  const SourceMgr &sources = workspace.frontend().sourceManager();
  LoadedModel loaded(version, sources.getMemoryBuffer(sources.getMainFileID())->getBufferIdentifier(), settings.sema,
                     workspace.lowering().theBudget());
  return loaded.isLoaded() ? answerOf(question, loaded.lowering(), settings) : std::nullopt;
}

/// Returns a task for each repaired system whose default progress test `check` would fail. The search keeps all other
/// goals true, but it may block an action that belongs to the fault, and it lets a system end.
static std::vector<RepairTask> findBrokenProgress(const RepairedModel &model, ArrayRef<RepairTask> tasks,
                                                  Workspace &workspace) {
  std::vector<RepairTask> broken;
  for (auto [repaired, result] : zip(tasks, model.results)) {
    RepairTask task = repaired;
    task.question = {repaired.question.system, repaired.question.component, DefaultProgress.str()};
    auto isSame = [&](const RepairTask &other) { return other.question.hasSameGoal(task.question); };
    auto isUnrepaired = [&](auto turn) {
      return isSame(std::get<0>(turn)) && std::get<1>(turn).verdict != Verdict::Holds;
    };
    if (!task.isDefaultCheck || task.method.value_or(RepairMethod::Best) != RepairMethod::Best ||
        result.repair()->source.empty() || any_of(broken, isSame) || any_of(zip(tasks, model.results), isUnrepaired))
      continue;
    if (std::optional<Answer> answer = answerIn(model.text, task.question, workspace);
        answer && !answer->terminalSets().empty())
      broken.push_back(std::move(task));
  }
  return broken;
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
  auto isNoLongerVacuous = [&](const RepairTask &task) {
    std::optional<Answer> answer = answerIn(model.text, task.question, workspace);
    return answer && !answer->vacuous;
  };
  for (auto [task, result] : zip(tasks.take_front(lastRepaired), model.results))
    if (result.verdict == Verdict::Violated ||
        (result.vacuous && !result.meetsExpectation() && isNoLongerVacuous(task)))
      if (Error error = repair(task).moveInto(result))
        return error;
  if (!how.allowTrivial)
    for (const RepairTask &task : findBrokenProgress(model, tasks, workspace))
      if (Error error = repair(task).moveInto(model.results.emplace_back()))
        return error;
  return model;
}

} // namespace tenon
