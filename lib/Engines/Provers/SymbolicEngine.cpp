//===- SymbolicEngine.cpp - Reports the answers of engines for data -------===//

#include "tenon/Engines/Provers/SymbolicEngine.h"

#include "FiniteSearch.h"
#include "ProverEngines.h"
#include "SolverProofs.h"

#include "tenon/Check/Goals/ProgramGoals.h"
#include "tenon/Core/CompiledSteps/FiniteStates.h"
#include "tenon/Support/Problem.h"

using namespace llvm;

namespace tenon {

static void certify(ProgramEvidence &result, const ProgramSystem &system, ReachabilityGoal asked,
                    const ProgramAnswer &answer, const Budget &budget) {
  if (answer.run)
    result.certified = isConfirmedByReplay(*answer.run, asked == ReachabilityGoal::Deadlock);
  if (answer.verdict != Verdict::Holds)
    return;
  if (answer.engine == ProgramEngine::ExplicitSearch && hasFewInputs(system))
    result.certified = certifyStates(system, asked, budget);
  else if (answer.invariant)
    result.certified = certifyInvariant(system, asked, *answer.invariant, budget);
  if (result.certified)
    return;
  Budget::Limit limit = budget.exceeded();
  markUnconfirmed(result, Verdict::Holds,
                  "was not certified: " + (limit != Budget::Limit::None
                                               ? budget.describe(limit)
                                               : "the queries about the invariant are too hard"));
}

static ReachabilityGoal goalOf(const Task &task) {
  return task.safetyAim().wantDeadlock ? ReachabilityGoal::Deadlock : ReachabilityGoal::Violation;
}

static bool failsReplay(const ProgramAnswer &answer, const Task &task) {
  return answer.run && !isConfirmedByReplay(*answer.run, goalOf(task) == ReachabilityGoal::Deadlock);
}

static Finding findingOf(const ProgramAnswer &answer, const Task &task, const Budget &budget) {
  const ProgramSystem &system = *task.programs;
  ProgramEvidence result;
  result.verdict = answer.verdict;
  result.reason = answer.reason;
  if (answer.verdict == Verdict::Unknown && answer.expansionFailure)
    result.reason = answer.expansionFailure->describe(sourceManagerOf(task), budget);
  result.unconfirmed = answer.unconfirmed;
  result.statistics.states = answer.stateCount;
  result.statistics = answer.explicitStatistics.value_or(result.statistics);
  result.isSmallAndFullyExplored = answer.hasFewStates;
  result.isErrorAndDeadlockFree = answer.isErrorAndDeadlockFree;
  result.hasStatistics = answer.explicitStatistics.has_value();
  if (answer.verdict == Verdict::Unknown)
    result.notes = answer.engineProgressNotes;
  if (answer.verdict == Verdict::Holds && answer.reachesError)
    result.reason = EndsInErrorRemark;
  if (answer.verdict == Verdict::Holds && answer.engine == ProgramEngine::ExplicitSearch)
    result.reachesError = answer.reachesError;
  if (answer.invariant)
    result.invariant = InvariantReport{showInvariant(system, *answer.invariant)};
  if (answer.engine)
    result.prover = programEngineName(*answer.engine);
  if (answer.run)
    result.counterexample = runOf(system, *answer.run, task.safetyAim().runDetail);
  if (task.wantsCertification())
    certify(result, system, goalOf(task), answer,
            answer.engine == ProgramEngine::ExplicitSearch ? budget : certificationBudget(task, budget));
  Budget::Limit limit = result.verdict == Verdict::Unknown ? budget.exceeded() : Budget::Limit::None;
  return {.result = std::move(result), .limit = limit};
}

static StepPasses passesOf(Reductions reductions) {
  return StepPasses::all(reductions.partialOrder, reductions.symmetry);
}

namespace {

class FiniteSearchEngine : public Engine {
public:
  explicit FiniteSearchEngine(SearchOptions given) : Engine("", "", Input::Programs), options(std::move(given)) {}

  StringRef displayName() const override { return programEngineName(ProgramEngine::ExplicitSearch); }
  FeatureSet features(const Task &) const override {
    return FeaturesOfSteps | FeatureSet{Feature::Initially, Feature::Acceptance};
  }

  std::string obstacle(const Task &task) const override {
    if (std::string why = whyNotFinite(task); !why.empty())
      return why;
    return task.maxSymbolicStates != 0 ? "the limit is on sets of states"
           : task.wantsCertification() && !hasFewInputs(*task.programs)
               ? "the certificate would have to try too many inputs"
               : "";
  }

  Expected<Finding> run(const Task &task, const Budget &budget) const override {
    const SafetyAim &aim = task.safetyAim();
    // Use no reductions if a certificate is wanted. The certifier visits all states, so the search must show that they
    // can be enumerated.
    bool visitsAll = task.wantsCertification() || (task.wantsUnreducedCounts() && !options.distributedProgramSearch);
    // Do not unroll loops for a short auxiliary search, since that would take longer than the search.
    bool isGlance = !task.question && task.maxStates != 0 && task.maxStates != UINT64_MAX;
    bool hasOpening = aim.reductionStart != ReductionStart::AtOnce;
    FiniteSearch search(*task.programs,
                        {.wantError = aim.wantError,
                         .wantDeadlock = aim.wantDeadlock,
                         .jobs = task.jobs,
                         .passes = visitsAll && hasOpening ? StepPasses() : passesOf(options.reductions),
                         .hasUnreducedPhase = hasOpening,
                         .distributedSearch = options.distributedProgramSearch,
                         .mayUnrollLoops = !isGlance,
                         .isKnownToBeNontrivial = aim.reductionStart == ReductionStart::AfterShortUnreducedSearch,
                         .reportsBoundHit = aim.reportsBoundHit,
                         .isUserQuestion = task.question && task.maxStates == 0,
                         .onSymmetry = task.scheduling.onSymmetry},
                        budget);
    FiniteSearch::Status status = search.runToEnd(task.maxStates);
    if (search.hasOmittedSteps())
      return problem("a step has too many inputs to try them all");
    ProgramAnswer answer;
    answer.stateCount = search.stateCount();
    auto conclude = [&] {
      Finding finding = findingOf(answer, task, budget);
      auto &evidence = std::get<ProgramEvidence>(finding.result);
      evidence.hitsBound = search.hitsBound();
      evidence.changedVariables = search.changedMonitorVariables();
      for (const Asymmetry &asymmetry : search.asymmetries())
        evidence.verboseNotes.push_back(asymmetry.describe(*task.programs, sourceManagerOf(task)));
      return finding;
    };
    bool mayLackRun = aim.wantedCounterexample == WantedCounterexample::None;
    if (status == FiniteSearch::Status::Violated && !mayLackRun) {
      bool isHeard = aim.onViolation && aim.onViolation(*task.programs);
      answer.run = search.counterexample(task);
      // A violation may be reported without its counterexample if time or memory has run out, but not merely because
      // the scheduler has ended this engine's turn.
      Budget::Limit limit = answer.run ? Budget::Limit::None : budget.exceeded();
      mayLackRun = isHeard && limit != Budget::Limit::None && limit != Budget::Limit::States;
      if (mayLackRun)
        answer.reason = remarkOnMissingRun(budget.describe(limit));
    }
    if (failsReplay(answer, task))
      return replayError();
    if (status == FiniteSearch::Status::Exhausted) {
      answer.verdict = Verdict::Holds;
      answer.reachesError = search.reachesError();
      answer.isErrorAndDeadlockFree = search.isErrorAndDeadlockFree();
      answer.hasFewStates = search.isSmallEnoughForInvariant();
      if (answer.hasFewStates && aim.showsInvariant)
        answer.invariant = invariantOfStates(*task.programs, budget);
    } else if (status == FiniteSearch::Status::Violated && (answer.run || mayLackRun)) {
      answer.verdict = Verdict::Violated;
    } else {
      Budget::Limit limit = status == FiniteSearch::Status::Running ? Budget::Limit::States : budget.causeOfFailure();
      answer.reason = budget.describe(limit);
      budget.progress({search.stateCount(), search.statistics().transitions, search.statistics().depth});
      Finding finding = conclude();
      finding.limit = limit;
      return finding;
    }
    answer.engine = ProgramEngine::ExplicitSearch;
    answer.explicitStatistics = search.statistics();
    return conclude();
  }

private:
  SearchOptions options;
};

} // namespace

std::unique_ptr<Engine> statesEngine(SearchOptions options) {
  return std::make_unique<FiniteSearchEngine>(std::move(options));
}

void addEnginesForData(EngineTable &table, Reductions reductions) {
  auto optionsOf = [reductions](const Task &task) {
    auto asSize = [](uint64_t limit) -> size_t { return std::min<uint64_t>(limit, SIZE_MAX); };
    ProgramCheckOptions how{.goal = goalOf(task),
                            .jobs = task.jobs,
                            .maxStateSets = asSize(task.maxSymbolicStates),
                            .maxStates = asSize(task.maxStates),
                            .wantInvariant = task.wantsCertification(),
                            .callerCertifiesStates = task.wantsCertification() && hasFewInputs(*task.programs),
                            .passes = passesOf(reductions),
                            .wantsSmallInvariant = task.safetyAim().showsInvariant};
    if (task.maxSymbolicStates != 0)
      how.isEngineEnabled = {/*ExplicitSearch=*/true, /*SymbolicForwardSearch=*/true};
    return how;
  };
  addProverEngines(table, {optionsOf, findingOf, /*hasExplicitSearch=*/true});
}

} // namespace tenon
