//===- IntervalFixpointTest.cpp - Intervals cover all reachable values ----===//

#include "tenon/Core/Program/IntervalFixpoint.h"

#include <gtest/gtest.h>

#include <random>

using namespace tenon;

namespace {

class IntervalFixpointTest : public testing::Test {
protected:
  Term declare(const Sort &sort) {
    variables.emplace_back().sort = sort;
    return terms.variable(variables.size() - 1, sort);
  }
  Term declareArray(uint64_t length) { return declare(terms.fill(number(0), length)->sort()); }
  Term number(int64_t value) { return terms.integer(value); }
  static SystemStep::Update assign(Term variable, Term value) { return {variable->variable(), value}; }

  /// Returns an analysis that tracks all variables, each starting at 0.
  IntervalFixpoint analysis(const std::vector<int64_t> &thresholds = {},
                            std::optional<IntervalUnrolling> unrolling = std::nullopt) {
    IntervalFixpoint fixpoint(variables, terms, unrolling);
    for (VariableId id = 0; id < variables.size(); ++id)
      fixpoint.track({id, ElementIntervals({0, 0}, std::max<int64_t>(variables[id].sort.length, 1)), {}, thresholds});
    return fixpoint;
  }

  TermContext terms;
  std::vector<ProgramVariable> variables;
};

TEST_F(IntervalFixpointTest, AGuardBoundsACounterAfterWidening) {
  Term i = declare(Sort::integer()), clock = declare(Sort::integer());
  std::vector<std::vector<IntervalEdge>> edges{
      {{.target = 1, .guards = {terms.less(i, number(1000))}}},
      {{.target = 0, .updates = {assign(i, terms.add(i, number(1))), assign(clock, terms.add(clock, number(1)))}}}};
  IntervalFixpoint fixpoint = analysis();
  fixpoint.run(0, [&](size_t node) { return llvm::ArrayRef(edges[node]); });
  EXPECT_EQ(fixpoint.allValuesOf(i->variable()).hull(), (ValueInterval{0, 1000}));
  EXPECT_EQ(fixpoint.allValuesOf(clock->variable()).hull(), (ValueInterval{0, INT64_MAX}));
}

TEST_F(IntervalFixpointTest, AThresholdBoundsACounterThatIsTestedForInequality) {
  Term i = declare(Sort::integer());
  IntervalEdge count{.guards = {terms.notEqual(i, number(1000))}, .updates = {assign(i, terms.add(i, number(1)))}};
  IntervalFixpoint fixpoint = analysis({1000});
  fixpoint.run(count);
  EXPECT_EQ(fixpoint.allValuesOf(i->variable()).hull(), (ValueInterval{0, 1000}));
}

TEST_F(IntervalFixpointTest, ElementsHaveTheirOwnIntervalsAtAnyLength) {
  Term array = declareArray(uint64_t(1) << 30), i = declare(Sort::integer()), last = declare(Sort::integer());
  std::vector<IntervalEdge> edges{
      {.guards = {terms.less(i, number(2))},
       .updates = {assign(array, terms.store(array, i, number(7))), assign(i, terms.add(i, number(1)))}},
      {.updates = {assign(last, terms.select(array, number(2)))}}};
  IntervalFixpoint fixpoint = analysis();
  fixpoint.run(edges);
  EXPECT_EQ(fixpoint.allValuesOf(array->variable()).hull({1, 1}), (ValueInterval{0, 7}));
  EXPECT_EQ(fixpoint.allValuesOf(last->variable()).hull(), (ValueInterval{0, 0}));
}

TEST_F(IntervalFixpointTest, CoversRandomRunsOfRandomGraphs) {
  constexpr int64_t Length = 4;
  constexpr size_t NodeCount = 3;
  Term x = declare(Sort::integer()), y = declare(Sort::integer()), array = declareArray(Length);
  Budget budget;
  for (unsigned seed = 0; seed < 300; ++seed) {
    std::mt19937 random(seed);
    auto oneOf = [&](std::initializer_list<Term> options) { return options.begin()[random() % options.size()]; };
    auto small = [&] { return number(static_cast<int64_t>(random() % Length)); };
    auto position = [&] {
      Term masked = terms.make(TermOp::BitAnd, {oneOf({x, y}), number(Length - 1)}, Sort::integer());
      return oneOf({small(), masked});
    };
    auto value = [&] {
      Term variable = oneOf({x, y, terms.select(array, position())});
      return oneOf({small(), variable, terms.add(variable, number(1)), terms.subtract(small(), variable)});
    };
    auto condition = [&] {
      Term left = value(), right = value();
      return oneOf({terms.less(left, right), terms.lessEqual(left, right), terms.notEqual(left, right)});
    };
    auto changedArray = [&] {
      Term at = position(), stored = terms.store(array, at, value());
      Term copied = terms.copy(array, at, oneOf({number(1), number(2)}), stored, terms.subtract(number(1), at));
      return oneOf({stored, copied, terms.ifThenElse(condition(), stored, copied)});
    };
    std::vector<std::vector<IntervalEdge>> edges(NodeCount);
    for (size_t i = 0; i < 3 * NodeCount; ++i)
      edges[i % NodeCount].push_back(
          {.target = random() % NodeCount,
           .guards = {condition()},
           .updates = {i % 2 == 0 ? assign(array, changedArray()) : assign(i % 4 == 1 ? x : y, value())}});
    IntervalFixpoint fixpoint =
        seed % 2 == 0 ? analysis({-4, 3, 8}) : analysis({}, IntervalUnrolling{budget, /*maxInstances=*/Length});
    fixpoint.run(0, [&](size_t node) { return llvm::ArrayRef(edges[node]); });

    std::vector<DataValue> state;
    for (const ProgramVariable &variable : variables)
      state.push_back(valueNearestZero(variable));
    auto valueOf = [&](Term term) { return evaluate(term, [&](VariableId id) { return state[id]; }); };
    for (size_t step = 0, node = 0; step < 100; ++step) {
      const IntervalEdge &edge = edges[node][random() % edges[node].size()];
      if (valueOf(edge.guards.front()).scalar() == Rational())
        continue;
      auto [id, stored] = edge.updates.front();
      state[id] = valueOf(stored);
      node = edge.target;
      for (VariableId checked = 0; checked < state.size(); ++checked)
        for (ElementIntervals found : {fixpoint.valuesAt(node, checked), fixpoint.allValuesOf(checked)})
          ASSERT_FALSE(found.join(ElementIntervals(state[checked]))) << "seed " << seed;
    }
  }
}

} // namespace
