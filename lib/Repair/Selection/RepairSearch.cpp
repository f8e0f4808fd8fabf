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

#include "llvm/Support/SaveAndRestore.h"

using namespace llvm;

namespace tenon {

namespace {

constexpr uint64_t SearchWork = 42'000'000; ///< The total work limit of one search.

/// Evaluates edits by checking the model's goals, and by comparing the edited behavior with the faulty model's.
class RepairJudge final : public EditJudge {
public:
  RepairJudge(StringRef text, StringRef file, const RepairQuestion &goal, RepairSettings given,
              const RepairSearchOptions &options, const Budget &budget)
      : options(options), faulty(text, file, goal, std::move(given), budget, work, options.editsOtherSide) {
    maxStates = QuickCheckWork;
  }

  Expected<RepairSearchResult> run() {
    if (Error error = faulty.prepare(options.originalAnswer))
      return error;
    Expected<EditContext> words =
        editContextFor(faulty.original, DefinitionGraph(faulty.original), faulty.question, {}, faulty.settings.sema);
    if (!words)
      return words.takeError();
    RepairSearchResult result;
    if (canSearch()) {
      logRepair([&] { return "searching for edits, since " + describeFailure(faulty.goal, faulty.originalAnswer); });
      EditSearchResult &found = result;
      if (!isFutile()) {
        found = searchAtSmallSize();
        if (found.repairs.empty())
          found = search();
      }
      if (result.repairs.empty() && faulty.isOnlyVacuous())
        faulty.originalAnswer.verdict = Verdict::Holds;
      bool hasCertified = false;
      result.undecided += std::erase_if(result.repairs, [&](FoundRepair &repair) {
        return (!hasCertified || options.listsAllGuesses) && !(hasCertified = prover.certify(repair));
      });
      if (const std::optional<Run> &run = faulty.originalAnswer.counterexample;
          run && faulty.isRefutableByRun(faulty.question))
        result.violationNotes.push_back(faulty.question.system +
                                        (faulty.question.kind == Goal::Kind::DeadlockFree ? " deadlocks"
                                         : run->condition || run->culprit == faulty.question.property ||
                                                 faulty.regret.propertyProcessOf(faulty.question.property)
                                             ? " violates " + faulty.question.property
                                             : " comes to ERROR in " + run->culprit) +
                                        " after " + faulty.describeSteps(*run));
      else if (run && !run->race.empty())
        result.violationNotes.push_back(
            faulty.question.system + " has a data race on " + run->race.front().place +
            (run->trace.empty() ? " at its start" : " after " + faulty.describeSteps(*run)));
      if (result.repairs.empty() || !result.repairs.front().counts)
        if (std::optional<std::string> common = describeFailingStatements(faulty))
          result.violationNotes.push_back(std::move(*common));
    }
    for (const ast::Definition *definition : words->editable)
      result.editable.push_back(nameOf(*definition).str());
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
           faulty.regret.assessLosses(unchanged, faulty.question.system, faulty.original.lowering(), QuickCheckWork,
                                      true, work);
  }

  /// Returns true if the goal is `stuckfree` and a search for `deadlockfree` has just failed. A deadlock leaves all
  /// threads stuck, so that search would have found any repair.
  bool isFutile() const {
    return faulty.settings.hasFailedBefore && faulty.question.kind == Goal::Kind::StuckFree &&
           any_of(faulty.aims, [&](const Aim &aim) {
             return aim.before == Verdict::Violated && aim.question.kind == Goal::Kind::DeadlockFree &&
                    aim.question.system == faulty.question.system;
           });
  }

  EditSearchResult search() {
    // Reduce the limit for unbounded data, whose checks take about twice as long per unit of work.
    uint64_t maxWork = SearchWork / (faulty.settings.hasFailedBefore || faulty.isOnlyVacuous() ? 3
                                     : faulty.isUnbounded(faulty.question.system)              ? 2
                                                                                               : 1);
    // If the goal fails only by being vacuous, do not fall back on a repair that loses behavior or adds a fault.
    EditSearchResult result = searchEdits(faulty.original, faulty.file, *this, faulty.settings,
                                          {options.alternatives, options.guesses, options.maxEdits, maxWork,
                                           !faulty.isOnlyVacuous(), options.listsAllGuesses},
                                          faulty.budget);
    for (FoundRepair &repair : result.repairs)
      faulty.claims().finalizeClaim(repair);
    return result;
  }

  /// Searches for repairs with smaller constants, and returns those that are also proved with the model's real constants.
  EditSearchResult searchAtSmallSize() {
    std::optional<SmallInstance> small =
        faulty.question.system != faulty.goal.system || !faulty.settings.sema.isolated.empty()
            ? std::nullopt
            : findSmallInstance(faulty.original, faulty.file, faulty.goal, faulty.settings, faulty.budget);
    if (!small)
      return {};
    logRepair([&] { return "searching with " + small->values; });
    RepairJudge inner(faulty.original.text(), faulty.file, faulty.goal, small->settings, options, faulty.budget);
    inner.isAtRealSize = false;
    if (errorToBool(inner.faulty.prepare()) || !inner.canSearch())
      return {};
    EditSearchResult result = inner.search();
    work += inner.work / 2; // Shorten any later search at the real size.
    // At the real size only a sample of states is explored, which may miss any action, so ignore apparently lost actions. The small instance was compared in full.
    SaveAndRestore distrust(faulty.regret.trustsSamples, false);
    for (FoundRepair &repair : std::exchange(result.repairs, {})) {
      if (!repair.counts)
        continue;
      Revision revision;
      append_range(revision.kinds, map_range(repair.changes, std::mem_fn(&FoundRepair::Change::kind)));
      revision.repair = std::move(repair);
      revision.repair.text = revision.repair.editedText;
      hasRepair = !result.repairs.empty();
      prove(revision, /*isPatient=*/true);
      logRepair([&] { return "checked at the real size: " + describeRevision(revision); });
      revision.repair.grounds.front() +=
          " (compared with " + small->values + "; the goals are proved at the real size)";
      if (revision.outcome == Outcome::Proved && revision.counts())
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
  std::vector<ModelEdit> synchronizationsFor(LoadedModel &base, DefinitionGraph &mentions) override {
    return candidates.synchronizationsFor(base, mentions);
  }
  bool isRace() override { return faulty.regret.factsAbout(faulty.question.system).isRace; }
  void prefetchEdits(ArrayRef<const ModelEdit *> edits) override { candidates.prefetchEdits(edits); }
  void announceBest(const Revision &revision) override {
    if (isAtRealSize)
      prover.startCertification(revision.repair);
  }
  bool canHelp(const ModelEdit &edit) override { return candidates.canHelp(edit); }
  bool canProveClaims() override { return faulty.claims().canProve(); }

  /// Runs the check `staysAhead`. If the candidate may become the first repair, starts certifying it in parallel, and cancels the certification if the check returns false.
  void besideCertificate(const Revision &revision, function_ref<bool()> staysAhead) {
    bool mayWin = !hasRepair && revision.counts();
    if (mayWin)
      announceBest(revision);
    if (!staysAhead() && mayWin)
      prover.cancelCertification();
  }

  void proveClaim(Revision &revision) override {
    besideCertificate(revision, [&] {
      faulty.claims().proveClaim(revision);
      return !revision.isGuess();
    });
  }

  void clearLearnedRuns() override {
    for (Aim &aim : faulty.aims)
      aim.recentRuns.clear();
  }

  Assessment quickCheck(Lowering &version, const Revision &edited) override {
    Revision revision = edited;
    Assessment failed;
    faulty.regret.countsRunsAfterLoss = !hasRepair;
    if (std::optional<Refutation> refuted =
            faulty.refute(faulty.aims.front(), version, nullptr, candidates.failingRun())) {
      failed.outcome = refuted->depth == 0 ? Outcome::Fails : Outcome::FailsLater;
      failed.depth = static_cast<uint32_t>(refuted->depth);
      noteForLog(failed, [&] { return refuted->logText; });
      return failed;
    }
    std::optional<Behavior> behavior =
        faulty.regret.assessLosses(revision, faulty.question.system, version, QuickCheckWork, true, work);
    if (behavior && behavior->deadlock && faulty.question.kind == Goal::Kind::DeadlockFree) {
      noteForLog(failed, [&] {
        return "it deadlocks after " + describeRun(*behavior->deadlock, *faulty.settings.sema.labels);
      });
      return failed;
    }
    revision.outcome = Outcome::Passes;

    for (Aim &aim : drop_begin(faulty.aims)) {
      bool isChanged =
          revision.changed.contains(aim.question.system) || revision.changed.contains(aim.question.property);
      if (revision.losesBehavior || aim.before == Verdict::Unknown)
        continue;
      std::optional<Refutation> refuted = isChanged ? faulty.refute(aim, version) : std::nullopt;
      bool fails = isChanged ? refuted.has_value() : aim.before == Verdict::Violated;
      if (fails)
        noteForLog(revision, [&] { return refuted ? refuted->logText : aim.describeStillViolated(); });
      revision.addsFault |= fails && aim.before == Verdict::Holds;
      revision.violatedGoalCount += fails;
    }
    if (!revision.losesBehavior)
      faulty.checkTargets(revision, version, faulty.singleJobSettings);
    // Only the Assessment is returned, so copy the costs into its notes for the log.
    if (isRepairLogged())
      append_range(revision.notes, revision.repair.costs);
    return revision;
  }

  /// An edit that changes the number of threads is marked as changing the specification, so that no further edits are added to it.
  void assessLosses(Revision &revision) override {
    auto countThreads = [&](const LoadedModel &model) {
      const SystemModel *system = model.theModel().findSystem(faulty.question.system);
      return system ? system->leaves.size() : 0;
    };
    LoadedModel loaded = faulty.load(revision.repair.text);
    if (!loaded.isGood())
      return;
    revision.changesQuestion |= countThreads(loaded) != countThreads(faulty.original);
    if (!revision.changesQuestion)
      faulty.regret.assessLosses(revision, faulty.question.system, loaded.lowering(), QuickCheckWork, true, work);
  }

  bool knowsPassingRuns() override {
    const RepairQuestion &asked = faulty.question;
    if (!sample && !faulty.isOnlyVacuous()) {
      bool failsByErrorStep = faulty.failsByErrorStep(asked);
      if (EffectSpace watched(faulty.regret, asked.system, failsByErrorStep ? asked.property : "", faulty.original);
          watched.space)
        sample.emplace(watched,
                       PassingCriteria{.mayDeadlock = failsByErrorStep,
                                       .allThreadsMustProgress = asked.kind == Goal::Kind::StuckFree},
                       /*isTooLarge=*/!faulty.claims().isExplored());
    }
    return sample && !sample->empty();
  }

  template <typename Result>
  Result compareWithSample(const Revision &revision, Result (RunSample::*compare)(const EffectSpace &) const) {
    if (!knowsPassingRuns())
      return {};
    LoadedModel loaded = faulty.load(revision.repair.text);
    EffectSpace version(faulty.regret, faulty.question.system, "", loaded);
    if (!version.space)
      return {};
    Result result = std::invoke(compare, *sample, version);
    work += QuickCheckWork / 2 + version.space->work;
    return result;
  }

  RunDistance runDistanceOf(const Revision &revision) override {
    RunDistance runDistance = compareWithSample(revision, &RunSample::runDistanceOf);
    // For a liveness goal, the sampled runs may contain the fault, and any repair must change some steps. So ignore the
    // distance.
    if (!faulty.isRefutableByRun(faulty.question))
      runDistance.steps = 0;
    return runDistance;
  }
  size_t countLostOrders(const Revision &revision) override {
    return compareWithSample(revision, &RunSample::countLostOrders);
  }

  std::unique_ptr<StateSpace> spaceWithStores(LoadedModel &loaded) const {
    return loaded.isGood() ? faulty.regret.spaceFor(faulty.question.system, "", loaded.lowering(), /*showsStores=*/true)
                           : nullptr;
  }

  std::unique_ptr<StateSpace> spaceWithAllChanges(LoadedModel &loaded) const {
    SpaceOptions withChanges = faulty.regret.optionsFor("");
    withChanges.observer = makeStoreLabeler();
    return loaded.isGood() ? spaceOf(faulty.question.system, loaded.lowering(), withChanges) : nullptr;
  }

  std::optional<std::string> difference(const Revision &better, const Revision &other) override {
    LoadedModel first = faulty.load(better.repair.text), second = faulty.load(other.repair.text);
    std::unique_ptr<StateSpace> one = spaceWithStores(first), two = spaceWithStores(second);
    std::optional<RunDifference> found =
        one && two ? shortestDifference(*one, *two, 10 * QuickCheckWork) : std::nullopt;
    work += QuickCheckWork + (two ? two->work : 0);
    if (found && (dropsStoresSeenIn(faulty.question.system, first.lowering(), *two) ||
                  dropsStoresSeenIn(faulty.question.system, second.lowering(), *one))) {
      one = faulty.regret.spaceFor(faulty.question.system, "", first.lowering());
      two = faulty.regret.spaceFor(faulty.question.system, "", second.lowering());
      found = one && two ? shortestDifference(*one, *two, 10 * QuickCheckWork) : std::nullopt;
    }
    // If the goal checks values, two guesses may differ only in thread-local values, so compare those too.
    if (!found && better.isGuess() && other.isGuess() && faulty.goalReadsVariables()) {
      one = spaceWithAllChanges(first);
      two = spaceWithAllChanges(second);
      found = one && two ? shortestDifference(*one, *two, 10 * QuickCheckWork) : std::nullopt;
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
    double seconds = (isPatient ? 4 : faulty.mayNeedSolver(faulty.question.system) ? 2 : 1) * ProofSeconds;
    // Keep `changedRuns` from the quick check, so that it stays comparable with the values of unproved candidates.
    SaveAndRestore distance(revision.penalties.changedRuns);
    besideCertificate(revision, [&] {
      prover.proveWithin(revision, SubBudget(faulty.budget, seconds, faulty.mayNeedSolver(faulty.question.system)));
      return revision.outcome == Outcome::Proved && revision.counts();
    });
    if (revision.outcome == Outcome::Undecided)
      work += static_cast<uint64_t>(2 * seconds * ProofWork);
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
