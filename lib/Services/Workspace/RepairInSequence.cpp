//===- RepairInSequence.cpp - Several repairs of one model ----------------===//

#include "tenon/Services/Workspace/RepairInSequence.h"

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

/// Marks a result as violated if its goal held in its turn, but fails in the final text.
static void markIfBroken(Answer &result, const RepairTask &task, StringRef finalText, Workspace &workspace) {
  std::optional<Answer> answer = result.verdict == Verdict::Holds ? answerIn(finalText, task, workspace) : std::nullopt;
  if (!answer || answer->verdict != Verdict::Violated || answer->vacuous)
    return;
  result.verdict = Verdict::Violated;
  result.reason = "the repair for another goal breaks this one";
  result.certified.reset();
  std::get<RepairReport>(result.evidence).outcome = RepairOutcome::Unrepairable;
}

Expected<RepairedModel> repairInSequence(Workspace &workspace, ArrayRef<RepairTask> tasks, const RepairSettings &how,
                                         const JoinedSource *joined, const RepairListener &listener) {
  RepairedModel model{{}, joined ? joined->text() : workspace.text().str()};
  StringSet<> unrepaired; // The systems whose repair has failed. Their other goals often fail for the same fault.
  DenseSet<const RepairTask *> answeredInFinalText;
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
      answeredInFinalText.clear();
    }
    answeredInFinalText.insert(&task);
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
  // Only a repair with side effects can break a goal.
  if (!how.allowTrivial && any_of(model.results, [](const Answer &one) { return !one.repair()->sideEffects.empty(); }))
    for (auto [task, result] : zip(tasks, model.results))
      if (!answeredInFinalText.contains(&task))
        markIfBroken(result, task, model.text, workspace);
  return model;
}

} // namespace tenon
