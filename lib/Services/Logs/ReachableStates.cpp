//===- ReachableStates.cpp - Where a log may begin ------------------------===//

#include "ReachableStates.h"

#include "UnloggedClosure.h"

using namespace llvm;

namespace tenon::logs {

ReachableStates::ReachableStates(ValidationContext &system) : context(system) {
  for (const Row &row : context.stepper.initialRows())
    add(row, nullptr);
}

void ReachableStates::add(const Row &state, Node *parent, const Move *move) {
  context.keyBuilder.buildKey(state, scratchKey);
  if (!seenKeys.insert(scratchKey.bytes).second)
    return;
  Node &node = *worklist.emplace_back(makeIntrusiveRefCnt<Node>(state));
  node.parent = parent;
  node.precedesLogStart = true;
  if (move) {
    node.step = &move->step;
    node.message = move->message;
  }
  if (context.goalMonitors.violatedWatcher(state))
    node.recordViolation();
}

void ReachableStates::expand(Node &node) {
  Row row;
  node.unpack(row);
  std::vector<const StepRule *> rules = candidateRulesIn(context.rules, row);
  BitVector needed = context.rules.monitoredSlots;
  for (const StepRule *rule : rules)
    needed |= rule->access.reads;
  if (std::optional<unsigned> slot = Stepper::firstUnspecified(needed, row)) {
    for (int64_t value : context.stepper.domainOf(*slot)) {
      row[*slot] = value;
      add(row, &node);
    }
    return;
  }
  if (!context.goalMonitors.areStartedIn(row)) {
    context.goalMonitors.startIn(row);
    return add(row, &node);
  }
  for (const StepRule *rule : rules)
    context.stepper.forEachMove(*rule, row, {}, [&](const Move &move) {
      if (move.step.leadsToError)
        return;
      context.goalMonitors.advance(row, move);
      add(move.successor, &node, &move);
    });
}

NodeRef ReachableStates::next() {
  NodeRef node = std::move(worklist.front());
  worklist.pop_front();
  expand(*node);
  return node;
}

} // namespace tenon::logs
