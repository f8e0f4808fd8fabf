//===- LivenessMethodTest.cpp - All methods against the direct search -----===//

#include "Methods.h"
#include "tenon/Check/Goals/SearchEngines.h"
#include "tenon/Core/Ltl/SafetyMonitor.h"

#include "RandomFormulas.h"

#include <gtest/gtest.h>

using namespace tenon;
using namespace tenon::test;

namespace {

const std::vector<std::string> Labels = {"a", "b", "c", "d", "e", "f", "g"};

/// Most are loosely coupled, go on for ever and have no ERROR, so that the methods have something to leave out.
Network networkFor(RandomSystems &random) {
  RandomNetworkOptions options;
  options.minComponents = 1;
  options.property = options.priority = options.component.error = random.chance(0.2);
  options.component.stop = options.component.end = options.component.idleLabels = random.chance(0.4);
  options.component.tau = random.chance(0.5);
  options.component.labelPool = Labels;
  options.component.maxLabels = 3;
  options.component.maxStates = 5;
  return random.network(options);
}

Finding decideBy(llvm::StringRef method, const Network &network, decltype(Task::aim) aim, const Budget &budget) {
  static const CheckOptions options = optionsFor();
  return decide({.aim = std::move(aim), .network = &network}, *options.engines, budget,
                options.engines->findMethod(method)->engine);
}

Finding decideBy(llvm::StringRef method, const Network &network, const FormulaQuestion &question,
                 const Budget &budget) {
  return decideFormula(network, question, budget,
                       [&](FormulaAim aim) { return decideBy(method, network, std::move(aim), budget); });
}

TEST(LivenessMethods, AgreeOnProgress) {
  uint64_t systems = systemsToTry(500), applied = 0, violated = 0;
  for (uint64_t seed = 0; seed < systems; ++seed) {
    SCOPED_TRACE(seed);
    RandomSystems random(seed);
    Network network = networkFor(random);
    auto label = [&] { return random.table()->intern(random.pick(Labels)); };
    std::vector<ProgressRequirement> requirements{
        {false, {}, {label(), label()}},
        {true, {label()}, {label()}},
        {false, {}, network.visibleAlphabet().labels(), true, random.chance(0.5)}};
    Budget budget;
    ProgressSearch direct = searchProgress(network, requirements, budget);
    for (llvm::StringRef method : {"compositional", "reduced"}) {
      Finding answer = decideBy(method, network, ProgressAim(requirements), budget);
      const auto &search = std::get<ProgressSearch>(answer.result);
      ASSERT_EQ(search.limit, Budget::Limit::None);
      ASSERT_EQ(search.reachesError, direct.reachesError);
      for (size_t i = 0; i < requirements.size() && answer.engine && answer.engine->name == method; ++i, ++applied) {
        ASSERT_EQ(search.violations[i].count != 0, direct.violations[i].count != 0);
        for (uint32_t set : search.violations[i].sets) {
          ASSERT_EQ(certifyProgress(network, {requirements[i], {&search.sets[set]}, {}}, budget), true);
          ++violated;
        }
      }
    }
  }
  EXPECT_GT(violated, systems);
  EXPECT_GT(applied - violated, systems);
}

TEST(LivenessMethods, AgreeOnFormulas) {
  uint64_t systems = systemsToTry(500), applied = 0, violated = 0;
  for (uint64_t seed = 0; seed < systems; ++seed) {
    SCOPED_TRACE(seed);
    RandomSystems random(seed);
    Network network = networkFor(random);
    Alphabet occurring = network.visibleAlphabet();
    Model model;
    model.labels = random.table();
    addRandomFluents(random, model);
    Budget budget;
    for (unsigned round = 0; round < 8; ++round) {
      TemporalFormulaRef formula = randomFormula(random, model, {.maxDepth = 3, .next = round < 2});
      // The first step is one that nearly every formula notices, unless it begins with [] or <>.
      for (unsigned i = random.below(3); i > 0; --i)
        formula = std::make_shared<TemporalFormula>(TemporalFormula{
            random.chance(0.5) ? TemporalFormula::Op::Always : TemporalFormula::Op::Eventually, {}, 0, formula, {}});
      FormulaQuestion question{model, *formula, round % 2 ? Choice::Fair : Choice::Arbitrary,
                               isSafety(model, *formula, &occurring)};
      auto direct = std::get<AcceptanceSearch>(decideBy("direct", network, question, budget).result);
      for (llvm::StringRef method : {"compositional", "reduced"}) {
        SCOPED_TRACE(method.str() + " " + std::to_string(round));
        Finding answer = decideBy(method, network, question, budget);
        const auto &search = std::get<AcceptanceSearch>(answer.result);
        ASSERT_EQ(search.limit, Budget::Limit::None);
        ASSERT_EQ(search.found.has_value(), direct.found.has_value());
        ASSERT_TRUE(direct.found || search.reachesError == direct.reachesError);
        applied += answer.engine && answer.engine->name == method;
        if (answer.engine && answer.engine->name == method && direct.found) {
          ASSERT_EQ(certifyViolation(network, question, *search.found, budget), true);
          ++violated;
        }
      }
    }
  }
  EXPECT_GT(violated, systems / 2);
  EXPECT_GT(applied - violated, systems / 2);
}

} // namespace
