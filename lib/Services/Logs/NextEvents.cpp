//===- NextEvents.cpp - Which events can still follow in a session --------===//

#include "NextEvents.h"

#include "UnloggedClosure.h"

using namespace llvm;

namespace tenon::logs {

static constexpr size_t FewProspects = 64;

NextEvents::NextEvents(Subject &system) : subject(system) {
  if (!subject.options.startsInAnyState)
    initialReadyStates = readyStatesFrom(subject.stepper.initialRows());
}

std::string NextEvents::keyOf(const Row &row) {
  StateKey key;
  subject.keys.make(row, key);
  return std::string(key.bytes);
}

std::optional<NextEvents::Keys> NextEvents::readyStatesFrom(std::vector<Row> rows) {
  Keys seen, ready;
  subject.stepper.omissionReason = nullptr;
  while (!rows.empty()) {
    Row row = std::move(rows.back());
    rows.pop_back();
    if (!subject.goalMonitors.hasBegun(row)) {
      if (Stepper::firstUnspecified(subject.rules.watchedSlots, row))
        return std::nullopt;
      subject.goalMonitors.begin(row);
    }
    auto [key, isNew] = seen.insert(keyOf(row));
    if (!isNew)
      continue;
    for (const StepRule *rule : rulesAt(subject.rules, row)) {
      if (rule->action && !ready.contains(*key) && mayHappen(subject, *rule, row))
        ready.insert(*key);
      if (!rule->isUnlogged)
        continue;
      if (seen.size() > FewProspects || Stepper::firstUnspecified(rule->access.reads, row))
        return std::nullopt;
      subject.stepper.take(*rule, row, {}, [&](const Move &move) {
        if (move.step.fails)
          return;
        subject.goalMonitors.follow(row, move);
        rows.push_back(move.next);
      });
    }
  }
  return subject.stepper.omissionReason ? std::nullopt : std::optional(std::move(ready));
}

NextEvents::Kind NextEvents::of(ArrayRef<NodeRef> states) {
  constexpr size_t MostKnown = 4096;
  if (states.size() > FewProspects)
    return Unknown;
  std::vector<Row> rows;
  Keys keys;
  for (const NodeRef &node : states) {
    node->unpack(rows.emplace_back());
    rows.back().resize(subject.rules.width);
    keys.insert(keyOf(rows.back()));
  }
  if (cache.size() == MostKnown)
    cache.clear();
  auto [entry, isNew] = cache.try_emplace(std::move(keys), Unknown);
  if (std::optional<Keys> ready = isNew ? readyStatesFrom(std::move(rows)) : std::nullopt)
    entry->second = ready->empty() ? Ended : ready == initialReadyStates ? SameAsInitial : Unknown;
  return entry->second;
}

std::vector<std::string> NextEvents::nextActions(ArrayRef<NodeRef> states) {
  std::set<std::string> names;
  visitUnloggedClosure(subject, states, FewProspects, [&](const NodeRef &, const Row &row, bool) {
    for (const StepRule *rule : rulesAt(subject.rules, row))
      if (rule->action && mayHappen(subject, *rule, row))
        names.insert(writtenName(rule->action->parts));
  });
  return {names.begin(), names.end()};
}

} // namespace tenon::logs
