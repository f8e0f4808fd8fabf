//===- NeededSteps.cpp - Only the steps that the next event needs ---------===//

#include "NeededSteps.h"

using namespace llvm;

namespace tenon::logs {

NeededSteps::NeededSteps(Subject &system, EventOrder &events)
    : comparing(system.rules.width), subject(system), rules(system.rules), order(events),
      chainOf(rules.components.size(), events.chains.size() == 1 ? 0 : Nobody), touched(rules.noAccess()),
      heldComponents(rules.components.size()), heldChains(events.chains.size()) {
  if (order.chains.size() > 1)
    describeChains();
}

void NeededSteps::describeChains() {
  for (int chain = 0; chain < std::ssize(order.chains); ++chain) {
    StepAccess &reach = reachOfChain.emplace_back(rules.noAccess());
    DenseSet<const ActionReading *> seen;
    for (const Event &event : order.chains[chain])
      for (const Event::ActionMatch &way : event.ways)
        if (seen.insert(way.reading).second)
          for (uint32_t rule : way.reading->rules)
            addAccess(reach, rules.all[rule].access);
    BitVector moved = reach.writes;
    for (size_t component = 0; component < chainOf.size(); ++component)
      if (moved[component]) {
        chainOf[component] = chainOf[component] == Nobody ? chain : Several;
        for (const Rules::AtLocation &at : rules.components[component].at)
          addAccess(reach, at.quiet);
      }
  }
}

size_t NeededSteps::firstChain(const Row &state) {
  size_t first = 0;
  for (size_t chain = 1; chain < order.chains.size(); ++chain)
    if (const Event *event = nextOf(state, chain), *best = nextOf(state, first);
        event && (!best || event->rank < best->rank))
      first = chain;
  return first;
}

std::optional<size_t> NeededSteps::awaited(const Row &state, const Event &event) const {
  std::optional<size_t> other;
  for (size_t chain = 0; chain < event.needs.size(); ++chain)
    if (state[comparing + 1 + chain] < event.needs[chain] && (!other || heldChains[chain]))
      other = chain;
  return other;
}

void NeededSteps::clear() {
  found = 0;
  undecided.reset();
  for (BitVector *set : {&touched.reads, &touched.writes, &heldComponents, &heldChains})
    set->reset();
}

NeededSteps::Successor &NeededSteps::add(const Row &state) {
  if (found == pool.size())
    pool.emplace_back();
  Successor &successor = pool[found++];
  successor.row = state;
  successor.step = nullptr;
  successor.event = nullptr;
  return successor;
}

/// Adds a rule's steps to the stubborn set. If several steps fit the event, those that change the state come first,
/// since a program rarely logs a step without effect.
void NeededSteps::addRule(const StepRule &rule, const Event *event, size_t chain, ArrayRef<int64_t> wanted) {
  if (!undecided)
    undecided = Stepper::firstUnspecified(rule.access.reads, *row);
  if (undecided)
    return;
  size_t before = found, changing = found;
  subject.stepper.take(rule, *row, wanted, [&](const Move &move) {
    if (move.step.fails)
      return;
    subject.watch.follow(*row, move);
    Successor &successor = add(move.next);
    successor.step = &move.step;
    successor.message = move.message;
    successor.event = event;
  });
  if (event && found > before + 1) {
    StateKey old, key;
    subject.keys.make(*row, old);
    for (size_t i = before; i < found; ++i)
      if (subject.keys.make(pool[i].row, key); key.bytes != old.bytes && changing++ != i)
        std::swap(pool[changing - 1], pool[i]);
  }
  for (size_t i = before; event && i < found; ++i)
    if (event->state.empty())
      ++pool[i].row[comparing + 1 + chain];
    else
      pool[i].row[comparing] = static_cast<int64_t>(chain) + 1;
  touched.reads |= rule.access.reads;
  if (found != before)
    touched.writes |= rule.access.writes;
}

/// Returns the kind of the next event that moves this component, if the component leads that event and can reach it by
/// unlogged steps. Otherwise returns null.
const EventKind *NeededSteps::aimOf(uint32_t component) {
  const Event *event = chainOf[component] < 0 || (*row)[comparing] != 0 ? nullptr : nextOf(*row, chainOf[component]);
  const EventKind *kind = event ? event->kind : nullptr;
  return kind && kind->leaders.size() == 1 && kind->leaders.front() == component && kind->approaches[(*row)[component]]
             ? kind
             : nullptr;
}

void NeededSteps::holdComponent(uint32_t component) {
  if (heldComponents[component])
    return;
  heldComponents.set(component);
  touched.reads.set(component);
  const EventKind *aim = aimOf(component);
  for (uint32_t number : rules.components[component].at[(*row)[component]].led) {
    const StepRule &rule = rules.all[number];
    if (Location to = rule.transition->to; rule.isUnlogged && to != ErrorLocation && (!aim || aim->approaches[to]))
      addRule(rule);
  }
}

void NeededSteps::holdChain(size_t chain) {
  if (heldChains[chain])
    return;
  heldChains.set(chain);
  const Event &event = *nextOf(*row, chain);
  if (std::optional<size_t> other = awaited(*row, event))
    return holdChain(*other);
  for (const Event::ActionMatch &way : event.ways) {
    ArrayRef<uint32_t> own = way.reading->rules;
    for (uint32_t leader : event.kind->leaders)
      if (ArrayRef<uint32_t> led = rules.components[leader].at[(*row)[leader]].led; !led.empty())
        for (const uint32_t *rule = lower_bound(own, led.front()); rule != own.end() && *rule <= led.back(); ++rule)
          addRule(rules.all[*rule], &event, chain, way.message);
  }
  for (uint32_t leader : event.kind->leaders)
    holdComponent(leader);
}

/// Returns true if a chain outside the stubborn set may conflict with it. If the log gives states, all events conflict,
/// since no other event may come between an event's step and the comparison of its state.
bool NeededSteps::mayInterfere(size_t chain) {
  return !heldChains[chain] && nextOf(*row, chain) &&
         (order.observedCount != 0 || reachOfChain[chain].conflictsWith(touched));
}

/// Adds all conflicting components and chains to the stubborn set, up to a fixpoint. Without `mayGrow`, returns false
/// if there is one to add.
bool NeededSteps::close(bool mayGrow) {
  for (bool hasGrown = true; std::exchange(hasGrown, false) && !undecided;) {
    for (uint32_t component = 0; component < chainOf.size(); ++component)
      if (!heldComponents[component] &&
          rules.components[component].at[(*row)[component]].quiet.conflictsWith(touched)) {
        if (!mayGrow)
          return false;
        holdComponent(component);
        hasGrown = true;
      }
    for (size_t chain = 0; chain < reachOfChain.size(); ++chain)
      if (mayInterfere(chain)) {
        if (!mayGrow)
          return false;
        holdChain(chain);
        hasGrown = true;
      }
  }
  return true;
}

/// Tries to seed the stubborn set with a chain's next event, or with the steps that its leader must take first.
/// Succeeds only if no other component conflicts with that set.
bool NeededSteps::tryAlone(size_t chain) {
  const Event *event = nextOf(*row, chain);
  if (!event || event->kind->leaders.size() != 1)
    return false;
  uint32_t leader = event->kind->leaders.front();
  if (!awaited(*row, *event)) {
    holdChain(chain);
  } else if (std::cmp_equal(chainOf[leader], chain) && !event->kind->sources[(*row)[leader]]) {
    heldChains.set(chain);
    holdComponent(leader);
  }
  if (found != 0 && !undecided && close(/*mayGrow=*/false))
    return true;
  clear();
  return false;
}

/// Tries to make one component's only private step the whole stubborn set. That is sound because every run either can
/// be reordered to begin with the step, or does not need the component. A retired component is not advanced, since its
/// state already subsumes the one in which it has ended (see Layer).
bool NeededSteps::tryPassage() {
  auto isNoticed = [&](uint32_t rule) { return rules.all[rule].access.writes.anyCommon(subject.kept); };
  for (auto [number, component] : enumerate(rules.components)) {
    const Rules::AtLocation &at = component.at[(*row)[number]];
    if (!at.isPassage || at.isRetired || any_of(at.led, isNoticed))
      continue;
    const char *omission = subject.stepper.omission;
    for (uint32_t rule : at.led)
      addRule(rules.all[rule]);
    if (found == 1 && !undecided && subject.stepper.omission == omission) // Postpone choices between steps.
      return true;
    subject.stepper.omission = omission;
    clear();
  }
  return false;
}

void NeededSteps::compare(size_t chain) {
  bool fits = true;
  Row &next = add(*row).row;
  for (auto [slot, value] : nextOf(*row, chain)->state) {
    touched.reads.set(slot);
    fits &= next[slot] == Unspecified ? subject.stepper.admits(slot, value) : next[slot] == value;
    next[slot] = value;
  }
  next[comparing] = 0;
  ++next[comparing + 1 + chain];
  found = fits;
  heldChains.set();
  // If the comparison succeeded without fixing an unspecified value, all unlogged steps can wait until after it.
  if (!fits || Stepper::firstUnspecified(touched.reads, *row))
    close(/*mayGrow=*/true);
}

bool NeededSteps::expand(const Row &state, bool mayPutOff) {
  row = &state;
  clear();
  if (!subject.watch.hasBegun(state)) {
    undecided = Stepper::firstUnspecified(rules.watched, state);
    if (!undecided)
      subject.watch.begin(add(state).row);
  } else if (state[comparing] != 0) {
    compare(state[comparing] - 1);
  } else if (!takesPrivateStepsEagerly || !tryPassage()) {
    for (size_t chain = 0; mayPutOff && order.observedCount == 0 && chain < reachOfChain.size(); ++chain)
      if (tryAlone(chain))
        return true;
    holdChain(firstChain(state));
    close(/*mayGrow=*/true);
  }
  if (undecided) {
    found = 0;
    for (int64_t value : subject.stepper.choicesAt(*undecided))
      add(state).row[*undecided] = value;
  }
  return false;
}

} // namespace tenon::logs
