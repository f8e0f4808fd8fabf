//===- Counters.cpp - Finds the counters of an LTS ------------------------===//

#include "Counters.h"

#include "tenon/Support/Tuning.h"

#include "llvm/ADT/STLExtras.h"

#include <numeric>

using namespace llvm;

namespace tenon::counting {

namespace {

/// Maintains a basis of the counters that are consistent with the transitions seen so far, by Gaussian elimination.
/// Dropping a counter is always sound.
class CounterBasis {
public:
  CounterBasis(const Lts &lts, WorkMeter &meter)
      : lts(lts), meter(meter), isStateVisited(lts.stateCount()), isActionSeen(lts.alphabet().size() + 1) {}

  std::vector<Counter> computeBasis();

private:
  /// The limit on a counter's values. A sum of three values fits into 32 bits, and a sum of two products of such sums
  /// into 64.
  static constexpr int64_t MaxValue = int64_t(1) << 29;

  void addStepToNewState(StateId source, Transition step);
  void addStepToVisitedState(StateId source, Transition step);
  bool setToLinearCombination(Counter &counter, int64_t factor, const Counter &other, int64_t otherFactor);

  const Lts &lts;
  WorkMeter &meter;
  std::vector<bool> isStateVisited, isActionSeen;
  std::vector<Counter> counters;
};

} // namespace

/// Handles a transition to an unvisited state. If the action has not been seen before either, it may change a counter
/// by any amount, so the basis gains a vector.
void CounterBasis::addStepToNewState(StateId source, Transition step) {
  if (!isActionSeen[step.action] && counters.size() < tuning::MaxCountersPerLts) {
    counters.push_back({std::vector<int32_t>(isStateVisited.size()), std::vector<int32_t>(isActionSeen.size())});
    counters.back().effectOfAction[step.action] = 1;
    meter.count(isStateVisited.size() + isActionSeen.size());
  }
  for (Counter &counter : counters)
    counter.valueInState[step.target] = counter.valueInState[source] + counter.effectOfAction[step.action];
  erase_if(counters, [&](const Counter &counter) { return std::abs(counter.valueInState[step.target]) > MaxValue; });
}

/// Handles a transition to a visited state. For a new action, the transition determines how much that action changes
/// each counter. For a known action, it gives an equation, which may remove a basis vector.
void CounterBasis::addStepToVisitedState(StateId source, Transition step) {
  auto mismatch = [&](const Counter &counter) {
    return int64_t(counter.valueInState[step.target]) - counter.valueInState[source] -
           counter.effectOfAction[step.action];
  };
  if (!isActionSeen[step.action]) {
    for (Counter &counter : counters)
      counter.effectOfAction[step.action] = counter.valueInState[step.target] - counter.valueInState[source];
    return;
  }
  std::optional<Counter> pivot;
  for (size_t i = counters.size(); i-- != 0;) {
    int64_t own = mismatch(counters[i]);
    if (own == 0 || (pivot && setToLinearCombination(counters[i], mismatch(*pivot), *pivot, -own)))
      continue;
    if (!pivot)
      pivot = std::move(counters[i]);
    counters.erase(counters.begin() + static_cast<ptrdiff_t>(i));
  }
}

/// Sets `counter` to `factor * counter + otherFactor * other`, divided by the GCD of the effects. Returns false if the
/// result is zero or too large.
bool CounterBasis::setToLinearCombination(Counter &counter, int64_t factor, const Counter &other, int64_t otherFactor) {
  meter.count(20 * (isStateVisited.size() + isActionSeen.size()));
  int64_t divisor = 0;
  for (size_t action = 0; action < isActionSeen.size(); ++action)
    divisor = std::gcd(divisor, factor * counter.effectOfAction[action] + otherFactor * other.effectOfAction[action]);
  // The division is exact, because each value is a sum of effects.
  auto update = [&](std::vector<int32_t> &numbers, const std::vector<int32_t> &others) {
    for (size_t i = 0; i < numbers.size(); ++i) {
      int64_t number = (factor * numbers[i] + otherFactor * others[i]) / divisor;
      if (std::abs(number) > MaxValue)
        return false;
      numbers[i] = static_cast<int32_t>(number);
    }
    return true;
  };
  return divisor != 0 && update(counter.valueInState, other.valueInState) &&
         update(counter.effectOfAction, other.effectOfAction);
}

std::vector<Counter> CounterBasis::computeBasis() {
  for (StateId root = Lts::initial(); root < lts.stateCount(); ++root) {
    if (isStateVisited[root])
      continue;
    isStateVisited[root] = true;
    std::vector<StateId> queue{root};
    for (size_t next = 0; next < queue.size(); ++next)
      for (Transition step : lts.successors(queue[next])) {
        if (!meter.spend(20 + 10 * counters.size()))
          return {};
        if (step.target == ErrorState)
          continue;
        if (isStateVisited[step.target]) {
          addStepToVisitedState(queue[next], step);
        } else {
          addStepToNewState(queue[next], step);
          queue.push_back(step.target);
        }
        isStateVisited[step.target] = true;
        isActionSeen[step.action] = true;
      }
  }
  return std::move(counters);
}

std::vector<Counter> findCounters(const Lts &lts, WorkMeter &meter) {
  return CounterBasis(lts, meter).computeBasis();
}

} // namespace tenon::counting
