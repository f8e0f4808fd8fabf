//===- TestPlan.cpp - Tests for each transition of a small model ----------===//

#include "TestPlan.h"

#include "UnloggedClosure.h"

#include "tenon/Support/Tuning.h"

using namespace llvm;

namespace tenon::logs {

TestPlan::TestPlan(ValidationContext &system, Inputs &table, size_t maxTransitions) : context(system), inputs(table) {
  Row row = inputs.stepper.initialRows().front();
  for (unsigned slot = 0; slot < context.rules.slots.size(); ++slot)
    if (row[slot] == Unspecified) {
      ScalarValues values = inputs.stepper.domainOf(slot);
      if (values.empty())
        return;
      row[slot] = values.front();
    }
  std::string greeting;
  runUntilInput(row, greeting);
  for (uint32_t from = 0; from < states.size(); ++from) {
    states[from].node->unpack(row);
    std::vector<std::pair<Edge, Row>> found;
    for (const StepRule *rule : candidateRulesIn(context.rules, row))
      if (inputs.isTestInput(*rule))
        inputs.stepper.forEachMove(*rule, row, {}, [&](const Move &move) {
          if (!move.step.leadsToError)
            found.emplace_back(Edge{from, 0, inputs.internInput(*rule->action, move.message),
                                    describeCall(*rule->action, move.message)},
                               move.successor);
        });
    for (auto &[edge, next] : found) {
      edge.to = runUntilInput(std::move(next), edge.output);
      states[from].edgeByInput.try_emplace(edge.input, edges.size());
      edges.push_back(std::move(edge));
    }
    if (edges.size() > maxTransitions) {
      edges.clear();
      states.clear();
    }
  }
}

/// Takes steps that need no input for as long as possible, appends their outputs to `output`, and returns the index of
/// the resulting state.
uint32_t TestPlan::runUntilInput(Row row, std::string &output) {
  StateKey key;
  StringSet<> seen;
  for (context.keyBuilder.buildKey(row, key);
       seen.size() < tuning::MaxStepsBetweenTestInputs && seen.insert(key.bytes).second;
       context.keyBuilder.buildKey(row, key)) {
    std::vector<const StepRule *> rules = candidateRulesIn(context.rules, row);
    bool listens = any_of(rules, [&](const StepRule *rule) { return inputs.isTestInput(*rule); });
    Row next;
    for (const StepRule *rule : rules)
      if (next.empty() && !rule->isInput && !(listens && rule->action && rule->isUnlogged))
        inputs.stepper.forEachMove(*rule, row, {}, [&](const Move &move) {
          if (move.step.leadsToError || !next.empty())
            return;
          next = move.successor;
          output += rule->isUnlogged ? "" : " " + describeCall(*rule->action, move.message);
        });
    if (next.empty())
      break;
    row = std::move(next);
  }
  auto [known, isNew] = stateIndexByKey.try_emplace(key.bytes, states.size());
  if (isNew)
    states.push_back({makeIntrusiveRefCnt<Node>(row), edges.size()});
  return known->second;
}

InputSequence TestPlan::pathThrough(const Edge &edge) const {
  InputSequence test{edge.input};
  for (uint32_t state = edge.from; state != 0; state = edges[states[state].incomingEdge].from)
    test.push_back(edges[states[state].incomingEdge].input);
  std::reverse(test.begin(), test.end());
  return test;
}

const TestPlan::Edge *TestPlan::edgeOf(uint32_t state, TestInputId input) const {
  auto found = states[state].edgeByInput.find(input);
  return found == states[state].edgeByInput.end() ? nullptr : &edges[found->second];
}

/// Returns a shortest input sequence that both states accept with different outputs, or an empty one if none was found.
InputSequence TestPlan::distinguishingSuffix(uint32_t first, uint32_t second) const {
  std::vector<std::tuple<uint32_t, uint32_t, InputSequence>> pairs{{first, second, {}}};
  DenseSet<std::pair<uint32_t, uint32_t>> seen{{first, second}};
  for (size_t next = 0; next < pairs.size(); ++next) {
    auto [one, other, test] = pairs[next];
    test.emplace_back();
    for (auto [input, number] : states[one].edgeByInput) {
      const Edge &own = edges[number], *its = edgeOf(other, input);
      test.back() = input;
      if (its && its->output != own.output)
        return test;
      if (its && its->to != own.to && pairs.size() < tuning::MaxPairsToDistinguishStates &&
          seen.insert({own.to, its->to}).second)
        pairs.emplace_back(own.to, its->to, test);
    }
  }
  return {};
}

bool TestPlan::distinguishes(const InputSequence &test, uint32_t first, uint32_t second) const {
  for (TestInputId input : test) {
    const Edge *own = edgeOf(first, input), *its = edgeOf(second, input);
    if (!its || own->output != its->output)
      return its != nullptr;
    first = own->to;
    second = its->to;
  }
  return false;
}

ArrayRef<InputSequence> TestPlan::identifyingSuffixes(uint32_t state) {
  if (states[state].identifyingSuffixes)
    return *states[state].identifyingSuffixes;
  std::vector<InputSequence> &tests = states[state].identifyingSuffixes.emplace();
  for (uint32_t other = 0, searches = 0; other < states.size() && searches < tuning::MaxDistinguishingSearches;
       ++other) {
    if (other == state || any_of(tests, [&](const InputSequence &test) { return distinguishes(test, state, other); }))
      continue;
    ++searches;
    if (InputSequence found = distinguishingSuffix(state, other); !found.empty()) {
      llvm::erase_if(tests,
                     [&](const InputSequence &test) { return ArrayRef(found).take_front(test.size()).equals(test); });
      tests.push_back(std::move(found));
    }
  }
  return tests;
}

} // namespace tenon::logs
