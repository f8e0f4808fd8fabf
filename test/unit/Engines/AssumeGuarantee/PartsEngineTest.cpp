//===- PartsEngineTest.cpp - Proofs by parts against the direct search ----===//

#include "../../../../lib/Engines/AssumeGuarantee/PartsRules.h"

#include "Methods.h"
#include "RandomRuleSystems.h"

#include "tenon/Core/Search/Interpreter.h"
#include "tenon/Engines/AssumeGuarantee/PartsEngine.h"

#include "llvm/ADT/StringExtras.h"

#include <gtest/gtest.h>

using namespace tenon;
using namespace tenon::test;

namespace {

const EngineTable &engines() {
  static const std::shared_ptr<const EngineTable> table = standardEngines();
  return *table;
}

/// Few components with many common labels, many with few, or some that follow one plan.
Network randomNetwork(uint64_t seed) {
  if (seed % 3 == 0) {
    RuleSystem system = randomRuleSystem(seed, {.minSides = 2, .maxSides = 4});
    system.network.components.insert(system.network.components.begin(),
                                     {"P", system.network.restrictToVisible(*system.property)});
    return system.network;
  }
  RandomSystems random(seed);
  RandomNetworkOptions options;
  if (seed % 3 == 1) {
    options = {.minComponents = 4, .maxComponents = 8};
    options.component.labelPool = {"a.1", "a.2", "a.3", "b", "c", "d", "e", "f", "g", "h"};
    options.component.maxStates = 4;
    options.component.minLabels = 2;
    options.component.errorShare = 0.04;
  }
  options.component.tau = random.chance(0.5);
  options.component.stop = random.chance(0.5);
  Network network = random.network(options);
  for (Component &component : network.components)
    if (random.chance(0.15))
      component.lts = std::make_shared<const Lts>(component.lts->withIdle({true}));
  return network;
}

/// Whether each step is a move of the network with these very targets, and the last one ends as it should.
bool isExactRun(const Network &network, const Trace &trace, ReplayOutcome outcome) {
  Interpreter interpreter(network);
  Configuration now = interpreter.initial();
  for (const Step &step : trace.steps) {
    Configuration next = now;
    for (auto [mover, target] : llvm::zip_equal(step.movers, step.targets))
      next[mover] = target;
    if (llvm::none_of(interpreter.moves(now), [&](const Interpreter::Move &move) {
          return move.label == step.label && move.visibleLabel == step.visibleLabel && move.movers == step.movers &&
                 move.target == next;
        }))
      return false;
    now = next;
  }
  return interpreter.outcome(now) == outcome;
}

/// Three counters that step together. The first fails when all are at their ends, which takes the product of their
/// sizes.
Network threeCounters(StateId length) {
  Network network;
  network.table = std::make_shared<LabelTable>();
  for (StateId size : {length, length + 1, length + 2}) {
    LtsBuilder builder(network.table);
    builder.reserveStates(size);
    for (StateId s = 0; s < size; ++s)
      builder.add(s, network.table->intern("step"), (s + 1) % size);
    builder.add(size - 1, network.table->intern("all"), size == length ? ErrorState : 0);
    network.components.push_back({"C" + std::to_string(size), std::make_shared<const Lts>(builder.build("C"))});
  }
  return network;
}

/// The direct search, at a price that no subset can pay.
class DearEngine : public Engine {
public:
  DearEngine() : Engine("direct", "", Input::Network) {}
  std::string obstacle(const Task &) const override { return ""; }
  llvm::Expected<Finding> run(const Task &task, const Budget &budget) const override {
    budget.spend(1000 * WorkPerMillisecond);
    return engines().direct().run(task, budget);
  }
};

} // namespace

TEST(PartsEngine, AgreesWithTheDirectSearch) {
  const Engine &parts = *engines().findMethod("parts")->engine;
  unsigned violations = 0, smallProofs[2] = {}, assumptions = 0;
  for (uint64_t seed = 0; seed < systemsToTry(1500); ++seed) {
    SCOPED_TRACE(seed);
    Network network = randomNetwork(seed);
    size_t labels = network.table->size();
    Budget budget;
    SafetySearch expected = searchSafety(network, {}, budget);
    Task task{.aim = SafetyAim{true, true}, .network = &network, .certification = Certification::IfAffordable};
    task.engines = &engines();
    Finding finding = llvm::cantFail(parts.runIfSupported(task, budget));
    ASSERT_EQ(finding.limit, Budget::Limit::None);
    ASSERT_EQ(network.table->size(), labels);
    const auto &search = std::get<SafetySearch>(finding.result);
    for (bool isDeadlock : {false, true}) {
      const std::optional<SafetySearch::Finding> &found = isDeadlock ? search.deadlock : search.error;
      ASSERT_EQ(found.has_value(), (isDeadlock ? expected.deadlock : expected.error).has_value()) << isDeadlock;
      const Finding &about = finding.forDeadlockOrError(isDeadlock);
      if (found)
        ASSERT_TRUE(isExactRun(network, found->trace, isDeadlock ? ReplayOutcome::Deadlock : ReplayOutcome::Error));
      else
        ASSERT_EQ(about.certificate(budget), true);
      violations += found.has_value();
      smallProofs[isDeadlock] += !found && !about.compositionalProof.components.empty();
      assumptions += !found && !about.compositionalProof.assumptions.empty();
    }
  }
  EXPECT_GT(violations, casesToSee(300));
  EXPECT_GT(smallProofs[false], casesToSee(100));
  EXPECT_GT(smallProofs[true], casesToSee(100));
  EXPECT_GT(assumptions, casesToSee(5));
}

// In the engine, the rules get a turn only when a subset has become expensive.
TEST(PartsEngine, EachRuleAgreesWithTheDirectSearch) {
  unsigned violations = 0, assumptions[2] = {};
  for (uint64_t seed = 0; seed < systemsToTry(600); ++seed)
    for (bool learns : {false, true}) {
      SCOPED_TRACE(std::to_string(seed) + (learns ? " learned" : " circular"));
      Network network = randomNetwork(seed);
      network.priority.reset();
      Budget budget;
      Task task{
          .aim = SafetyAim(), .network = &network, .certification = Certification::IfAffordable, .engines = &engines()};
      PartsSystem system(network, task, budget);
      std::vector<std::vector<uint32_t>> sides(seed % 2 == 0 ? system.size() : 2);
      for (uint32_t component = 0; component < system.size(); ++component)
        sides[component % sides.size()].push_back(component);
      std::optional<Trace> violation;
      for (uint32_t target = 0; target < system.size() && !violation; ++target) {
        if (!system.lts(target).hasError())
          continue;
        PartsOutcome outcome = learns ? learnAssumptionOnRest(system, target, sides[target % sides.size()], budget)
                                      : proveByCircularRule(system, target, sides, budget);
        violation = outcome.violation;
        ASSERT_NE(outcome.proof.has_value(), violation.has_value());
        if (outcome.proof) {
          ASSERT_EQ(outcome.proof->certify(budget), true);
          assumptions[learns] += !outcome.proof->assumptions.empty();
          system.markErrorFree(target);
        }
      }
      ASSERT_EQ(violation.has_value(), searchSafety(network, {.wantDeadlock = false}, budget).error.has_value());
      ASSERT_TRUE(!violation || isExactRun(network, *violation, ReplayOutcome::Error));
      violations += violation.has_value();
    }
  EXPECT_GT(violations, casesToSee(200));
  EXPECT_GT(assumptions[false], casesToSee(50));
  EXPECT_GT(assumptions[true], casesToSee(50));
}

TEST(PartsEngine, AnAssumptionByModesProvesOnlyWhatHolds) {
  unsigned proofs = 0, withModes = 0;
  for (uint64_t seed = 0; seed < systemsToTry(3000); ++seed) {
    Network network = randomNetwork(seed);
    network.priority.reset();
    Budget budget;
    Task task{.aim = SafetyAim(), .network = &network};
    PartsSystem system(network, task, budget);
    uint32_t target = seed % 3 == 0 ? 0 : seed % system.size();
    std::optional<PartsProof> proof = proveByModularInvariant(system, target, budget).proof;
    if (!proof)
      continue;
    ASSERT_EQ(proof->certify(budget), true) << seed;
    Network needed = network;
    needed.components.clear();
    for (uint32_t component : proof->components)
      needed.components.push_back({"", system.abstractionOf(component, ChecksError(component == target), budget)});
    ASSERT_FALSE(searchSafety(needed, {.wantDeadlock = false}, budget).error) << seed;
    proofs += !proof->assumptions.empty();
    withModes += !proof->assumptions.empty() && proof->assumptions.front().lts->stateCount() > 1;
  }
  EXPECT_GT(proofs, casesToSee(100));
  EXPECT_GT(withModes, casesToSee(20));
}

TEST(PartsEngine, ARuleTakesOverFromADearSubsetWithTheGivenSides) {
  EngineTable table;
  table.add(std::make_unique<DearEngine>());
  table.add(partsEngine());
  unsigned proofs = 0;
  for (uint64_t seed = 0; seed < systemsToTry(300); seed += 3) {
    SCOPED_TRACE(seed);
    Network network = randomNetwork(seed);
    Question question(optionsFor(), "S", Goal::Kind::Satisfies, "P");
    question.componentPartition = {{network.components[1].name}, {}};
    for (const Component &component : llvm::drop_begin(network.components, 2))
      question.componentPartition.back().push_back(component.name);
    Budget budget;
    Task task{.aim = SafetyAim(), .network = &network, .question = &question};
    task.certification = Certification::IfAffordable;
    Finding finding = decide(task, table, budget, table.findMethod("parts")->engine);
    bool fails = searchSafety(network, {.wantDeadlock = false}, budget).error.has_value();
    ASSERT_EQ(finding.verdict(), fails ? Verdict::Violated : Verdict::Holds);
    ASSERT_TRUE(fails || finding.certificate(budget) == true);
    proofs += network.components.size() == 4 &&
              llvm::any_of(finding.compositionalProof.assumptions, [&](const AssumptionReport &report) {
                return report.satisfyingPart == llvm::join(question.componentPartition.back(), " || ");
              });
  }
  if (isLongSuite()) {
    EXPECT_GT(proofs, 0U);
  }
}

TEST(PartsEngine, AnyLimitOfWorkEndsItWithoutAWrongVerdict) {
  for (uint64_t seed = 0; seed < systemsToTry(150); ++seed) {
    Network network = randomNetwork(seed);
    Budget unlimited;
    bool fails = searchSafety(network, {.wantDeadlock = false}, unlimited).error.has_value();
    for (Work work = 1000; work < 2 * WorkPerMillisecond; work *= 2) {
      Budget budget;
      budget.limitWork(work);
      Finding finding =
          decide({.aim = SafetyAim(), .network = &network}, engines(), budget, engines().findMethod("parts")->engine);
      ASSERT_NE(finding.verdict(), fails ? Verdict::Holds : Verdict::Violated) << seed << " " << work;
    }
  }
}

TEST(PartsEngine, AnyLimitOfWorkEndsTheRulesWithoutAWrongVerdict) {
  unsigned stops = 0;
  for (uint64_t seed = 0; seed < systemsToTry(150); seed += 3) {
    Network network = randomNetwork(seed);
    Budget unlimited;
    bool fails = searchSafety(network, {.wantDeadlock = false}, unlimited).error.has_value();
    Task task{.aim = SafetyAim(), .network = &network, .engines = &engines()};
    PartsSystem system(network, task, unlimited);
    std::vector<std::vector<uint32_t>> sides;
    for (uint32_t component = 0; component < system.size(); ++component)
      sides.push_back({component});
    for (Work work = 4000; work < 2 * WorkPerMillisecond; work += work / 2)
      for (bool learns : {false, true}) {
        Budget budget;
        budget.limitWork(work);
        PartsOutcome outcome =
            learns ? learnAssumptionOnRest(system, 0, {0, 1}, budget) : proveByCircularRule(system, 0, sides, budget);
        ASSERT_EQ(outcome.limit, outcome.isDecided() ? Budget::Limit::None : Budget::Limit::States) << seed;
        ASSERT_TRUE(!outcome.proof || outcome.proof->certify(unlimited) == true) << seed << " " << work;
        ASSERT_TRUE(!outcome.violation || fails) << seed << " " << work;
        stops += !outcome.isDecided();
      }
  }
  EXPECT_GT(stops, casesToSee(200));
}

TEST(PartsEngine, AllWaysStopAtTheLimitOfStates) {
  Network network = threeCounters(501);
  Task task{.aim = SafetyAim(), .network = &network, .maxStates = 500'000};
  Budget budget;
  Finding finding = decide(task, engines(), budget, engines().findMethod("parts")->engine);
  EXPECT_EQ(finding.limit, Budget::Limit::States);
  EXPECT_EQ(finding.verdict(), Verdict::Unknown);
  EXPECT_LT(finding.cost.work, 200 * WorkPerMillisecond);
  EXPECT_EQ(decide(task, engines(), budget, engines().findMethod("parts")->engine).cost.work, finding.cost.work);
}
