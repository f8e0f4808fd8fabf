//===- RepairSearch.cpp - The search for repairs --------------------------===//

#include "tenon/Repair/Selection/RepairSearch.h"

#include "Candidates.h"
#include "FailingStatements.h"
#include "RepairLog.h"
#include "ReportedRuns.h"
#include "RunSample.h"
#include "SmallInstance.h"
#include "StepStores.h"
#include "TextProver.h"

#include "tenon/Support/Tuning.h"

#include "llvm/Support/SaveAndRestore.h"

using namespace llvm;

namespace tenon {

namespace {

/// Evaluates edits by checking the model's goals, and by comparing the edited behavior with the faulty model's.
class RepairJudge final : public EditJudge {
public:
  RepairJudge(StringRef text, StringRef file, const RepairQuestion &goal, RepairSettings given,
              const RepairSearchOptions &options, const Budget &budget)
      : options(options), faulty(text, file, goal, std::move(given), budget, work, options.editsRightSideOfSimulation) {
    maxStates = tuning::RepairQuickCheckWork;
  }

  Expected<RepairSearchResult> run() {
    if (Error error = faulty.checkOriginalGoals(options.originalAnswer))
      return error;
    Expected<EditContext> words =
        editContextFor(faulty.original, DefinitionGraph(faulty.original), faulty.question, {}, faulty.settings.sema);
    if (!words)
      return words.takeError();
    RepairSearchResult result;
    if (canSearch()) {
      logRepair([&] { return "searching for edits, since " + describeFailure(faulty.goal, faulty.originalAnswer); });
      EditSearchResult &found = result;
      if (!isCoveredByFailedSearch()) {
        found = searchAtSmallSize();
        if (found.repairs.empty())
          found = search();
      }
      if (result.repairs.empty() && faulty.failsOnlyByVacuity())
        faulty.originalAnswer.verdict = Verdict::Holds;
      bool hasCertified = false;
      result.undecidedCount += std::erase_if(result.repairs, [&](FoundRepair &repair) {
        return (!hasCertified || options.listsAllGuesses) && !(hasCertified = prover.certify(repair));
      });
      if (const std::optional<Run> &run = faulty.originalAnswer.counterexample;
          run && faulty.isRefutableByRun(faulty.question))
        result.violationNotes.push_back(faulty.question.system +
                                        (faulty.question.kind == Goal::Kind::DeadlockFree ? " deadlocks"
                                         : run->condition || run->failingComponent == faulty.question.property ||
                                                 faulty.regressionChecker.propertyProcessOf(faulty.question.property)
                                             ? " violates " + faulty.question.property
                                             : " comes to ERROR in " + run->failingComponent) +
                                        " after " + faulty.describeSteps(*run));
      else if (run && !run->race.empty())
        result.violationNotes.push_back(
            faulty.question.system + " has a data race on " + run->race.front().accessedName +
            (run->trace.empty() ? " at its start" : " after " + faulty.describeSteps(*run)));
      if (result.repairs.empty() || !result.repairs.front().isAcceptable)
        if (std::optional<std::string> common = describeFailingStatements(faulty))
          result.violationNotes.push_back(std::move(*common));
    }
    for (const ast::Definition *definition : words->editableDefinitions)
      result.editableDefinitions.push_back(nameOf(*definition).str());
    result.originalAnswer = std::move(faulty.originalAnswer);
    return result;
  }

private:
  using Outcome = Assessment::Outcome;

  /// Returns true if there is a violation to repair. Also explores the faulty model before workers are forked, so that
  /// they need not each do it.
  bool canSearch() {
    Revision unchanged;
    return faulty.originalAnswer.verdict == Verdict::Violated &&
           faulty.regressionChecker.assessLosses(unchanged, faulty.question.system, faulty.original.lowering(),
                                                 tuning::RepairQuickCheckWork, true, work);
  }

  /// Returns true if the goal is `stuckfree` and a search for `deadlockfree` has just failed. A deadlock leaves all
  /// threads stuck, so that search would have found any repair.
  bool isCoveredByFailedSearch() const {
    return faulty.settings.hasEarlierSearchFailed && faulty.question.kind == Goal::Kind::StuckFree &&
           any_of(faulty.trackedGoals, [&](const TrackedGoal &aim) {
             return aim.originalVerdict == Verdict::Violated && aim.question.kind == Goal::Kind::DeadlockFree &&
                    aim.question.system == faulty.question.system;
           });
  }

  EditSearchResult search() {
    // Reduce the limit for unbounded data, whose checks take about twice as long per unit of work.
    uint64_t maxWork =
        tuning::MaxRepairSearchWork / (faulty.settings.hasEarlierSearchFailed || faulty.failsOnlyByVacuity() ? 3
                                       : faulty.isUnbounded(faulty.question.system)                          ? 2
                                                                                                             : 1);
    // If the goal fails only by being vacuous, do not fall back on a repair that loses behavior or adds a fault.
    EditSearchResult result = searchEdits(faulty.original, faulty.file, *this, faulty.settings,
                                          {options.maxAlternatives, options.maxGuesses, options.maxEdits, maxWork,
                                           !faulty.failsOnlyByVacuity(), options.listsAllGuesses},
                                          faulty.budget);
    for (FoundRepair &repair : result.repairs)
      faulty.claimProver().finalizeClaim(repair);
    return result;
  }

  /// Searches for repairs with smaller constants, and returns those that are also proved with the model's real
  /// constants.
  EditSearchResult searchAtSmallSize() {
    std::optional<SmallInstance> small =
        faulty.question.system != faulty.goal.system || !faulty.settings.sema.isolated.empty()
            ? std::nullopt
            : findSmallInstance(faulty.original, faulty.file, faulty.goal, faulty.settings, faulty.budget);
    if (!small)
      return {};
    logRepair([&] { return "searching with " + small->overridesText; });
    RepairJudge inner(faulty.original.text(), faulty.file, faulty.goal, small->settings, options, faulty.budget);
    inner.isAtRealSize = false;
    if (errorToBool(inner.faulty.checkOriginalGoals()) || !inner.canSearch())
      return {};
    EditSearchResult result = inner.search();
    work += inner.work / 2; // Shorten any later search at the real size.
    // At the real size only a sample of states is explored, which may miss any action, so ignore apparently lost
    // actions. The small instance was compared in full.
    SaveAndRestore distrust(faulty.regressionChecker.trustsSamples, false);
    for (FoundRepair &repair : std::exchange(result.repairs, {})) {
      if (!repair.isAcceptable)
        continue;
      Revision revision;
      append_range(revision.editKinds, map_range(repair.changes, std::mem_fn(&FoundRepair::Change::kind)));
      revision.repair = std::move(repair);
      revision.repair.text = revision.repair.textWithOldExpectations;
      hasRepair = !result.repairs.empty();
      prove(revision, /*isPatient=*/true);
      logRepair([&] { return "checked at the real size: " + describeRevision(revision); });
      revision.repair.justification.front() +=
          " (compared with " + small->overridesText + "; the goals are proved at the real size)";
      if (revision.outcome == Outcome::Proved && revision.isAcceptable())
        result.repairs.push_back(std::move(revision.repair));
      else if (result.repairs.empty())
        break; // Give up without the best repair, since the others are described relative to it.
    }
    return result;
  }

  std::vector<ModelEdit> editsFor(LoadedModel &base, DefinitionGraph &mentions, bool withConditions) override {
    candidates.hasRepair = hasRepair;
    return candidates.editsFor(base, mentions, withConditions);
  }
  std::vector<ModelEdit> synchronizationEditsFor(LoadedModel &base, DefinitionGraph &mentions) override {
    return candidates.synchronizationEditsFor(base, mentions);
  }
  std::vector<ModelEdit> commonFixesFor(LoadedModel &base, DefinitionGraph &mentions) override {
    return candidates.commonFixesFor(base, mentions);
  }
  bool failureNeedsPreemption() override {
    return faulty.regressionChecker.actionFactsOf(faulty.question.system).failureNeedsPreemption;
  }
  void prefetchEdits(ArrayRef<const ModelEdit *> edits) override { candidates.prefetchEdits(edits); }
  void announceBest(const Revision &revision) override {
    if (isAtRealSize)
      prover.startCertification(revision.repair);
  }
  bool canAffectFailure(const ModelEdit &edit) override { return candidates.canAffectFailure(edit); }
  bool canProveClaims() override { return faulty.claimProver().canProve(); }

  /// Runs the check `staysAhead`. If the candidate may become the first repair, starts certifying it in parallel, and
  /// cancels the certification if the check returns false.
  void checkWhileCertifying(const Revision &revision, function_ref<bool()> staysAhead) {
    bool mayWin = !hasRepair && revision.isAcceptable();
    if (mayWin)
      announceBest(revision);
    if (!staysAhead() && mayWin)
      prover.cancelCertification();
  }

  void proveClaim(Revision &revision) override {
    checkWhileCertifying(revision, [&] {
      faulty.claimProver().proveClaim(revision);
      return !revision.isGuess();
    });
  }

  void clearCachedCounterexamples() override {
    for (TrackedGoal &aim : faulty.trackedGoals)
      aim.recentCounterexamples.clear();
  }

  Assessment quickCheck(Lowering &version, const Revision &edited) override {
    Revision revision = edited;
    Assessment failed;
    faulty.regressionChecker.countsRunsAfterLoss = !hasRepair;
    if (std::optional<Refutation> refuted =
            faulty.findCounterexample(faulty.trackedGoals.front(), version, nullptr, candidates.failingRun())) {
      failed.outcome = refuted->depth == 0 ? Outcome::Fails : Outcome::FailsLater;
      failed.failureDepth = static_cast<uint32_t>(refuted->depth);
      noteForLog(failed, [&] { return refuted->logText; });
      return failed;
    }
    if (StringRef broken = faulty.processRules->findBrokenRule(revision, faulty.question.system, version);
        !broken.empty()) {
      noteForLog(failed, [&] { return broken.str(); });
      return failed;
    }
    std::optional<Behavior> behavior = faulty.regressionChecker.assessLosses(revision, faulty.question.system, version,
                                                                             tuning::RepairQuickCheckWork, true, work);
    if (behavior && behavior->deadlock && faulty.question.kind == Goal::Kind::DeadlockFree) {
      noteForLog(failed, [&] {
        return "it deadlocks after " + describeRun(*behavior->deadlock, *faulty.settings.sema.labels);
      });
      return failed;
    }
    revision.outcome = Outcome::Passes;

    for (TrackedGoal &aim : drop_begin(faulty.trackedGoals)) {
      bool isChanged = revision.affectedDefinitions.contains(aim.question.system) ||
                       revision.affectedDefinitions.contains(aim.question.property);
      if (revision.losesBehavior || aim.originalVerdict == Verdict::Unknown)
        continue;
      std::optional<Refutation> refuted = isChanged ? faulty.findCounterexample(aim, version) : std::nullopt;
      bool fails = isChanged ? refuted.has_value() : aim.originalVerdict == Verdict::Violated;
      if (fails)
        noteForLog(revision, [&] { return refuted ? refuted->logText : aim.describeStillViolated(); });
      revision.addsFault |= fails && aim.originalVerdict == Verdict::Holds;
      revision.violatedGoalCount += fails;
    }
    if (!revision.losesBehavior)
      faulty.checkForbiddenTargets(revision, version, faulty.singleJobSettings);
    // Only the Assessment is returned, so copy the costs into its notes for the log.
    if (isRepairLogged())
      append_range(revision.logNotes, revision.repair.drawbacks);
    return revision;
  }

  /// An edit that changes the number of threads is marked as changing the specification, so that no further edits are
  /// added to it.
  void assessLosses(Revision &revision) override {
    auto countThreads = [&](const LoadedModel &model) {
      const SystemModel *system = model.theModel().findSystem(faulty.question.system);
      return system ? system->leaves.size() : 0;
    };
    LoadedModel loaded = faulty.load(revision.repair.text);
    if (!loaded.isLoaded())
      return;
    revision.changesSpecification |= countThreads(loaded) != countThreads(faulty.original);
    if (!revision.changesSpecification)
      faulty.regressionChecker.assessLosses(revision, faulty.question.system, loaded.lowering(),
                                            tuning::RepairQuickCheckWork, true, work);
  }

  bool knowsPassingRuns() override {
    const RepairQuestion &asked = faulty.question;
    if (!sample && !faulty.failsOnlyByVacuity()) {
      bool failsByErrorStep = faulty.failsByErrorStep(asked);
      if (EffectSpace watched(faulty.regressionChecker, asked.system, failsByErrorStep ? asked.property : "",
                              faulty.original);
          watched.space)
        sample.emplace(watched,
                       PassingCriteria{.mayDeadlock = failsByErrorStep,
                                       .allThreadsMustProgress = asked.kind == Goal::Kind::StuckFree},
                       /*isTooLarge=*/!faulty.claimProver().exploreFaultyModelOnce());
    }
    return sample && !sample->empty();
  }

  template <typename Result>
  Result compareWithSample(const Revision &revision, Result (RunSample::*compare)(const EffectSpace &) const) {
    if (!knowsPassingRuns())
      return {};
    LoadedModel loaded = faulty.load(revision.repair.text);
    EffectSpace version(faulty.regressionChecker, faulty.question.system, "", loaded);
    if (!version.space)
      return {};
    Result result = std::invoke(compare, *sample, version);
    work += tuning::RepairQuickCheckWork / 2 + version.space->work;
    return result;
  }

  RunDistance runDistanceOf(const Revision &revision) override {
    RunDistance runDistance = compareWithSample(revision, &RunSample::runDistanceOf);
    // For a liveness goal, the sampled runs may contain the fault, and any repair must change some steps. So ignore the
    // distance.
    if (!faulty.isRefutableByRun(faulty.question))
      runDistance.meanEditDistance = 0;
    return runDistance;
  }
  size_t countLostInterleavings(const Revision &revision) override {
    return compareWithSample(revision, &RunSample::countLostInterleavings);
  }

  std::unique_ptr<StateSpace> spaceWithStores(LoadedModel &loaded) const {
    return loaded.isLoaded()
               ? faulty.regressionChecker.spaceFor(faulty.question.system, "", loaded.lowering(), /*showsStores=*/true)
               : nullptr;
  }

  std::unique_ptr<StateSpace> spaceWithAllChanges(LoadedModel &loaded) const {
    SpaceOptions withChanges = faulty.regressionChecker.optionsFor("");
    withChanges.observer = makeStoreLabeler();
    return loaded.isLoaded() ? stateSpaceOf(faulty.question.system, loaded.lowering(), withChanges) : nullptr;
  }

  std::optional<std::string> describeDifference(const Revision &better, const Revision &other) override {
    LoadedModel first = faulty.load(better.repair.text), second = faulty.load(other.repair.text);
    std::unique_ptr<StateSpace> one = spaceWithStores(first), two = spaceWithStores(second);
    std::optional<RunDifference> found =
        one && two ? shortestDifference(*one, *two, 10 * tuning::RepairQuickCheckWork) : std::nullopt;
    work += tuning::RepairQuickCheckWork + (two ? two->work : 0);
    if (found && (dropsStoresSeenIn(faulty.question.system, first.lowering(), *two) ||
                  dropsStoresSeenIn(faulty.question.system, second.lowering(), *one))) {
      one = faulty.regressionChecker.spaceFor(faulty.question.system, "", first.lowering());
      two = faulty.regressionChecker.spaceFor(faulty.question.system, "", second.lowering());
      found = one && two ? shortestDifference(*one, *two, 10 * tuning::RepairQuickCheckWork) : std::nullopt;
    }
    // If the goal checks values, two guesses may differ only in thread-local values, so compare those too.
    if (!found && better.isGuess() && other.isGuess() && faulty.goalReadsVariables()) {
      one = spaceWithAllChanges(first);
      two = spaceWithAllChanges(second);
      found = one && two ? shortestDifference(*one, *two, 10 * tuning::RepairQuickCheckWork) : std::nullopt;
      work += two ? two->work : 0;
    }
    if (!found)
      return std::nullopt;
    return (found->isOnlyInFirst ? "unlike the first repair, it cannot begin with "
                                 : "unlike the first repair, it can begin with ") +
           describeRun({false, found->steps}, *faulty.settings.sema.labels);
  }

  void prove(Revision &revision, bool isPatient) override {
    // Double the time if a solver may be needed, to allow for slow processors.
    double seconds = (isPatient                                      ? 4
                      : faulty.mayNeedSolver(faulty.question.system) ? 2
                                                                     : 1) *
                     tuning::RepairProofSeconds;
    // Keep `changedRuns` from the quick check, so that it stays comparable with the values of unproved candidates.
    SaveAndRestore distance(revision.penalties.changedRuns);
    checkWhileCertifying(revision, [&] {
      prover.proveWithin(revision, SubBudget(faulty.budget, seconds, faulty.mayNeedSolver(faulty.question.system)));
      return revision.outcome == Outcome::Proved && revision.isAcceptable();
    });
    if (revision.outcome == Outcome::Undecided)
      work += static_cast<uint64_t>(2 * seconds * tuning::RepairComparisonWork);
  }

  const RepairSearchOptions &options;
  FaultyModel faulty;
  Candidates candidates{faulty, options, locks};
  TextProver prover{faulty};
  std::optional<RunSample> sample;
  bool isAtRealSize = true;
};

} // namespace

Expected<RepairSearchResult> searchRepairs(StringRef text, StringRef file, const RepairQuestion &question,
                                           const RepairSettings &settings, const RepairSearchOptions &options,
                                           const Budget &budget) {
  return RepairJudge(text, file, question, settings, options, budget).run();
}

} // namespace tenon
