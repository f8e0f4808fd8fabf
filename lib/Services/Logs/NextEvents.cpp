//===- NextEvents.cpp - Which events can still follow in a session --------===//

#include "NextEvents.h"

#include "UnloggedClosure.h"

#include "tenon/Support/Tuning.h"

using namespace llvm;

namespace tenon::logs {

NextEvents::NextEvents(ValidationContext &system) : context(system) {
  if (!context.options.startsInAnyState)
    initialEventEnablingStates = eventEnablingStatesFrom(context.stepper.initialRows());
}

std::string NextEvents::keyOf(const Row &row) {
  StateKey key;
  context.keyBuilder.buildKey(row, key);
  return std::string(key.bytes);
}

std::optional<NextEvents::StateKeySet> NextEvents::eventEnablingStatesFrom(std::vector<Row> rows) {
  StateKeySet seen, ready;
  context.stepper.skippedStepReason = nullptr;
  while (!rows.empty()) {
    Row row = std::move(rows.back());
    rows.pop_back();
    if (!context.goalMonitors.areStartedIn(row)) {
      if (Stepper::firstUnspecified(context.rules.monitoredSlots, row))
        return std::nullopt;
      context.goalMonitors.startIn(row);
    }
    auto [key, isNew] = seen.insert(keyOf(row));
    if (!isNew)
      continue;
    for (const StepRule *rule : candidateRulesIn(context.rules, row)) {
      if (rule->action && !ready.contains(*key) && mayBeEnabled(context, *rule, row))
        ready.insert(*key);
      if (!rule->isUnlogged)
        continue;
      if (seen.size() > tuning::MaxStatesForNextEvents || Stepper::firstUnspecified(rule->access.reads, row))
        return std::nullopt;
      context.stepper.forEachMove(*rule, row, {}, [&](const Move &move) {
        if (move.step.leadsToError)
          return;
        context.goalMonitors.advance(row, move);
        rows.push_back(move.successor);
      });
    }
  }
  return context.stepper.skippedStepReason ? std::nullopt : std::optional(std::move(ready));
}

NextEvents::Kind NextEvents::classify(ArrayRef<NodeRef> states) {
  if (states.size() > tuning::MaxStatesForNextEvents)
    return Unknown;
  std::vector<Row> rows;
  StateKeySet keys;
  for (const NodeRef &node : states) {
    node->unpack(rows.emplace_back());
    rows.back().resize(context.rules.slotCount);
    keys.insert(keyOf(rows.back()));
  }
  if (kindCache.size() == tuning::MaxCachedSessionStateSets)
    kindCache.clear();
  auto [entry, isNew] = kindCache.try_emplace(std::move(keys), Unknown);
  if (std::optional<StateKeySet> ready = isNew ? eventEnablingStatesFrom(std::move(rows)) : std::nullopt)
    entry->second = ready->empty() ? NoEventPossible : ready == initialEventEnablingStates ? SameAsInitial : Unknown;
  return entry->second;
}

std::vector<std::string> NextEvents::nextActions(ArrayRef<NodeRef> states) {
  std::set<std::string> names;
  visitUnloggedClosure(context, states, tuning::MaxStatesForNextEvents, [&](const NodeRef &, const Row &row, bool) {
    for (const StepRule *rule : candidateRulesIn(context.rules, row))
      if (rule->action && mayBeEnabled(context, *rule, row))
        names.insert(formatLabel(rule->action->parts));
  });
  return {names.begin(), names.end()};
}

} // namespace tenon::logs
