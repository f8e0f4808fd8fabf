//===- StubbornSuccessors.cpp - Partial order reduction for logs ----------===//

#include "StubbornSuccessors.h"

using namespace llvm;

namespace tenon::logs {

StubbornSuccessors::StubbornSuccessors(Subject &system, EventOrder &events)
    : comparisonSlot(system.rules.width), subject(system), rules(system.rules), order(events),
      chainOf(rules.components.size(), events.chains.size() == 1 ? 0 : Nobody), setAccess(rules.noAccess()),
      heldComponents(rules.components.size()), heldChains(events.chains.size()) {
  if (order.chains.size() > 1)
    describeChains();
}

void StubbornSuccessors::describeChains() {
  for (int chain = 0; chain < std::ssize(order.chains); ++chain) {
    StepAccess &reach = accessOfChain.emplace_back(rules.noAccess());
    DenseSet<const ActionCandidate *> seen;
    for (const Event &event : order.chains[chain])
      for (const Event::ActionMatch &way : event.matches)
        if (seen.insert(way.reading).second)
          for (uint32_t rule : way.reading->rules)
            addAccess(reach, rules.all[rule].access);
    BitVector moved = reach.writes;
    for (size_t component = 0; component < chainOf.size(); ++component)
      if (moved[component]) {
        chainOf[component] = chainOf[component] == Nobody ? chain : Several;
        for (const Rules::LocationInfo &at : rules.components[component].at)
          addAccess(reach, at.unloggedAccess);
      }
  }
}

size_t StubbornSuccessors::firstChain(const Row &state) {
  size_t first = 0;
  for (size_t chain = 1; chain < order.chains.size(); ++chain)
    if (const Event *event = nextOf(state, chain), *best = nextOf(state, first);
        event && (!best || event->rank < best->rank))
      first = chain;
  return first;
}

std::optional<size_t> StubbornSuccessors::blockingChain(const Row &state, const Event &event) const {
  std::optional<size_t> other;
  for (size_t chain = 0; chain < event.predecessorCounts.size(); ++chain)
    if (state[comparisonSlot + 1 + chain] < event.predecessorCounts[chain] && (!other || heldChains[chain]))
      other = chain;
  return other;
}

void StubbornSuccessors::clear() {
  successorCount = 0;
  unspecifiedSlot.reset();
  for (BitVector *set : {&setAccess.reads, &setAccess.writes, &heldComponents, &heldChains})
    set->reset();
}

StubbornSuccessors::Successor &StubbornSuccessors::add(const Row &state) {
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
    unspecifiedSlot = Stepper::firstUnspecified(rule.access.reads, *row);
  if (unspecifiedSlot)
    return;
  size_t before = successorCount, changing = successorCount;
  subject.stepper.take(rule, *row, wanted, [&](const Move &move) {
    if (move.step.fails)
      return;
    subject.goalMonitors.follow(*row, move);
    Successor &successor = add(move.next);
    successor.step = &move.step;
    successor.message = move.message;
    successor.event = event;
  });
  if (event && successorCount > before + 1) {
    StateKey old, key;
    subject.keys.make(*row, old);
    for (size_t i = before; i < successorCount; ++i)
      if (subject.keys.make(successorPool[i].row, key); key.bytes != old.bytes && changing++ != i)
        std::swap(successorPool[changing - 1], successorPool[i]);
  }
  for (size_t i = before; event && i < successorCount; ++i)
    if (event->state.empty())
      ++successorPool[i].row[comparisonSlot + 1 + chain];
    else
      successorPool[i].row[comparisonSlot] = static_cast<int64_t>(chain) + 1;
  setAccess.reads |= rule.access.reads;
  if (successorCount != before)
    setAccess.writes |= rule.access.writes;
}

/// Returns the kind of the component's next event, if the component alone initiates that event and can reach it by
/// unlogged steps. Otherwise returns null.
const EventKind *StubbornSuccessors::nextEventKindOf(uint32_t component) {
  const Event *event =
      chainOf[component] < 0 || (*row)[comparisonSlot] != 0 ? nullptr : nextOf(*row, chainOf[component]);
  const EventKind *kind = event ? event->kind : nullptr;
  return kind && kind->leadingComponents.size() == 1 && kind->leadingComponents.front() == component &&
                 kind->reachesSource[(*row)[component]]
             ? kind
             : nullptr;
}

void StubbornSuccessors::holdComponent(uint32_t component) {
  if (heldComponents[component])
    return;
  heldComponents.set(component);
  setAccess.reads.set(component);
  const EventKind *aim = nextEventKindOf(component);
  for (uint32_t number : rules.components[component].at[(*row)[component]].ledRules) {
    const StepRule &rule = rules.all[number];
    if (Location to = rule.transition->to; rule.isUnlogged && to != ErrorLocation && (!aim || aim->reachesSource[to]))
      addRule(rule);
  }
}

void StubbornSuccessors::holdChain(size_t chain) {
  if (heldChains[chain])
    return;
  heldChains.set(chain);
  const Event &event = *nextOf(*row, chain);
  if (std::optional<size_t> other = blockingChain(*row, event))
    return holdChain(*other);
  for (const Event::ActionMatch &way : event.matches) {
    ArrayRef<uint32_t> own = way.reading->rules;
    for (uint32_t leader : event.kind->leadingComponents)
      if (ArrayRef<uint32_t> ledRules = rules.components[leader].at[(*row)[leader]].ledRules; !ledRules.empty())
        for (const uint32_t *rule = lower_bound(own, ledRules.front()); rule != own.end() && *rule <= ledRules.back();
             ++rule)
          addRule(rules.all[*rule], &event, chain, way.message);
  }
  for (uint32_t leader : event.kind->leadingComponents)
    holdComponent(leader);
}

/// Returns true if a chain of events outside the stubborn set may conflict with the set. If the log gives variable
/// values, all events conflict, since no other event may come between an event's step and the comparison of its values.
bool StubbornSuccessors::mayInterfere(size_t chain) {
  return !heldChains[chain] && nextOf(*row, chain) &&
         (order.observedCount != 0 || accessOfChain[chain].conflictsWith(setAccess));
}

/// Adds all conflicting components and event chains to the stubborn set, up to a fixpoint. Without `mayGrow`, adds
/// nothing, and returns false if the set is not closed already.
bool StubbornSuccessors::closeStubbornSet(bool mayGrow) {
  for (bool hasGrown = true; std::exchange(hasGrown, false) && !unspecifiedSlot;) {
    for (uint32_t component = 0; component < chainOf.size(); ++component)
      if (!heldComponents[component] &&
          rules.components[component].at[(*row)[component]].unloggedAccess.conflictsWith(setAccess)) {
        if (!mayGrow)
          return false;
        holdComponent(component);
        hasGrown = true;
      }
    for (size_t chain = 0; chain < accessOfChain.size(); ++chain)
      if (mayInterfere(chain)) {
        if (!mayGrow)
          return false;
        holdChain(chain);
        hasGrown = true;
      }
  }
  return true;
}

/// Tries to seed the stubborn set with a chain's next event, or with the steps that the event's component must take
/// first. Succeeds only if no other component conflicts with that set.
bool StubbornSuccessors::tryIndependentChain(size_t chain) {
  const Event *event = nextOf(*row, chain);
  if (!event || event->kind->leadingComponents.size() != 1)
    return false;
  uint32_t leader = event->kind->leadingComponents.front();
  if (!blockingChain(*row, *event)) {
    holdChain(chain);
  } else if (std::cmp_equal(chainOf[leader], chain) && !event->kind->sources[(*row)[leader]]) {
    heldChains.set(chain);
    holdComponent(leader);
  }
  if (successorCount != 0 && !unspecifiedSlot && closeStubbornSet(/*mayGrow=*/false))
    return true;
  clear();
  return false;
}

/// Tries to use a singleton stubborn set: the only enabled step of some component, if it accesses only that component's
/// own state. That is sound because every run can be reordered to begin with the step, or does not need the component. A
/// component without further events is skipped, since its state subsumes the one in which it has ended (see Layer).
bool StubbornSuccessors::tryPrivateStep() {
  auto isNoticed = [&](uint32_t rule) { return rules.all[rule].access.writes.anyCommon(subject.keptSlots); };
  for (auto [number, component] : enumerate(rules.components)) {
    const Rules::LocationInfo &at = component.at[(*row)[number]];
    if (!at.hasOnlyPrivateSteps || at.isRetired || any_of(at.ledRules, isNoticed))
      continue;
    const char *omissionReason = subject.stepper.omissionReason;
    for (uint32_t rule : at.ledRules)
      addRule(rules.all[rule]);
    if (successorCount == 1 && !unspecifiedSlot &&
        subject.stepper.omissionReason == omissionReason) // The step must be the component's only choice, so no alternative may have been skipped.
      return true;
    subject.stepper.omissionReason = omissionReason;
    clear();
  }
  return false;
}

void StubbornSuccessors::compareLoggedState(size_t chain) {
  bool fits = true;
  Row &next = add(*row).row;
  for (auto [slot, value] : nextOf(*row, chain)->state) {
    setAccess.reads.set(slot);
    fits &= next[slot] == Unspecified ? subject.stepper.isInDomain(slot, value) : next[slot] == value;
    next[slot] = value;
  }
  next[comparisonSlot] = 0;
  ++next[comparisonSlot + 1 + chain];
  successorCount = fits;
  heldChains.set();
  // If the logged values match and none had to be filled into an `Unspecified` slot, no unlogged step needs to come first.
  if (!fits || Stepper::firstUnspecified(setAccess.reads, *row))
    closeStubbornSet(/*mayGrow=*/true);
}

bool StubbornSuccessors::expand(const Row &state, bool mayPutOff) {
  row = &state;
  clear();
  if (!subject.goalMonitors.hasBegun(state)) {
    unspecifiedSlot = Stepper::firstUnspecified(rules.watchedSlots, state);
    if (!unspecifiedSlot)
      subject.goalMonitors.begin(add(state).row);
  } else if (state[comparisonSlot] != 0) {
    compareLoggedState(state[comparisonSlot] - 1);
  } else if (!takesPrivateStepsEagerly || !tryPrivateStep()) {
    for (size_t chain = 0; mayPutOff && order.observedCount == 0 && chain < accessOfChain.size(); ++chain)
      if (tryIndependentChain(chain))
        return true;
    holdChain(firstChain(state));
    closeStubbornSet(/*mayGrow=*/true);
  }
  if (unspecifiedSlot) {
    successorCount = 0;
    for (int64_t value : subject.stepper.domainOf(*unspecifiedSlot))
      add(state).row[*unspecifiedSlot] = value;
  }
  return false;
}

} // namespace tenon::logs
