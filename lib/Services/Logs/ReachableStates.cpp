//===- ReachableStates.cpp - Where a log may begin ------------------------===//

#include "ReachableStates.h"

#include "UnloggedClosure.h"

using namespace llvm;

namespace tenon::logs {

ReachableStates::ReachableStates(Subject &system) : subject(system) {
  for (const Row &row : subject.stepper.initialRows())
    add(row, nullptr);
}

void ReachableStates::add(const Row &state, Node *parent, const Move *move) {
  subject.keys.make(state, key);
  if (!seen.insert(key.bytes).second)
    return;
  Node &node = *pending.emplace_back(makeIntrusiveRefCnt<Node>(state));
  node.parent = parent;
  node.isBeforeLog = true;
  if (move) {
    node.step = &move->step;
    node.message = move->message;
  }
  if (subject.goalMonitors.violatedWatcher(state))
    node.noteViolation();
}

void ReachableStates::expand(Node &node) {
  Row row;
  node.unpack(row);
  std::vector<const StepRule *> rules = rulesAt(subject.rules, row);
  BitVector needed = subject.rules.watchedSlots;
  for (const StepRule *rule : rules)
    needed |= rule->access.reads;
  if (std::optional<unsigned> slot = Stepper::firstUnspecified(needed, row)) {
    for (int64_t value : subject.stepper.domainOf(*slot)) {
      row[*slot] = value;
      add(row, &node);
    }
    return;
  }
  if (!subject.goalMonitors.hasBegun(row)) {
    subject.goalMonitors.begin(row);
    return add(row, &node);
  }
  for (const StepRule *rule : rules)
    subject.stepper.take(*rule, row, {}, [&](const Move &move) {
      if (move.step.fails)
        return;
      subject.goalMonitors.follow(row, move);
      add(move.next, &node, &move);
    });
}

NodeRef ReachableStates::next() {
  NodeRef node = std::move(pending.front());
  pending.pop_front();
  expand(*node);
  return node;
}

} // namespace tenon::logs
