//===- CircularRuleTest.cpp - Circular rules on random systems ------------===//
//
// Every verdict is held against the composition of everything, every proof is certified, every counterexample is run.
//
//===----------------------------------------------------------------------===//

#include "RandomRuleSystems.h"
#include "RandomSystems.h"

#include <gtest/gtest.h>

using namespace tenon;
using namespace tenon::test;

namespace {

/// Both encodings of both rules, by number; the n-way rule with and without alphabet refinement.
constexpr uint64_t CircularWays = 6;
VerifyOptions circularOptions(uint64_t way) {
  VerifyOptions options;
  options.rule = way < 2 ? Rule::Circular : Rule::NWay;
  options.encoding = way & 1 ? SatEncoding::Binary : SatEncoding::OneHot;
  options.learning.refineAlphabet = way < 4;
  options.certify = true;
  return options;
}

void expectCircularRight(const RuleSystem &system, const AssumeGuaranteeEvidence &result,
                         const std::optional<size_t> &direct, bool isShortest) {
  std::string text = describe(*system.property);
  for (const Component &component : system.network.components)
    text += '\n' + describe(*component.lts);
  SCOPED_TRACE(result.reason + "\n" + text);
  ASSERT_EQ(result.verdict, direct ? Verdict::Violated : Verdict::Holds);
  EXPECT_EQ(result.certified, true);
  if (direct) {
    ASSERT_TRUE(result.counterexample);
    EXPECT_TRUE(isRunToError(system, *result.counterexample));
    EXPECT_GE(result.counterexample->trace.size(), *direct);
    EXPECT_TRUE(!isShortest || result.counterexample->trace.size() == *direct);
    EXPECT_TRUE(result.assumptions.empty());
    return;
  }
  for (const AssumptionReport &assumption : result.assumptions) {
    EXPECT_TRUE(assumption.lts->isDeterministic());
    EXPECT_FALSE(assumption.lts->hasError());
    EXPECT_EQ(assumption.lts->stateCount(), assumption.automaton.stateCount);
    EXPECT_FALSE(assumption.automaton.source.empty());
  }
}

} // namespace

TEST(CircularRule, AgreesWithTheComposition) {
  uint64_t violated = 0, tried = systemsToTry(3000);
  for (uint64_t seed = 0; seed < tried; ++seed) {
    SCOPED_TRACE(seed);
    RuleSystem system = randomRuleSystem(seed + 10000000);
    std::optional<size_t> direct = directLength(system);
    violated += direct.has_value();
    Budget budget;
    AssumeGuaranteeEvidence results[2];
    for (uint64_t encoding : {0, 1}) {
      results[encoding] = verified(system, circularOptions(encoding), budget);
      expectCircularRight(system, results[encoding], direct, true);
      if (HasFatalFailure())
        return;
    }
    auto sum = [](const AssumeGuaranteeEvidence &result) {
      uint64_t states = 0;
      for (const AssumptionReport &assumption : result.assumptions)
        states += assumption.automaton.stateCount;
      return states;
    };
    EXPECT_EQ(sum(results[0]), sum(results[1]));
  }
  EXPECT_GT(violated, tried / 12);
  EXPECT_LT(violated, tried - tried / 6);
}

TEST(CircularRule, AnyNumberOfSides) {
  uint64_t holds = 0, needsFew = 0, tried = systemsToTry(2000);
  RuleSystemOptions shape;
  shape.maxSides = 5;
  for (uint64_t seed = 0; seed < tried; ++seed) {
    SCOPED_TRACE(seed);
    RuleSystem system = randomRuleSystem(seed + 11000000, shape);
    std::optional<size_t> direct = directLength(system);
    holds += !direct;
    Budget budget;
    for (uint64_t way = 2; way < CircularWays; ++way) {
      if (seed % 10 != 0 && way != 2 + seed % (CircularWays - 2))
        continue;
      AssumeGuaranteeEvidence result = verified(system, circularOptions(way), budget);
      expectCircularRight(system, result, direct, true);
      if (HasFatalFailure())
        return;
      needsFew += !direct && result.assumptions.size() < system.network.components.size();
    }
  }
  EXPECT_GT(holds, tried / 10);
  EXPECT_GT(needsFew, tried / 20);
}

/// Where the whole is too large to be searched, the word that shows the violation guides the search.
TEST(CircularRule, GuidedTracesAreRuns) {
  uint64_t found = 0, tried = systemsToTry(1500);
  RuleSystemOptions shape;
  shape.maxSides = 4;
  for (uint64_t seed = 0; seed < tried; ++seed) {
    SCOPED_TRACE(seed);
    RuleSystem system = randomRuleSystem(seed + 12000000, shape);
    std::optional<size_t> direct = directLength(system);
    if (!direct)
      continue;
    ++found;
    Budget budget;
    VerifyOptions options = circularOptions(system.operands.size() == 2 ? seed % 2 : 2 + seed % 4);
    options.shortestTraceStates = 1;
    expectCircularRight(system, verified(system, options, budget), direct, false);
    if (HasFatalFailure())
      return;
  }
  EXPECT_GT(found, tried / 12);
}

/// Stages that hand on one of two values, each by a function of its own, are too many for the product of their
/// languages.
TEST(CircularRule, PipelinesNeedSmallPremises) {
  constexpr unsigned Stages = 12;
  uint64_t holds = 0, tried = systemsToTry(30);
  for (uint64_t seed = 0; seed < tried; ++seed) {
    SCOPED_TRACE(seed);
    RandomSystems random(seed);
    auto label = [&](unsigned link, unsigned value) {
      return random.table()->intern("m." + std::to_string(link) + "." + std::to_string(value));
    };
    auto alternation = [&](unsigned link) {
      LtsBuilder builder(random.table());
      builder.reserveStates(2);
      builder.add(0, label(link, 0), 1);
      builder.add(1, label(link, 1), 0);
      return builder.build("P");
    };
    std::vector<Lts> parts{alternation(0).renamed("Source")};
    for (unsigned stage = 1; stage <= Stages; ++stage) {
      LtsBuilder builder(random.table());
      builder.reserveStates(3);
      unsigned flip = random.below(2);
      for (unsigned value : {0U, 1U}) {
        builder.add(0, label(stage - 1, value), 1 + value);
        builder.add(1 + value, label(stage, value ^ flip), 0);
      }
      parts.insert(parts.begin() + random.below(stage + 1), builder.build("M" + std::to_string(stage)));
    }
    RuleSystem system;
    system.network.table = random.table();
    for (const Lts &part : parts) {
      system.network.components.push_back({part.name(), std::make_shared<const Lts>(part)});
      system.operands.push_back({part.name(), {system.network.components.back()}});
    }
    system.property = std::make_shared<const Lts>(completedProperty(alternation(Stages)));
    VerifyOptions options = circularOptions(seed % 2 ? 2 : 4);
    options.shortestTraceStates = 1;
    AssumeGuaranteeEvidence result = verified(system, options, Budget());
    expectCircularRight(system, result, directLength(system), false);
    if (result.verdict != Verdict::Holds)
      continue;
    ++holds;
    EXPECT_LE(std::stoul(result.notes.front().substr(result.notes.front().find(':') + 1)), 2 * Stages);
  }
  EXPECT_GT(holds, tried / 5);
  if (isLongSuite()) {
    EXPECT_LT(holds, tried - tried / 5);
  }
}

TEST(CircularRule, SameProblemSameAnswer) {
  RuleSystemOptions shape;
  shape.minSides = shape.maxSides = 3;
  for (uint64_t seed = 0; seed < systemsToTry(200); ++seed) {
    Budget budget;
    AssumeGuaranteeEvidence results[2];
    for (unsigned i : {0, 1}) {
      VerifyOptions options = circularOptions(seed % 3 ? 2 + seed % 4 : seed / 3 % 2);
      options.jobs = 1 + i;
      results[i] = verified(seed % 3 ? randomRuleSystem(seed, shape) : randomRuleSystem(seed), options, budget);
    }
    EXPECT_EQ(results[0].verdict, results[1].verdict);
    EXPECT_EQ(results[0].iterations, results[1].iterations);
    EXPECT_EQ(results[0].satClauses, results[1].satClauses);
    EXPECT_EQ(results[0].notes, results[1].notes);
    ASSERT_EQ(results[0].assumptions.size(), results[1].assumptions.size());
    for (size_t i = 0; i < results[0].assumptions.size(); ++i)
      EXPECT_EQ(results[0].assumptions[i].automaton.source, results[1].assumptions[i].automaton.source);
  }
}
