//===- FiniteSearch.cpp - States of finite data, one by one ---------------===//

#include "FiniteSearch.h"

#include "tenon/Core/Program/FiniteValues.h"
#include "tenon/Core/Program/JointMonitor.h"

#include "llvm/ADT/STLExtras.h"

using namespace llvm;

namespace tenon {

static constexpr uint64_t FewInputsOfStep = 256;

bool hasCompoundSteps(const ProgramSystem &system) {
  return any_of(system.components, [](const Program &component) {
    return any_of(component.transitions, [](const ProgramTransition &t) { return t.action.isCompound; });
  });
}

FiniteSearch::FiniteSearch(const ProgramSystem &source, Options wanted, const Budget &limits)
    : system(source), options(std::move(wanted)),
      opening(all_of(system.variables, smallDomainOf) && hasCompoundSteps(system) ? 2'000 : 50'000) {
  if (!options.wantError && system.monitor)
    options.passes = {};
  // An eager step is tried behind each successor, so two with many inputs would cost their product in one state.
  if (!hasFewInputs(system, FewInputsOfStep))
    options.passes = {.dropUnused = options.passes.dropUnused};
  budget.inherit(limits);
  budget.setMaxStates(std::nullopt);
  budget.onWork = [this](Work) { return !present().steps.isIncomplete(); };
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

void FiniteSearch::endOpening() {
  large.emplace(system, planSteps(system, options.passes), searchOptions(true), budget);
  if (!large->steps.reduces())
    plain.reset();
  if (options.shared)
    large->seen = options.shared(system, options.passes, searchOptions(true), budget);
}

FiniteSearch::Status FiniteSearch::advance(bool inPortions) {
  if (!large && (!options.opens || counts.states > opening))
    endOpening();
  else if (!plain && !large)
    openPlain();
  if (Stage &stage = large ? *large : *plain; stage.status() == Status::Running)
    stage.advance(inPortions || !large);
  counts = present().statistics();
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
    plain->advance(/*inPortions=*/true);
  std::optional<ProgramRun> shortest = plain->status() == Status::Violated ? runOf(*plain) : std::nullopt;
  return shortest ? std::move(shortest) : std::move(found);
}

} // namespace tenon
