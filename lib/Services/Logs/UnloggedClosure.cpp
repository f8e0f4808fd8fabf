//===- UnloggedClosure.cpp - All that can happen before the next event ----===//

#include "UnloggedClosure.h"

#include "tenon/Core/Program/StepParts.h"
#include "tenon/Support/StrongComponents.h"

#include "llvm/ADT/StringMap.h"

using namespace llvm;

namespace tenon::logs {

std::vector<const StepRule *> candidateRulesIn(const Rules &rules, const Row &row) {
  std::vector<const StepRule *> found;
  for (auto [number, component] : enumerate(rules.components))
    for (uint32_t rule : component.locations[row[number]].rulesAsLeader)
      found.push_back(&rules.stepRules[rule]);
  return found;
}

bool mayBeEnabled(ValidationContext &context, const StepRule &rule, const Row &row) {
  const ProgramAction &action = rule.transition->action;
  if (Stepper::firstUnspecified(rule.access.reads, row))
    return true;
  if (!action.inputs.empty() &&
      !rule.receivingComponent) // Check only the guard, since enumerating inputs costs too much.
    return !action.guard || !action.choices.empty() || mentionsInputs(action.guard) ||
           context.stepper.evaluator.holds(action.guard, context.stepper.valuesIn(row));
  bool isPossible = false;
  context.stepper.forEachMove(rule, row, {}, [&](const Move &move) { isPossible |= !move.step.leadsToError; });
  return isPossible;
}

bool mayEventBeEnabled(ValidationContext &context, const Row &row) {
  return any_of(candidateRulesIn(context.rules, row),
                [&](const StepRule *rule) { return rule->action && mayBeEnabled(context, *rule, row); });
}

bool visitUnloggedClosure(ValidationContext &context, ArrayRef<NodeRef> starts, size_t maxStates,
                          function_ref<void(const NodeRef &, const Row &, bool)> visit, SilentStepGraph *silent,
                          bool followsWatchers) {
  std::vector<NodeRef> nodes = starts.take_front(maxStates);
  bool isComplete = starts.size() <= maxStates;
  StringMap<uint32_t> numbers;
  for (auto [number, node] : enumerate(nodes))
    numbers.try_emplace(node->key.bytes, number);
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
      context.keyBuilder.buildKey(state, key);
      if (!numbers.try_emplace(key.bytes, nodes.size()).second)
        return false;
      isComplete &= nodes.size() < maxStates;
      if (isComplete)
        nodes.push_back(child(state));
      return isComplete;
    };
    node->unpack(row);
    std::vector<const StepRule *> rules = candidateRulesIn(context.rules, row);
    if (followsWatchers && context.goalMonitors.violatedWatcher(row))
      rules.clear();
    for (const StepRule *rule : rules)
      while (std::optional<unsigned> slot = Stepper::firstUnspecified(rule->access.reads, row)) {
        ScalarValues values = context.stepper.domainOf(*slot);
        if (values.empty())
          return false;
        for (int64_t value : drop_begin(values)) {
          row[*slot] = value;
          add(row);
        }
        row[*slot] = values.front();
        node = child(row);
      }
    SilentStepGraph::value_type targets;
    for (const StepRule *rule : rules)
      if (rule->isUnlogged)
        context.stepper.forEachMove(*rule, row, {}, [&](const Move &move) {
          if (move.step.leadsToError)
            return;
          if (followsWatchers && context.goalMonitors.areStartedIn(row))
            context.goalMonitors.advance(row, move);
          if (add(move.successor)) {
            nodes.back()->step = &move.step;
            nodes.back()->message = move.message;
          }
          if (!rule->action)
            targets.push_back(numbers.lookup(key.bytes));
        });
    visit(node, row, targets.empty());
    if (silent)
      silent->push_back(std::move(targets));
  }
  return isComplete;
}

std::vector<std::vector<uint32_t>> terminalCycles(const SilentStepGraph &silent) {
  auto unvisited = static_cast<uint32_t>(silent.size());
  Components components = findComponents(unvisited + 1, [&](uint32_t state, size_t i) -> std::optional<uint32_t> {
    if (state == unvisited || i >= silent[state].size())
      return std::nullopt;
    return std::min(silent[state][i], unvisited);
  });
  std::vector<std::vector<uint32_t>> cycles(components.count());
  for (uint32_t state = 0; state < unvisited; ++state)
    if (!components.isTrivial[components.componentOfNode[state]])
      cycles[components.componentOfNode[state]].push_back(state);
  for (uint32_t state = 0; state < unvisited; ++state)
    for (uint32_t target : silent[state])
      if (components.componentOfNode[std::min(target, unvisited)] != components.componentOfNode[state])
        cycles[components.componentOfNode[state]].clear();
  llvm::erase_if(cycles, [](const std::vector<uint32_t> &cycle) { return cycle.empty(); });
  return cycles;
}

} // namespace tenon::logs
