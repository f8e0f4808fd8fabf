//===- Lookahead.cpp - Can a thread still do its next event? --------------===//

#include "Lookahead.h"

using namespace llvm;

namespace tenon::logs {

void Lookahead::indexEvent(const Event &event) {
  for (const Event::ActionMatch &way : event.matches)
    for (uint32_t rule : way.reading->rules)
      for (uint32_t partner : rules.all[rule].partners) {
        std::deque<uint64_t> &ranks = upcomingRanks[partner];
        while (!ranks.empty() && ranks.front() < firstRank)
          ranks.pop_front();
        if (ranks.empty() || ranks.back() != event.rank)
          ranks.push_back(event.rank);
      }
}

uint64_t Lookahead::nextEventOf(uint32_t component, uint64_t rank) {
  constexpr uint64_t Horizon = 4096;
  const std::deque<uint64_t> &ranks = upcomingRanks[component];
  for (indexedEnd = std::max(indexedEnd, firstRank); ranks.empty() || ranks.back() < rank; ++indexedEnd) {
    const Event *event = indexedEnd < rank + Horizon ? order.peek(indexedEnd) : nullptr;
    if (!event)
      return NoRank;
    indexEvent(*event);
  }
  return *lower_bound(ranks, rank);
}

bool Lookahead::isPredictable(const StepRule &rule, const Row &state) const {
  return rule.readsOnlyOwnSlots && !Stepper::firstUnspecified(rule.access.reads, state);
}

bool Lookahead::mayProduceEvent(const StepRule &rule, const Event::ActionMatch &way, const Row &state) {
  if (!isPredictable(rule, state))
    return true;
  bool isPossible = false;
  subject.stepper.take(rule, state, way.message, [&](const Move &move) { isPossible |= !move.step.fails; });
  return isPossible;
}

/// Returns true if the component may reach its next event by taking this rule first. A step that depends on other
/// components is assumed to be enabled, and the slots that it writes become `Unspecified`.
bool Lookahead::mayReachEventBy(const StepRule &rule, LocalSearch &walk, const Row &state) {
  Location target = rule.transition->to;
  if (target == ErrorLocation || !walk.event.kind->reachesSource[target]) {
    walk.isPrivate &= target == ErrorLocation;
    return false;
  }
  walk.isPrivate &= rule.isPrivate && !rule.access.writes.anyCommon(subject.keptSlots);
  SmallVector<Row, 1> targets;
  if (isPredictable(rule, state)) {
    subject.stepper.take(rule, state, {}, [&](const Move &move) {
      if (!move.step.fails && targets.size() <= walk.stepsLeft)
        targets.push_back(move.next);
    });
  } else {
    Row &next = targets.emplace_back(state);
    for (unsigned slot : rule.access.writes.set_bits())
      if (slot >= rules.components.size())
        next[slot] = Unspecified;
    next[walk.component] = target;
  }
  return any_of(targets, [&](const Row &next) { return mayReachEvent(walk, next); });
}

bool Lookahead::mayReachEvent(LocalSearch &walk, const Row &state) {
  const Rules::LocationInfo &at = rules.components[walk.component].at[state[walk.component]];
  if (walk.stepsLeft == 0 || at.mayJoinUnloggedStep)
    return true;
  --walk.stepsLeft;
  for (uint32_t number : at.ledRules) {
    const StepRule &rule = rules.all[number];
    for (const Event::ActionMatch &way : walk.event.matches)
      if (binary_search(way.reading->rules, number) && mayProduceEvent(rule, way, state))
        return true;
    if (rule.isUnlogged && mayReachEventBy(rule, walk, state))
      return true;
  }
  return false;
}

Lookahead::LookaheadResult Lookahead::lookAhead(uint32_t component, const Row &state, uint64_t rank) {
  constexpr unsigned MaxSteps = 16;
  if (rules.components[component].at[state[component]].isRetired)
    return {};
  uint64_t failingRank = nextEventOf(component, rank);
  const Event *event = failingRank == NoRank ? nullptr : order.at(0, failingRank);
  if (!event || event->kind->leadingComponents.size() != 1 || event->kind->leadingComponents.front() != component)
    return {};
  LocalSearch walk{component, *event, MaxSteps};
  // If the stepper skips a step here, only this lookahead is incomplete, not the main search. So restore the main
  // search's `skippedStepReason` afterwards.
  const char *earlier = std::exchange(subject.stepper.omissionReason, nullptr);
  bool isPossible = mayReachEvent(walk, state) || subject.stepper.omissionReason;
  subject.stepper.omissionReason = earlier;
  return isPossible ? LookaheadResult() : LookaheadResult{failingRank, walk.isPrivate};
}

} // namespace tenon::logs
