//===- FiniteSearch.cpp - States of finite data, one by one ---------------===//

#include "FiniteSearch.h"

#include "llvm/ADT/STLExtras.h"

using namespace llvm;

namespace tenon {

/// A monitor without constraints that is no observer neither moves alone nor keeps the system from moving.
static bool onlyFollows(const std::optional<Monitor> &monitor) {
  return !monitor || (!monitor->partial && none_of(monitor->program.transitions, [](const ProgramTransition &t) {
    return t.action.kind == ActionKind::Constraint;
  }));
}

FiniteSearch::FiniteSearch(const ProgramSystem &source, const ProgramCheckOptions &wanted, uint64_t openingStates,
                           const Budget &limits)
    : system(source), options(wanted), opening(openingStates) {
  budget.inherit(limits);
  budget.setMaxStates(std::nullopt);
  budget.onProgress = limits.onProgress;
}

SafetyOptions FiniteSearch::searchOptions(bool isLarge) const {
  bool wantsDeadlock = options.goal == ReachabilityGoal::Deadlock;
  return {.wantError = !wantsDeadlock,
          .wantDeadlock = wantsDeadlock,
          .jobs = isLarge ? options.jobs : 1,
          .compress = isLarge};
}

SearchStatistics FiniteSearch::Stage::statistics() const {
  SearchStatistics result = search.statistics();
  result.states -= std::min<uint64_t>(result.states, 1);
  result.transitions -= std::min(result.transitions, steps.initialCount());
  result.depth -= std::min<uint64_t>(result.depth, 1);
  return result;
}

FiniteSearch::Status FiniteSearch::Stage::advance() {
  // Portions grow, because each starts the threads again.
  constexpr uint64_t LeastPortion = 20'000, GreatestPortion = 1'000'000;
  StateSearch::Status reached = search.advance(std::clamp(statistics().transitions / 8, LeastPortion, GreatestPortion));
  return status = steps.isIncomplete() || reached == StateSearch::Status::OutOfBudget ? Status::GivenUp
                  : reached == StateSearch::Status::Found                             ? Status::Violated
                  : reached == StateSearch::Status::Exhausted                         ? Status::Exhausted
                                                                                      : Status::Running;
}

/// A certificate is about all states, so the search shows that they are within reach.
void FiniteSearch::endOpening() {
  StepPasses passes = options.wantInvariant ? StepPasses() : StepPasses::all();
  if (options.goal == ReachabilityGoal::Deadlock && !onlyFollows(system.monitor))
    passes.mergeLocal = passes.orderBuffers = false;
  large.emplace(system, planSteps(system, passes), searchOptions(true), budget);
  if (!large->steps.reduces())
    plain.reset();
}

FiniteSearch::Status FiniteSearch::advance() {
  if (!plain && !large)
    plain.emplace(system, planSteps(system, {}), searchOptions(false), budget);
  else if (!large && counts.states > opening)
    endOpening();
  Status status = (large ? *large : *plain).advance();
  counts = present().statistics();
  return status == Status::Running && !budget.allows(counts.storageBytes) ? Status::GivenUp : status;
}

bool FiniteSearch::isFaultless() const {
  return onlyFollows(system.monitor) && !reachesError() && !present().search.hasSeenDeadlock();
}

std::optional<ProgramRun> FiniteSearch::run() {
  constexpr uint64_t StatesForShortest = uint64_t(1) << 20, StepsOfState = 16;
  auto runOf = [&](Stage &stage) {
    std::optional<StatePath> path = stage.search.path();
    return path ? stage.steps.runAlong(*path, budget) : std::nullopt;
  };
  if (!large || !plain)
    return runOf(large ? *large : *plain);
  std::optional<ProgramRun> found = runOf(*large);
  uint64_t most = StatesForShortest + counts.states;
  while (plain->status == Status::Running && plain->statistics().states < most &&
         plain->statistics().transitions < StepsOfState * most)
    plain->advance();
  std::optional<ProgramRun> shortest = plain->status == Status::Violated ? runOf(*plain) : std::nullopt;
  return shortest ? std::move(shortest) : std::move(found);
}

} // namespace tenon
