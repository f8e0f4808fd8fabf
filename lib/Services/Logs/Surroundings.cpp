//===- Surroundings.cpp - All that can happen before the next event -------===//

#include "Surroundings.h"

#include "llvm/ADT/StringSet.h"

using namespace llvm;

namespace tenon::logs {

std::vector<const StepRule *> rulesAt(const Rules &rules, const Row &row) {
  std::vector<const StepRule *> found;
  for (auto [number, component] : enumerate(rules.components))
    for (uint32_t rule : component.at[row[number]].led)
      found.push_back(&rules.all[rule]);
  return found;
}

bool visitSurroundings(Subject &subject, ArrayRef<NodeRef> starts, size_t most,
                       function_ref<void(const NodeRef &, const Row &, bool)> visit) {
  std::vector<NodeRef> nodes = starts.take_front(most);
  bool isComplete = starts.size() <= most;
  StringSet<> seen;
  for (const NodeRef &node : nodes)
    seen.insert(node->key.bytes);
  Row row;
  StateKey key;
  for (size_t next = 0; next < nodes.size(); ++next) {
    NodeRef node = nodes[next];
    auto child = [&](const Row &state) {
      auto made = makeIntrusiveRefCnt<Node>(state);
      made->parent = node;
      return made;
    };
    auto add = [&](const Row &state) {
      subject.keys.make(state, key);
      if (!seen.insert(key.bytes).second)
        return false;
      isComplete &= nodes.size() < most;
      if (isComplete)
        nodes.push_back(child(state));
      return isComplete;
    };
    node->unpack(row);
    std::vector<const StepRule *> rules = rulesAt(subject.rules, row);
    for (const StepRule *rule : rules)
      while (std::optional<unsigned> slot = Stepper::firstOpen(rule->access.reads, row)) {
        Numbers values = subject.stepper.choicesAt(*slot);
        if (values.empty())
          return false;
        for (int64_t value : drop_begin(values)) {
          row[*slot] = value;
          add(row);
        }
        row[*slot] = values.front();
        node = child(row);
      }
    bool isStable = true;
    for (const StepRule *rule : rules)
      if (rule->isUnseen)
        subject.stepper.take(*rule, row, {}, [&](const Move &move) {
          isStable &= move.step.fails || rule->action;
          if (!move.step.fails && add(move.next)) {
            nodes.back()->step = &move.step;
            nodes.back()->message = move.message;
          }
        });
    visit(node, row, isStable);
  }
  return isComplete;
}

} // namespace tenon::logs
