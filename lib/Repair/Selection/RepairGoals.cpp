//===- RepairGoals.cpp - From a model to a repaired source ----------------===//

#include "tenon/Repair/Selection/RepairGoals.h"

#include "ContractRepair.h"
#include "Diagnosis.h"
#include "FaultyModel.h"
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
#include "tenon/Support/Tuning.h"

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
  StringRef caveat = {};       ///< What the verdict line has to say about a repair by trace removal.
  bool unfoldsIndices = false; ///< See RepairedText.

  bool hasAcceptableRepair() const { return !repairs.empty() && repairs.front().isAcceptable; }
  auto rank() const {
    // Rank an undecided attempt above a failed one, since a repair may still exist.
    if (repairs.empty())
      return std::tuple(outcome == Outcome::Unknown ? 2 : outcome == Outcome::Trivial ? 3 : 4, size_t(0), 0.0);
    return std::tuple(hasAcceptableRepair() ? 0 : 1, repairs.front().drawbacks.size(),
                      repairs.front().runCounts.lostRunCount);
  }
};

class SourceRepairer {
public:
  SourceRepairer(StringRef text, StringRef file, const RepairQuestion &question, const RepairSettings &settings,
                 const Budget &budget)
      : text(text), file(file), question(question), settings(settings), budget(budget),
        original(text, file, settings.sema, budget) {}

  Expected<Answer> run() {
    if (Error error = original.isLoaded() ? checkNames(question, original.theModel()) : original.describeFailure())
      return error;
    std::optional<Answer> answer = answerOf(question, original.lowering(), settings);
    if (!answer)
      return original.describeFailure();
    originalAnswer = std::move(*answer);
    if (blamesContract(question, originalAnswer, original))
      return repairByContract(original, file, question, originalAnswer, settings, budget);
    bool hasLoop = isAboutSafety(question, original.theModel()), isBest = settings.method == RepairMethod::Best;
    isTraceRemovalRequested = hasLoop && (settings.method <= RepairMethod::Aggressive ||
                                          (isBest && settings.constraintPlacement == Placement::End));
    if (isTraceRemovalRequested && !settings.allowsGuess)
      return problem("the method '" + repairMethodName(traceRemovalMethod) +
                     "' makes only guesses; leave out --no-guess, or use --method=best");
    RepairAttempt attempt;
    Error error =
        (isTraceRemovalRequested ? runRequestedTraceRemoval() : search(settings.method == RepairMethod::Restriction))
            .moveInto(attempt);
    if (Error left = handleErrors(std::move(error),
                                  [&](std::unique_ptr<StringError> own) { return filterSearchError(std::move(own)); }))
      return left;
    reachedLimit = budget.exceeded();
    if (hasLoop && isBest && settings.allowsGuess && !isTraceRemovalRequested && attempt.outcome != Outcome::Verified &&
        attempt.outcome != Outcome::Repaired)
      runWithTimeLimit([&](const Budget &limits) { fallBackOnTraceRemoval(attempt, limits); });
    // A proof by contracts needs no learned assumption, unless the user asks for one.
    bool wantsAssumption = settings.sema.isolated.empty() && (settings.needsAssumption || !originalAnswer.contracts());
    if (hasLoop && attempt.result.assumptions.empty() && wantsAssumption && isSuccessful(attempt) &&
        reachedLimit == Budget::Limit::None) {
      if ((isTraceRemovalRequested && usesOnlyBasicFeatures) || settings.needsAssumption)
        learnAssumption(attempt, budget);
      else if (settings.showsAssumption)
        runWithTimeLimit([&](const Budget &limits) { learnAssumption(attempt, limits); },
                         spawnsThreads() ? tuning::ThreadAssumptionSeconds : tuning::OptionalRepairTaskSeconds);
    }
    if (!isSuccessful(attempt))
      reachedLimit = budget.exceeded();
    if (!isSuccessful(attempt) && originalAnswer.verdict == Verdict::Violated) {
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
  bool isSuccessful(const RepairAttempt &attempt) const {
    return attempt.outcome == Outcome::Verified || attempt.outcome == Outcome::Repaired ||
           (settings.allowTrivial && !attempt.repairs.empty());
  }

  /// Returns true if the system spawns threads. An assumption about a spawned thread would only repeat its code, so it
  /// is not worth much time.
  bool spawnsThreads() const {
    const SystemModel *data = original.theModel().findSystem(question.system);
    return data && any_of(data->leaves, [](const SystemLeaf &leaf) { return leaf.parentLeafIndex.has_value(); });
  }

  bool lacksController() {
    return any_of(original.lowering().controlTasks(), [](const std::shared_ptr<ControlTask> &task) {
      return task->solution && task->solution->counterStrategy;
    });
  }

  /// Returns the name of a composition with a priority, if the goal holds without the priorities of the system. The
  /// processes are then right, but lack something that makes them fair, such as a turn. Unless it corrects a typo or
  /// schedules the starved action, a small edit that meets the goal only cripples them.
  std::optional<std::string> findBlamedPriority() const {
    if (!originalAnswer.vacuous && !is_contained({CheckKind::Progress, CheckKind::Ltl}, originalAnswer.kind))
      return std::nullopt;
    StringSet<> parts = DefinitionGraph(original).dependenciesOf(question.system);
    std::vector<SourceEdit> removals;
    std::string name;
    for (const ast::Definition *definition : original.frontend().files().back().definitions)
      if (const auto *composite = dyn_cast<ast::CompositeDefinition>(definition);
          composite && composite->priority && parts.contains(composite->name.name)) {
        StringRef clause = spellingOf(composite->priority->range);
        removals.push_back({static_cast<size_t>(clause.begin() - original.text().begin()), clause.size(), ""});
        name = composite->name.name;
      }
    if (removals.empty())
      return std::nullopt;
    SubBudget allowance(budget, tuning::RepairProofSeconds, /*isTimed=*/false);
    LoadedModel fair(applyEdits(original.text(), removals), file, settings.sema, allowance);
    std::optional<Answer> answer = fair.isLoaded() ? answerOf(question, fair.lowering(), settings) : std::nullopt;
    return answer && answer->verdict == Verdict::Holds ? std::optional(name) : std::nullopt;
  }

  /// Runs an optional task with a short time limit. The limit is in time rather than work, since a solver does not
  /// count its work.
  void runWithTimeLimit(function_ref<void(const Budget &)> task,
                        double seconds = tuning::OptionalRepairTaskSeconds) const {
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
    std::optional<Answer> answer = loaded.isLoaded() ? answerOf(question, loaded.lowering(), settings) : std::nullopt;
    return answer ? diagnose(question, *answer, loaded.lowering(), settings) : std::vector<std::string>();
  }

  /// Returns the definitions of included files that `--edit-includes` would make editable.
  std::vector<std::string> editableInIncludes() {
    JoinedSource joined(original.frontend());
    if (!joined.hasIncludes())
      return {};
    LoadedModel whole(joined.text(), file, settings.sema, budget);
    std::optional<EditContext> words =
        whole.isLoaded() ? expectedToStdOptional(editContextFor(whole, DefinitionGraph(whole),
                                                                withEditedSideAsSystem(question, whole), {}))
                         : std::nullopt;
    std::vector<std::string> names;
    for (const ast::Definition *definition :
         words ? ArrayRef(words->editableDefinitions) : ArrayRef<const ast::Definition *>())
      if (none_of(original.frontend().files().back().definitions,
                  [&](const ast::Definition *own) { return own->name.name == definition->name.name; }))
        names.push_back(definition->name.name.str());
    return names;
  }

  /// Post-processes an error from the repair. Drops a budget cancellation, so that the repairs of earlier goals are
  /// kept. Adds a hint about `--edit-includes` if the component is in an included file.
  Error filterSearchError(std::unique_ptr<StringError> error) {
    if (error->convertToErrorCode() == std::errc::operation_canceled && budget.exceeded() != Budget::Limit::None)
      return Error::success();
    if (error->isA(NotInFileError::classID()) && !editableInIncludes().empty())
      return problem(error->getMessage() + optionAdvice("; --edit-includes lets a repair change included files"));
    return {std::move(error)};
  }

  /// Formats the steps of a counterexample that involve the instance of `definition` that moves last. Formats all steps
  /// if no instance is identifiable, as inside a composite that was compiled first.
  static std::string describeComponentSteps(const Answer &violation, StringRef definition) {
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
        own.push_back(step.hiddenAction.empty() ? step.textWithReads() : step.hiddenAction);
    return join(own, ", ");
  }

  /// Searches for repairs. For a simulation, either side may be the specification, so it searches both and returns the
  /// better result.
  Expected<RepairSearchResult> searchBothSides(RepairSearchOptions options) {
    options.originalAnswer = &originalAnswer;
    Expected<RepairSearchResult> first = searchRepairs(text, file, question, settings, options, budget);
    if (!first || question.kind != Goal::Kind::Simulates || !question.component.empty())
      return first;
    options.editsRightSideOfSimulation = true;
    std::optional<RepairSearchResult> second =
        expectedToStdOptional(searchRepairs(text, file, question, settings, options, budget));
    auto rankOf = [](const RepairSearchResult &found) {
      if (found.repairs.empty() || !found.repairs.front().isAcceptable)
        return std::pair(true, UINT_MAX);
      unsigned weight = 0;
      for (const FoundRepair::Change &change : found.repairs.front().changes)
        weight += weightOf(change.kind);
      return std::pair(found.repairs.front().kind == RepairKind::Guess, weight);
    };
    if (second && (first->editableDefinitions.empty() || rankOf(*second) < rankOf(*first)))
      return std::move(*second);
    return first;
  }

  /// Searches for edits if the question is violated. Otherwise only lists the editable definitions.
  Expected<RepairSearchResult> searchIfNeeded(const RepairSearchOptions &options) {
    if (originalAnswer.verdict == Verdict::Violated)
      return searchBothSides(options);
    Expected<EditContext> words =
        editContextFor(original, DefinitionGraph(original), withEditedSideAsSystem(question, original), {});
    if (!words)
      return words.takeError();
    RepairSearchResult result;
    result.originalAnswer = originalAnswer;
    for (const ast::Definition *definition : words->editableDefinitions)
      result.editableDefinitions.push_back(definition->name.name.str());
    return result;
  }

  Expected<RepairAttempt> search(bool onlyRestricts) {
    RepairSearchOptions options;
    options.maxAlternatives = settings.maxAlternatives;
    options.maxGuesses = settings.maxGuesses;
    if (onlyRestricts)
      options.isEditAllowed = [](const ModelEdit &edit) { return onlyRemovesBehavior(edit.kind); };
    std::optional<std::string> blamedPriority =
        onlyRestricts || settings.allowTrivial ? std::nullopt : findBlamedPriority();
    if (blamedPriority)
      options.isEditAllowed = [this, starved = starvedActionsOf(originalAnswer)](const ModelEdit &edit) {
        // Only a test that the user wrote shows that an action is meant to be scheduled.
        if (edit.kind == EditKind::InsertStep && starved.contains(edit.actionNames.front()))
          return question.property != DefaultProgress;
        return !edit.typoEvidence.empty();
      };
    Expected<RepairSearchResult> found = searchIfNeeded(options);
    if (!found)
      return found.takeError();
    RepairAttempt attempt;
    attempt.repairs = std::move(found->repairs);
    violationNotes = std::move(found->violationNotes);
    attempt.report.details = {describeEffort(*found)};
    if (found->editableDefinitions.size() == 1)
      attempt.report.component = found->editableDefinitions.front();
    if (found->originalAnswer.verdict == Verdict::Holds) {
      attempt.outcome = Outcome::Verified;
    } else if (found->originalAnswer.verdict == Verdict::Unknown) {
      attempt.result.reason = found->originalAnswer.reason;
    } else if (!attempt.repairs.empty()) {
      const FoundRepair &best = attempt.repairs.front();
      attempt.outcome = best.isAcceptable ? Outcome::Repaired : Outcome::Trivial;
      attempt.report.component = best.changes.front().definition;
      attempt.result.iterations = best.changes.size() + 1;
      for (const FoundRepair::Change &change : best.changes)
        if (!change.condition.empty())
          attempt.report.steps.push_back(
              {"membership query", describeComponentSteps(found->originalAnswer, change.definition), change.condition,
               change.definition + ", " + settings.nameOfLine(change.line, text)});
    } else if (!settings.allowsGuess && found->undecidedCount == 0 && !found->editableDefinitions.empty()) {
      attempt.outcome = Outcome::Unrepairable;
      attempt.result.reason = "no repair was found that Tenon can vouch for";
    } else if (found->undecidedCount > 0) {
      attempt.result.reason = "some changes might help, but none could be proved";
    } else {
      attempt.outcome = Outcome::Unrepairable;
      attempt.result.reason =
          found->editableDefinitions.empty()
              ? "all of the system is given, or defined in other files"
              : "no small change of " + join(found->editableDefinitions, ", ") + " was found that is enough";
    }
    if (blamedPriority && !attempt.hasAcceptableRepair())
      advice.push_back("the goal holds without the priority of " + *blamedPriority +
                       ", so the processes need something that makes them fair, such as a turn" +
                       optionAdvice(" (--allow-trivial tries all edits)"));
    attempt.report.method = onlyRestricts ? "restriction" : "mutation";
    return attempt;
  }

  //===--------------------------------------------------------------------===//
  // Trace removal
  //===--------------------------------------------------------------------===//

  AgrOptions traceRemovalOptions(const Budget &limits) const {
    AgrOptions options;
    options.method = static_cast<SyntacticMethod>(traceRemovalMethod);
    options.place = settings.constraintPlacement;
    options.learner = settings.learner;
    options.check.jobs = settings.check.jobs;
    if (&limits != &budget)
      options.maxWork = tuning::MaxOptionalAgrWork;
    return options;
  }

  RemovalQuestion removalQuestionFor(const std::string &component) const {
    return {question.system, component, question.property, settings.check.semantics.constraintSemantics};
  }

  static void copyProofInto(RepairAttempt &attempt, const LearnedProof &proof) {
    attempt.result.membershipQueries = proof.membershipQueries;
    attempt.result.equivalenceQueries = proof.equivalenceQueries;
    attempt.report.componentStateCount = proof.componentStateCount;
    if (proof.assumption) {
      attempt.report.component = proof.component;
      attempt.report.assumption = proof.assumption->automaton.source;
      attempt.result.assumptions = {*proof.assumption};
    }
  }

  /// Learns an assumption that proves the correct or repaired text, and adds it to the attempt.
  void learnAssumption(RepairAttempt &attempt, const Budget &limits) {
    LoadedModel loaded(attempt.repairs.empty() ? text : attempt.repairs.front().text, file, settings.sema, limits);
    RemovalQuestion asked =
        removalQuestionFor(question.component.empty() ? attempt.report.component : question.component);
    if (std::optional<LearnedProof> proof = learnProof(loaded, asked, traceRemovalOptions(limits), limits))
      copyProofInto(attempt, *proof);
  }

  Expected<RepairAttempt> removeTracesFrom(const std::string &component, const Budget &limits) {
    RemovalOptions options{traceRemovalOptions(limits), settings.sema, settings.allowTrivial};
    Expected<RemovalResult> removal = removeTraces(text, file, removalQuestionFor(component), options, budget, limits);
    if (!removal)
      return removal.takeError();
    logRepair([&] {
      std::vector<std::string> findings{outcomeName(removal->outcome).str(), removal->reason, removal->whyUnwritable};
      erase(findings, "");
      append_range(findings, removal->details);
      return formatv("method {0} on {1}: {2}", repairMethodName(traceRemovalMethod), component, join(findings, "; "))
          .str();
    });
    RepairAttempt attempt;
    copyProofInto(attempt, removal->proof);
    attempt.outcome = removal->outcome;
    attempt.result.reason = removal->reason;
    attempt.result.iterations = removal->steps.size() + 1;
    attempt.report.component = removal->proof.component;
    attempt.report.steps = removal->steps;
    attempt.report.details = removal->details;
    attempt.report.divergingCycle = removal->repeatedSteps;
    if (!removal->whyUnwritable.empty()) {
      whyUnwritable = removal->whyUnwritable;
      return markedUndecided(attempt, whyUnwritable);
    }
    if (!removal->repairedText)
      return attempt;
    return proveRepairedText(std::move(attempt), *removal->repairedText,
                             traceRemovalMethod == RepairMethod::Approximate ? budget : limits);
  }

  static RepairAttempt markedUndecided(RepairAttempt attempt, std::string reason) {
    attempt.outcome = Outcome::Unknown;
    attempt.result.reason = std::move(reason);
    attempt.result.assumptions.clear();
    return attempt;
  }

  Expected<RepairAttempt> proveRepairedText(RepairAttempt attempt, const RepairedText &written,
                                            const Budget &limits) const {
    Expected<std::optional<FoundRepair>> found = judgeRepair(text, written.text, file, question, settings, limits);
    if (!found)
      return found.takeError();
    std::optional<FoundRepair> &repair = *found;
    if (!repair || (repair->isAcceptable && repair->certified != true))
      return markedUndecided(attempt, "the repaired text could not be proved and certified");
    for (const std::string &change : written.changes)
      repair->changes.push_back({attempt.report.component, change});
    if (written.addsRejectingStates) {
      repair->drawbacks.emplace_back(
          "runs that end in a state marked `reject` still happen, and only do not count any more");
      attempt.caveat = written.changesBehavior ? "some bad runs are only marked `reject`"
                                               : "the behavior is unchanged, as states are only marked `reject`";
    }
    attempt.unfoldsIndices = written.unfoldsIndices;
    repair->isAcceptable &= !written.addsRejectingStates && attempt.outcome == Outcome::Repaired;
    attempt.repairs = {*repair};
    return attempt;
  }

  Expected<RepairAttempt> removeTracesFromEach(const Budget &limits) {
    Expected<RemovalScope> scope = scopeOfRemoval(original, removalQuestionFor(question.component));
    if (!scope)
      return scope.takeError();
    usesOnlyBasicFeatures = scope->usesOnlyBasicFeatures;
    if (!usesOnlyBasicFeatures && !isTraceRemovalRequested) // The search has already tried guards and restrictions.
      return RepairAttempt();
    std::vector<RepairAttempt> attempts;
    for (const std::string &component :
         question.component.empty() ? scope->editableDefinitions : std::vector{question.component})
      if (Error error = removeTracesFrom(component, limits).moveInto(attempts.emplace_back()))
        return error;
    return std::ranges::min(attempts, {}, &RepairAttempt::rank);
  }

  /// Tries the trace removal methods after the search for edits has failed. Adopts an acceptable repair by
  /// `approximate`. Otherwise only adds advice that names the first method that finds any repair.
  void fallBackOnTraceRemoval(RepairAttempt &attempt, const Budget &limits) {
    for (RepairMethod method : {RepairMethod::Approximate, RepairMethod::Exact, RepairMethod::Aggressive}) {
      SaveAndRestore own(traceRemovalMethod, method);
      std::optional<RepairAttempt> other = expectedToStdOptional(removeTracesFromEach(limits));
      if (other && other->hasAcceptableRepair() && method == RepairMethod::Approximate) {
        attempt = std::move(*other);
        return;
      }
      if (other && other->outcome == Outcome::Repaired && !other->repairs.empty() && !isSuccessful(attempt)) {
        if (settings.allowTrivial && method == RepairMethod::Approximate) {
          attempt = std::move(*other);
          attempt.outcome = Outcome::Trivial;
          return;
        }
        std::string costs = join(other->repairs.front().drawbacks, "; ");
        advice.push_back(formatv("{0} repairs {1} by taking runs away{2}{3}", methodAdvice(repairMethodName(method)),
                                 other->report.component, costs.empty() ? "" : ", but ", costs));
        return;
      }
      if (!other || !usesOnlyBasicFeatures || isSuccessful(attempt) || limits.exceeded() != Budget::Limit::None)
        return;
    }
  }

  /// Runs the trace removal method that the user chose. The checker's verdict decides whether there is anything to
  /// repair, so that `check` and `repair` agree.
  Expected<RepairAttempt> runRequestedTraceRemoval() {
    if (originalAnswer.verdict == Verdict::Unknown)
      return markedUndecided({}, originalAnswer.reason);
    if (originalAnswer.verdict == Verdict::Holds || (originalAnswer.vacuous && !originalAnswer.counterexample)) {
      Expected<RemovalScope> scope = scopeOfRemoval(original, removalQuestionFor(question.component));
      if (!scope)
        return scope.takeError();
      usesOnlyBasicFeatures = scope->usesOnlyBasicFeatures;
      return RepairAttempt{Outcome::Verified, {}, {}, {}};
    }
    Expected<RepairAttempt> attempt = removeTracesFromEach(budget);
    if (attempt && attempt->unfoldsIndices)
      whyUnwritable = "'" + attempt->report.component + "' has indices, which it would lose if it were written anew";
    else if (!attempt || attempt->hasAcceptableRepair() || whyUnwritable.empty())
      return attempt;
    Expected<RepairAttempt> restricted = search(/*onlyRestricts=*/true);
    if (restricted && !restricted->hasAcceptableRepair() && isSuccessful(*attempt))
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
    if (lacksSolver && !isSuccessful(attempt) && !whyInfinite(*data).empty())
      attempt = markedUndecided(attempt, needsSolver());
    if (reachedLimit != Budget::Limit::None && !isSuccessful(attempt))
      attempt = markedUndecided(attempt, budget.describe(reachedLimit));
    // `check` fails the default progress test of processes that end, although no edit should make them go on. An
    // emitted text has to pass `check`, so there it counts.
    bool onlyEnds = attempt.outcome == Outcome::Verified && !originalAnswer.terminalSets().empty();
    if (onlyEnds && settings.followsEarlierRepair) {
      attempt.outcome = Outcome::Unrepairable;
      result.reason = "the repaired system ends";
    }
    result.kind = CheckKind::Repair;
    result.system = question.system;
    result.property = question.goalText();
    result.verdict = isSuccessful(attempt)                 ? Verdict::Holds
                     : attempt.outcome == Outcome::Unknown ? Verdict::Unknown
                                                           : Verdict::Violated;
    result.iterations = result.iterations.value_or(1);
    result.membershipQueries = result.membershipQueries.value_or(0);
    result.equivalenceQueries = result.equivalenceQueries.value_or(0);
    result.notes = violationNotes;
    if (!originalAnswer.removedProperties.empty())
      result.notes.push_back("that deadlock shows only without " + join(originalAnswer.removedProperties, ", "));
    if (originalAnswer.vacuous && !originalAnswer.counterexample && !attempt.repairs.empty())
      result.notes.push_back("the goal was vacuous" +
                             (originalAnswer.reason.empty() ? "" : "; " + originalAnswer.reason));
    if (onlyEnds)
      result.notes.push_back(formatv("a check finds this test violated, but only where the system ends properly; if it "
                                     "is meant to end, add the goal `check deadlockfree {0};`",
                                     question.system));
    result.vacuous = attempt.outcome == Outcome::Verified && originalAnswer.vacuous &&
                     !expectsVacuous(original.theModel(), question.system, question.property);
    if (result.vacuous)
      result.reason = "no repair was found for the vacuous goal";
    else if (isSuccessful(attempt))
      result.reason = attempt.outcome == Outcome::Verified                ? "nothing to repair"
                      : attempt.outcome != Outcome::Repaired              ? "a candidate that holds only trivially"
                      : attempt.repairs.front().kind == RepairKind::Guess ? "a candidate"
                                                                          : "repaired";
    else if (attempt.outcome == Outcome::Trivial)
      result.reason =
          "only trivial repairs were found, which give up too much" + optionAdvice(" (--allow-trivial takes one)");
    if (isSuccessful(attempt) && !attempt.caveat.empty())
      result.reason += "; " + attempt.caveat.str();

    RepairReport &repair = result.evidence.emplace<RepairReport>(std::move(attempt.report));
    repair.outcome = attempt.outcome;
    if (repair.component.empty())
      repair.component = question.component.empty() ? question.system : question.component;
    if (repair.method.empty())
      repair.method = repairMethodName(traceRemovalMethod);
    repair.details.insert(repair.details.begin(), "method: " + repair.method);
    RepairReport::Alternative best = attempt.repairs.empty()
                                         ? RepairReport::Alternative()
                                         : alternativeOf(attempt.repairs.front(), text, file, settings);
    for (const std::string &change : best.changes)
      result.notes.push_back((isSuccessful(attempt) ? "" : "not taken: ") + change);
    append_range(result.notes, best.sideEffects);
    append_range(result.notes, advice);
    if (!isSuccessful(attempt) || attempt.repairs.empty())
      return result;
    if (!attempt.repairs.front().isFullyCompared)
      result.notes.emplace_back("what this costs was compared on some states and values, not on all");
    result.notes.push_back(repairKindName(*best.kind).str() + ": " + best.justification.front());
    append_range(result.notes, drop_begin(best.justification));
    for (const FoundRepair &found : attempt.repairs)
      repair.alternatives.push_back(alternativeOf(found, text, file, settings));
    repair.source = best.source;
    repair.diff = best.diff;
    repair.remarks = best.changes;
    repair.sideEffects = best.sideEffects;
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
  bool isTraceRemovalRequested = false, usesOnlyBasicFeatures = true;
  RepairMethod traceRemovalMethod =
      settings.method <= RepairMethod::Aggressive ? settings.method : RepairMethod::Approximate;
  Budget::Limit reachedLimit = Budget::Limit::None; ///< The limit that ended the search early, if any.
  std::string whyUnwritable; ///< Why the result of trace removal cannot be written in the source language.
  std::vector<std::string> violationNotes, advice;
};

} // namespace

std::string RepairSettings::nameOfLine(size_t line, StringRef version) const {
  if (line > lastUserLine)
    return "";
  return (joinedSource ? joinedSource->placeOfLine(line, version) : SourcePlace{.line = line}).text();
}

Expected<Answer> repairSource(StringRef text, StringRef file, const RepairQuestion &question,
                              const RepairSettings &settings, const Budget &budget) {
  return SourceRepairer(text, file, question, settings, budget).run();
}

} // namespace tenon
