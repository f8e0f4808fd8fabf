//===- LazyGraphTest.cpp - Graphs that are built on demand ----------------===//

#include "tenon/Check/Runs/ConcreteStates.h"

#include "RandomPrograms.h"

#include "llvm/ADT/StringExtras.h"

#include <gtest/gtest.h>

#include <set>

using namespace tenon;
using namespace llvm;
using namespace tenon::test;

namespace {

struct CountingEdge {
  StateId target;
};

/// Counts up in steps of one or two, and stops at 10.
class Counter final : public LazyGraph<CountingEdge> {
  EdgeCoverage expand(StateId state, std::vector<Edge> &found) override {
    ++work;
    for (StateId next = state + 1; next <= std::min(state + 2, 10U); ++next)
      found.push_back({next});
    return state == 5 ? EdgeCoverage::Sampled : EdgeCoverage::Complete;
  }
  bool isValidEndState(StateId) override { return false; }
};

std::string textOf(const ValueSampler::Combinations &choices) {
  std::vector<std::string> rows;
  for (const ValueSampler::Combination &row : choices.all)
    rows.push_back(join(map_range(row, [](const DataValue &value) { return printValue(value); }), ":"));
  return join(rows, " ") + (choices.isSampled ? " ..." : "");
}

} // namespace

TEST(LazyGraph, ExpandsOnceAndSaysWhatIsMissing) {
  Counter graph;
  const CountingEdge *first = graph.edges(0).data();
  EXPECT_TRUE(graph.isDeadlock(10));
  EXPECT_EQ(graph.edges(0).data(), first);
  EXPECT_EQ(graph.work, 2U);
  EXPECT_TRUE(graph.isExact());

  graph.maxWork = 1;
  EXPECT_EQ(graph.edges(0).size(), 2U);
  EXPECT_EQ(graph.edgeCoverage(5), EdgeCoverage::Truncated);
  EXPECT_FALSE(graph.isDeadlock(5));
  EXPECT_FALSE(graph.isExact());
  EXPECT_FALSE(graph.isSampled());

  graph.maxWork = 2;
  EXPECT_EQ(graph.edges(5).size(), 2U);
  EXPECT_TRUE(graph.isSampled());
}

TEST(LazyGraph, SamplesRunsWithinItsEffort) {
  Counter graph;
  std::set<StateId> ends;
  auto isAllowed = [](const CountingEdge &edge) { return edge.target != 3; };
  graph.sampleRuns(1000, 4, isAllowed, [&](Counter::EdgePath run, StateId last) {
    EXPECT_EQ(last, run.empty() ? 0 : run.back()->target);
    if (run.size() == 4)
      ends.insert(last);
    return true;
  });
  EXPECT_EQ(ends, (std::set<StateId>{5, 6, 7, 8}));
  EXPECT_EQ(graph.work, 1000U);
}

TEST(StateNumbers, KeysComeBack) {
  std::vector<StateKey> keys{{}, {0}, {0, 0}, {-1, 64}, {INT64_MIN, INT64_MAX}, StateKey(100, INT64_MAX)};
  StateNumbers numbers(1);
  for (int round = 0; round < 2; ++round)
    for (auto [position, key] : enumerate(keys)) {
      EXPECT_EQ(numbers.numberOf(key), position + 1);
      EXPECT_EQ(numbers.keyOf(position + 1), key);
    }
}

TEST(ValueSampler, TriesAllOfFewValuesAndOtherwiseThoseNearNumbers) {
  TermContext terms;
  auto number = [](int64_t value) { return Rational(DynamicAPInt(value)); };
  Term name = terms.variable(FirstInput, Sort::integer());
  StepInput any{name, {}, {}}, small{name, number(3), number(6)}, large{name, number(5), number(1000)};
  ValueSampler sampler(number(-7), 4);
  EXPECT_EQ(textOf(sampler.combinationsFor(small, terms)), "3 4 5 6");
  EXPECT_EQ(textOf(sampler.combinationsFor(any, terms)), "0 1 6 -6 7 -7 8 -8 ...");
  EXPECT_EQ(textOf(sampler.combinationsFor({large, small}, terms)),
            "5:3 5:6 6:3 6:6 7:3 7:6 8:3 8:6 1000:3 1000:6 ...");
  EXPECT_EQ(textOf(sampler.combinationsFor({large, small}, terms, /*important=*/1)), "5:3 6:6 7:3 8:6 1000:3 ...");
}

TEST(ConcreteStates, ReachThePlacesOfTheInterpreter) {
  unsigned compared = 0;
  for (uint64_t seed = 0; seed < systemsToTry(100) && !HasFailure(); ++seed) {
    RandomSystems random(seed);
    RandomProgramSystem example = randomProgramSystem(random);
    SCOPED_TRACE(example.describe());
    ExplicitExploration all = explore(example.system, 500, /*stopAtViolation=*/false);
    if (!all.complete || all.violationDepth)
      continue;
    std::set<Place> expected, reached;
    for (const ConcreteState &state : all.states)
      expected.insert(state.place);

    ConcreteStates states(example.system, ValueSampler({}, 1000));
    std::vector<ConcreteState> initial;
    ASSERT_EQ(states.initialStates(initial), EdgeCoverage::Complete);
    StateId last = 0;
    for (const ConcreteState &state : initial)
      last = std::max(last, states.numberOf(state));
    for (StateId state = 0; state <= last; ++state) {
      reached.insert(states[state].place);
      for (const ConcreteStates::EnabledStep &choice : states.enabledStepsAt(state))
        last = std::max(last, states.successor(state, choice));
      ASSERT_NE(last, ErrorState);
    }
    EXPECT_TRUE(reached == expected);
    ++compared;
  }
  EXPECT_GT(compared, casesToSee(5));
}
