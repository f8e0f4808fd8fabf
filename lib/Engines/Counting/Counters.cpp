//===- Counters.cpp - Finds the counters of an LTS ------------------------===//

#include "Counters.h"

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
      : lts(lts), meter(meter), hasValue(lts.stateCount()), hasEffect(lts.alphabet().size() + 1) {}

  std::vector<Counter> find();

private:
  static constexpr size_t MaxCounters = 32;
  /// The limit on a counter's values. A sum of three values fits into 32 bits, and a sum of two products of such sums
  /// into 64.
  static constexpr int64_t MaxValue = int64_t(1) << 29;

  void reachNewState(StateId source, Transition step);
  void reachKnownState(StateId source, Transition step);
  bool combine(Counter &counter, int64_t factor, const Counter &other, int64_t otherFactor);

  const Lts &lts;
  WorkMeter &meter;
  std::vector<bool> hasValue, hasEffect;
  std::vector<Counter> counters;
};

} // namespace

/// Handles a transition to an unvisited state. If the action has not been seen before either, it may change a counter by any amount, so the basis gains a vector.
void CounterBasis::reachNewState(StateId source, Transition step) {
  if (!hasEffect[step.action] && counters.size() < MaxCounters) {
    counters.push_back({std::vector<int32_t>(hasValue.size()), std::vector<int32_t>(hasEffect.size())});
    counters.back().effects[step.action] = 1;
    meter.count(hasValue.size() + hasEffect.size());
  }
  for (Counter &counter : counters)
    counter.values[step.target] = counter.values[source] + counter.effects[step.action];
  erase_if(counters, [&](const Counter &counter) { return std::abs(counter.values[step.target]) > MaxValue; });
}

/// Handles a transition to a visited state. For a new action, the transition determines how much that action changes each counter. For a known action, it gives an equation, which may remove a basis vector.
void CounterBasis::reachKnownState(StateId source, Transition step) {
  auto mismatch = [&](const Counter &counter) {
    return int64_t(counter.values[step.target]) - counter.values[source] - counter.effects[step.action];
  };
  if (!hasEffect[step.action]) {
    for (Counter &counter : counters)
      counter.effects[step.action] = counter.values[step.target] - counter.values[source];
    return;
  }
  std::optional<Counter> pivot;
  for (size_t i = counters.size(); i-- != 0;) {
    int64_t own = mismatch(counters[i]);
    if (own == 0 || (pivot && combine(counters[i], mismatch(*pivot), *pivot, -own)))
      continue;
    if (!pivot)
      pivot = std::move(counters[i]);
    counters.erase(counters.begin() + static_cast<ptrdiff_t>(i));
  }
}

/// Sets `counter` to `factor * counter + otherFactor * other`, divided by the GCD of the effects. Returns false if the result is zero or too large.
bool CounterBasis::combine(Counter &counter, int64_t factor, const Counter &other, int64_t otherFactor) {
  meter.count(20 * (hasValue.size() + hasEffect.size()));
  int64_t divisor = 0;
  for (size_t action = 0; action < hasEffect.size(); ++action)
    divisor = std::gcd(divisor, factor * counter.effects[action] + otherFactor * other.effects[action]);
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
  return divisor != 0 && update(counter.values, other.values) && update(counter.effects, other.effects);
}

std::vector<Counter> CounterBasis::find() {
  for (StateId root = Lts::initial(); root < lts.stateCount(); ++root) {
    if (hasValue[root])
      continue;
    hasValue[root] = true;
    std::vector<StateId> queue{root};
    for (size_t next = 0; next < queue.size(); ++next)
      for (Transition step : lts.successors(queue[next])) {
        if (!meter.spend(20 + 10 * counters.size()))
          return {};
        if (step.target == ErrorState)
          continue;
        if (hasValue[step.target]) {
          reachKnownState(queue[next], step);
        } else {
          reachNewState(queue[next], step);
          queue.push_back(step.target);
        }
        hasValue[step.target] = true;
        hasEffect[step.action] = true;
      }
  }
  return std::move(counters);
}

std::vector<Counter> findCounters(const Lts &lts, WorkMeter &meter) {
  return CounterBasis(lts, meter).find();
}

} // namespace tenon::counting
