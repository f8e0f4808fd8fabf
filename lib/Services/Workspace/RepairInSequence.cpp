//===- RepairInSequence.cpp - Several repairs of one model ----------------===//

#include "tenon/Services/Workspace/RepairInSequence.h"

#include "Expectations.h"

#include "tenon/Lower/LoadedModel.h"
#include "tenon/Repair/Selection/BriefAnswers.h"

using namespace llvm;

namespace tenon {

/// Asks the question of a task about a version of the text. Returns nothing if that version does not compile.
static std::optional<Answer> answerIn(StringRef version, const RepairTask &task, Workspace &workspace) {
  RepairSettings settings = workspace.repairSettings();
  settings.method = task.method.value_or(RepairMethod::Best);
  const SourceMgr &sources = workspace.frontend().sourceManager();
  LoadedModel loaded(version, sources.getMemoryBuffer(sources.getMainFileID())->getBufferIdentifier(), settings.sema,
                     workspace.lowering().theBudget());
  return loaded.isLoaded() ? quickAnswerOf(task.question, loaded.lowering(), settings) : std::nullopt;
}

/// Returns a task for each goal of the file that the repairs have broken. Only a repair with side effects can do that.
static std::vector<RepairTask> findBrokenGoals(const RepairedModel &model, ArrayRef<RepairTask> tasks,
                                               Workspace &workspace) {
  // The user may have asked about one property of a file without goals, and not about its default checks.
  if ((workspace.model().goals.empty() && none_of(tasks, std::mem_fn(&RepairTask::isDefaultCheck))) ||
      all_of(model.results, [](const Answer &result) { return result.repair()->sideEffects.empty(); }))
    return {};
  std::vector<RepairTask> broken;
  for (const RepairQuestion &question : questionsOf(workspace.lowering(), workspace.repairSettings())) {
    RepairTask task{question, tasks.front().method, tasks.front().isDefaultCheck};
    task.question.component = tasks.front().question.component;
    auto verdictIn = [&](StringRef version) {
      std::optional<Answer> answer = answerIn(version, task, workspace);
      return answer && !answer->vacuous ? answer->verdict : Verdict::Unknown;
    };
    const RepairTask *turn = find_if(tasks, [&](const RepairTask &one) { return one.question.hasSameGoal(question); });
    const Answer *result = turn == tasks.end() ? nullptr : &model.results[turn - tasks.begin()];
    bool isSettled = result && (result->verdict != Verdict::Holds || result->repair()->source == model.text);
    if (!isSettled && !isExpectedToFail(workspace.model(), question) && verdictIn(model.text) == Verdict::Violated &&
        (result || verdictIn(workspace.text()) == Verdict::Holds))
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
    std::optional<Answer> answer = answerIn(model.text, task, workspace);
    return answer && !answer->vacuous;
  };
  for (auto [task, result] : zip(tasks.take_front(lastRepaired), model.results))
    if (result.verdict == Verdict::Violated ||
        (result.vacuous && !result.meetsExpectation() && isNoLongerVacuous(task)))
      if (Error error = repair(task).moveInto(result))
        return error;
  if (!how.allowTrivial)
    for (const RepairTask &task : findBrokenGoals(model, tasks, workspace))
      if (Error error = repair(task).moveInto(model.results.emplace_back()))
        return error;
  return model;
}

} // namespace tenon
