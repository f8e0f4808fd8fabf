//===- ThreadJudge.cpp - Edits of a thread under its assumptions ----------===//

#include "ThreadJudge.h"

#include "GhostCode.h"
#include "QuestionChanges.h"
#include "RepairAnswers.h"
#include "RepairLog.h"
#include "ThreadRegret.h"

#include "tenon/Repair/Edits/Synchronization.h"
#include "tenon/Repair/Selection/ForbiddenTargets.h"

#include <limits>

using namespace llvm;

namespace tenon {

namespace {

/// A budget for one check, which adds the check's work to a judge's counter.
struct ChargedBudget : Budget {
  ChargedBudget(const Budget &outer, uint64_t &account, Work most = std::numeric_limits<Work>::max()) {
    constexpr uint64_t UnitsOfLowering = 10'000;
    constexpr Work WorkOfUnit = 100;
    inherit(outer);
    account += UnitsOfLowering;
    onWork = [this, &account, most](Work more) {
      account += more / WorkOfUnit;
      used += more;
      return used <= most;
    };
  }
  Work used = 0;
};

} // namespace

static bool isProvedByContracts(const Goal &goal) {
  return goal.contract || goal.method.text == ContractsMethod;
}

ThreadJudge::ThreadJudge(LoadedModel &faulty, StringRef file, const RepairQuestion &question, ThreadCase broken,
                         RepairSettings given, const Budget &budget)
    : faulty(faulty), file(file), question(question), thread(std::move(broken)), settings(std::move(given)),
      budget(budget) {
  settings.sema.labels = faulty.theModel().labels;
  maxStates = UINT64_MAX;
  ChargedBudget share(budget, work);
  before = surveyThread(thread, /*despiteFault=*/true, faulty.lowering(), share);
  quickCheckWork = 4 * share.used + 1000 * WorkPerMillisecond;
  work = 0;
}

Expected<EditSearchResult> ThreadJudge::search(unsigned alternatives, unsigned guesses) {
  constexpr uint64_t WorkOfSearch = 90'000'000, WorkForRivals = 3'000'000;
  if (Error error = editContextOf(faulty, DefinitionGraph(faulty)).takeError())
    return error;
  EditSearchOptions options{alternatives, guesses, /*maxEdits=*/2, WorkOfSearch / (settings.hasFailedBefore ? 6 : 1)};
  if (alternatives == 1)
    options.workForRivals = guesses > 1 ? WorkForRivals : 0;
  return searchEdits(faulty, file, *this, settings, options, budget);
}

/// Returns the context for generating edits. Edits may use names from the system's other threads, but may change only this thread and its functions.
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
  erase_if(words->editable, [&](const ast::Definition *one) { return !own.contains(one->name.name); });
  words->editableData.clear();
  words->nameOfLine = [this, &base](size_t line) { return settings.nameOfLine(line, base.text()); };
  words->mutexes = before.mutexes;
  return words;
}

std::vector<ModelEdit> ThreadJudge::editsFor(LoadedModel &base, DefinitionGraph &mentions, bool /*withConditions*/) {
  current = &base;
  currentDependencies = &mentions;
  isAvoidable.clear();
  std::optional<EditContext> words = expectedToStdOptional(editContextOf(base, mentions));
  if (!words)
    return {};
  std::vector<ModelEdit> edits = editsOf(*words);
  addSynchronizations(edits, *words);
  filterEdits(edits, words->text, "it would switch a test off", [&] { dropEditsOfTests(edits, *words, {}); });
  filterEdits(edits, words->text, "the contract or the options do not allow it", [&] {
    erase_if(edits, [&](const ModelEdit &edit) {
      return is_contained({EditKind::NewLock, EditKind::Recast, EditKind::Mirror}, edit.kind) ||
             (settings.method == RepairMethod::Restriction && !onlyRemovesBehavior(edit.kind));
    });
  });
  // Reclassify new guards and `if`s as edit kinds of higher weight, so that they are tried later. Their conditions are enumerated here rather than computed by a game, so there are hundreds.
  std::map<EditKind, size_t> counts;
  for (ModelEdit &edit : edits) {
    edit.kind = edit.kind == EditKind::Guard  ? EditKind::Narrow
                : edit.kind == EditKind::Skip ? EditKind::Replace
                                              : edit.kind;
    ++counts[edit.kind];
  }
  // Within one weight, synchronizations come first, and then the kinds with few edits.
  std::ranges::stable_sort(edits, {}, [&](const ModelEdit &edit) {
    return edit.claim == RepairKind::Synchronization ? 0 : counts[edit.kind];
  });
  return edits;
}

/// Inserts `assume(false)` at the edit's location. If the thread still has the same fault, the failing run avoids that location, and the edit cannot help.
bool ThreadJudge::canHelp(const ModelEdit &edit) {
  size_t word = edit.probes.size() == 1 ? edit.probes.front().text.find(ProbeAction.str()) : std::string::npos;
  if (word == std::string::npos)
    return true;
  SourceEdit barrier = edit.probes.front();
  auto [entry, isNew] = isAvoidable.try_emplace({barrier.offset, barrier.text}, false);
  if (isNew) {
    barrier.text.replace(word, ProbeAction.size(), "assume(false)");
    ChargedBudget share(budget, work, quickCheckWork);
    if (ModelVersion version(*current, *currentDependencies, barrier, settings, budget, maxStates);
        version.lowering()) {
      ThreadSurvey barred = surveyThread(thread, /*despiteFault=*/false, *version.lowering(), share);
      entry->second = barred.verdict == Verdict::Violated && (current != &faulty || barred.fault == before.fault);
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
    assessThreadRegret(revision, thread.definition, faulty.text(), before, after);
    if (isRepairLogged())
      revision.notes = revision.repair.costs;
    return revision;
  }
  revision.depth = after.depth;
  revision.outcome = after.depth > before.depth && after.fault != before.fault ? Outcome::FailsLater : Outcome::Fails;
  noteForLog(revision, [&] {
    return after.verdict == Verdict::Violated ? "it breaks its contract" : "its contract is not decided";
  });
  return revision;
}

const ThreadSurvey &ThreadJudge::surveyOf(const Revision &revision) {
  const FoundRepair &repair = revision.repair;
  auto [entry, isNew] = surveys.try_emplace(repair.editedText.empty() ? repair.text : repair.editedText);
  if (isNew) {
    ChargedBudget share(budget, work);
    if (LoadedModel loaded(entry->first(), file, settings.sema, share); loaded.isGood())
      entry->second = surveyThread(thread, /*despiteFault=*/false, loaded.lowering(), share);
  }
  return entry->second;
}

std::optional<std::string> ThreadJudge::difference(const Revision &better, const Revision &other) {
  if (surveyOf(better).sharedSteps == surveyOf(other).sharedSteps)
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
  std::optional<Answer> answer = loaded.isGood() ? worstResultOf(RepairQuestion::of(goal), loaded.lowering(), alone,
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
    if ((!revision.changed.empty() && !revision.changed.contains(asked.system)) ||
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
    if (!verdicts.contains(&goal))
      verdicts[&goal] = verdictOf(goal, faulty.text());
    if (verdicts[&goal] != wanted)
      continue;
    revision.addsFault = true;
    repair.costs.push_back(wanted == Verdict::Holds ? "it is no longer proved that " + asked.statement()
                                                    : "now " + asked.statement() + ", which a goal forbids");
  }
  if (budget.exceeded() != Budget::Limit::None)
    return;
  revision.outcome = Outcome::Proved;
  repair.editedText = repair.text;
  repair.text = withLineEndsOf(faulty.text(), applyEdits(repair.text, expectations));
}

/// Returns true if `text` changes the specification, the environment or the use of ghost variables. A generated edit exists only to meet the goal, so it is assumed to rely on any such change.
bool ThreadJudge::changesQuestion(StringRef text) const {
  LoadedModel loaded(text, file, settings.sema, budget);
  if (!loaded.isGood())
    return false;
  CodeItems old(faulty), now(loaded);
  GhostCode ghosts(old);
  Comparison facts;
  ghosts.compareWith(GhostCode(now), facts);
  return !facts.isVerified() ||
         any_of(changesOfQuestion(CodeAlignment(old, now), ghosts, thread.definition),
                [](const QuestionChange &change) { return change.effect != QuestionChange::Effect::Fair; });
}

void ThreadJudge::prove(Revision &revision, bool /*isPatient*/) {
  revision.outcome = Outcome::Fails;
  revision.notes.clear();
  if (!changesQuestion(revision.repair.text))
    assess(revision);
}

void ThreadJudge::assess(Revision &revision) {
  const ThreadSurvey &after = surveyOf(revision);
  if (after.verdict != Verdict::Holds)
    return;
  assessThreadRegret(revision, thread.definition, faulty.text(), before, after);
  checkAffectedGoals(revision);
  revision.repair.counts = revision.counts();
  revision.repair.grounds = {thread.definition +
                             " was judged alone, which shows neither the passing runs nor the deadlocks of a system"};
}

} // namespace tenon
