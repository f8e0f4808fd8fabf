//===- FiniteSearch.cpp - Explicit search of programs with finite data ----===//

#include "FiniteSearch.h"

#include "tenon/Check/Goals/Engine.h"
#include "tenon/Core/Program/Expansion.h"
#include "tenon/Core/Program/FiniteValues.h"
#include "tenon/Core/Program/JointMonitor.h"
#include "tenon/Support/Activity.h"
#include "tenon/Support/Tuning.h"

#include "llvm/ADT/STLExtras.h"

#include <cmath>
#include <set>

using namespace llvm;

namespace tenon {

static bool hasLargeLoops(const ProgramSystem &system) {
  return workOfCompiling(system) > tuning::MinCompileWorkOfLargeLoops && needsExpansion(system);
}

FiniteSearch::FiniteSearch(const ProgramSystem &source, Options wanted, const Budget &limits)
    : system(source), options(std::move(wanted)), maxUnreducedStates(statesBeforeReduction(system)),
      listCapacities(options.distributedSearch ? 0 : tuning::InitialSearchListCapacity) {
  if (!options.wantError && system.monitor)
    options.passes = {};
  // Disable the reductions if steps have many input values. A reduction may append another step to each successor at
  // once, so the numbers of their inputs would multiply.
  if (!hasFewInputs(system, tuning::MaxInputsForReducedSearch))
    options.passes = {.dropUnused = options.passes.dropUnused};
  options.passes.narrowFields = true;
  // A search that is too short to unroll loops is also too short for proving symmetry on loops.
  options.passes.symmetry &= options.mayUnrollLoops || options.distributedSearch || !needsExpansion(system);
  if (options.reportsBoundHit && system.bound && system.cuts == CutSteps::Vanish && !options.distributedSearch)
    systemKeepingBoundHits.emplace(system).cuts = CutSteps::Stay;

  budget.inherit(limits);
  // Allow one more state, for the artificial state before the initial ones.
  if (limits.stateLimit() != UINT64_MAX)
    budget.setMaxStates(limits.stateLimit() + 1);
  budget.onProgress = [this, &limits](SearchProgress progress) {
    if (isSeekingShortestRun)
      progress.text = "violated; " + std::to_string(progress.states) + " states searched for a shortest run";
    limits.progress(progress);
  };
}

SafetyOptions FiniteSearch::searchOptions(bool isLarge) const {
  return {.wantError = options.wantError,
          .wantDeadlock = options.wantDeadlock,
          .stopAtFirst = true,
          .jobs = isLarge ? options.jobs : 1,
          .compress = isLarge};
}

/// Sets up `own` to add its work to `done`, and to run out once `steps` fails to enumerate a successor. This is called
/// in Stage's initializer list, because the search reads its budget during construction.
static const Budget &initStageBudget(Budget &own, const Budget &limits, const CompiledSteps &steps, Work &done) {
  own.inherit(limits);
  own.onProgress = limits.onProgress;
  own.onWork = [&steps, &done](Work work) {
    done += work;
    return !steps.isIncomplete();
  };
  return own;
}

FiniteSearch::Stage::Stage(const ProgramSystem &system, StepPlan given, const SafetyOptions &options,
                           const Budget &limits, Work &done)
    : searchedSystem(system), safetyOptions(options), plan(std::move(given)), steps(system, plan, options.wantError),
      search(steps, options, initStageBudget(budget, limits, steps, done)) {}

SearchStatistics FiniteSearch::Stage::statistics() const {
  SearchStatistics result = searchResult.statistics;
  result.states -= std::min<uint64_t>(result.states, 1);
  result.transitions -= std::min(result.transitions, steps.initialValuationCount());
  result.depth -= std::min<uint64_t>(result.depth, 1);
  return result;
}

uint64_t FiniteSearch::Stage::nextSliceSize(uint64_t least) const {
  return std::clamp(statistics().transitions / 8, least, tuning::MaxTransitionsPerSearchSlice);
}

void FiniteSearch::Stage::advance(uint64_t transitions) {
  StateSearch::Status reached = search.advance(transitions);
  searchResult = {reached, search.statistics(), search.hasSeenError(), search.hasSeenDeadlock(), steps.isIncomplete()};
}

FiniteSearch::Status FiniteSearch::Stage::status() const {
  return searchResult.isIncomplete || searchResult.status == StateSearch::Status::OutOfBudget ? Status::GivenUp
         : searchResult.status == StateSearch::Status::Found                                  ? Status::Violated
         : searchResult.status == StateSearch::Status::Exhausted                              ? Status::Exhausted
                                                                                              : Status::Running;
}

void FiniteSearch::startStage(std::optional<Stage> &stage, const ProgramSystem &searched, StepPlan plan,
                              SafetyOptions safetyOptions) {
  plan.reservedCapacity = listCapacities.reservedCapacity();
  plan.dropsStepsCutByBound = &searched != &system;
  stage.emplace(searched, std::move(plan), safetyOptions, budget, searchWork);
}

void FiniteSearch::startUnreducedStage() {
  startStage(unreducedStage, systemToSearch(), planSteps(systemToSearch(), {}), searchOptions(/*isLarge=*/false));
}

/// Charges the work of compiling the steps to the budget, but not to `searchWork`. planWhileSearching() makes up for
/// that by giving the planning a head start.
void FiniteSearch::chargeCompilation(Stage &stage) {
  Activity activity("compiling");
  budget.spend(stage.steps.takeWorkOfCompiling());
}

/// Continues the search of a stage. Restarts it if a list may have outgrown the length that states reserve for it, or
/// the length for which symmetry was proved.
void FiniteSearch::advance(std::optional<Stage> &stage, uint64_t transitions) {
  stage->advance(transitions);
  chargeCompilation(*stage);
  hasSeenBoundHit |= stage->steps.hasSeenStepCutByBound();
  if (!listCapacities.growIfOutgrown(stage->steps))
    return;
  if (!stage->plan.assumesMaxListLength)
    return startStage(stage, stage->searchedSystem, std::move(stage->plan), stage->safetyOptions);
  options.passes.maxListLengthInProofs = listCapacities.maxLengthInProofs();
  reducedStage.reset();
  startReducedStage();
}

/// Returns true if it is time to apply the reductions. Each stage compiles the steps again, so the unreduced phase is
/// skipped if the steps are very large.
bool FiniteSearch::shouldStartReductions() const {
  return latestStatistics.states > maxUnreducedStates || (options.isKnownToBeNontrivial && hasCompoundSteps(system)) ||
         (options.isUserQuestion && hasLargeLoops(system));
}

std::optional<bool> FiniteSearch::hitsBound() const {
  if (hasSeenBoundHit)
    return true;
  bool hasLooked = (unreducedStage || reducedStage) && currentStage().searchedSystem.cuts == CutSteps::Stay &&
                   !options.distributedSearch;
  return hasLooked && currentStage().status() == Status::Exhausted ? std::optional(false) : std::nullopt;
}

std::vector<std::string> FiniteSearch::changedMonitorVariables() const {
  std::set<VariableId> watched;
  if (system.monitor && (unreducedStage || reducedStage))
    for (const ProgramTransition &test : system.monitor->program.transitions)
      for (VariableId id : test.action.variablesRead())
        watched.insert(id);
  std::vector<std::string> names;
  for (VariableId id : watched)
    if (currentStage().steps.hasSeenChangeOf(id))
      names.push_back(system.variables[id].name);
  return names;
}

bool FiniteSearch::isSmallEnoughForInvariant() const {
  uint64_t numbers = RowLayout(system.variables).offset(system.variables.size());
  return latestStatistics.states <= maxUnreducedStates && !isReduced() &&
         (numbers <= tuning::MaxScalarsPerInvariantState ||
          numbers * latestStatistics.states <= tuning::MaxScalarsInStateInvariant);
}

/// Searches without the slow reduction passes until `searchWork` reaches `due`. Returns false if that search has
/// finished, so that those passes are no longer needed. If it only hits a limit, returns true, since the passes may
/// keep the search within that limit.
bool FiniteSearch::searchWithoutSlowPasses(const ProgramSystem &searched, Work due) {
  Activity activity("searching");
  if (!reducedStage && searchWork < due) {
    StepPasses quick = options.passes;
    quick.symmetry = false;
    // Skip these passes for large loops, because each builds and scans every step again.
    if (hasLargeLoops(searched))
      quick.persistentSets = quick.mergePrivate = quick.narrowFields = false;
    // Use one thread, because the progress of several threads per slice depends on the machine.
    SafetyOptions alone = searchOptions(/*isLarge=*/true);
    alone.jobs = 1;
    startStage(reducedStage, searched, planSteps(searched, quick, budget), alone);
  }
  while (searchWork < due && reducedStage->status() == Status::Running)
    advance(reducedStage, reducedStage->nextSliceSize(tuning::MinTransitionsPerPlanSlice));
  return !reducedStage || (reducedStage->status() != Status::Violated && reducedStage->status() != Status::Exhausted);
}

/// Estimates the work of proving symmetry on loops that are too long to unroll.
static Work estimateSymmetryProofWork(const ProgramSystem &system) {
  // The symmetry proof encodes a copy of each term for each slot of a container.
  uint64_t places = std::clamp(maxListCapacityOf(system), 1U, tuning::ListLengthInSymmetryEstimate);
  double work = tuning::SymmetryWorkPerLoopIteration * countCopies(system, withShortLists(system.variables, places)) +
                double(places * workOfCompiling(system));
  return static_cast<Work>(std::min(work, tuning::MaxSymmetryWorkEstimate));
}

/// Returns the work allowed for planning the reductions after the search has hit its state limit, which the user sets
/// to keep a check short. It is the work of searching as many states as symmetry could reduce to that limit, and at
/// most about a second.
static double maxPlanningWorkAtStateLimit(const Budget &budget, double bitsOfSymmetry) {
  return budget.stateLimit() == UINT64_MAX
             ? HUGE_VAL
             : std::min(tuning::PlanningWorkPerLimitState * double(budget.stateLimit()) * std::exp2(bitsOfSymmetry),
                        tuning::MaxPlanningWorkAfterLimit);
}

/// If lists have a large capacity, estimates the lengths that they really reach, so that states and the symmetry proof
/// need to cover only those lengths.
void FiniteSearch::estimateListLengths() {
  if (!listCapacities.needsLengthGuess(system))
    return;
  if (!unreducedStage && !reducedStage)
    startUnreducedStage();
  listCapacities.guessLengths(system, (reducedStage ? reducedStage : unreducedStage)->steps);
  options.passes.maxListLengthInProofs = listCapacities.maxLengthInProofs();
}

/// Plans the reduction passes, alternating with a search that does without them. The more symmetry could save, the
/// greater is the planning's share of the work. Returns nullopt if the search ends first.
std::optional<StepPlan> FiniteSearch::planWhileSearching(const ProgramSystem &searched) {
  double bits = options.passes.symmetry ? maxBitsSavedBySymmetry(searched) : 0;
  bool isExpansionNeeded = needsPlanExpansion(searched, options.passes);
  double share = std::clamp(std::pow(bits / tuning::SymmetryBitsForEqualShare, 2),
                            isExpansionNeeded && !searched.bound ? 1 : tuning::MinPlanningToSearchRatio,
                            tuning::MaxPlanningToSearchRatio);

  // Give the planning a head start, since starting the search beside it would compile the steps one extra time.
  Work headStart = 100 * WorkPerMillisecond + workOfCompiling(searched);
  Work planned = 0, before = searchWork;
  // An interrupted symmetry proof is worthless, so start a long one only after the search has had as much work.
  Work expected = bits == 0 || isExpansionNeeded ? 0 : estimateSymmetryProofWork(searched);
  if (expected <= tuning::MaxUndelayedSymmetryWork)
    expected = 0;
  // A symmetry proof also examines every slot of a list, whereas the search pays only for the slots in use.
  if (Work forPlaces =
          tuning::SymmetryWorkPerStateSlot * RowLayout(searched.variables).offset(searched.variables.size());
      bits != 0 && forPlaces > workOfCompiling(searched))
    expected += forPlaces;
  bool isNeeded =
      expected == 0 || searchWithoutSlowPasses(searched, before + Work(double(expected) / std::max(share, 1.0)));
  if (!isNeeded)
    return std::nullopt;

  if (bits != 0)
    estimateListLengths();
  if (options.onSymmetry)
    options.onSymmetry(std::exp2(bits));
  Budget planning;
  planning.inherit(budget);
  planning.onWork = [&](Work work) {
    planned += work;
    budget.progress(
        {.text = (bits == 0 ? "planning the search" : "looking for symmetry") +
                 (reducedStage ? ", beside a search of " + std::to_string(reducedStage->statistics().states) + " states"
                               : "")});
    if (reducedStage && reducedStage->status() == Status::GivenUp &&
        double(planned) > maxPlanningWorkAtStateLimit(budget, bits))
      return isNeeded = false;
    return isNeeded = planned <= headStart ||
                      searchWithoutSlowPasses(searched, before + Work(double(planned - headStart) / share));
  };
  StepPlan plan = planWithExpansion(searched, options.passes, planning);
  if (options.onSymmetry)
    options.onSymmetry(isNeeded ? estimateOrbitSize(plan) : 1);
  return isNeeded ? std::optional(std::move(plan)) : std::nullopt;
}

void FiniteSearch::startReducedStage() {
  const ProgramSystem &searched = systemToSearch();
  // If the user has asked for the reductions, finish planning them, even if the search would end sooner without them.
  bool plansAlone = options.distributedSearch || (!options.hasUnreducedPhase && options.mayUnrollLoops);
  // Estimating list lengths needs compiled steps, so skip the estimate if large steps would be compiled only for that
  // purpose.
  if (plansAlone || (options.mayUnrollLoops && (unreducedStage || !hasLargeLoops(searched))))
    estimateListLengths();
  std::optional<StepPlan> plan = plansAlone               ? planWithExpansion(searched, options.passes, budget)
                                 : options.mayUnrollLoops ? planWhileSearching(searched)
                                                          : planSteps(searched, options.passes, budget);
  if (plan) {
    failedSymmetryProofs = asymmetriesOf(*plan);
    if (!reducedStage || leavesFewerStates(*plan, reducedStage->plan) ||
        (options.jobs > 1 && reducedStage->status() == Status::Running))
      startStage(reducedStage, searched, std::move(*plan), searchOptions(/*isLarge=*/true));
  }
  if (!reducedStage->steps.appliesReduction())
    unreducedStage.reset();

  if (options.distributedSearch)
    reducedStage->searchResult = options.distributedSearch(system, options.passes, searchOptions(true), budget);
}

FiniteSearch::Status FiniteSearch::advance(bool inPortions) {
  if (!reducedStage && (!options.hasUnreducedPhase || shouldStartReductions()))
    startReducedStage();
  else if (!unreducedStage && !reducedStage)
    startUnreducedStage();
  if (currentStage().status() == Status::Running)
    advance(reducedStage ? reducedStage : unreducedStage,
            inPortions || !reducedStage ? currentStage().nextSliceSize() : UINT64_MAX);
  if (currentStage().status() != Status::GivenUp || currentStage().statistics().states > latestStatistics.states)
    latestStatistics = currentStage().statistics();
  // If the unreduced search has hit the state limit, try the reductions, which may keep the search within the limit.
  if (!reducedStage && unreducedStage->status() == Status::GivenUp && !hasOmittedSteps() &&
      latestStatistics.states >= budget.stateLimit()) {
    startReducedStage();
    return advance(inPortions);
  }
  return currentStage().status();
}

FiniteSearch::Status FiniteSearch::advance() {
  Status status = advance(/*inPortions=*/true);
  return status == Status::Running && !budget.allows(latestStatistics.storageBytes) ? Status::GivenUp : status;
}

/// A parallel search charges the estimated work of a breadth-first level in advance. If steps have many inputs, that
/// estimate can be wrong a thousandfold, so a single thread then searches and charges as it goes.
FiniteSearch::Status FiniteSearch::runToEnd(uint64_t maxStates) {
  bool inPortions = maxStates != 0 || !hasFewInputs(system, tuning::MaxInputsForReducedSearch);
  if (inPortions)
    options.jobs = 1;
  if (maxStates != 0)
    options.distributedSearch = nullptr;
  Status status = Status::Running;
  while (status == Status::Running && (maxStates == 0 || latestStatistics.states < maxStates))
    status = budget.exceeded() == Budget::Limit::None ? advance(inPortions) : Status::GivenUp;
  return status;
}

bool FiniteSearch::isErrorAndDeadlockFree() const {
  return (!system.monitor || (options.wantError && isPassiveMonitor(*system.monitor, system))) && !reachesError() &&
         !currentStage().searchResult.hasSeenDeadlock;
}

/// Returns the state limit of the search for a shortest run. That search uses no symmetry, so it gets only a short try
/// if symmetry has merged very many states.
uint64_t FiniteSearch::maxStatesForShortestRun() const {
  constexpr uint64_t MaxStatesAfterSymmetry = tuning::MaxExtraStatesForShortestRun / 16;
  double merged = double(latestStatistics.states) * (estimateOrbitSize(reducedStage->plan) - 1);
  return (merged > double(tuning::MaxExtraStatesForShortestRun) ? MaxStatesAfterSymmetry
                                                                : tuning::MaxExtraStatesForShortestRun) +
         latestStatistics.states;
}

std::optional<ProgramRun> FiniteSearch::counterexample(const Task &task) {
  auto runOf = [&](Stage &stage) {
    bool isShared = options.distributedSearch && reducedStage && &stage == &*reducedStage;
    std::optional<StatePath> path = isShared ? std::move(stage.searchResult.path) : stage.search.path();
    return path ? stage.steps.runToFault(*path, budget) : std::nullopt;
  };
  if (!isReduced() || task.safetyAim().wantedCounterexample == WantedCounterexample::Any)
    return runOf(reducedStage ? *reducedStage : *unreducedStage);
  std::optional<ProgramRun> found = runOf(*reducedStage);
  isSeekingShortestRun = true;
  // The verdict is known, so use a budget whose work gives the other engines no more turns.
  if (task.scheduling.shorteningBudget && !task.isSecondaryEngine()) {
    uint64_t limit = budget.stateLimit();
    budget.inherit(*task.scheduling.shorteningBudget);
    if (limit != UINT64_MAX)
      budget.setMaxStates(limit);
  }
  if (!unreducedStage)
    startUnreducedStage();
  uint64_t most = maxStatesForShortestRun();
  while (unreducedStage->status() == Status::Running && unreducedStage->statistics().states < most &&
         unreducedStage->statistics().transitions < tuning::ShortestRunStepsPerState * most)
    advance(unreducedStage, unreducedStage->nextSliceSize());
  std::optional<ProgramRun> shortest =
      unreducedStage->status() == Status::Violated ? runOf(*unreducedStage) : std::nullopt;
  return shortest ? std::move(shortest) : std::move(found);
}

} // namespace tenon
