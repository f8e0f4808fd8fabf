//===- RepairGoals.cpp - From a model to a repaired source ----------------===//

#include "tenon/Repair/Selection/RepairGoals.h"

#include "ContractRepair.h"
#include "Diagnosis.h"
#include "QuestionNames.h"
#include "RepairAnswers.h"
#include "RepairLog.h"

#include "tenon/Core/Solver/Smt.h"
#include "tenon/Lower/Processes/ControlTask.h"
#include "tenon/Lower/ProgramLowering.h"
#include "tenon/Repair/Selection/JoinedSource.h"
#include "tenon/Repair/Selection/RepairSearch.h"
#include "tenon/Repair/TraceRemoval/TraceRemoval.h"
#include "tenon/Support/Advice.h"
#include "tenon/Support/Problem.h"

#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/FormatVariadic.h"
#include "llvm/Support/SaveAndRestore.h"

using namespace llvm;

namespace tenon {

namespace {

using Outcome = AgrResult::Outcome;

/// The result of the search for edits, or of trace removal (the loop of TraceRemoval.h) on one component.
struct RepairAttempt {
  Outcome outcome = Outcome::Unknown;
  Answer result;
  RepairReport report;
  std::vector<FoundRepair> repairs;

  bool counts() const { return !repairs.empty() && repairs.front().counts; }
  auto rank() const {
    // Rank an undecided attempt above a failed one, since a repair may still exist.
    if (repairs.empty())
      return std::tuple(outcome == Outcome::Unknown ? 2 : outcome == Outcome::Trivial ? 3 : 4, size_t(0), 0.0);
    return std::tuple(counts() ? 0 : 1, repairs.front().costs.size(), repairs.front().runs.lost);
  }
};

class SourceRepairer {
public:
  SourceRepairer(StringRef text, StringRef file, const RepairQuestion &question, const RepairSettings &settings,
                 const Budget &budget)
      : text(text), file(file), question(question), settings(settings), budget(budget),
        original(text, file, settings.sema, budget) {}

  Expected<Answer> run() {
    if (Error error = original.isGood() ? checkNames(question, original.theModel()) : original.failure())
      return error;
    std::optional<Answer> answer = answerOf(question, original.lowering(), settings);
    if (!answer)
      return original.failure();
    originalAnswer = std::move(*answer);
    if (blamesContract(question, originalAnswer, original))
      return repairByContract(original, file, question, originalAnswer, settings, budget);
    bool hasLoop = isAboutSafety(question, original.theModel()), isBest = settings.method == RepairMethod::Best;
    isLoopNamed =
        hasLoop && (settings.method <= RepairMethod::Aggressive || (isBest && settings.place == Placement::End));
    if (isLoopNamed && !settings.allowsGuess)
      return problem("the method '" + repairMethodName(loopMethod) +
                     "' makes only guesses; leave out --no-guess, or use --method=best");
    RepairAttempt attempt;
    Error error =
        (isLoopNamed ? loopAsNamed() : search(settings.method == RepairMethod::Restriction)).moveInto(attempt);
    if (Error left = handleErrors(std::move(error),
                                  [&](std::unique_ptr<StringError> own) { return reconsider(std::move(own)); }))
      return left;
    reachedLimit = budget.exceeded();
    if (hasLoop && isBest && settings.allowsGuess && !isLoopNamed && attempt.outcome != Outcome::Verified &&
        attempt.outcome != Outcome::Repaired)
      briefly([&](const Budget &limits) { tryMethodsOfPaper(attempt, limits); });
    // A proof by contracts needs no learned assumption, unless the user asks for one.
    bool wantsAssumption = settings.sema.isolated.empty() && (settings.needsAssumption || !originalAnswer.contracts());
    if (hasLoop && attempt.result.assumptions.empty() && wantsAssumption && holds(attempt) &&
        reachedLimit == Budget::Limit::None) {
      if ((isLoopNamed && usesOnlyBasicFeatures) || settings.needsAssumption)
        learnAssumption(attempt, budget);
      else if (settings.showsAssumption)
        briefly([&](const Budget &limits) { learnAssumption(attempt, limits); },
                spawnsThreads() ? ShortSeconds : BriefSeconds);
    }
    if (!holds(attempt))
      reachedLimit = budget.exceeded();
    if (!holds(attempt) && originalAnswer.verdict == Verdict::Violated) {
      attempt.report.diagnosis = diagnosis();
      if (std::string names = join(editableInIncludes(), ", "); !names.empty() && userHasCommandLine)
        advice.push_back("--edit-includes lets a repair change included files, which define " + names);
    }
    if (originalAnswer.verdict == Verdict::Unknown && lacksController())
      advice.emplace_back("a plant is not changed to make a controller exist; `tenon synthesize` shows how the "
                          "environment wins, and `??` marks what may change");
    return report(std::move(attempt));
  }

private:
  bool holds(const RepairAttempt &attempt) const {
    return attempt.outcome == Outcome::Verified || attempt.outcome == Outcome::Repaired ||
           (settings.allowTrivial && !attempt.repairs.empty());
  }

  static constexpr double BriefSeconds = 4, ShortSeconds = 0.05;

  /// Returns true if the system spawns threads. An assumption about a spawned thread would only repeat its code, so it
  /// is not worth much time.
  bool spawnsThreads() const {
    const SystemModel *data = original.theModel().findSystem(question.system);
    return data && any_of(data->leaves, [](const SystemLeaf &leaf) { return leaf.parent.has_value(); });
  }

  bool lacksController() {
    return any_of(original.lowering().controlTasks(),
                  [](const std::shared_ptr<ControlTask> &task) { return task->solution && task->solution->play; });
  }

  /// Runs an optional task with a short time limit. The limit is in time rather than work, since a solver does not
  /// count its work.
  void briefly(function_ref<void(const Budget &)> task, double seconds = BriefSeconds) const {
    Budget limits;
    limits.inherit(budget);
    limits.limitTo(seconds);
    if (limits.exceeded() == Budget::Limit::None)
      task(limits);
  }

  std::vector<std::string> diagnosis() {
    if (budget.exceeded() != Budget::Limit::Time)
      return diagnose(question, originalAnswer, original.lowering(), settings);
    // After a timeout the diagnosis is the only result, so give it one extra second.
    Budget moment;
    moment.inherit(budget);
    moment.setTimeout(1);
    LoadedModel loaded(text, file, settings.sema, moment);
    std::optional<Answer> answer = loaded.isGood() ? answerOf(question, loaded.lowering(), settings) : std::nullopt;
    return answer ? diagnose(question, *answer, loaded.lowering(), settings) : std::vector<std::string>();
  }

  /// Returns the definitions of included files that `--edit-includes` would make editable.
  std::vector<std::string> editableInIncludes() {
    JoinedSource joined(original.frontend());
    if (!joined.hasIncludes())
      return {};
    LoadedModel whole(joined.text(), file, settings.sema, budget);
    std::optional<EditContext> words =
        whole.isGood() ? expectedToStdOptional(
                             editContextFor(whole, DefinitionGraph(whole), withNamedSideFirst(question, whole), {}))
                       : std::nullopt;
    std::vector<std::string> names;
    for (const ast::Definition *definition : words ? ArrayRef(words->editable) : ArrayRef<const ast::Definition *>())
      if (none_of(original.frontend().files().back().definitions,
                  [&](const ast::Definition *own) { return own->name.name == definition->name.name; }))
        names.push_back(definition->name.name.str());
    return names;
  }

  /// Post-processes an error from the repair. Drops a budget cancellation, so that the repairs of earlier goals are kept. Adds a hint about `--edit-includes` if the component is in an included file.
  Error reconsider(std::unique_ptr<StringError> error) {
    if (error->convertToErrorCode() == std::errc::operation_canceled && budget.exceeded() != Budget::Limit::None)
      return Error::success();
    if (error->isA(NotInFileError::classID()) && !editableInIncludes().empty())
      return problem(error->getMessage() + optionAdvice("; --edit-includes lets a repair change included files"));
    return {std::move(error)};
  }

  /// Formats the steps of a counterexample that involve the instance of `definition` that moves last. Formats all steps
  /// if no instance is identifiable, as inside a composite that was compiled first.
  static std::string partOfRun(const Answer &violation, StringRef definition) {
    if (!violation.counterexample)
      return "";
    std::vector<Run::Step> steps = violation.counterexample->trace;
    append_range(steps, violation.counterexample->cycle);
    std::string copy;
    for (const Run::Step &step : steps)
      for (const std::string &mover : step.movers)
        if (definitionName(mover) == definition)
          copy = mover;
    std::vector<std::string> own;
    for (const Run::Step &step : steps)
      if (copy.empty() || is_contained(step.movers, copy))
        own.push_back(step.hiddenAction.empty() ? step.shown() : step.hiddenAction);
    return join(own, ", ");
  }

  /// Searches for repairs. For a simulation, either side may be the specification, so it searches both and returns the
  /// better result.
  Expected<RepairSearchResult> searchBothSides(RepairSearchOptions options) {
    options.originalAnswer = &originalAnswer;
    Expected<RepairSearchResult> first = searchRepairs(text, file, question, settings, options, budget);
    if (!first || question.kind != Goal::Kind::Simulates || !question.component.empty())
      return first;
    options.editsOtherSide = true;
    std::optional<RepairSearchResult> second =
        expectedToStdOptional(searchRepairs(text, file, question, settings, options, budget));
    auto rankOf = [](const RepairSearchResult &found) {
      if (found.repairs.empty() || !found.repairs.front().counts)
        return std::pair(true, UINT_MAX);
      unsigned weight = 0;
      for (const FoundRepair::Change &change : found.repairs.front().changes)
        weight += weightOf(change.kind);
      return std::pair(found.repairs.front().kind == RepairKind::Guess, weight);
    };
    if (second && (first->editable.empty() || rankOf(*second) < rankOf(*first)))
      return std::move(*second);
    return first;
  }

  /// Searches for edits if the question is violated. Otherwise only lists the editable definitions.
  Expected<RepairSearchResult> searchIfNeeded(const RepairSearchOptions &options) {
    if (originalAnswer.verdict == Verdict::Violated)
      return searchBothSides(options);
    Expected<EditContext> words =
        editContextFor(original, DefinitionGraph(original), withNamedSideFirst(question, original), {});
    if (!words)
      return words.takeError();
    RepairSearchResult result;
    result.originalAnswer = originalAnswer;
    for (const ast::Definition *definition : words->editable)
      result.editable.push_back(definition->name.name.str());
    return result;
  }

  Expected<RepairAttempt> search(bool onlyRestricts) {
    RepairSearchOptions options;
    options.alternatives = settings.alternatives;
    options.guesses = settings.guesses;
    if (onlyRestricts)
      options.allows = [](const ModelEdit &edit) { return onlyRemovesBehavior(edit.kind); };
    Expected<RepairSearchResult> found = searchIfNeeded(options);
    if (!found)
      return found.takeError();
    RepairAttempt attempt;
    attempt.repairs = std::move(found->repairs);
    violationNotes = std::move(found->violationNotes);
    attempt.report.details = {describeEffort(*found)};
    if (found->editable.size() == 1)
      attempt.report.component = found->editable.front();
    if (found->originalAnswer.verdict == Verdict::Holds) {
      attempt.outcome = Outcome::Verified;
    } else if (found->originalAnswer.verdict == Verdict::Unknown) {
      attempt.result.reason = found->originalAnswer.reason;
    } else if (!attempt.repairs.empty()) {
      const FoundRepair &best = attempt.repairs.front();
      attempt.outcome = best.counts ? Outcome::Repaired : Outcome::Trivial;
      attempt.report.component = best.changes.front().definition;
      attempt.result.iterations = best.changes.size() + 1;
      for (const FoundRepair::Change &change : best.changes)
        if (!change.condition.empty())
          attempt.report.steps.push_back({"membership query", partOfRun(found->originalAnswer, change.definition),
                                          change.condition,
                                          change.definition + ", " + settings.nameOfLine(change.line, text)});
    } else if (!settings.allowsGuess && found->undecided == 0 && !found->editable.empty()) {
      attempt.outcome = Outcome::Unrepairable;
      attempt.result.reason = "no repair was found that Tenon can vouch for";
    } else if (found->undecided > 0) {
      attempt.result.reason = "some changes might help, but none could be proved";
    } else {
      attempt.outcome = Outcome::Unrepairable;
      attempt.result.reason = found->editable.empty()
                                  ? "all of the system is given, or defined in other files"
                                  : "no small change of " + join(found->editable, ", ") + " was found that is enough";
    }
    attempt.report.method = onlyRestricts ? "restriction" : "mutation";
    return attempt;
  }

  //===--------------------------------------------------------------------===//
  // Trace removal
  //===--------------------------------------------------------------------===//

  AgrOptions loopOptions(const Budget &limits) const {
    constexpr uint64_t BriefWork = 100'000;
    AgrOptions options;
    options.method = static_cast<SyntacticMethod>(loopMethod);
    options.place = settings.place;
    options.learner = settings.learner;
    options.check.jobs = settings.check.jobs;
    if (&limits != &budget)
      options.maxWork = BriefWork;
    return options;
  }

  RemovalQuestion askedOf(const std::string &component) const {
    return {question.system, component, question.property, settings.check.meaning.reading};
  }

  static void takeProof(RepairAttempt &attempt, const LearnedProof &proof) {
    attempt.result.membershipQueries = proof.membershipQueries;
    attempt.result.equivalenceQueries = proof.equivalenceQueries;
    attempt.report.states = proof.states;
    if (proof.assumption) {
      attempt.report.component = proof.component;
      attempt.report.assumption = proof.assumption->automaton.source;
      attempt.result.assumptions = {*proof.assumption};
    }
  }

  /// Learns an assumption that proves the correct or repaired text, and adds it to the attempt.
  void learnAssumption(RepairAttempt &attempt, const Budget &limits) {
    LoadedModel loaded(attempt.repairs.empty() ? text : attempt.repairs.front().text, file, settings.sema, limits);
    RemovalQuestion asked = askedOf(question.component.empty() ? attempt.report.component : question.component);
    if (std::optional<LearnedProof> proof = learnProof(loaded, asked, loopOptions(limits), limits))
      takeProof(attempt, *proof);
  }

  Expected<RepairAttempt> loopOn(const std::string &component, const Budget &limits) {
    RemovalOptions options{loopOptions(limits), settings.sema, settings.allowTrivial};
    Expected<RemovalResult> removal = removeTraces(text, file, askedOf(component), options, budget, limits);
    if (!removal)
      return removal.takeError();
    logRepair([&] {
      std::vector<std::string> findings{outcomeName(removal->outcome).str(), removal->reason, removal->whyUnwritable};
      erase(findings, "");
      append_range(findings, removal->details);
      return formatv("method {0} on {1}: {2}", repairMethodName(loopMethod), component, join(findings, "; ")).str();
    });
    RepairAttempt attempt;
    takeProof(attempt, removal->proof);
    attempt.outcome = removal->outcome;
    attempt.result.reason = removal->reason;
    attempt.result.iterations = removal->steps.size() + 1;
    attempt.report.component = removal->proof.component;
    attempt.report.steps = removal->steps;
    attempt.report.details = removal->details;
    attempt.report.cycle = removal->cycle;
    if (!removal->whyUnwritable.empty()) {
      whyUnwritable = removal->whyUnwritable;
      return undecided(attempt, whyUnwritable);
    }
    if (!removal->written)
      return attempt;
    return judged(std::move(attempt), *removal->written, loopMethod == RepairMethod::Approximate ? budget : limits);
  }

  static RepairAttempt undecided(RepairAttempt attempt, std::string reason) {
    attempt.outcome = Outcome::Unknown;
    attempt.result.reason = std::move(reason);
    attempt.result.assumptions.clear();
    return attempt;
  }

  Expected<RepairAttempt> judged(RepairAttempt attempt, const RepairedText &written, const Budget &limits) const {
    Expected<std::optional<FoundRepair>> found = judgeRepair(text, written.text, file, question, settings, limits);
    if (!found)
      return found.takeError();
    std::optional<FoundRepair> &repair = *found;
    if (!repair || (repair->counts && repair->certified != true))
      return undecided(attempt, "the repaired text could not be proved and certified");
    for (const std::string &change : written.changes)
      repair->changes.push_back({attempt.report.component, change});
    if (written.rejects)
      repair->costs.emplace_back(
          "runs that end in a state marked `reject` still happen, and only do not count any more");
    repair->counts &= !written.rejects && attempt.outcome == Outcome::Repaired;
    attempt.repairs = {*repair};
    return attempt;
  }

  Expected<RepairAttempt> loopOnEach(const Budget &limits) {
    Expected<RemovalScope> scope = scopeOfRemoval(original, askedOf(question.component));
    if (!scope)
      return scope.takeError();
    usesOnlyBasicFeatures = scope->usesOnlyBasicFeatures;
    if (!usesOnlyBasicFeatures && !isLoopNamed) // The search has already tried guards and restrictions.
      return RepairAttempt();
    std::vector<RepairAttempt> attempts;
    for (const std::string &component : question.component.empty() ? scope->editable : std::vector{question.component})
      if (Error error = loopOn(component, limits).moveInto(attempts.emplace_back()))
        return error;
    return std::ranges::min(attempts, {}, &RepairAttempt::rank);
  }

  /// Tries the trace removal methods after the search for edits has failed. Adopts an acceptable repair by `approximate`. Otherwise only adds advice that names the first method that finds any repair.
  void tryMethodsOfPaper(RepairAttempt &attempt, const Budget &limits) {
    for (RepairMethod method : {RepairMethod::Approximate, RepairMethod::Exact, RepairMethod::Aggressive}) {
      SaveAndRestore own(loopMethod, method);
      std::optional<RepairAttempt> other = expectedToStdOptional(loopOnEach(limits));
      if (other && other->counts() && method == RepairMethod::Approximate) {
        attempt = std::move(*other);
        return;
      }
      if (other && other->outcome == Outcome::Repaired && !other->repairs.empty() && !holds(attempt)) {
        if (settings.allowTrivial && method == RepairMethod::Approximate) {
          attempt = std::move(*other);
          attempt.outcome = Outcome::Trivial;
          return;
        }
        std::string costs = join(other->repairs.front().costs, "; ");
        advice.push_back(formatv("{0} repairs {1} by taking runs away{2}{3}", methodAdvice(repairMethodName(method)),
                                 other->report.component, costs.empty() ? "" : ", but ", costs));
        return;
      }
      if (!other || !usesOnlyBasicFeatures || holds(attempt) || limits.exceeded() != Budget::Limit::None)
        return;
    }
  }

  /// Runs the trace removal method that the user chose. The checker's verdict decides whether there is anything to
  /// repair, so that `check` and `repair` agree.
  Expected<RepairAttempt> loopAsNamed() {
    if (originalAnswer.verdict == Verdict::Unknown)
      return undecided({}, originalAnswer.reason);
    if (originalAnswer.verdict == Verdict::Holds || (originalAnswer.vacuous && !originalAnswer.counterexample)) {
      Expected<RemovalScope> scope = scopeOfRemoval(original, askedOf(question.component));
      if (!scope)
        return scope.takeError();
      usesOnlyBasicFeatures = scope->usesOnlyBasicFeatures;
      return RepairAttempt{Outcome::Verified, {}, {}, {}};
    }
    Expected<RepairAttempt> attempt = loopOnEach(budget);
    if (!attempt || attempt->counts() || whyUnwritable.empty())
      return attempt;
    Expected<RepairAttempt> restricted = search(/*onlyRestricts=*/true);
    if (restricted && !restricted->counts() && holds(*attempt))
      return attempt;
    violationNotes.push_back(whyUnwritable + "; restrictions of its text were tried instead");
    return restricted;
  }

  //===--------------------------------------------------------------------===//
  // The report
  //===--------------------------------------------------------------------===//

  Answer report(RepairAttempt attempt) const {
    Answer &result = attempt.result;
    // With data, the solver is needed to certify repairs, and to compute conditions on unbounded values.
    const SystemModel *data = original.theModel().findSystem(question.system);
    bool lacksSolver = !hasSolver() && data;
    if (lacksSolver && !holds(attempt) && !whyInfinite(*data).empty())
      attempt = undecided(attempt, needsSolver());
    if (reachedLimit != Budget::Limit::None && !holds(attempt))
      attempt = undecided(attempt, budget.describe(reachedLimit));
    result.kind = CheckKind::Repair;
    result.system = question.system;
    result.property = question.aim();
    result.verdict = holds(attempt)                        ? Verdict::Holds
                     : attempt.outcome == Outcome::Unknown ? Verdict::Unknown
                                                           : Verdict::Violated;
    result.iterations = result.iterations.value_or(1);
    result.membershipQueries = result.membershipQueries.value_or(0);
    result.equivalenceQueries = result.equivalenceQueries.value_or(0);
    result.notes = violationNotes;
    if (const auto *sets = std::get_if<TerminalSets>(&originalAnswer.evidence);
        sets && !sets->listed.empty() && attempt.outcome == Outcome::Verified)
      result.notes.emplace_back("a check finds this test violated, but only where the system ends properly");
    result.vacuous = attempt.outcome == Outcome::Verified && originalAnswer.vacuous &&
                     !expectsVacuous(original.theModel(), question.system, question.property);
    if (result.vacuous)
      result.reason = "no repair was found for the vacuous goal";
    else if (holds(attempt))
      result.reason = attempt.outcome == Outcome::Verified                ? "nothing to repair"
                      : attempt.outcome != Outcome::Repaired              ? "a guess that holds only trivially"
                      : attempt.repairs.front().kind == RepairKind::Guess ? "a guess"
                                                                          : "repaired";
    else if (attempt.outcome == Outcome::Trivial)
      result.reason =
          "only trivial repairs were found, which give up too much" + optionAdvice(" (--allow-trivial takes one)");

    RepairReport &repair = result.evidence.emplace<RepairReport>(std::move(attempt.report));
    repair.outcome = attempt.outcome;
    if (repair.component.empty())
      repair.component = question.component.empty() ? question.system : question.component;
    if (repair.method.empty())
      repair.method = repairMethodName(loopMethod);
    repair.details.insert(repair.details.begin(), "method: " + repair.method);
    RepairReport::Alternative best = attempt.repairs.empty()
                                         ? RepairReport::Alternative()
                                         : alternativeOf(attempt.repairs.front(), text, file, settings);
    for (const std::string &change : best.changes)
      result.notes.push_back((holds(attempt) ? "" : "not taken: ") + change);
    append_range(result.notes, best.costs);
    append_range(result.notes, advice);
    if (!holds(attempt) || attempt.repairs.empty())
      return result;
    if (!attempt.repairs.front().isFullyCompared)
      result.notes.emplace_back("what this costs was compared on some states and values, not on all");
    result.notes.push_back(repairKindName(*best.kind).str() + ": " + best.grounds.front());
    append_range(result.notes, drop_begin(best.grounds));
    for (const FoundRepair &found : attempt.repairs)
      repair.alternatives.push_back(alternativeOf(found, text, file, settings));
    repair.source = best.source;
    repair.diff = best.diff;
    repair.remarks = best.changes;
    repair.costs = best.costs;
    result.certified = attempt.repairs.front().certified;
    result.trustsTranslation = attempt.repairs.front().trustsTranslation;
    if (reachedLimit != Budget::Limit::None)
      result.notes.push_back(formatv("this is the best repair so far, proved{0}; the search was cut short, as {1}",
                                     result.certified ? "" : " but not certified", budget.describe(reachedLimit)));
    else if (!result.certified)
      result.notes.push_back(lacksSolver ? needsSolver("proved, but the independent check")
                                         : "proved, but too large for the independent check");
    return result;
  }

  StringRef text, file;
  const RepairQuestion &question;
  const RepairSettings &settings;
  const Budget &budget;
  LoadedModel original;
  Answer originalAnswer;
  bool isLoopNamed = false, usesOnlyBasicFeatures = true;
  RepairMethod loopMethod = settings.method <= RepairMethod::Aggressive ? settings.method : RepairMethod::Approximate;
  Budget::Limit reachedLimit = Budget::Limit::None; ///< The limit that ended the search early, if any.
  std::string whyUnwritable; ///< Why the result of trace removal cannot be written in the source language.
  std::vector<std::string> violationNotes, advice;
};

} // namespace

std::string RepairSettings::nameOfLine(size_t line, StringRef version) const {
  if (line > lastWrittenLine)
    return "";
  return (joined ? joined->placeOfLine(line, version) : SourcePlace{.line = line}).text();
}

Expected<Answer> repairSource(StringRef text, StringRef file, const RepairQuestion &question,
                              const RepairSettings &settings, const Budget &budget) {
  return SourceRepairer(text, file, question, settings, budget).run();
}

} // namespace tenon
