//===- BeyondRuns.cpp - Runs beyond a bound -------------------------------===//

#include "BeyondRuns.h"

#include "TrustedRanges.h"

#include "tenon/Lower/Finite/LivenessSteps.h"
#include "tenon/Support/WorkMeter.h"

#include "llvm/ADT/SmallString.h"
#include "llvm/ADT/StringSet.h"
#include "llvm/Support/LEB128.h"

#include <deque>

using namespace llvm;

namespace tenon {

class BeyondRuns::Search {
public:
  /// Unless `comparesAll`, states are compared only on the variables that can affect which steps are enabled.
  Search(BeyondRuns &owner, const BitVector &waiting, bool comparesAll)
      : owner(owner), system(owner.system), states(owner.states), comparesAll(comparesAll), waiting(waiting),
        doubtful(waiting.size()) {}

  std::optional<ThreadRoles::FreedThreads> run(const FiniteStates::UnstoredState &start, const Budget &budget);
  bool hasEnded() const { return isExhaustive && pending.empty() && !states.hasOverflowed(); }

private:
  using Offer = FiniteStates::Offer;

  bool compares(const Place &place, VariableId id) const { return comparesAll || owner.affectsEnabledness(place, id); }
  void reach(FiniteStates::UnstoredState state);
  void noteActors(const Offer &offer, ArrayRef<DataValue> inputs, ValueRow before,
                  const FiniteStates::UnstoredState &after);
  void take(const Offer &offer, ArrayRef<DataValue> inputs, const FiniteStates::UnstoredState &before);

  BeyondRuns &owner;
  const ProgramSystem &system;
  FiniteStates &states;
  bool comparesAll;
  BitVector waiting;
  BitVector doubtful; ///< The threads whose only possible progress is a change to a variable that this search does not compare.
  bool isExhaustive = true;
  StringSet<> seen;
  std::deque<FiniteStates::UnstoredState> pending;
};

void BeyondRuns::Search::reach(FiniteStates::UnstoredState state) {
  SmallString<128> key;
  auto append = [&](int64_t number) {
    uint8_t bytes[10];
    key.append(bytes, bytes + encodeSLEB128(number, bytes));
  };
  for_each(state.place, append);
  for (VariableId id = 0; id < system.variables.size(); ++id)
    if (compares(state.place, id))
      for_each(ArrayRef(state.row).slice(owner.layout.offset(id), owner.layout.size(id)), append);
  if (!seen.insert(key).second)
    return;
  for (uint32_t thread = 0; thread < system.components.size(); ++thread)
    if (const ProgramLocation &at = system.components[thread].locations[state.place[thread]]; at.end || at.idle)
      waiting.reset(thread);
  pending.push_back(std::move(state));
}

void BeyondRuns::Search::noteActors(const Offer &offer, ArrayRef<DataValue> inputs, ValueRow before,
                                    const FiniteStates::UnstoredState &after) {
  const SystemStep &step = *offer.source;
  std::vector<DataValue> values = offer.withChosen(inputs);
  states.evaluator().setInputs(values);
  NamedStep named{.step = &step, .message = {}};
  named.overwrites = step.overwrites && states.evaluator().holds(step.overwrites, before);
  bool mayChangeElsewhere = false;
  for (const SystemStep::Update &update : step.updates) {
    VariableId id = update.variable;
    if (!isReaderVariable(system.variables[id], step, system) || !states.isLive(after.place, id))
      continue;
    size_t first = owner.layout.offset(id);
    size_t count = owner.layout.size(id);
    named.changesSharedOrReader |= before.slice(first, count) != ArrayRef(after.row).slice(first, count);
    mayChangeElsewhere |= !compares(after.place, id);
  }
  waiting.reset(plainRoleOf(named, system, owner.leaves, owner.isPassive).acts);
  if (mayChangeElsewhere && !std::exchange(named.changesSharedOrReader, true))
    doubtful |= plainRoleOf(named, system, owner.leaves, owner.isPassive).acts;
}

void BeyondRuns::Search::take(const Offer &offer, ArrayRef<DataValue> inputs,
                              const FiniteStates::UnstoredState &before) {
  if (offer.mayRejectInputs && !states.admits(offer, inputs))
    return;
  FiniteStates::UnstoredState after;
  if (!states.follow(offer, inputs, after))
    return;
  if (!owner.agreesWithSource(after)) {
    isExhaustive = false;
    return;
  }
  noteActors(offer, inputs, before.row, after);
  reach(std::move(after));
}

std::optional<ThreadRoles::FreedThreads> BeyondRuns::Search::run(const FiniteStates::UnstoredState &start,
                                                                 const Budget &budget) {
  constexpr Work MaxWork = 300'000'000;
  const Work workOfStep = 1000 + 10 * start.row.size();
  const BitVector asked = waiting;
  WorkMeter meter(budget);
  std::vector<Offer> offers;
  uint64_t stepsLeft = MaxWork / workOfStep;
  for (reach(start); !pending.empty() && waiting.any() && stepsLeft != 0; pending.pop_front()) {
    states.offers(pending.front(), offers);
    for (const Offer &offer : offers) {
      ThreadRoles::Role role =
          plainRoleOf({.step = offer.source, .message = {}}, system, owner.leaves, owner.isPassive);
      if (offer.fails || role.isCrash || role.isSpurious)
        continue;
      uint64_t count = countValues(offer.inputs);
      if (count > stepsLeft) {
        isExhaustive = false;
        continue;
      }
      stepsLeft -= count;
      if (!meter.spend(count * workOfStep))
        return std::nullopt;
      forEachValue(offer.inputs, [&](ArrayRef<DataValue> inputs) { take(offer, inputs, pending.front()); });
    }
  }
  ThreadRoles::FreedThreads unblockedThreads{BitVector(asked).reset(waiting), waiting};
  if (hasEnded())
    unblockedThreads.possiblyFreed &= doubtful;
  return unblockedThreads;
}

static StepPlan planOfNeededVariables(ProgramSystem system) {
  system.observed.clear();
  return planSteps(system, {.resetDead = true, .dropUnused = true});
}

BeyondRuns::BeyondRuns(const ProgramSystem &system, ArrayRef<ProgramVariable> declared, ArrayRef<SystemLeaf> leaves,
                       const BitVector &isPassive)
    : system(system), declared(declared), leaves(leaves), isPassive(isPassive), states(system),
      layout(system.variables), livenessPlan(planOfNeededVariables(system)),
      rangeCritical(rangeCriticalVariables(declared, leaves)) {}

bool BeyondRuns::agreesWithSource(const FiniteStates::UnstoredState &state) const {
  return all_of(rangeCritical, [&](VariableId id) {
    auto fits = [&](int64_t number) {
      return declared[id].low->numerator <= number && declared[id].high->numerator >= number;
    };
    return !states.isLive(state.place, id) ||
           all_of(ArrayRef(state.row).slice(layout.offset(id), layout.size(id)), fits);
  });
}

bool BeyondRuns::affectsEnabledness(const Place &place, VariableId variable) const {
  uint32_t component = system.variables[variable].component;
  return livenessPlan.components[component][place[component]].live[variable];
}

std::optional<ThreadRoles::FreedThreads> BeyondRuns::unblockedThreads(const StateMeaning &state,
                                                                      const BitVector &waiting, const Budget &budget) {
  FiniteStates::UnstoredState start{state.locations, {}};
  for (auto [id, value] : enumerate(state.values)) {
    // Give up if the bounded search has dropped a variable that is live only beyond the bound.
    if (!value && states.isLive(start.place, id))
      return ThreadRoles::FreedThreads{BitVector(waiting.size()), waiting};
    for (size_t i = 0; i < layout.size(id); ++i)
      start.row.push_back(value ? static_cast<int64_t>(value->elements[i].numerator) : states.domain(id).low);
  }
  Search coarse(*this, waiting, /*comparesAll=*/false);
  std::optional<ThreadRoles::FreedThreads> first = coarse.run(start, budget);
  if (!first || first->possiblyFreed.none() || !coarse.hasEnded())
    return first;
  std::optional<ThreadRoles::FreedThreads> second =
      Search(*this, first->possiblyFreed, /*comparesAll=*/true).run(start, budget);
  if (second)
    second->certainlyFreed |= first->certainlyFreed;
  return second;
}

} // namespace tenon
