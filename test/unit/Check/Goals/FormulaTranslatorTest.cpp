//===- FormulaTranslatorTest.cpp - Restricted automata against whole ones -===//

#include "tenon/Check/Goals/FormulaTranslator.h"

#include "RandomFormulas.h"

#include <gtest/gtest.h>

using namespace tenon;
using namespace tenon::test;

TEST(FormulaTranslator, RestrictionKeepsVerdictsAndShortestPrefixes) {
  unsigned runs = systemsToTry(600), restricted = 0;
  for (uint64_t seed = 0; seed < runs && !HasFailure(); ++seed) {
    SCOPED_TRACE(seed);
    Model model;
    RandomSystems random(seed, model.labels);
    RandomFormulaOptions shape{{"a.1", "a.2", "b", "c"}, 3, 6, seed % 2 == 0};
    addRandomFluents(random, model, shape);
    TemporalFormulaRef formula = randomFormula(random, model, shape);
    Network network = random.network({1, 2, {.minLabels = 3, .error = shape.safety}, false}), watched = network;
    Budget budget;
    FormulaTranslator whole(network, model, *formula, budget, UINT32_MAX), part(network, model, *formula, budget, 0);
    Choice choice = seed % 4 < 2 ? Choice::Fair : Choice::Arbitrary;
    auto watchedBy = [&](const Lts &lts) -> const Network & {
      watched.observer = {"", std::make_shared<const Lts>(lts), choice == Choice::Fair};
      return watched;
    };
    auto prefixOf = [&](const Lts &monitor) {
      SafetySearch search = searchSafety(watchedBy(monitor), {.wantDeadlock = false}, budget);
      return search.error ? search.error->trace.size() : 0;
    };
    auto accepts = [&](const BuchiAutomaton &bad) {
      return searchAcceptance(watchedBy(bad.lts), bad.accepting, choice, budget).found.has_value();
    };
    if (shape.safety) {
      EXPECT_EQ(prefixOf(*part.monitor()), prefixOf(*whole.monitor()));
    } else {
      bool expected = accepts(*whole.violationAutomaton(choice));
      EXPECT_EQ(accepts(*part.violationAutomaton(choice)), expected);
      EXPECT_EQ(accepts(part.automatonForReduction(choice)->violationAutomaton), expected);
    }
    restricted += part.usesReachableValuations();
  }
  EXPECT_GT(restricted, runs / 50);
}
