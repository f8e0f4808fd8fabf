//===- Regrouping.cpp - Reordering runs to reduce context switches --------===//

#include "tenon/Check/Runs/Regrouping.h"

#include "tenon/Check/Runs/StepUses.h"
#include "tenon/Support/ExpensiveChecks.h"

#include "llvm/ADT/StringMap.h"

#include <numeric>

using namespace llvm;

namespace tenon {

namespace {

/// A sequence of positions in the trace.
using StepOrder = std::vector<size_t>;

/// The dependencies between the steps of a trace, which any reordering must respect.
struct Precedence {
  /// Returns the dependencies of the reversed trace.
  Precedence reversed() const;

  std::vector<size_t> threads;            ///< For each step, the number of the thread that takes it.
  std::vector<std::vector<size_t>> after; ///< For each step, the later steps that depend on it.
};

/// Reorders the steps greedily, by always continuing with the thread that can take the most steps in a row.
class GreedyOrder {
public:
  explicit GreedyOrder(const Precedence &precedence);
  StepOrder take() &&;

private:
  size_t runLengthOf(size_t thread) const;

  const Precedence &precedence;
  std::vector<size_t> unmet; ///< For each step, the number of other threads' steps that must still be placed before it.
  std::vector<StepOrder> left; ///< The steps of each thread that are not placed yet, with the next at the back.
};

} // namespace

Precedence Precedence::reversed() const {
  Precedence mirror{{threads.rbegin(), threads.rend()}, std::vector<std::vector<size_t>>(threads.size())};
  size_t last = threads.size() - 1;
  for (auto [earlier, dependents] : enumerate(after))
    for (size_t later : dependents)
      mirror.after[last - later].push_back(last - earlier);
  return mirror;
}

GreedyOrder::GreedyOrder(const Precedence &precedence)
    : precedence(precedence), unmet(precedence.threads.size()), left(*llvm::max_element(precedence.threads) + 1) {
  for (size_t step = precedence.threads.size(); step-- > 0;) {
    left[precedence.threads[step]].push_back(step);
    for (size_t later : precedence.after[step])
      ++unmet[later];
  }
}

size_t GreedyOrder::runLengthOf(size_t thread) const {
  return find_if(reverse(left[thread]), [&](size_t step) { return unmet[step] != 0; }) - left[thread].rbegin();
}

StepOrder GreedyOrder::take() && {
  StepOrder order;
  while (order.size() < unmet.size()) {
    // Prefer a thread that can run to its end, since it needs no further context switch.
    auto worth = [&](size_t thread) {
      size_t stretch = runLengthOf(thread);
      return std::pair(stretch != 0 && stretch == left[thread].size(), stretch);
    };
    size_t thread = 0;
    for (size_t other = 1; other < left.size(); ++other)
      if (worth(other) > worth(thread))
        thread = other;
    for (size_t count = runLengthOf(thread); count > 0; --count) {
      order.push_back(left[thread].back());
      left[thread].pop_back();
      for (size_t later : precedence.after[order.back()])
        --unmet[later];
    }
  }
  return order;
}

static bool areInConflict(ArrayRef<Run::Use> first, ArrayRef<Run::Use> second) {
  auto overlap = [](uint32_t a, uint32_t b) { return a == b || a == Run::Use::All || b == Run::Use::All; };
  for (const Run::Use &a : first) {
    if (a.object == Run::Use::All)
      return true;
    for (const Run::Use &b : second)
      if ((a.isChange || b.isChange) && a.object == b.object && overlap(a.element, b.element))
        return true;
  }
  return any_of(second, [](const Run::Use &use) { return use.object == Run::Use::All; });
}

static bool haveCommonMover(const Run::Step &first, const Run::Step &second) {
  return any_of(first.movers, [&](const std::string &mover) { return is_contained(second.movers, mover); });
}

static Precedence precedenceIn(const Run &run, ArrayRef<std::vector<Run::Use>> uses) {
  bool endsInState = !run.leaves.empty() || !run.race.empty();
  bool watchesActions = !endsInState && !run.failure && !run.condition;
  Precedence precedence;
  StringMap<size_t> numbers;
  for (const Run::Step &step : run.trace)
    precedence.threads.push_back(numbers.try_emplace(threadOf(step), numbers.size()).first->second);
  for (auto [earlier, first] : enumerate(run.trace)) {
    std::vector<size_t> &dependents = precedence.after.emplace_back();
    for (size_t later = earlier + 1; later < run.trace.size(); ++later) {
      const Run::Step &second = run.trace[later];
      bool isLast = !endsInState && later + 1 == run.trace.size();
      bool areWatched = watchesActions && first.name != LabelTable::Tau && second.name != LabelTable::Tau;
      if (precedence.threads[earlier] != precedence.threads[later] &&
          (isLast || areWatched || haveCommonMover(first, second) || areInConflict(uses[earlier], uses[later])))
        dependents.push_back(later);
    }
  }
  return precedence;
}

/// Counts the context switches in an order of the steps, ignoring the bookkeeping steps that a short trace hides.
static size_t changesOfThread(const StepOrder &order, const Run &run, const Precedence &precedence) {
  std::vector<size_t> threads;
  for (size_t step : order)
    if (run.trace[step].bookkeeping == Run::Bookkeeping::None)
      threads.push_back(precedence.threads[step]);
  return llvm::unique(threads) - threads.begin();
}

/// Returns true if the run's property has conditions on variables. Such a property reads the intermediate states, which reordering would change.
static bool hasWatchedStates(const Run &run) {
  if (!run.programs || !run.programs->monitor || run.programs->monitor->role != Monitor::Role::Property)
    return false;
  return any_of(run.programs->monitor->program.transitions, [](const ProgramTransition &transition) {
    return transition.action.kind == ActionKind::Constraint || transition.breach;
  });
}

/// Replays a reordered run, and checks that each step is enabled and accesses the same variables as before.
[[maybe_unused]] static bool hasSameUses(const Run &run, const StepOrder &order,
                                         ArrayRef<std::vector<Run::Use>> before) {
  return std::ranges::equal(usesOfSteps(run), order, {}, {}, [&](size_t step) { return before[step]; });
}

Run withFewerSwitches(Run run) {
  constexpr size_t MaxSteps = 1000;
  if (run.trace.empty() || run.trace.size() > MaxSteps || run.word || hasWatchedStates(run) ||
      any_of(run.trace, [](const Run::Step &step) { return step.movers.empty() || step.isInitialChoice; }))
    return run;
  std::vector<std::vector<Run::Use>> uses = usesOfSteps(run);
  if (uses.empty())
    return run;
  const Precedence precedence = precedenceIn(run, uses), mirror = precedence.reversed();

  // The original order comes first, so that it wins a tie.
  std::array<StepOrder, 3> orders{StepOrder(run.trace.size()), GreedyOrder(precedence).take(),
                                  GreedyOrder(mirror).take()};
  std::iota(orders[0].begin(), orders[0].end(), 0);
  std::ranges::reverse(orders[2]);
  for (size_t &step : orders[2])
    step = run.trace.size() - 1 - step;
  const StepOrder &best = *std::ranges::min_element(
      orders, {}, [&](const StepOrder &one) { return changesOfThread(one, run, precedence); });

  std::vector<Run::Step> steps = std::exchange(run.trace, {});
  for (size_t step : best)
    run.trace.push_back(std::move(steps[step]));
  for (Run::Wait &wait : run.waits)
    for (Run::Wait::Holder &holder : wait.holders)
      holder.step = find(best, holder.step) - best.begin();
  run.network = nullptr;
  assert((!hasExpensiveChecks() || hasSameUses(run, best, uses)) && "only independent steps change places");
  return run;
}

} // namespace tenon
