//===- Lookahead.cpp - Can a thread still do its next event? --------------===//

#include "Lookahead.h"

#include "tenon/Support/Tuning.h"

using namespace llvm;

namespace tenon::logs {

void Lookahead::indexEvent(const Event &event) {
  for (const Event::ActionMatch &match : event.matches)
    for (uint32_t rule : match.candidate->ruleIndices)
      for (uint32_t partner : rules.stepRules[rule].participants) {
        std::deque<uint64_t> &ranks = upcomingRanks[partner];
        while (!ranks.empty() && ranks.front() < firstRank)
          ranks.pop_front();
        if (ranks.empty() || ranks.back() != event.rank)
          ranks.push_back(event.rank);
      }
}

uint64_t Lookahead::nextEventRankOf(uint32_t component, uint64_t rank) {
  const std::deque<uint64_t> &ranks = upcomingRanks[component];
  for (firstUnindexedRank = std::max(firstUnindexedRank, firstRank); ranks.empty() || ranks.back() < rank;
       ++firstUnindexedRank) {
    const Event *event =
        firstUnindexedRank < rank + tuning::LogLookaheadEvents ? order.peek(firstUnindexedRank) : nullptr;
    if (!event)
      return NoRank;
    indexEvent(*event);
  }
  return *lower_bound(ranks, rank);
}

bool Lookahead::dependsOnlyOnLocalState(const StepRule &rule, const Row &state) const {
  return rule.readsOnlyOwnSlots && !Stepper::firstUnspecified(rule.access.reads, state);
}

bool Lookahead::mayProduceEvent(const StepRule &rule, const Event::ActionMatch &match, const Row &state) {
  if (!dependsOnlyOnLocalState(rule, state))
    return true;
  bool isPossible = false;
  context.stepper.forEachMove(rule, state, match.message,
                              [&](const Move &move) { isPossible |= !move.step.leadsToError; });
  return isPossible;
}

/// Returns true if the component may reach its next event by taking this rule first. A step that depends on other
/// components is assumed to be enabled, and the slots that it writes become `Unspecified`.
bool Lookahead::mayReachEventBy(const StepRule &rule, LocalSearch &walk, const Row &state) {
  Location target = rule.transition->to;
  if (target == ErrorLocation || !walk.event.kind->locationsReachingSource[target]) {
    walk.affectsNoOtherComponent &= target == ErrorLocation;
    return false;
  }
  walk.affectsNoOtherComponent &= rule.accessesOnlyOwnSlots && !rule.access.writes.anyCommon(context.slotsAlwaysInKey);
  SmallVector<Row, 1> targets;
  if (dependsOnlyOnLocalState(rule, state)) {
    context.stepper.forEachMove(rule, state, {}, [&](const Move &move) {
      if (!move.step.leadsToError && targets.size() <= walk.stepsLeft)
        targets.push_back(move.successor);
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
  const Rules::LocationInfo &at = rules.components[walk.component].locations[state[walk.component]];
  if (walk.stepsLeft == 0 || at.mayJoinUnloggedStep)
    return true;
  --walk.stepsLeft;
  for (uint32_t number : at.rulesAsLeader) {
    const StepRule &rule = rules.stepRules[number];
    for (const Event::ActionMatch &match : walk.event.matches)
      if (binary_search(match.candidate->ruleIndices, number) && mayProduceEvent(rule, match, state))
        return true;
    if (rule.isUnlogged && mayReachEventBy(rule, walk, state))
      return true;
  }
  return false;
}

Lookahead::LookaheadResult Lookahead::lookAhead(uint32_t component, const Row &state, uint64_t rank) {
  if (rules.components[component].locations[state[component]].hasNoMoreEvents)
    return {};
  uint64_t failingRank = nextEventRankOf(component, rank);
  const Event *event = failingRank == NoRank ? nullptr : order.at(0, failingRank);
  if (!event || event->kind->leadingComponents.size() != 1 || event->kind->leadingComponents.front() != component)
    return {};
  LocalSearch walk{component, *event, tuning::MaxLogLookaheadStates};
  // If the stepper skips a step here, only this lookahead is incomplete, not the main search. So restore the main
  // search's `skippedStepReason` afterwards.
  const char *earlier = std::exchange(context.stepper.skippedStepReason, nullptr);
  bool isPossible = mayReachEvent(walk, state) || context.stepper.skippedStepReason;
  context.stepper.skippedStepReason = earlier;
  return isPossible ? LookaheadResult() : LookaheadResult{failingRank, walk.affectsNoOtherComponent};
}

} // namespace tenon::logs
