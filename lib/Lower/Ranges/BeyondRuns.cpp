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
      : owner(owner), system(owner.system), states(owner.states), comparesAllVariables(comparesAll),
        waitingThreads(waiting), possiblyUnblockedThreads(waiting.size()) {}

  std::optional<ThreadRoles::FreedThreads> run(const FiniteStates::UnstoredState &start, const Budget &budget);
  bool hasExploredAllStates() const { return isExhaustive && stateQueue.empty() && !states.hasOverflowed(); }

private:
  using Offer = FiniteStates::CandidateStep;

  bool distinguishesStatesBy(const Place &place, VariableId id) const {
    return comparesAllVariables || owner.affectsEnabledness(place, id);
  }
  void enqueueIfNew(FiniteStates::UnstoredState state);
  void markProgressingThreads(const Offer &offer, ArrayRef<DataValue> inputs, ValueRow before,
                              const FiniteStates::UnstoredState &after);
  void executeStep(const Offer &offer, ArrayRef<DataValue> inputs, const FiniteStates::UnstoredState &before);

  BeyondRuns &owner;
  const ProgramSystem &system;
  FiniteStates &states;
  bool comparesAllVariables;
  BitVector waitingThreads;
  BitVector possiblyUnblockedThreads; ///< The threads whose only possible progress is a change to a variable that this
                                      ///< search does not compare.
  bool isExhaustive = true;
  StringSet<> visitedStateKeys;
  std::deque<FiniteStates::UnstoredState> stateQueue;
};

void BeyondRuns::Search::enqueueIfNew(FiniteStates::UnstoredState state) {
  SmallString<128> key;
  auto append = [&](int64_t number) {
    uint8_t bytes[10];
    key.append(bytes, bytes + encodeSLEB128(number, bytes));
  };
  for_each(state.place, append);
  for (VariableId id = 0; id < system.variables.size(); ++id)
    if (distinguishesStatesBy(state.place, id))
      for_each(ArrayRef(state.row).slice(owner.layout.offset(id), owner.layout.size(id)), append);
  if (!visitedStateKeys.insert(key).second)
    return;
  for (uint32_t thread = 0; thread < system.components.size(); ++thread)
    if (const ProgramLocation &at = system.components[thread].locations[state.place[thread]]; at.end || at.idle)
      waitingThreads.reset(thread);
  stateQueue.push_back(std::move(state));
}

void BeyondRuns::Search::markProgressingThreads(const Offer &offer, ArrayRef<DataValue> inputs, ValueRow before,
                                                const FiniteStates::UnstoredState &after) {
  const SystemStep &step = *offer.sourceStep;
  std::vector<DataValue> values = offer.appendChoiceValues(inputs);
  states.evaluator().setInputs(values);
  NamedStep named{.step = &step, .message = {}};
  named.isBlindSharedWrite = step.overwrites && states.evaluator().holds(step.overwrites, before);
  bool mayChangeElsewhere = false;
  for (const SystemStep::Update &update : step.updates) {
    VariableId id = update.variable;
    if (!isSharedOrReaderVariable(system.variables[id], step, system) || !states.isLive(after.place, id))
      continue;
    size_t first = owner.layout.offset(id);
    size_t count = owner.layout.size(id);
    named.changesSharedOrReader |= before.slice(first, count) != ArrayRef(after.row).slice(first, count);
    mayChangeElsewhere |= !distinguishesStatesBy(after.place, id);
  }
  waitingThreads.reset(
      threadRolesIgnoringFairness(named, system, owner.leaves, owner.isPassiveComponent).progressingThreads);
  if (mayChangeElsewhere && !std::exchange(named.changesSharedOrReader, true))
    possiblyUnblockedThreads |=
        threadRolesIgnoringFairness(named, system, owner.leaves, owner.isPassiveComponent).progressingThreads;
}

void BeyondRuns::Search::executeStep(const Offer &offer, ArrayRef<DataValue> inputs,
                                     const FiniteStates::UnstoredState &before) {
  if (offer.mayRejectInputs && !states.isEnabledWith(offer, inputs))
    return;
  FiniteStates::UnstoredState after;
  if (!states.computeSuccessor(offer, inputs, after))
    return;
  if (!owner.areCriticalRangesRespected(after)) {
    isExhaustive = false;
    return;
  }
  markProgressingThreads(offer, inputs, before.row, after);
  enqueueIfNew(std::move(after));
}

std::optional<ThreadRoles::FreedThreads> BeyondRuns::Search::run(const FiniteStates::UnstoredState &start,
                                                                 const Budget &budget) {
  constexpr Work MaxSearchWork = 300'000'000;
  const Work workOfStep = 1000 + 10 * start.row.size();
  const BitVector asked = waitingThreads;
  WorkMeter meter(budget);
  std::vector<Offer> offers;
  uint64_t stepsLeft = MaxSearchWork / workOfStep;
  for (enqueueIfNew(start); !stateQueue.empty() && waitingThreads.any() && stepsLeft != 0; stateQueue.pop_front()) {
    states.listCandidateSteps(stateQueue.front(), offers);
    for (const Offer &offer : offers) {
      ThreadRoles::Role role = threadRolesIgnoringFairness({.step = offer.sourceStep, .message = {}}, system,
                                                           owner.leaves, owner.isPassiveComponent);
      if (offer.leadsToError || role.isCrash || role.isSpurious)
        continue;
      uint64_t count = countValues(offer.inputs);
      if (count > stepsLeft) {
        isExhaustive = false;
        continue;
      }
      stepsLeft -= count;
      if (!meter.spend(count * workOfStep))
        return std::nullopt;
      forEachValue(offer.inputs, [&](ArrayRef<DataValue> inputs) { executeStep(offer, inputs, stateQueue.front()); });
    }
  }
  ThreadRoles::FreedThreads unblockedThreads{BitVector(asked).reset(waitingThreads), waitingThreads};
  if (hasExploredAllStates())
    unblockedThreads.possiblyFreed &= possiblyUnblockedThreads;
  return unblockedThreads;
}

static StepPlan planOfNeededVariables(ProgramSystem system) {
  system.observed.clear();
  return planSteps(system, {.resetDeadVariables = true, .dropUnused = true});
}

BeyondRuns::BeyondRuns(const ProgramSystem &system, ArrayRef<ProgramVariable> declared, ArrayRef<SystemLeaf> leaves,
                       const BitVector &isPassive)
    : system(system), variablesWithRanges(declared), leaves(leaves), isPassiveComponent(isPassive), states(system),
      layout(system.variables), liveVariablePlan(planOfNeededVariables(system)),
      rangeCriticalVariableIds(rangeCriticalVariables(declared, leaves)) {}

bool BeyondRuns::areCriticalRangesRespected(const FiniteStates::UnstoredState &state) const {
  return all_of(rangeCriticalVariableIds, [&](VariableId id) {
    auto fits = [&](int64_t number) {
      return variablesWithRanges[id].low->numerator <= number && variablesWithRanges[id].high->numerator >= number;
    };
    return !states.isLive(state.place, id) ||
           all_of(ArrayRef(state.row).slice(layout.offset(id), layout.size(id)), fits);
  });
}

bool BeyondRuns::affectsEnabledness(const Place &place, VariableId variable) const {
  uint32_t component = system.variables[variable].component;
  return liveVariablePlan.locationPlans[component][place[component]].liveVariables[variable];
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
  if (!first || first->possiblyFreed.none() || !coarse.hasExploredAllStates())
    return first;
  std::optional<ThreadRoles::FreedThreads> second =
      Search(*this, first->possiblyFreed, /*comparesAll=*/true).run(start, budget);
  if (second)
    second->certainlyFreed |= first->certainlyFreed;
  return second;
}

} // namespace tenon
