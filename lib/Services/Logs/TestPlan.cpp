//===- TestPlan.cpp - Tests for each transition of a small model ----------===//

#include "TestPlan.h"

#include "UnloggedClosure.h"

using namespace llvm;

namespace tenon::logs {

TestPlan::TestPlan(Subject &system, Inputs &table, size_t maxTransitions) : subject(system), inputs(table) {
  Row row = inputs.stepper.initialRows().front();
  for (unsigned slot = 0; slot < subject.rules.slots.size(); ++slot)
    if (row[slot] == Unspecified) {
      Numbers values = inputs.stepper.domainOf(slot);
      if (values.empty())
        return;
      row[slot] = values.front();
    }
  std::string greeting;
  runUntilInput(row, greeting);
  for (uint32_t from = 0; from < states.size(); ++from) {
    states[from].node->unpack(row);
    std::vector<std::pair<Edge, Row>> found;
    for (const StepRule *rule : rulesAt(subject.rules, row))
      if (inputs.isSent(*rule))
        inputs.stepper.take(*rule, row, {}, [&](const Move &move) {
          if (!move.step.fails)
            found.emplace_back(
                Edge{from, 0, inputs.numberOf(*rule->action, move.message), describeCall(*rule->action, move.message)},
                move.next);
        });
    for (auto &[edge, next] : found) {
      edge.to = runUntilInput(std::move(next), edge.output);
      states[from].edges.try_emplace(edge.input, edges.size());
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
  constexpr size_t MaxSteps = 256;
  StateKey key;
  StringSet<> seen;
  for (subject.keys.make(row, key); seen.size() < MaxSteps && seen.insert(key.bytes).second;
       subject.keys.make(row, key)) {
    std::vector<const StepRule *> rules = rulesAt(subject.rules, row);
    bool listens = any_of(rules, [&](const StepRule *rule) { return inputs.isSent(*rule); });
    Row next;
    for (const StepRule *rule : rules)
      if (next.empty() && !rule->isInput && !(listens && rule->action && rule->isUnlogged))
        inputs.stepper.take(*rule, row, {}, [&](const Move &move) {
          if (move.step.fails || !next.empty())
            return;
          next = move.next;
          output += rule->isUnlogged ? "" : " " + describeCall(*rule->action, move.message);
        });
    if (next.empty())
      break;
    row = std::move(next);
  }
  auto [known, isNew] = numbers.try_emplace(key.bytes, states.size());
  if (isNew)
    states.push_back({makeIntrusiveRefCnt<Node>(row), edges.size()});
  return known->second;
}

Test TestPlan::pathThrough(const Edge &edge) const {
  Test test{edge.input};
  for (uint32_t state = edge.from; state != 0; state = edges[states[state].incomingEdge].from)
    test.push_back(edges[states[state].incomingEdge].input);
  std::reverse(test.begin(), test.end());
  return test;
}

const TestPlan::Edge *TestPlan::edgeOf(uint32_t state, Input input) const {
  auto found = states[state].edges.find(input);
  return found == states[state].edges.end() ? nullptr : &edges[found->second];
}

/// Returns a shortest input sequence that both states accept with different outputs, or an empty one if none was found.
Test TestPlan::distinguishingSuffix(uint32_t first, uint32_t second) const {
  constexpr size_t MaxPairs = 256;
  std::vector<std::tuple<uint32_t, uint32_t, Test>> pairs{{first, second, {}}};
  DenseSet<std::pair<uint32_t, uint32_t>> seen{{first, second}};
  for (size_t next = 0; next < pairs.size(); ++next) {
    auto [one, other, test] = pairs[next];
    test.emplace_back();
    for (auto [input, number] : states[one].edges) {
      const Edge &own = edges[number], *its = edgeOf(other, input);
      test.back() = input;
      if (its && its->output != own.output)
        return test;
      if (its && its->to != own.to && pairs.size() < MaxPairs && seen.insert({own.to, its->to}).second)
        pairs.emplace_back(own.to, its->to, test);
    }
  }
  return {};
}

bool TestPlan::distinguishes(const Test &test, uint32_t first, uint32_t second) const {
  for (Input input : test) {
    const Edge *own = edgeOf(first, input), *its = edgeOf(second, input);
    if (!its || own->output != its->output)
      return its != nullptr;
    first = own->to;
    second = its->to;
  }
  return false;
}

ArrayRef<Test> TestPlan::identifyingSuffixes(uint32_t state) {
  constexpr size_t MaxSearches = 32;
  if (states[state].identifyingSuffixes)
    return *states[state].identifyingSuffixes;
  std::vector<Test> &tests = states[state].identifyingSuffixes.emplace();
  for (uint32_t other = 0, searches = 0; other < states.size() && searches < MaxSearches; ++other) {
    if (other == state || any_of(tests, [&](const Test &test) { return distinguishes(test, state, other); }))
      continue;
    ++searches;
    if (Test found = distinguishingSuffix(state, other); !found.empty()) {
      llvm::erase_if(tests, [&](const Test &test) { return ArrayRef(found).take_front(test.size()).equals(test); });
      tests.push_back(std::move(found));
    }
  }
  return tests;
}

} // namespace tenon::logs
