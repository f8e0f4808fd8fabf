//===- ContractRepair.cpp - The repair of a definition by its contract ----===//

#include "ContractRepair.h"

#include "BrokenContract.h"
#include "RepairAnswers.h"
#include "SmallInstance.h"
#include "ThreadJudge.h"

#include "tenon/Engines/Contracts/ContractEngine.h"
#include "tenon/Engines/Contracts/Isolation.h"
#include "tenon/Repair/Edits/FileDiff.h"
#include "tenon/Repair/Selection/ForbiddenTargets.h"
#include "tenon/Repair/Selection/Versions.h"
#include "tenon/Support/Advice.h"
#include "tenon/Support/Tuning.h"

using namespace llvm;

namespace tenon {

bool blamesContract(const RepairQuestion &question, const Answer &answer, LoadedModel &model) {
  std::optional<ContractInstance> broken = brokenContract(question, answer, model.theModel());
  return broken && (question.component.empty() ||
                    DefinitionGraph(model).dependenciesOf(broken->goal->subject.text).contains(question.component));
}

namespace {

class ContractRepairer {
public:
  ContractRepairer(LoadedModel &original, StringRef file, const RepairQuestion &question, ContractInstance broken,
                   const RepairSettings &settings, const Budget &budget)
      : original(original), model(original.theModel()), file(file), question(question),
        violatedContract(std::move(broken)), settings(settings), budget(budget) {}

  /// Repairs the definition that violates its contract. If a constant makes the state space large, first tries with a
  /// small value of that constant.
  Expected<Answer> run(const Answer &answer) {
    if (std::optional<ThreadInstance> thread = brokenThread(question, answer, original.lowering(), settings))
      return repairThread(*thread);
    if (question.kind == Goal::Kind::Contract)
      if (std::optional<SmallInstance> small = findSmallInstance(original, file, question, settings, budget)) {
        LoadedModel shrunk(original.text(), file, small->settings.sema, budget);
        const Goal *goal = findContract(shrunk.theModel(), question.system, question.property);
        std::optional<Answer> result =
            expectedToStdOptional(search(shrunk, {goal, isolatedArgumentsOf(*goal->contract)}, small->settings));
        if (result && result->verdict == Verdict::Holds)
          return withSmallInstanceNote(*small, std::move(*result));
      }
    Expected<Answer> result = search(original, violatedContract, settings);
    if (!result || result->verdict != Verdict::Unknown || question.kind != Goal::Kind::Contract)
      return result;
    // The answer does not say which instance violates the contract, so try the others in turn.
    for (std::vector<DefinitionUse> copies = instancesToCheck(*violatedContract.goal->contract,
                                                              usesOfDefinition(definition, original.lowering()), model);
         const DefinitionUse &copy : drop_begin(copies)) {
      violatedContract.arguments = copy.arguments;
      if (Expected<Answer> other = search(original, violatedContract, settings);
          !other || other->verdict != Verdict::Unknown)
        return other;
    }
    return result;
  }

  /// Removes the notes about the file's goals from a result of run(). Called before a second repair, which makes them
  /// obsolete.
  void dropNotesOnGoals(Answer &result) const {
    erase_if(result.notes, [&](const std::string &note) { return is_contained(goalNotesAfterRepair, note); });
  }

private:
  static constexpr StringLiteral GeneratedGoalsMarker = "\n// The contracts as plain goals.";

  bool wantsMoreAlternatives(ArrayRef<RepairReport::Alternative> taken) const {
    return taken.size() < settings.maxAlternatives ||
           (taken.size() < settings.maxGuesses && taken.front().kind == RepairKind::Guess);
  }

  static Answer withSmallInstanceNote(const SmallInstance &small, Answer result) {
    result.certified.reset();
    result.notes.push_back("it was found and compared with " + small.overridesText +
                           "; the goals are proved at the real size");
    return result;
  }

  Expected<Answer> repairThread(const ThreadInstance &thread) {
    violatedContract.arguments = thread.arguments;
    if (!settings.allowsGuess)
      return answerWithoutRepair(Verdict::Violated, "Tenon cannot vouch for a repair under a contract with conditions");
    RepairSettings atRealSize = settings;
    if (std::optional<SmallInstance> small = withSmallConstants(original, settings)) {
      small->settings.maxGuesses = 1; // Each further guess would need its own proofs at the real size.
      small->settings.allowTrivial = false;
      LoadedModel shrunk(original.text(), file, small->settings.sema, budget);
      std::optional<Answer> answer =
          shrunk.isLoaded() ? worstResultOf(question, shrunk.lowering(), small->settings, false, false) : std::nullopt;
      std::optional<ThreadInstance> same =
          answer ? brokenThread(question, *answer, shrunk.lowering(), small->settings) : std::nullopt;
      if (same && same->definition == definition) {
        std::optional<Answer> result = expectedToStdOptional(searchThread(shrunk, *same, small->settings));
        if (result && result->verdict == Verdict::Holds)
          return withSmallInstanceNote(*small, std::move(*result));
        atRealSize.hasEarlierSearchFailed = true;
      }
    }
    return searchThread(original, thread, atRealSize);
  }

  Expected<Answer> searchThread(LoadedModel &loaded, const ThreadInstance &thread, const RepairSettings &how) {
    ThreadJudge judge(loaded, file, question, thread, how, budget);
    Expected<EditSearchResult> found =
        judge.reproducesFaultAlone() ? judge.search(how.maxAlternatives, how.maxGuesses) : EditSearchResult();
    if (!found)
      return found.takeError();
    Answer result =
        answerWithoutRepair(Verdict::Violated, "no small change of " + thread.definition + " was found that is enough");
    RepairReport &report = std::get<RepairReport>(result.evidence);
    report.details = {"method: " + report.method, describeEffort(*found)};
    for (FoundRepair &repair : found->repairs) {
      repair.text = repair.textWithOldExpectations;
      RepairReport::Alternative alternative = alternativeOf(repair, original.text(), file, settings);
      if (!repair.isAcceptable && !how.allowTrivial) {
        report.outcome = RepairOutcome::Trivial;
        result.reason =
            "only trivial repairs were found, which give up too much" + optionAdvice(" (--allow-trivial takes one)");
        for (const std::string &change : alternative.changes)
          result.notes.push_back("not taken: " + change);
        append_range(result.notes, alternative.sideEffects);
      } else if (recheckInWholeFile(alternative, report.alternatives.empty())) {
        report.alternatives.push_back(std::move(alternative));
      } else if (report.alternatives.empty()) {
        break; // Give up without the best repair, since the others are described relative to it.
      }
    }
    if (!report.alternatives.empty()) {
      bool counts = found->repairs.front().isAcceptable;
      result.verdict = Verdict::Holds;
      result.reason = counts ? "a candidate" : "a candidate that holds only trivially";
      report.outcome = counts ? RepairOutcome::Repaired : RepairOutcome::Trivial;
      report.remarks = report.alternatives.front().changes;
      return withBestRepairDescribed(std::move(result));
    }
    if (Budget::Limit limit = budget.exceeded(); limit != Budget::Limit::None)
      return answerWithoutRepair(Verdict::Unknown, budget.describe(limit));
    if (!judge.reproducesFaultAlone())
      return answerWithoutRepair(Verdict::Unknown,
                                 "the fault of " + thread.definition + " does not show without its system");
    return result;
  }

  Expected<Answer> search(LoadedModel &loaded, const ContractInstance &failing, const RepairSettings &how) {
    isolatedSettings = how;
    if (Error error = buildIsolatedModel(loaded, failing))
      return answerWithoutRepair(Verdict::Unknown, toString(std::move(error)));
    for (unsigned more : {0U, tuning::ExtraContractRepairs}) {
      isolatedSettings.maxAlternatives = settings.maxAlternatives + more;
      Expected<Answer> result = repairSource(isolatedText, file, isolatedQuestion, isolatedSettings, budget);
      if (!result)
        return result;
      RepairReport &report = std::get<RepairReport>(result->evidence);
      if (report.alternatives.empty() && result->verdict == Verdict::Holds)
        return answerWithoutRepair(Verdict::Unknown,
                                   definition.str() +
                                       " keeps its contract by itself, and breaks it only with what its partners send");
      if (report.alternatives.empty())
        return withOriginalQuestion(std::move(*result));
      for (RepairReport::Alternative &found : std::exchange(report.alternatives, {}))
        if (wantsMoreAlternatives(report.alternatives) && recheckInWholeFile(found, report.alternatives.empty()))
          report.alternatives.push_back(std::move(found));
      if (!report.alternatives.empty())
        return withBestRepairDescribed(std::move(*result));
    }
    if (Budget::Limit limit = budget.exceeded(); limit != Budget::Limit::None)
      return answerWithoutRepair(Verdict::Unknown, budget.describe(limit));
    return answerWithoutRepair(Verdict::Violated, "with each repair of " + definition.str() +
                                                      " that was found, it is not proved that " +
                                                      lastFailedRequirement);
  }

  /// Returns the contract instances that a repair must satisfy, starting with `failing`. Including the definition's
  /// other contracts and arguments prevents a repair that works for only one of them.
  std::vector<ContractInstance> instancesToSatisfy(LoadedModel &loaded, const ContractInstance &failing) const {
    std::vector<ContractInstance> all{failing};
    auto add = [&](const ContractInstance &one) {
      if (!is_contained(all, one))
        all.push_back(one);
    };
    for (const Goal *goal : loaded.theModel().goalsAbout(definition))
      if (goal->contract && goal->expectation != Goal::Expectation::Violated)
        add({goal, goal->contract->parameters.empty() || !failing.arguments.empty()
                       ? failing.arguments
                       : isolatedArgumentsOf(*goal->contract)});
    for (const Goal &goal : loaded.theModel().goals)
      if (goal.method.text == ContractsMethod)
        if (auto used = argumentListsIn(goal.subject.text, definition, loaded.lowering()); !used.empty()) {
          add({failing.goal, used.front()});
          add({failing.goal, used.back()});
        }
    return all;
  }

  Error buildIsolatedModel(LoadedModel &loaded, const ContractInstance &failing) {
    isolatedText = (loaded.text() + GeneratedGoalsMarker + "\n").str();
    isolatedSettings.lastUserLine = loaded.text().count('\n') + 1;
    StringSet<> taken;
    for (const ContractInstance &instance : instancesToSatisfy(loaded, failing)) {
      Expected<IsolatedContract> one =
          isolateContract(*instance.goal->contract, instance.arguments, taken, loaded.lowering());
      if (!one)
        return one.takeError();
      isolatedText += one->source;
      isolatedSettings.sema.isolated.insert(one->system);
      if (instance == failing)
        isolatedQuestion = {one->system, question.component, one->property};
    }
    isolatedSettings.check.method = {};
    // Omit the composites from the isolated model, except those that the definition, a process or a controllerSpec
    // uses.
    DefinitionGraph mentions(original);
    for (const CompositeModel &composite : model.composites)
      isolatedSettings.sema.leftOut.insert(composite.name.text);
    for (const ast::Definition *user : original.definitions())
      if (user->name.name == definition || isa<ast::ProcessDefinition, ast::SpecDefinition>(user))
        for (StringSet<> parts = mentions.dependenciesOf(user->name.name); StringRef part : parts.keys())
          isolatedSettings.sema.leftOut.erase(part);
    return Error::success();
  }

  /// Checks a goal that does not use contracts, with a small work limit, since the goal's system may be far too large.
  Verdict quickVerdictOf(const Goal &goal, StringRef text) const {
    Budget share;
    share.inherit(budget);
    share.limitWork(tuning::MaxNonContractRecheckWork);
    LoadedModel loaded(text, file, settings.sema, share);
    RepairSettings brief = settings;
    brief.check.jobs = 1;
    return verdictIn(loaded, goal, brief);
  }

  static Verdict verdictIn(LoadedModel &loaded, const Goal &goal, const RepairSettings &how) {
    RepairQuestion asked = RepairQuestion::of(goal);
    if (std::optional<Answer> answer = worstResultOf(asked, loaded.lowering(), how, false, false))
      return answer->verdict;
    // If the check ended in an error, return the unfavorable verdict, which is Holds for a forbidden `reaches` target.
    return hasForbiddenTarget(asked, loaded.theModel()) ? Verdict::Holds : Verdict::Violated;
  }

  /// Returns true if no clause of any contract is among the `changed` definitions.
  bool keepsContractClauses(const StringSet<> &changed) const {
    StringSet<> clauses = clausesOfContracts(model);
    return none_of(clauses.keys(), [&](StringRef name) { return changed.contains(name); });
  }

  StringSet<> changedDefinitionsIn(const LoadedModel &repaired) {
    StringSet<> spellings, changed;
    for (const ast::Definition *now : repaired.definitions())
      spellings.insert(spellingOf(now->range));
    DefinitionGraph mentions(original);
    for (const ast::Definition *old : original.definitions())
      if (!spellings.contains(spellingOf(old->range)))
        for (StringRef user : mentions.dependentsOf(old->name.name).keys())
          changed.insert(user);
    return changed;
  }

  /// Removes the goals that buildIsolatedModel() appended from a repair's source, and rechecks the file's own goals
  /// that the repair affects. Returns false if the repair must be rejected.
  bool recheckInWholeFile(RepairReport::Alternative &found, bool isFirst) {
    if (isFirst)
      bestIsolatedSource = found.source;
    found.source = withLineEndsOf(original.text(), found.source.substr(0, found.source.rfind(GeneratedGoalsMarker)));
    LoadedModel repaired(found.source, file, settings.sema, budget);
    lastFailedRequirement = "the file is valid, and has the same contracts";
    StringSet<> changed = repaired.isLoaded() ? changedDefinitionsIn(repaired) : StringSet<>();
    if (changed.empty() || !keepsContractClauses(changed))
      return false;
    std::vector<std::string> outcomes;
    std::vector<SourceEdit> expectations;
    for (const Goal &goal : repaired.theModel().goals) {
      RepairQuestion asked = RepairQuestion::of(goal);
      if (!changed.contains(asked.system) && !changed.contains(asked.property))
        continue;
      bool isModular = goal.contract || goal.method.text == ContractsMethod;
      bool avoids = mustAvoidTarget(question, asked, model);
      Verdict wanted = avoids ? Verdict::Violated : Verdict::Holds;
      lastFailedRequirement = avoids ? asked.system + " never " + asked.goalText() : asked.statement();
      Verdict now = isModular ? verdictIn(repaired, goal, settings) : quickVerdictOf(goal, found.source);
      if (repaired.lowering().theDiagnostics().hasErrors() ||
          (goal.contract && asked.hasSameGoal(question) && now != Verdict::Holds))
        return false;
      if (now != wanted && (isModular || now != Verdict::Unknown) &&
          (isModular ? verdictIn(original, goal, settings) : quickVerdictOf(goal, original.text())) == wanted)
        return false;
      if (!goal.contract)
        outcomes.push_back((now == wanted ? "proved again: " : "not proved after this repair: ") +
                           lastFailedRequirement);
      if (now == Verdict::Holds && !avoids)
        addExpectHoldsEdits(asked, repaired, expectations);
    }
    llvm::sort(expectations, [](const SourceEdit &a, const SourceEdit &b) { return a.offset < b.offset; });
    expectations.erase(
        llvm::unique(expectations, [](const SourceEdit &a, const SourceEdit &b) { return a.offset == b.offset; }),
        expectations.end());
    found.source = applyEdits(found.source, expectations);
    found.diff = diffOfFiles(FileChange{file, original.text(), found.source});
    if (isFirst)
      goalNotesAfterRepair = std::move(outcomes);
    return true;
  }

  Answer withOriginalQuestion(Answer result) const {
    result.kind = CheckKind::Repair;
    result.system = question.system;
    result.property = question.goalText();
    if (std::string &component = std::get<RepairReport>(result.evidence).component;
        component == isolatedQuestion.system)
      component = definition;
    return result;
  }

  Answer answerWithoutRepair(Verdict verdict, std::string reason) const {
    Answer result;
    result.verdict = verdict;
    result.reason = std::move(reason);
    RepairReport &report = result.evidence.emplace<RepairReport>();
    report.component = definition;
    report.outcome = verdict == Verdict::Unknown ? RepairOutcome::Unknown : RepairOutcome::Unrepairable;
    report.method = repairMethodName(RepairMethod::Mutation);
    return withOriginalQuestion(std::move(result));
  }

  Answer withBestRepairDescribed(Answer result) const {
    RepairReport &report = std::get<RepairReport>(result.evidence);
    const RepairReport::Alternative &best = report.alternatives.front();
    if (best.changes != report.remarks) {
      result.reason = best.kind == RepairKind::Guess ? "a candidate" : "repaired";
      LoadedModel loaded(bestIsolatedSource, file, isolatedSettings.sema, budget);
      std::optional<Answer> proof = loaded.isLoaded() ? worstResultOf(isolatedQuestion, loaded.lowering(),
                                                                      isolatedSettings, false, /*certifies=*/true)
                                                      : std::nullopt;
      result.certified = proof ? proof->certified : std::nullopt;
      result.trustsTranslation = proof && proof->trustsTranslation;
      report.steps.clear();
    }
    report.source = best.source;
    report.diff = best.diff;
    report.remarks = best.changes;
    report.sideEffects = best.sideEffects;
    result.notes = {instanceName(definition, violatedContract.arguments, *model.labels) +
                    " breaks its contract, and was repaired alone, under its assumptions"};
    append_range(result.notes, concat<const std::string>(best.changes, best.sideEffects));
    result.notes.push_back(repairKindName(*best.kind).str() + ": " + best.justification.front());
    append_range(result.notes, drop_begin(best.justification));
    append_range(result.notes, goalNotesAfterRepair);
    return withOriginalQuestion(std::move(result));
  }

  LoadedModel &original;
  const Model &model;
  StringRef file;
  const RepairQuestion &question;
  ContractInstance violatedContract;
  StringRef definition = violatedContract.goal->subject.text;
  const RepairSettings &settings;
  const Budget &budget;
  // The text, question and settings for repairing the definition in isolation.
  std::string isolatedText;
  RepairQuestion isolatedQuestion;
  RepairSettings isolatedSettings;
  std::string
      bestIsolatedSource; ///< The source of the best repair, still with the goals that buildIsolatedModel() appended.
  std::string lastFailedRequirement;             ///< The requirement that the most recently rejected repair failed.
  std::vector<std::string> goalNotesAfterRepair; ///< Notes on the verdicts of the file's goals after the best repair.
};

} // namespace

/// Merges `second` into `first`. The second repair must have started from the text of the first.
static void appendRepair(Answer &first, const Answer &second, StringRef file, StringRef text) {
  RepairReport &report = std::get<RepairReport>(first.evidence);
  append_range(first.notes, second.notes);
  first.certified = first.certified == true ? second.certified : first.certified;
  if (second.verdict != Verdict::Holds) {
    first.verdict = second.verdict;
    first.reason = second.reason;
    report.outcome = second.repair()->outcome;
    return;
  }
  report.alternatives.resize(1);
  RepairReport::Alternative &both = report.alternatives.front();
  const RepairReport::Alternative &more = second.repair()->alternatives.front();
  append_range(both.changes, more.changes);
  append_range(both.changedLines, more.changedLines);
  append_range(both.sideEffects, more.sideEffects);
  if (more.kind == RepairKind::Guess) {
    both.kind = more.kind;
    both.justification = more.justification;
    first.reason = second.reason;
  }
  report.source = both.source = more.source;
  report.diff = both.diff = diffOfFiles(FileChange{file, text, more.source});
  report.remarks = both.changes;
  report.sideEffects = both.sideEffects;
}

Expected<Answer> repairByContract(LoadedModel &model, StringRef file, const RepairQuestion &question,
                                  const Answer &answer, const RepairSettings &settings, const Budget &budget) {
  ContractInstance broken = *brokenContract(question, answer, model.theModel());
  ContractRepairer repairer(model, file, question, broken, settings, budget);
  Expected<Answer> result = repairer.run(answer);
  if (!result || result->verdict != Verdict::Holds || question.kind == Goal::Kind::Contract)
    return result;
  std::string text = result->repair()->source;
  LoadedModel repaired(text, file, settings.sema, budget);
  std::optional<Answer> now = worstResultOf(question, repaired.lowering(), settings, false, false);
  if (!now)
    return repaired.describeFailure();
  if (now->verdict == Verdict::Holds)
    return result;
  // Continue only if the proof now gets past more premises. Otherwise two repairs could undo each other forever.
  if (!now->contracts() || now->contracts()->premises.size() <= answer.contracts()->premises.size()) {
    result->verdict = now->verdict;
    result->reason = now->reason;
    result->certified.reset();
    std::get<RepairReport>(result->evidence).outcome = RepairOutcome::Unknown;
    return result;
  }
  Expected<Answer> next = repairSource(text, file, question, settings, budget);
  if (!next)
    return next;
  repairer.dropNotesOnGoals(*result);
  appendRepair(*result, *next, file, model.text());
  return result;
}

} // namespace tenon
