//===- Regrouping.cpp - Reordering runs to reduce context switches --------===//

#include "tenon/Check/Runs/Regrouping.h"

#include "tenon/Check/Runs/StepUses.h"
#include "tenon/Support/ExpensiveChecks.h"
#include "tenon/Support/Tuning.h"

#include "llvm/ADT/StringMap.h"

#include <numeric>

using namespace llvm;

namespace tenon {

namespace {

/// A sequence of positions in the trace.
using StepOrder = std::vector<size_t>;

/// The dependencies between the steps of a trace, which any reordering must respect.
struct TraceDependencies {
  /// Returns the dependencies of the reversed trace.
  TraceDependencies reversed() const;

  std::vector<size_t> threadOfStep;                  ///< For each step, the number of the thread that takes it.
  std::vector<std::vector<size_t>> dependentsOfStep; ///< For each step, the later steps that depend on it.
};

/// Reorders the steps greedily, by always continuing with the thread that can take the most steps in a row.
class GreedyScheduler {
public:
  explicit GreedyScheduler(const TraceDependencies &precedence);
  StepOrder computeOrder() &&;

private:
  size_t readyStepCountOf(size_t thread) const;

  const TraceDependencies &dependencies;
  std::vector<size_t>
      unmetDependencyCounts; ///< For each step, the number of other threads' steps that must still be placed before it.
  std::vector<StepOrder>
      remainingSteps; ///< The steps of each thread that are not placed yet, with the next at the back.
};

} // namespace

TraceDependencies TraceDependencies::reversed() const {
  TraceDependencies mirror{{threadOfStep.rbegin(), threadOfStep.rend()},
                           std::vector<std::vector<size_t>>(threadOfStep.size())};
  size_t last = threadOfStep.size() - 1;
  for (auto [earlier, dependents] : enumerate(dependentsOfStep))
    for (size_t later : dependents)
      mirror.dependentsOfStep[last - later].push_back(last - earlier);
  return mirror;
}

GreedyScheduler::GreedyScheduler(const TraceDependencies &precedence)
    : dependencies(precedence), unmetDependencyCounts(precedence.threadOfStep.size()),
      remainingSteps(*llvm::max_element(precedence.threadOfStep) + 1) {
  for (size_t step = precedence.threadOfStep.size(); step-- > 0;) {
    remainingSteps[precedence.threadOfStep[step]].push_back(step);
    for (size_t later : precedence.dependentsOfStep[step])
      ++unmetDependencyCounts[later];
  }
}

size_t GreedyScheduler::readyStepCountOf(size_t thread) const {
  return find_if(reverse(remainingSteps[thread]), [&](size_t step) { return unmetDependencyCounts[step] != 0; }) -
         remainingSteps[thread].rbegin();
}

StepOrder GreedyScheduler::computeOrder() && {
  StepOrder order;
  while (order.size() < unmetDependencyCounts.size()) {
    // Prefer a thread that can run to its end, since it needs no further context switch.
    auto worth = [&](size_t thread) {
      size_t stretch = readyStepCountOf(thread);
      return std::pair(stretch != 0 && stretch == remainingSteps[thread].size(), stretch);
    };
    size_t thread = 0;
    for (size_t other = 1; other < remainingSteps.size(); ++other)
      if (worth(other) > worth(thread))
        thread = other;
    for (size_t count = readyStepCountOf(thread); count > 0; --count) {
      order.push_back(remainingSteps[thread].back());
      remainingSteps[thread].pop_back();
      for (size_t later : dependencies.dependentsOfStep[order.back()])
        --unmetDependencyCounts[later];
    }
  }
  return order;
}

static bool areInConflict(ArrayRef<Run::MemoryAccess> first, ArrayRef<Run::MemoryAccess> second) {
  auto overlap = [](uint32_t a, uint32_t b) {
    return a == b || a == Run::MemoryAccess::All || b == Run::MemoryAccess::All;
  };
  for (const Run::MemoryAccess &a : first) {
    if (a.object == Run::MemoryAccess::All)
      return true;
    for (const Run::MemoryAccess &b : second)
      if ((a.isWrite || b.isWrite) && a.object == b.object && overlap(a.element, b.element))
        return true;
  }
  return any_of(second, [](const Run::MemoryAccess &use) { return use.object == Run::MemoryAccess::All; });
}

static bool haveCommonMover(const Run::Step &first, const Run::Step &second) {
  return any_of(first.movers, [&](const std::string &mover) { return is_contained(second.movers, mover); });
}

static TraceDependencies dependenciesIn(const Run &run, ArrayRef<std::vector<Run::MemoryAccess>> uses) {
  bool endsInState = !run.componentStatuses.empty() || !run.race.empty();
  bool watchesActions = !endsInState && !run.failure && !run.condition;
  TraceDependencies precedence;
  StringMap<size_t> numbers;
  for (const Run::Step &step : run.trace)
    precedence.threadOfStep.push_back(numbers.try_emplace(threadOf(step), numbers.size()).first->second);
  for (auto [earlier, first] : enumerate(run.trace)) {
    std::vector<size_t> &dependents = precedence.dependentsOfStep.emplace_back();
    for (size_t later = earlier + 1; later < run.trace.size(); ++later) {
      const Run::Step &second = run.trace[later];
      bool isLast = !endsInState && later + 1 == run.trace.size();
      bool areWatched = watchesActions && first.labelId != LabelTable::Tau && second.labelId != LabelTable::Tau;
      if (precedence.threadOfStep[earlier] != precedence.threadOfStep[later] &&
          (isLast || areWatched || haveCommonMover(first, second) || areInConflict(uses[earlier], uses[later])))
        dependents.push_back(later);
    }
  }
  return precedence;
}

/// Counts the context switches in an order of the steps, ignoring the bookkeeping steps that a short trace hides.
static size_t countContextSwitches(const StepOrder &order, const Run &run, const TraceDependencies &precedence) {
  std::vector<size_t> threads;
  for (size_t step : order)
    if (run.trace[step].bookkeeping == Run::Bookkeeping::None)
      threads.push_back(precedence.threadOfStep[step]);
  return llvm::unique(threads) - threads.begin();
}

/// Returns true if the run's property has conditions on variables. Such a property reads the intermediate states, which
/// reordering would change.
static bool propertyReadsVariables(const Run &run) {
  if (!run.programs || !run.programs->monitor || run.programs->monitor->role != Monitor::Role::Property)
    return false;
  return any_of(run.programs->monitor->program.transitions, [](const ProgramTransition &transition) {
    return transition.action.kind == ActionKind::Constraint || transition.stepViolation;
  });
}

/// Replays a reordered run, and checks that each step is enabled and accesses the same variables as before.
[[maybe_unused]] static bool hasSameAccesses(const Run &run, const StepOrder &order,
                                             ArrayRef<std::vector<Run::MemoryAccess>> before) {
  return std::ranges::equal(accessesOfSteps(run), order, {}, {}, [&](size_t step) { return before[step]; });
}

Run withFewerContextSwitches(Run run) {
  if (run.trace.empty() || run.trace.size() > tuning::MaxStepsToReorder || run.visibleLabels ||
      propertyReadsVariables(run) ||
      any_of(run.trace, [](const Run::Step &step) { return step.movers.empty() || step.isInitialChoice; }))
    return run;
  std::vector<std::vector<Run::MemoryAccess>> uses = accessesOfSteps(run);
  if (uses.empty())
    return run;
  const TraceDependencies precedence = dependenciesIn(run, uses), mirror = precedence.reversed();

  // The original order comes first, so that it wins a tie.
  std::array<StepOrder, 3> orders{StepOrder(run.trace.size()), GreedyScheduler(precedence).computeOrder(),
                                  GreedyScheduler(mirror).computeOrder()};
  std::iota(orders[0].begin(), orders[0].end(), 0);
  std::ranges::reverse(orders[2]);
  for (size_t &step : orders[2])
    step = run.trace.size() - 1 - step;
  const StepOrder &best = *std::ranges::min_element(
      orders, {}, [&](const StepOrder &one) { return countContextSwitches(one, run, precedence); });

  std::vector<Run::Step> steps = std::exchange(run.trace, {});
  for (size_t step : best)
    run.trace.push_back(std::move(steps[step]));
  for (Run::ResourceWait &wait : run.resourceWaits)
    for (Run::ResourceWait::Holder &holder : wait.holders)
      holder.acquiringStep = find(best, holder.acquiringStep) - best.begin();
  run.network = nullptr;
  assert((!hasExpensiveChecks() || hasSameAccesses(run, best, uses)) && "only independent steps change places");
  return run;
}

} // namespace tenon
