//===- FiniteSearch.cpp - States of finite data, one by one ---------------===//

#include "FiniteSearch.h"

#include "tenon/Core/Program/Expansion.h"
#include "tenon/Core/Program/FiniteValues.h"
#include "tenon/Core/Program/JointMonitor.h"

#include "llvm/ADT/STLExtras.h"

using namespace llvm;

namespace tenon {

static constexpr uint64_t FewInputsOfStep = 256;
static constexpr unsigned FirstListLength = 32, GrowthOfLists = 4;

FiniteSearch::FiniteSearch(const ProgramSystem &source, Options wanted, const Budget &limits)
    : system(source), options(std::move(wanted)), opening(statesBeforePasses(system)),
      listLength(options.shared ? 0 : FirstListLength) {
  if (!options.wantError && system.monitor)
    options.passes = {};
  // An eager step is tried behind each successor, so two with many inputs would cost their product in one state.
  if (!hasFewInputs(system, FewInputsOfStep))
    options.passes = {.dropUnused = options.passes.dropUnused};
  options.passes.narrowFields = true;
  // A search that is too short for copies is also too short for a proof of symmetry on loops.
  options.passes.symmetry &= options.makesCopies || options.shared || !needsExpansion(system);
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
                           const Budget &limits)
    : plan(std::move(given)), steps(system, plan, options.wantError),
      search(steps, options, watchingSteps(budget, limits, steps, work)) {}

SearchStatistics FiniteSearch::Stage::statistics() const {
  SearchStatistics result = seen.statistics;
  result.states -= std::min<uint64_t>(result.states, 1);
  result.transitions -= std::min(result.transitions, steps.initialCount());
  result.depth -= std::min<uint64_t>(result.depth, 1);
  return result;
}

void FiniteSearch::Stage::advance(bool inPortions) {
  // Portions grow, because each starts the threads again.
  constexpr uint64_t LeastPortion = 20'000, GreatestPortion = 1'000'000;
  StateSearch::Status reached =
      search.advance(inPortions ? std::clamp(statistics().transitions / 8, LeastPortion, GreatestPortion) : UINT64_MAX);
  seen = {reached, search.statistics(), search.hasSeenError(), search.hasSeenDeadlock(), steps.isIncomplete()};
}

FiniteSearch::Status FiniteSearch::Stage::status() const {
  return seen.isIncomplete || seen.status == StateSearch::Status::OutOfBudget ? Status::GivenUp
         : seen.status == StateSearch::Status::Found                          ? Status::Violated
         : seen.status == StateSearch::Status::Exhausted                      ? Status::Exhausted
                                                                              : Status::Running;
}

void FiniteSearch::open(std::optional<Stage> &stage, StepPlan plan, bool isLarge) {
  plan.listLength = listLength;
  stage.emplace(system, std::move(plan), searchOptions(isLarge), budget);
}

/// A stage begins again if a set may have outgrown its list.
void FiniteSearch::advance(std::optional<Stage> &stage, bool inPortions) {
  stage->advance(inPortions);
  if (!stage->seen.isIncomplete || !stage->steps.hasLists())
    return;
  listLength = std::max(listLength, GrowthOfLists * stage->plan.listLength);
  open(stage, std::move(stage->plan), /*isLarge=*/&stage == &large);
}

/// About what a proof of symmetry takes on loops that are too long to be written out.
static Work workOfProof(const ProgramSystem &system) {
  constexpr double WorkOfRound = 150'000, MostWork = 2000 * WorkPerMillisecond;
  DenseSet<const char *> sources;
  for (const Program &component : system.components)
    if (!component.transitions.empty() && !sources.insert(component.transitions.back().range.Start.getPointer()).second)
      return static_cast<Work>(std::min(WorkOfRound * sizeOfExpansion(system).copies, MostWork));
  return 0;
}

/// If the passes need many copies or a long proof, the opening first gets as much work as these would take.
bool FiniteSearch::isOpeningOver() const {
  constexpr Work Trifle = 300 * WorkPerMillisecond;
  if (counts.states <= opening && !(options.hasHadGlance && hasCompoundSteps(system)))
    return false;
  Work done = plain ? plain->work : 0;
  if (!options.makesCopies)
    return true;
  Work planning = workOfCopies(system, options.passes);
  return done + Trifle >= (planning == 0 && options.passes.symmetry ? workOfProof(system) : planning);
}

bool FiniteSearch::isDescribable() const {
  constexpr uint64_t FewNumbers = 512, FewInAll = 50'000;
  uint64_t numbers = RowLayout(system.variables).offset(system.variables.size());
  return counts.states <= opening && !isReduced() && (numbers <= FewNumbers || numbers * counts.states <= FewInAll);
}

void FiniteSearch::endOpening() {
  open(large,
       options.makesCopies || options.shared ? planWithCopies(system, options.passes, budget)
                                             : planSteps(system, options.passes),
       /*isLarge=*/true);
  if (!large->steps.reduces())
    plain.reset();
  constexpr Work WorkOfPlannedTransition = 30'000;
  Work planning = large->plan.copies ? workOfCopies(system, options.passes) : 0;
  for (const Program &component : system.components)
    planning += WorkOfPlannedTransition * component.transitions.size();
  budget.spend(planning);
  if (options.shared)
    large->seen = options.shared(system, options.passes, searchOptions(true), budget);
}

FiniteSearch::Status FiniteSearch::advance(bool inPortions) {
  if (!large && (!options.opens || isOpeningOver()))
    endOpening();
  else if (!plain && !large)
    openPlain();
  if (present().status() == Status::Running)
    advance(large ? large : plain, inPortions || !large);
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

std::optional<ProgramRun> FiniteSearch::run() {
  constexpr uint64_t StatesForShortest = uint64_t(1) << 20, StepsOfState = 16;
  auto runOf = [&](Stage &stage) {
    bool isShared = options.shared && large && &stage == &*large;
    std::optional<StatePath> path = isShared ? std::move(stage.seen.path) : stage.search.path();
    return path ? stage.steps.runAlong(*path, budget) : std::nullopt;
  };
  if (!isReduced())
    return runOf(large ? *large : *plain);
  std::optional<ProgramRun> found = runOf(*large);
  isShortening = true;
  if (!plain)
    openPlain();
  uint64_t most = StatesForShortest + counts.states;
  while (plain->status() == Status::Running && plain->statistics().states < most &&
         plain->statistics().transitions < StepsOfState * most)
    advance(plain, /*inPortions=*/true);
  std::optional<ProgramRun> shortest = plain->status() == Status::Violated ? runOf(*plain) : std::nullopt;
  return shortest ? std::move(shortest) : std::move(found);
}

} // namespace tenon
