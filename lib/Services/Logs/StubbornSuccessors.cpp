//===- StubbornSuccessors.cpp - Partial order reduction for logs ----------===//

#include "StubbornSuccessors.h"

using namespace llvm;

namespace tenon::logs {

StubbornSuccessors::StubbornSuccessors(ValidationContext &system, EventOrder &events)
    : pendingComparisonSlot(system.rules.slotCount), context(system), rules(system.rules), order(events),
      chainOfComponent(rules.components.size(), events.chains.size() == 1 ? 0 : NoChain),
      stubbornSetAccess(rules.noAccess()), includedComponents(rules.components.size()),
      includedChains(events.chains.size()) {
  if (order.chains.size() > 1)
    computeChainAccesses();
}

void StubbornSuccessors::computeChainAccesses() {
  for (int chain = 0; chain < std::ssize(order.chains); ++chain) {
    StepAccess &reach = accessOfChain.emplace_back(rules.noAccess());
    DenseSet<const ActionCandidate *> seen;
    for (const Event &event : order.chains[chain])
      for (const Event::ActionMatch &match : event.matches)
        if (seen.insert(match.candidate).second)
          for (uint32_t rule : match.candidate->ruleIndices)
            mergeAccess(reach, rules.stepRules[rule].access);
    BitVector moved = reach.writes;
    for (size_t component = 0; component < chainOfComponent.size(); ++component)
      if (moved[component]) {
        chainOfComponent[component] = chainOfComponent[component] == NoChain ? chain : SeveralChains;
        for (const Rules::LocationInfo &at : rules.components[component].locations)
          mergeAccess(reach, at.unloggedAccess);
      }
  }
}

size_t StubbornSuccessors::chainWithEarliestEvent(const Row &state) {
  size_t first = 0;
  for (size_t chain = 1; chain < order.chains.size(); ++chain)
    if (const Event *event = nextEventOf(state, chain), *best = nextEventOf(state, first);
        event && (!best || event->rank < best->rank))
      first = chain;
  return first;
}

std::optional<size_t> StubbornSuccessors::blockingChain(const Row &state, const Event &event) const {
  std::optional<size_t> other;
  for (size_t chain = 0; chain < event.predecessorCounts.size(); ++chain)
    if (state[pendingComparisonSlot + 1 + chain] < event.predecessorCounts[chain] && (!other || includedChains[chain]))
      other = chain;
  return other;
}

void StubbornSuccessors::clear() {
  successorCount = 0;
  unspecifiedSlot.reset();
  for (BitVector *set : {&stubbornSetAccess.reads, &stubbornSetAccess.writes, &includedComponents, &includedChains})
    set->reset();
}

StubbornSuccessors::Successor &StubbornSuccessors::addSuccessor(const Row &state) {
  if (successorCount == successorPool.size())
    successorPool.emplace_back();
  Successor &successor = successorPool[successorCount++];
  successor.row = state;
  successor.step = nullptr;
  successor.event = nullptr;
  return successor;
}

/// Adds a rule's steps to the stubborn set. If several steps fit the event, those that change the state come first,
/// since a program rarely logs a step without effect.
void StubbornSuccessors::addRule(const StepRule &rule, const Event *event, size_t chain, ArrayRef<int64_t> wanted) {
  if (!unspecifiedSlot)
    unspecifiedSlot = Stepper::firstUnspecified(rule.access.reads, *currentRow);
  if (unspecifiedSlot)
    return;
  size_t before = successorCount, changing = successorCount;
  context.stepper.forEachMove(rule, *currentRow, wanted, [&](const Move &move) {
    if (move.step.leadsToError)
      return;
    context.goalMonitors.advance(*currentRow, move);
    Successor &successor = addSuccessor(move.successor);
    successor.step = &move.step;
    successor.message = move.message;
    successor.event = event;
  });
  if (event && successorCount > before + 1) {
    StateKey old, key;
    context.keyBuilder.buildKey(*currentRow, old);
    for (size_t i = before; i < successorCount; ++i)
      if (context.keyBuilder.buildKey(successorPool[i].row, key); key.bytes != old.bytes && changing++ != i)
        std::swap(successorPool[changing - 1], successorPool[i]);
  }
  for (size_t i = before; event && i < successorCount; ++i)
    if (event->loggedState.empty())
      ++successorPool[i].row[pendingComparisonSlot + 1 + chain];
    else
      successorPool[i].row[pendingComparisonSlot] = static_cast<int64_t>(chain) + 1;
  stubbornSetAccess.reads |= rule.access.reads;
  if (successorCount != before)
    stubbornSetAccess.writes |= rule.access.writes;
}

/// Returns the kind of the component's next event, if the component alone initiates that event and can reach it by
/// unlogged steps. Otherwise returns null.
const EventKind *StubbornSuccessors::nextEventKindOf(uint32_t component) {
  const Event *event = chainOfComponent[component] < 0 || (*currentRow)[pendingComparisonSlot] != 0
                           ? nullptr
                           : nextEventOf(*currentRow, chainOfComponent[component]);
  const EventKind *kind = event ? event->kind : nullptr;
  return kind && kind->leadingComponents.size() == 1 && kind->leadingComponents.front() == component &&
                 kind->locationsReachingSource[(*currentRow)[component]]
             ? kind
             : nullptr;
}

void StubbornSuccessors::includeComponent(uint32_t component) {
  if (includedComponents[component])
    return;
  includedComponents.set(component);
  stubbornSetAccess.reads.set(component);
  const EventKind *aim = nextEventKindOf(component);
  for (uint32_t number : rules.components[component].locations[(*currentRow)[component]].rulesAsLeader) {
    const StepRule &rule = rules.stepRules[number];
    if (Location to = rule.transition->to;
        rule.isUnlogged && to != ErrorLocation && (!aim || aim->locationsReachingSource[to]))
      addRule(rule);
  }
}

void StubbornSuccessors::includeChain(size_t chain) {
  if (includedChains[chain])
    return;
  includedChains.set(chain);
  const Event &event = *nextEventOf(*currentRow, chain);
  if (std::optional<size_t> other = blockingChain(*currentRow, event))
    return includeChain(*other);
  for (const Event::ActionMatch &match : event.matches) {
    ArrayRef<uint32_t> own = match.candidate->ruleIndices;
    for (uint32_t leader : event.kind->leadingComponents)
      if (ArrayRef<uint32_t> ledRules = rules.components[leader].locations[(*currentRow)[leader]].rulesAsLeader;
          !ledRules.empty())
        for (const uint32_t *rule = lower_bound(own, ledRules.front()); rule != own.end() && *rule <= ledRules.back();
             ++rule)
          addRule(rules.stepRules[*rule], &event, chain, match.message);
  }
  for (uint32_t leader : event.kind->leadingComponents)
    includeComponent(leader);
}

/// Returns true if a chain of events outside the stubborn set may conflict with the set. If the log gives variable
/// values, all events conflict, since no other event may come between an event's step and the comparison of its values.
bool StubbornSuccessors::mayConflictWithSet(size_t chain) {
  return !includedChains[chain] && nextEventOf(*currentRow, chain) &&
         (order.observedSlotCount != 0 || accessOfChain[chain].conflictsWith(stubbornSetAccess));
}

/// Adds all conflicting components and event chains to the stubborn set, up to a fixpoint. Without `mayGrow`, adds
/// nothing, and returns false if the set is not closed already.
bool StubbornSuccessors::closeStubbornSet(bool mayGrow) {
  for (bool hasGrown = true; std::exchange(hasGrown, false) && !unspecifiedSlot;) {
    for (uint32_t component = 0; component < chainOfComponent.size(); ++component)
      if (!includedComponents[component] &&
          rules.components[component].locations[(*currentRow)[component]].unloggedAccess.conflictsWith(
              stubbornSetAccess)) {
        if (!mayGrow)
          return false;
        includeComponent(component);
        hasGrown = true;
      }
    for (size_t chain = 0; chain < accessOfChain.size(); ++chain)
      if (mayConflictWithSet(chain)) {
        if (!mayGrow)
          return false;
        includeChain(chain);
        hasGrown = true;
      }
  }
  return true;
}

/// Tries to seed the stubborn set with a chain's next event, or with the steps that the event's component must take
/// first. Succeeds only if no other component conflicts with that set.
bool StubbornSuccessors::tryIndependentChain(size_t chain) {
  const Event *event = nextEventOf(*currentRow, chain);
  if (!event || event->kind->leadingComponents.size() != 1)
    return false;
  uint32_t leader = event->kind->leadingComponents.front();
  if (!blockingChain(*currentRow, *event)) {
    includeChain(chain);
  } else if (std::cmp_equal(chainOfComponent[leader], chain) && !event->kind->sourceLocations[(*currentRow)[leader]]) {
    includedChains.set(chain);
    includeComponent(leader);
  }
  if (successorCount != 0 && !unspecifiedSlot && closeStubbornSet(/*mayGrow=*/false))
    return true;
  clear();
  return false;
}

/// Tries to use a singleton stubborn set: the only enabled step of some component, if it accesses only that component's
/// own state. That is sound because every run can be reordered to begin with the step, or does not need the component.
/// A component without further events is skipped, since its state subsumes the one in which it has ended (see Layer).
bool StubbornSuccessors::tryPrivateStep() {
  auto isNoticed = [&](uint32_t rule) {
    return rules.stepRules[rule].access.writes.anyCommon(context.slotsAlwaysInKey);
  };
  for (auto [number, component] : enumerate(rules.components)) {
    const Rules::LocationInfo &at = component.locations[(*currentRow)[number]];
    if (!at.hasOnlyPrivateSteps || at.hasNoMoreEvents || any_of(at.rulesAsLeader, isNoticed))
      continue;
    const char *omissionReason = context.stepper.skippedStepReason;
    for (uint32_t rule : at.rulesAsLeader)
      addRule(rules.stepRules[rule]);
    if (successorCount == 1 && !unspecifiedSlot &&
        context.stepper.skippedStepReason ==
            omissionReason) // The step must be the component's only choice, so no alternative may have been skipped.
      return true;
    context.stepper.skippedStepReason = omissionReason;
    clear();
  }
  return false;
}

void StubbornSuccessors::compareLoggedState(size_t chain) {
  bool fits = true;
  Row &next = addSuccessor(*currentRow).row;
  for (auto [slot, value] : nextEventOf(*currentRow, chain)->loggedState) {
    stubbornSetAccess.reads.set(slot);
    fits &= next[slot] == Unspecified ? context.stepper.isInDomain(slot, value) : next[slot] == value;
    next[slot] = value;
  }
  next[pendingComparisonSlot] = 0;
  ++next[pendingComparisonSlot + 1 + chain];
  successorCount = fits;
  includedChains.set();
  // If the logged values match and none had to be filled into an `Unspecified` slot, no unlogged step needs to come
  // first.
  if (!fits || Stepper::firstUnspecified(stubbornSetAccess.reads, *currentRow))
    closeStubbornSet(/*mayGrow=*/true);
}

bool StubbornSuccessors::expand(const Row &state, bool maySkipFirstEvent) {
  currentRow = &state;
  clear();
  if (!context.goalMonitors.areStartedIn(state)) {
    unspecifiedSlot = Stepper::firstUnspecified(rules.monitoredSlots, state);
    if (!unspecifiedSlot)
      context.goalMonitors.startIn(addSuccessor(state).row);
  } else if (state[pendingComparisonSlot] != 0) {
    compareLoggedState(state[pendingComparisonSlot] - 1);
  } else if (!takesPrivateStepsEagerly || !tryPrivateStep()) {
    for (size_t chain = 0; maySkipFirstEvent && order.observedSlotCount == 0 && chain < accessOfChain.size(); ++chain)
      if (tryIndependentChain(chain))
        return true;
    includeChain(chainWithEarliestEvent(state));
    closeStubbornSet(/*mayGrow=*/true);
  }
  if (unspecifiedSlot) {
    successorCount = 0;
    for (int64_t value : context.stepper.domainOf(*unspecifiedSlot))
      addSuccessor(state).row[*unspecifiedSlot] = value;
  }
  return false;
}

} // namespace tenon::logs
