//===- ThreadJudge.cpp - Edits of a thread under its assumptions ----------===//

#include "ThreadJudge.h"

#include "GhostCode.h"
#include "QuestionChanges.h"
#include "RepairAnswers.h"
#include "RepairLog.h"
#include "ThreadRegressions.h"

#include "tenon/Repair/Edits/Synchronization.h"
#include "tenon/Repair/Selection/ForbiddenTargets.h"
#include "tenon/Support/Tuning.h"

#include <limits>

using namespace llvm;

namespace tenon {

namespace {

/// A budget for one check, which adds the check's work to a judge's counter.
struct ChargedBudget : Budget {
  ChargedBudget(const Budget &outer, uint64_t &account, Work most = std::numeric_limits<Work>::max()) {
    inherit(outer);
    account += tuning::WorkPerThreadCheck;
    onWork = [this, &account, most](Work more) {
      account += more / tuning::BudgetWorkPerThreadCheckUnit;
      usedWork += more;
      return usedWork <= most;
    };
  }
  Work usedWork = 0;
};

} // namespace

static bool isProvedByContracts(const Goal &goal) {
  return goal.contract || goal.method.text == ContractsMethod;
}

ThreadJudge::ThreadJudge(LoadedModel &faulty, StringRef file, const RepairQuestion &question, ThreadInstance broken,
                         RepairSettings given, const Budget &budget)
    : faulty(faulty), file(file), question(question), thread(std::move(broken)), settings(std::move(given)),
      budget(budget) {
  settings.sema.labels = faulty.theModel().labels;
  maxStates = UINT64_MAX;
  ChargedBudget share(budget, work);
  originalSurvey = surveyThread(thread, /*despiteFault=*/true, faulty.lowering(), share);
  quickCheckWork = 4 * share.usedWork + 1000 * WorkPerMillisecond;
  work = 0;
}

Expected<EditSearchResult> ThreadJudge::search(unsigned alternatives, unsigned guesses) {
  if (Error error = editContextOf(faulty, DefinitionGraph(faulty)).takeError())
    return error;
  EditSearchOptions options{alternatives, guesses, /*maxEdits=*/2,
                            tuning::MaxThreadRepairWork / (settings.hasEarlierSearchFailed ? 6 : 1)};
  if (alternatives == 1)
    options.maxWorkForHeavierEdits = guesses > 1 ? tuning::WorkForOtherThreadGuesses : 0;
  return searchEdits(faulty, file, *this, settings, options, budget);
}

/// Returns the context for generating edits. Edits may use names from the system's other threads, but may change only
/// this thread and its functions.
Expected<EditContext> ThreadJudge::editContextOf(LoadedModel &base, const DefinitionGraph &mentions) const {
  const Model &model = base.theModel();
  auto host = find_if(model.goals, [&](const Goal &goal) {
    return !goal.contract && mentions.dependenciesOf(goal.subject.text).contains(thread.definition);
  });
  RepairQuestion asked{host == model.goals.end() ? thread.definition : host->subject.text.str(), question.component,
                       ""};
  Expected<EditContext> words = editContextFor(base, mentions, asked, {}, settings.sema);
  if (!words)
    return words;
  StringSet<> own = mentions.dependenciesOf(thread.definition);
  erase_if(words->editableDefinitions, [&](const ast::Definition *one) { return !own.contains(one->name.name); });
  words->editableData.clear();
  words->nameOfLine = [this, &base](size_t line) { return settings.nameOfLine(line, base.text()); };
  words->contractMutexes = originalSurvey.mutexesInClauses;
  return words;
}

std::vector<ModelEdit> ThreadJudge::editsFor(LoadedModel &base, DefinitionGraph &mentions, bool /*withConditions*/) {
  baseVersion = &base;
  baseDependencies = &mentions;
  faultAvoidsProbeCache.clear();
  std::optional<EditContext> words = expectedToStdOptional(editContextOf(base, mentions));
  if (!words)
    return {};
  std::vector<ModelEdit> edits = editsOf(*words);
  addSynchronizationEdits(edits, *words);
  filterEdits(edits, words->text, "it would switch a test off", [&] { dropEditsOfErrorChecks(edits, *words, {}); });
  filterEdits(edits, words->text, "the contract or the options do not allow it", [&] {
    erase_if(edits, [&](const ModelEdit &edit) {
      return is_contained({EditKind::NewLock, EditKind::ChangeParticipants, EditKind::BreakSymmetry}, edit.kind) ||
             (settings.method == RepairMethod::Restriction && !onlyRemovesBehavior(edit.kind));
    });
  });
  // Reclassify new guards and `if`s as edit kinds of higher weight, so that they are tried later. Their conditions are
  // enumerated here rather than computed by a game, so there are hundreds.
  std::map<EditKind, size_t> counts;
  for (ModelEdit &edit : edits) {
    edit.kind = edit.kind == EditKind::AddGuard          ? EditKind::StrengthenGuard
                : edit.kind == EditKind::WrapInCondition ? EditKind::ReplaceStep
                                                         : edit.kind;
    ++counts[edit.kind];
  }
  // Within one weight, synchronizations come first, and then the kinds with few edits.
  std::ranges::stable_sort(edits, {}, [&](const ModelEdit &edit) {
    return edit.claimedKind == RepairKind::Synchronization ? 0 : counts[edit.kind];
  });
  return edits;
}

/// Inserts `assume(false)` at the edit's location. If the thread still has the same fault, the failing run avoids that
/// location, and the edit cannot help.
bool ThreadJudge::canAffectFailure(const ModelEdit &edit) {
  size_t word = edit.reachabilityProbes.size() == 1 ? edit.reachabilityProbes.front().text.find(ProbeAction.str())
                                                    : std::string::npos;
  if (word == std::string::npos)
    return true;
  SourceEdit barrier = edit.reachabilityProbes.front();
  auto [entry, isNew] = faultAvoidsProbeCache.try_emplace({barrier.offset, barrier.text}, false);
  if (isNew) {
    barrier.text.replace(word, ProbeAction.size(), "assume(false)");
    ChargedBudget share(budget, work, quickCheckWork);
    if (ModelVersion version(*baseVersion, *baseDependencies, barrier, settings, budget, maxStates);
        version.lowering()) {
      ThreadSurvey barred = surveyThread(thread, /*despiteFault=*/false, *version.lowering(), share);
      entry->second = barred.verdict == Verdict::Violated &&
                      (baseVersion != &faulty || barred.violatingStatement == originalSurvey.violatingStatement);
    }
  }
  return !entry->second;
}

Assessment ThreadJudge::quickCheck(Lowering &version, const Revision &edited) {
  ChargedBudget share(budget, work, quickCheckWork);
  ThreadSurvey after = surveyThread(thread, /*despiteFault=*/false, version, share);
  Revision revision = edited;
  if (after.verdict == Verdict::Holds) {
    revision.outcome = Outcome::Passes;
    assessThreadRegressions(revision, thread.definition, faulty.text(), originalSurvey, after);
    if (isRepairLogged())
      revision.logNotes = revision.repair.drawbacks;
    return revision;
  }
  revision.failureDepth = after.stepsToViolation;
  revision.outcome = after.stepsToViolation > originalSurvey.stepsToViolation &&
                             after.violatingStatement != originalSurvey.violatingStatement
                         ? Outcome::FailsLater
                         : Outcome::Fails;
  noteForLog(revision, [&] {
    return after.verdict == Verdict::Violated ? "it breaks its contract" : "its contract is not decided";
  });
  return revision;
}

const ThreadSurvey &ThreadJudge::surveyOf(const Revision &revision) {
  const FoundRepair &repair = revision.repair;
  auto [entry, isNew] =
      surveyCache.try_emplace(repair.textWithOldExpectations.empty() ? repair.text : repair.textWithOldExpectations);
  if (isNew) {
    ChargedBudget share(budget, work);
    if (LoadedModel loaded(entry->first(), file, settings.sema, share); loaded.isLoaded())
      entry->second = surveyThread(thread, /*despiteFault=*/false, loaded.lowering(), share);
  }
  return entry->second;
}

std::optional<std::string> ThreadJudge::describeDifference(const Revision &better, const Revision &other) {
  if (surveyOf(better).sharedChangeCount == surveyOf(other).sharedChangeCount)
    return std::nullopt;
  return "it changes the shared variables in other ways than the first repair";
}

/// Checks a goal in `text`. A vacuous contract counts as violated. A goal that does not use contracts gets little work,
/// since its system may be far too large.
Verdict ThreadJudge::verdictOf(const Goal &goal, StringRef text) {
  ChargedBudget share(budget, work,
                      isProvedByContracts(goal) ? std::numeric_limits<Work>::max() : 500 * WorkPerMillisecond);
  LoadedModel loaded(text, file, settings.sema, share);
  RepairSettings alone = settings;
  alone.check.jobs = 1;
  std::optional<Answer> answer = loaded.isLoaded() ? worstResultOf(RepairQuestion::of(goal), loaded.lowering(), alone,
                                                                   /*reviews=*/goal.contract != nullptr, false)
                                                   : std::nullopt;
  return !answer || answer->vacuous ? Verdict::Violated : answer->verdict;
}

void ThreadJudge::checkAffectedGoals(Revision &revision) {
  FoundRepair &repair = revision.repair;
  const Model &model = faulty.theModel();
  LoadedModel loaded(repair.text, file, settings.sema, budget);
  std::vector<SourceEdit> expectations;
  std::vector<RepairQuestion> done;
  for (const Goal &goal : model.goals) {
    RepairQuestion asked = RepairQuestion::of(goal);
    if ((!revision.affectedDefinitions.empty() && !revision.affectedDefinitions.contains(asked.system)) ||
        any_of(done, [&](const RepairQuestion &other) { return other.hasSameGoal(asked); }))
      continue;
    done.push_back(asked);
    Verdict wanted = mustAvoidTarget(question, asked, model) ? Verdict::Violated : Verdict::Holds;
    Verdict now = verdictOf(goal, repair.text);
    if (now == Verdict::Holds && now == wanted)
      addExpectHoldsEdits(asked, loaded, expectations);
    if (now == wanted || (now == Verdict::Unknown && !isProvedByContracts(goal)))
      continue;
    noteForLog(revision, [&] { return "the goal '" + asked.statement() + "' is not met"; });
    if (goal.contract && asked.hasSameGoal(question))
      return;
    ++revision.violatedGoalCount;
    if (!originalVerdicts.contains(&goal))
      originalVerdicts[&goal] = verdictOf(goal, faulty.text());
    if (originalVerdicts[&goal] != wanted)
      continue;
    revision.addsFault = true;
    repair.drawbacks.push_back(wanted == Verdict::Holds ? "it is no longer proved that " + asked.statement()
                                                        : "now " + asked.statement() + ", which a goal forbids");
  }
  if (budget.exceeded() != Budget::Limit::None)
    return;
  revision.outcome = Outcome::Proved;
  repair.textWithOldExpectations = repair.text;
  repair.text = withLineEndsOf(faulty.text(), applyEdits(repair.text, expectations));
}

/// Returns true if `text` changes the specification, the environment or the use of ghost variables. A generated edit
/// exists only to meet the goal, so it is assumed to rely on any such change.
bool ThreadJudge::changesSpecification(StringRef text) const {
  LoadedModel loaded(text, file, settings.sema, budget);
  if (!loaded.isLoaded())
    return false;
  CodeItems old(faulty), now(loaded);
  GhostCode ghosts(old);
  Comparison facts;
  ghosts.compareWith(GhostCode(now), facts);
  return !facts.isVerified() ||
         any_of(changesOfQuestion(CodeAlignment(old, now), ghosts, thread.definition),
                [](const QuestionChange &change) { return change.effect != QuestionChange::Effect::Permitted; });
}

void ThreadJudge::prove(Revision &revision, bool /*isPatient*/) {
  revision.outcome = Outcome::Fails;
  revision.logNotes.clear();
  if (!changesSpecification(revision.repair.text))
    assess(revision);
}

void ThreadJudge::assess(Revision &revision) {
  const ThreadSurvey &after = surveyOf(revision);
  if (after.verdict != Verdict::Holds)
    return;
  assessThreadRegressions(revision, thread.definition, faulty.text(), originalSurvey, after);
  checkAffectedGoals(revision);
  revision.repair.isAcceptable = revision.isAcceptable();
  revision.repair.justification = {
      thread.definition + " was judged alone, which shows neither the passing runs nor the deadlocks of a system"};
}

} // namespace tenon
