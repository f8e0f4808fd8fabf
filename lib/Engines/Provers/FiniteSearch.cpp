//===- FiniteSearch.cpp - Explicit search of programs with finite data ----===//

#include "FiniteSearch.h"

#include "tenon/Check/Goals/Engine.h"
#include "tenon/Core/Program/Expansion.h"
#include "tenon/Core/Program/FiniteValues.h"
#include "tenon/Core/Program/JointMonitor.h"
#include "tenon/Support/Activity.h"

#include "llvm/ADT/STLExtras.h"

#include <cmath>
#include <set>

using namespace llvm;

namespace tenon {

static constexpr uint64_t FewInputsOfStep = 256;
static constexpr unsigned FirstListLength = 32;

static bool hasLargeLoops(const ProgramSystem &system) {
  constexpr Work Noticeable = 100 * WorkPerMillisecond;
  return workOfCompiling(system) > Noticeable && needsExpansion(system);
}

FiniteSearch::FiniteSearch(const ProgramSystem &source, Options wanted, const Budget &limits)
    : system(source), options(std::move(wanted)), opening(statesBeforeReduction(system)),
      room(options.shared ? 0 : FirstListLength) {
  if (!options.wantError && system.monitor)
    options.passes = {};
  // An eager step is tried behind each successor, so two with many inputs would cost their product in one state.
  if (!hasFewInputs(system, FewInputsOfStep))
    options.passes = {.dropUnused = options.passes.dropUnused};
  options.passes.narrowFields = true;
  // A search that is too short for copies is also too short for a proof of symmetry on loops.
  options.passes.symmetry &= options.mayUnrollLoops || options.shared || !needsExpansion(system);
  if (options.notesBound && system.bound && system.cuts == CutSteps::Vanish && !options.shared)
    withCuts.emplace(system).cuts = CutSteps::Stay;

  budget.inherit(limits);
  // The search also stores the state before the initial ones.
  if (limits.stateLimit() != UINT64_MAX)
    budget.setMaxStates(limits.stateLimit() + 1);
  budget.onProgress = [this, &limits](SearchProgress progress) {
    if (isShortening)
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

/// The search reads its budget while it is made.
static const Budget &watchingSteps(Budget &own, const Budget &limits, const CompiledSteps &steps, Work &done) {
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
    : searched(system), how(options), plan(std::move(given)), steps(system, plan, options.wantError),
      search(steps, options, watchingSteps(budget, limits, steps, done)) {}

SearchStatistics FiniteSearch::Stage::statistics() const {
  SearchStatistics result = seen.statistics;
  result.states -= std::min<uint64_t>(result.states, 1);
  result.transitions -= std::min(result.transitions, steps.initialCount());
  result.depth -= std::min<uint64_t>(result.depth, 1);
  return result;
}

uint64_t FiniteSearch::Stage::portion(uint64_t least) const {
  constexpr uint64_t GreatestPortion = 1'000'000;
  return std::clamp(statistics().transitions / 8, least, GreatestPortion);
}

void FiniteSearch::Stage::advance(uint64_t transitions) {
  StateSearch::Status reached = search.advance(transitions);
  seen = {reached, search.statistics(), search.hasSeenError(), search.hasSeenDeadlock(), steps.isIncomplete()};
}

FiniteSearch::Status FiniteSearch::Stage::status() const {
  return seen.isIncomplete || seen.status == StateSearch::Status::OutOfBudget ? Status::GivenUp
         : seen.status == StateSearch::Status::Found                          ? Status::Violated
         : seen.status == StateSearch::Status::Exhausted                      ? Status::Exhausted
                                                                              : Status::Running;
}

void FiniteSearch::open(std::optional<Stage> &stage, const ProgramSystem &searched, StepPlan plan, SafetyOptions how) {
  plan.room = room.ofStates();
  plan.dropsCuts = &searched != &system;
  stage.emplace(searched, std::move(plan), how, budget, searchWork);
}

void FiniteSearch::openPlain() {
  open(plain, systemToSearch(), planSteps(systemToSearch(), {}), searchOptions(/*isLarge=*/false));
}

/// This is no part of the search's share in planInTurns(), where the planning has a head start for it.
void FiniteSearch::chargeCompilation(Stage &stage) {
  Activity activity("compiling");
  budget.spend(stage.steps.takeWorkOfCompiling());
}

/// A stage begins again if a list may have outgrown its room, or the proof of symmetry.
void FiniteSearch::advance(std::optional<Stage> &stage, uint64_t transitions) {
  stage->advance(transitions);
  chargeCompilation(*stage);
  hasSeenCut |= stage->steps.hasSeenCut();
  if (!room.growIfOutgrown(stage->steps))
    return;
  if (!stage->plan.limitsLists)
    return open(stage, stage->searched, std::move(stage->plan), stage->how);
  options.passes.longestList = room.lengthInProofs();
  large.reset();
  endOpening();
}

/// Each stage compiles the steps anew, which takes longer than the opening if they are very large.
bool FiniteSearch::isOpeningOver() const {
  return counts.states > opening || (options.isKnownNotTiny && hasCompoundSteps(system)) ||
         (options.isUserQuestion && hasLargeLoops(system));
}

std::optional<bool> FiniteSearch::meetsBound() const {
  if (hasSeenCut)
    return true;
  bool hasLooked = (plain || large) && present().searched.cuts == CutSteps::Stay && !options.shared;
  return hasLooked && present().status() == Status::Exhausted ? std::optional(false) : std::nullopt;
}

std::vector<std::string> FiniteSearch::changedForMonitor() const {
  std::set<VariableId> watched;
  if (system.monitor && (plain || large))
    for (const ProgramTransition &test : system.monitor->program.transitions)
      for (VariableId id : test.action.variablesRead())
        watched.insert(id);
  std::vector<std::string> names;
  for (VariableId id : watched)
    if (present().steps.hasSeenChangeOf(id))
      names.push_back(system.variables[id].name);
  return names;
}

bool FiniteSearch::isSmallForInvariant() const {
  constexpr uint64_t FewNumbers = 512, FewInAll = 50'000;
  uint64_t numbers = RowLayout(system.variables).offset(system.variables.size());
  return counts.states <= opening && !isReduced() && (numbers <= FewNumbers || numbers * counts.states <= FewInAll);
}

/// Searches without the passes that take long, until all stages together have done so much work. It is false if the
/// planning has become needless. At a limit, the planning goes on alone for a while, since it may keep the search
/// within that.
bool FiniteSearch::searchInterim(const ProgramSystem &searched, Work due) {
  constexpr uint64_t SmallPortion = 1000;
  Activity activity("searching");
  if (!large && searchWork < due) {
    StepPasses quick = options.passes;
    quick.symmetry = false;
    // These passes make and look at each step once more.
    if (hasLargeLoops(searched))
      quick.persistentSets = quick.mergePrivate = quick.narrowFields = false;
    // How far several threads get in a portion depends on the machine.
    SafetyOptions alone = searchOptions(/*isLarge=*/true);
    alone.jobs = 1;
    open(large, searched, planSteps(searched, quick, budget), alone);
  }
  while (searchWork < due && large->status() == Status::Running)
    advance(large, large->portion(SmallPortion));
  return !large || (large->status() != Status::Violated && large->status() != Status::Exhausted);
}

/// About what a proof of symmetry takes on loops that are too long to be written out.
static Work workOfProof(const ProgramSystem &system) {
  constexpr double WorkOfRound = 150'000, MostWork = 5000 * WorkPerMillisecond;
  // A circuit has each term once for each member that a container can have.
  constexpr unsigned UsualLength = 12;
  uint64_t places = std::clamp(greatestCapacityOf(system), 1U, UsualLength);
  double work = WorkOfRound * countCopies(system, withShortLists(system.variables, places)) +
                double(places * workOfCompiling(system));
  return static_cast<Work>(std::min(work, MostWork));
}

/// A limit on states is meant to keep a run short. So the planning may take only as long as the states would that it
/// could bring within the limit, and a second at most.
static double workOfPlanningAtLimit(const Budget &budget, double bitsOfSymmetry) {
  constexpr double WorkOfState = 10'000, MostWork = 1000 * WorkPerMillisecond;
  return budget.stateLimit() == UINT64_MAX
             ? HUGE_VAL
             : std::min(WorkOfState * double(budget.stateLimit()) * std::exp2(bitsOfSymmetry), MostWork);
}

/// Fits the states and a proof of symmetry to the lengths that lists really get, if their capacity is much greater.
void FiniteSearch::guessLongestList() {
  if (!room.needsLengthGuess(system))
    return;
  if (!plain && !large)
    openPlain();
  room.guessLengths(system, (large ? large : plain)->steps);
  options.passes.longestList = room.lengthInProofs();
}

/// The planning gets a share of the search's work that grows with what it can save. There is no plan if the search has
/// ended first.
std::optional<StepPlan> FiniteSearch::planInTurns(const ProgramSystem &searched) {
  constexpr Work LongProof = 300 * WorkPerMillisecond, WorkOfPlace = 2000;
  constexpr double BitsOfEvenShare = 6, LeastShare = 0.2, GreatestShare = 8;
  double bits = options.passes.symmetry ? bitsOfSymmetry(searched) : 0;
  bool mayUnrollLoops = needsCopies(searched, options.passes);
  double share = std::clamp(std::pow(bits / BitsOfEvenShare, 2), mayUnrollLoops && !searched.bound ? 1 : LeastShare,
                            GreatestShare);

  // The search would have to compile the steps for its turns, and again for the plan.
  Work headStart = 100 * WorkPerMillisecond + workOfCompiling(searched);
  Work planned = 0, before = searchWork;
  // A proof that is cut short is all in vain. So one that will be long begins only after as much of the search.
  Work expected = bits == 0 || mayUnrollLoops ? 0 : workOfProof(searched);
  if (expected <= LongProof)
    expected = 0;
  // A proof also looks at each place of a list, whereas the search pays only for those in use.
  if (Work forPlaces = WorkOfPlace * RowLayout(searched.variables).offset(searched.variables.size());
      bits != 0 && forPlaces > workOfCompiling(searched))
    expected += forPlaces;
  bool isNeeded = expected == 0 || searchInterim(searched, before + Work(double(expected) / std::max(share, 1.0)));
  if (!isNeeded)
    return std::nullopt;

  if (bits != 0)
    guessLongestList();
  if (options.onSymmetry)
    options.onSymmetry(std::exp2(bits));
  Budget planning;
  planning.inherit(budget);
  planning.onWork = [&](Work work) {
    planned += work;
    budget.progress(
        {.text = (bits == 0 ? "planning the search" : "looking for symmetry") +
                 (large ? ", beside a search of " + std::to_string(large->statistics().states) + " states" : "")});
    if (large && large->status() == Status::GivenUp && double(planned) > workOfPlanningAtLimit(budget, bits))
      return isNeeded = false;
    return isNeeded =
               planned <= headStart || searchInterim(searched, before + Work(double(planned - headStart) / share));
  };
  StepPlan plan = planWithExpansion(searched, options.passes, planning);
  if (options.onSymmetry)
    options.onSymmetry(isNeeded ? estimateOrbitSize(plan) : 1);
  return isNeeded ? std::optional(std::move(plan)) : std::nullopt;
}

void FiniteSearch::endOpening() {
  const ProgramSystem &searched = systemToSearch();
  // Whoever asks for the passes gets them, or hears why not, even if the search would end sooner without them.
  bool plansAlone = options.shared || (!options.opens && options.mayUnrollLoops);
  // The walks need compiled steps, and large ones are not compiled just for that.
  if (plansAlone || (options.mayUnrollLoops && (plain || !hasLargeLoops(searched))))
    guessLongestList();
  std::optional<StepPlan> plan = plansAlone               ? planWithExpansion(searched, options.passes, budget)
                                 : options.mayUnrollLoops ? planInTurns(searched)
                                                          : planSteps(searched, options.passes, budget);
  if (plan) {
    failedProofs = asymmetriesOf(*plan);
    if (!large || leavesFewerStates(*plan, large->plan) || (options.jobs > 1 && large->status() == Status::Running))
      open(large, searched, std::move(*plan), searchOptions(/*isLarge=*/true));
  }
  if (!large->steps.reduces())
    plain.reset();

  if (options.shared)
    large->seen = options.shared(system, options.passes, searchOptions(true), budget);
}

FiniteSearch::Status FiniteSearch::advance(bool inPortions) {
  if (!large && (!options.opens || isOpeningOver()))
    endOpening();
  else if (!plain && !large)
    openPlain();
  if (present().status() == Status::Running)
    advance(large ? large : plain, inPortions || !large ? present().portion() : UINT64_MAX);
  if (present().status() != Status::GivenUp || present().statistics().states > counts.states)
    counts = present().statistics();
  // The passes may keep the search within a limit on states that the opening has passed.
  if (!large && plain->status() == Status::GivenUp && !isIncomplete() && counts.states >= budget.stateLimit()) {
    endOpening();
    return advance(inPortions);
  }
  return present().status();
}

FiniteSearch::Status FiniteSearch::advance() {
  Status status = advance(/*inPortions=*/true);
  return status == Status::Running && !budget.allows(counts.storageBytes) ? Status::GivenUp : status;
}

/// Threads pay for a level in advance. With many inputs that estimate can be wrong a thousandfold, so
/// then one thread searches, and pays as it goes.
FiniteSearch::Status FiniteSearch::finish(uint64_t maxStates) {
  bool inPortions = maxStates != 0 || !hasFewInputs(system, FewInputsOfStep);
  if (inPortions)
    options.jobs = 1;
  if (maxStates != 0)
    options.shared = nullptr;
  Status status = Status::Running;
  while (status == Status::Running && (maxStates == 0 || counts.states < maxStates))
    status = budget.exceeded() == Budget::Limit::None ? advance(inPortions) : Status::GivenUp;
  return status;
}

bool FiniteSearch::isFaultless() const {
  return (!system.monitor || (options.wantError && onlyWatches(*system.monitor, system))) && !reachesError() &&
         !present().seen.hasSeenDeadlock;
}

/// The search for a shortest run has no symmetry. It gets only a short try if that alone may put its end out of reach.
uint64_t FiniteSearch::statesForShortestRun() const {
  constexpr uint64_t Usual = uint64_t(1) << 20, Short = Usual / 16;
  double merged = double(counts.states) * (estimateOrbitSize(large->plan) - 1);
  return (merged > double(Usual) ? Short : Usual) + counts.states;
}

std::optional<ProgramRun> FiniteSearch::run(const Task &task) {
  constexpr uint64_t StepsOfState = 16;
  auto runOf = [&](Stage &stage) {
    bool isShared = options.shared && large && &stage == &*large;
    std::optional<StatePath> path = isShared ? std::move(stage.seen.path) : stage.search.path();
    return path ? stage.steps.runAlong(*path, budget) : std::nullopt;
  };
  if (!isReduced() || !task.needsShortRun)
    return runOf(large ? *large : *plain);
  std::optional<ProgramRun> found = runOf(*large);
  isShortening = true;
  // The verdict is known, so this work earns the other engines no more turns.
  if (task.shorteningBudget && !task.hasRivals) {
    uint64_t limit = budget.stateLimit();
    budget.inherit(*task.shorteningBudget);
    if (limit != UINT64_MAX)
      budget.setMaxStates(limit);
  }
  if (!plain)
    openPlain();
  uint64_t most = statesForShortestRun();
  while (plain->status() == Status::Running && plain->statistics().states < most &&
         plain->statistics().transitions < StepsOfState * most)
    advance(plain, plain->portion());
  std::optional<ProgramRun> shortest = plain->status() == Status::Violated ? runOf(*plain) : std::nullopt;
  return shortest ? std::move(shortest) : std::move(found);
}

} // namespace tenon
