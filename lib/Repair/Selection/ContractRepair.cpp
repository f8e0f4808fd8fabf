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
      : original(original), model(original.theModel()), file(file), question(question), broken(std::move(broken)),
        settings(settings), budget(budget) {}

  /// Repairs the definition that violates its contract. If a constant makes the state space large, first tries with a small value of that constant.
  Expected<Answer> run(const Answer &answer) {
    if (std::optional<ThreadCase> thread = brokenThread(question, answer, original.lowering(), settings))
      return repairThread(*thread);
    if (question.kind == Goal::Kind::Contract)
      if (std::optional<SmallInstance> small = findSmallInstance(original, file, question, settings, budget)) {
        LoadedModel shrunk(original.text(), file, small->settings.sema, budget);
        const Goal *goal = findContract(shrunk.theModel(), question.system, question.property);
        std::optional<Answer> result =
            expectedToStdOptional(search(shrunk, {goal, isolatedArgumentsOf(*goal->contract)}, small->settings));
        if (result && result->verdict == Verdict::Holds)
          return foundWith(*small, std::move(*result));
      }
    Expected<Answer> result = search(original, broken, settings);
    if (!result || result->verdict != Verdict::Unknown || question.kind != Goal::Kind::Contract)
      return result;
    // The answer does not say which instance violates the contract, so try the others in turn.
    for (std::vector<DefinitionUse> copies =
             instancesToCheck(*broken.goal->contract, usesOfDefinition(definition, original.lowering()), model);
         const DefinitionUse &copy : drop_begin(copies)) {
      broken.arguments = copy.arguments;
      if (Expected<Answer> other = search(original, broken, settings); !other || other->verdict != Verdict::Unknown)
        return other;
    }
    return result;
  }

  /// Removes the notes about the file's goals from a result of run(). Called before a second repair, which makes them obsolete.
  void dropNotesOnGoals(Answer &result) const {
    erase_if(result.notes, [&](const std::string &note) { return is_contained(afterwards, note); });
  }

private:
  static constexpr StringLiteral Border = "\n// The contracts as plain goals.";

  bool hasRoom(ArrayRef<RepairReport::Alternative> taken) const {
    return taken.size() < settings.alternatives ||
           (taken.size() < settings.guesses && taken.front().kind == RepairKind::Guess);
  }

  static Answer foundWith(const SmallInstance &small, Answer result) {
    result.certified.reset();
    result.notes.push_back("it was found and compared with " + small.values +
                           "; the goals are proved at the real size");
    return result;
  }

  Expected<Answer> repairThread(const ThreadCase &thread) {
    broken.arguments = thread.arguments;
    if (!settings.allowsGuess)
      return withoutRepair(Verdict::Violated, "Tenon cannot vouch for a repair under a contract with conditions");
    RepairSettings atRealSize = settings;
    if (std::optional<SmallInstance> small = withSmallConstants(original, settings)) {
      small->settings.guesses = 1; // Each further guess would need its own proofs at the real size.
      small->settings.allowTrivial = false;
      LoadedModel shrunk(original.text(), file, small->settings.sema, budget);
      std::optional<Answer> answer =
          shrunk.isGood() ? worstResultOf(question, shrunk.lowering(), small->settings, false, false) : std::nullopt;
      std::optional<ThreadCase> same =
          answer ? brokenThread(question, *answer, shrunk.lowering(), small->settings) : std::nullopt;
      if (same && same->definition == definition) {
        std::optional<Answer> result = expectedToStdOptional(searchThread(shrunk, *same, small->settings));
        if (result && result->verdict == Verdict::Holds)
          return foundWith(*small, std::move(*result));
        atRealSize.hasFailedBefore = true;
      }
    }
    return searchThread(original, thread, atRealSize);
  }

  Expected<Answer> searchThread(LoadedModel &loaded, const ThreadCase &thread, const RepairSettings &how) {
    ThreadJudge judge(loaded, file, question, thread, how, budget);
    Expected<EditSearchResult> found =
        judge.isReady() ? judge.search(how.alternatives, how.guesses) : EditSearchResult();
    if (!found)
      return found.takeError();
    Answer result =
        withoutRepair(Verdict::Violated, "no small change of " + thread.definition + " was found that is enough");
    RepairReport &report = std::get<RepairReport>(result.evidence);
    report.details = {"method: " + report.method, describeEffort(*found)};
    for (FoundRepair &repair : found->repairs) {
      repair.text = repair.editedText;
      RepairReport::Alternative alternative = alternativeOf(repair, original.text(), file, settings);
      if (!repair.counts && !how.allowTrivial) {
        report.outcome = RepairOutcome::Trivial;
        result.reason =
            "only trivial repairs were found, which give up too much" + optionAdvice(" (--allow-trivial takes one)");
        for (const std::string &change : alternative.changes)
          result.notes.push_back("not taken: " + change);
        append_range(result.notes, alternative.costs);
      } else if (fitsWhole(alternative, report.alternatives.empty())) {
        report.alternatives.push_back(std::move(alternative));
      } else if (report.alternatives.empty()) {
        break; // Give up without the best repair, since the others are described relative to it.
      }
    }
    if (!report.alternatives.empty()) {
      bool counts = found->repairs.front().counts;
      result.verdict = Verdict::Holds;
      result.reason = counts ? "a guess" : "a guess that holds only trivially";
      report.outcome = counts ? RepairOutcome::Repaired : RepairOutcome::Trivial;
      report.remarks = report.alternatives.front().changes;
      return described(std::move(result));
    }
    if (Budget::Limit limit = budget.exceeded(); limit != Budget::Limit::None)
      return withoutRepair(Verdict::Unknown, budget.describe(limit));
    if (!judge.isReady())
      return withoutRepair(Verdict::Unknown, "the fault of " + thread.definition + " does not show without its system");
    return result;
  }

  Expected<Answer> search(LoadedModel &loaded, const ContractInstance &failing, const RepairSettings &how) {
    constexpr unsigned MoreAlternatives = 4;
    local = how;
    if (Error error = isolate(loaded, failing))
      return withoutRepair(Verdict::Unknown, toString(std::move(error)));
    for (unsigned more : {0U, MoreAlternatives}) {
      local.alternatives = settings.alternatives + more;
      Expected<Answer> result = repairSource(isolatedText, file, alone, local, budget);
      if (!result)
        return result;
      RepairReport &report = std::get<RepairReport>(result->evidence);
      if (report.alternatives.empty() && result->verdict == Verdict::Holds)
        return withoutRepair(Verdict::Unknown,
                             definition.str() +
                                 " keeps its contract by itself, and breaks it only with what its partners send");
      if (report.alternatives.empty())
        return named(std::move(*result));
      for (RepairReport::Alternative &found : std::exchange(report.alternatives, {}))
        if (hasRoom(report.alternatives) && fitsWhole(found, report.alternatives.empty()))
          report.alternatives.push_back(std::move(found));
      if (!report.alternatives.empty())
        return described(std::move(*result));
    }
    if (Budget::Limit limit = budget.exceeded(); limit != Budget::Limit::None)
      return withoutRepair(Verdict::Unknown, budget.describe(limit));
    return withoutRepair(Verdict::Violated, "with each repair of " + definition.str() +
                                                " that was found, it is not proved that " + objection);
  }

  /// Returns the contract instances that a repair must satisfy, starting with `failing`. Including the definition's other contracts and arguments prevents a repair that works for only one of them.
  std::vector<ContractInstance> instances(LoadedModel &loaded, const ContractInstance &failing) const {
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

  Error isolate(LoadedModel &loaded, const ContractInstance &failing) {
    isolatedText = (loaded.text() + Border + "\n").str();
    local.lastWrittenLine = loaded.text().count('\n') + 1;
    StringSet<> taken;
    for (const ContractInstance &instance : instances(loaded, failing)) {
      Expected<IsolatedContract> one =
          isolateContract(*instance.goal->contract, instance.arguments, taken, loaded.lowering());
      if (!one)
        return one.takeError();
      isolatedText += one->source;
      local.sema.isolated.insert(one->system);
      if (instance == failing)
        alone = {one->system, question.component, one->property};
    }
    local.check.method = {};
    // Omit the composites from the isolated model, except those that the definition, a process or a controllerSpec
    // uses.
    DefinitionGraph mentions(original);
    for (const CompositeModel &composite : model.composites)
      local.sema.leftOut.insert(composite.name.text);
    for (const ast::Definition *user : original.definitions())
      if (user->name.name == definition || isa<ast::ProcessDefinition, ast::SpecDefinition>(user))
        for (StringSet<> parts = mentions.dependenciesOf(user->name.name); StringRef part : parts.keys())
          local.sema.leftOut.erase(part);
    return Error::success();
  }

  /// Checks a goal that does not use contracts, with a small work limit, since the goal's system may be far too large.
  Verdict verdictOf(const Goal &goal, StringRef text) const {
    constexpr Work WorkOfOtherGoal = 500 * WorkPerMillisecond;
    Budget share;
    share.inherit(budget);
    share.limitWork(WorkOfOtherGoal);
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
  bool keepsClauses(const StringSet<> &changed) const {
    StringSet<> clauses = clausesOfContracts(model);
    return none_of(clauses.keys(), [&](StringRef name) { return changed.contains(name); });
  }

  StringSet<> changedIn(const LoadedModel &repaired) {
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

  /// Removes the goals that buildIsolatedModel() appended from a repair's source, and rechecks the file's own goals that the repair affects. Returns false if the repair must be rejected.
  bool fitsWhole(RepairReport::Alternative &found, bool isFirst) {
    if (isFirst)
      bestAlone = found.source;
    found.source = withLineEndsOf(original.text(), found.source.substr(0, found.source.rfind(Border)));
    LoadedModel repaired(found.source, file, settings.sema, budget);
    objection = "the file is valid, and has the same contracts";
    StringSet<> changed = repaired.isGood() ? changedIn(repaired) : StringSet<>();
    if (changed.empty() || !keepsClauses(changed))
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
      objection = avoids ? asked.system + " never " + asked.aim() : asked.statement();
      Verdict now = isModular ? verdictIn(repaired, goal, settings) : verdictOf(goal, found.source);
      if (repaired.lowering().theDiagnostics().hasErrors() ||
          (goal.contract && asked.hasSameGoal(question) && now != Verdict::Holds))
        return false;
      if (now != wanted && (isModular || now != Verdict::Unknown) &&
          (isModular ? verdictIn(original, goal, settings) : verdictOf(goal, original.text())) == wanted)
        return false;
      if (!goal.contract)
        outcomes.push_back((now == wanted ? "proved again: " : "not proved after this repair: ") + objection);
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
      afterwards = std::move(outcomes);
    return true;
  }

  Answer named(Answer result) const {
    result.kind = CheckKind::Repair;
    result.system = question.system;
    result.property = question.aim();
    if (std::string &component = std::get<RepairReport>(result.evidence).component; component == alone.system)
      component = definition;
    return result;
  }

  Answer withoutRepair(Verdict verdict, std::string reason) const {
    Answer result;
    result.verdict = verdict;
    result.reason = std::move(reason);
    RepairReport &report = result.evidence.emplace<RepairReport>();
    report.component = definition;
    report.outcome = verdict == Verdict::Unknown ? RepairOutcome::Unknown : RepairOutcome::Unrepairable;
    report.method = repairMethodName(RepairMethod::Mutation);
    return named(std::move(result));
  }

  Answer described(Answer result) const {
    RepairReport &report = std::get<RepairReport>(result.evidence);
    const RepairReport::Alternative &best = report.alternatives.front();
    if (best.changes != report.remarks) {
      result.reason = best.kind == RepairKind::Guess ? "a guess" : "repaired";
      LoadedModel loaded(bestAlone, file, local.sema, budget);
      std::optional<Answer> proof =
          loaded.isGood() ? worstResultOf(alone, loaded.lowering(), local, false, /*certifies=*/true) : std::nullopt;
      result.certified = proof ? proof->certified : std::nullopt;
      result.trustsTranslation = proof && proof->trustsTranslation;
      report.steps.clear();
    }
    report.source = best.source;
    report.diff = best.diff;
    report.remarks = best.changes;
    report.costs = best.costs;
    result.notes = {instanceName(definition, broken.arguments, *model.labels) +
                    " breaks its contract, and was repaired alone, under its assumptions"};
    append_range(result.notes, concat<const std::string>(best.changes, best.costs));
    result.notes.push_back(repairKindName(*best.kind).str() + ": " + best.grounds.front());
    append_range(result.notes, drop_begin(best.grounds));
    append_range(result.notes, afterwards);
    return named(std::move(result));
  }

  LoadedModel &original;
  const Model &model;
  StringRef file;
  const RepairQuestion &question;
  ContractInstance broken;
  StringRef definition = broken.goal->subject.text;
  const RepairSettings &settings;
  const Budget &budget;
  // The text, question and settings for repairing the definition in isolation.
  std::string isolatedText;
  RepairQuestion alone;
  RepairSettings local;
  std::string bestAlone; ///< The source of the best repair, still with the goals that buildIsolatedModel() appended.
  std::string objection;               ///< The requirement that the most recently rejected repair failed.
  std::vector<std::string> afterwards; ///< Notes on the verdicts of the file's goals after the best repair.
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
  append_range(both.lines, more.lines);
  append_range(both.costs, more.costs);
  if (more.kind == RepairKind::Guess) {
    both.kind = more.kind;
    both.grounds = more.grounds;
    first.reason = second.reason;
  }
  report.source = both.source = more.source;
  report.diff = both.diff = diffOfFiles(FileChange{file, text, more.source});
  report.remarks = both.changes;
  report.costs = both.costs;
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
    return repaired.failure();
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
