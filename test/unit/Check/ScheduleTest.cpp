//===- ScheduleTest.cpp - Engines take turns ------------------------------===//

#include "Lower/LoweredText.h"
#include "Meaning/RandomModel.h"
#include "Methods.h"
#include "RandomSystems.h"

#include "tenon/AssumeGuarantee/RuleGoals.h"
#include "tenon/Check/Checker.h"
#include "tenon/Symbolic/SymbolicEngine.h"

#include <gtest/gtest.h>

#include <set>

using namespace tenon;
using namespace tenon::test;
using enum Turn::Stage;

namespace {

/// A table in which little systems are large. The rule has all the time that it needs, so nothing depends on a clock.
CheckOptions smallTurns(uint64_t composedStates) {
  auto table = std::make_shared<EngineTable>();
  table->add(directEngine(), {{Glance, 1}, {Opening, 2}, {Race, 3}});
  table->add(compositionalEngine(), {{Glance, composedStates}, {Opening, 2 * composedStates}, {Race, composedStates}});
  table->add(ruleEngine(Rule::AsymLearn, {}), {{Race, 0, 3600}});
  table->add(symbolicEngine());
  return {.engines = table, .certify = true, .review = false};
}

std::vector<std::string> actionsOf(const Answer &result) {
  std::vector<std::string> actions;
  for (const Run::Step &step : result.counterexample ? llvm::ArrayRef(result.counterexample->trace) : std::nullopt)
    actions.push_back(step.action);
  return actions;
}

/// Has `compare` look at small random models.
void forRandomModels(uint64_t count, llvm::function_ref<void(LoweredText &, uint64_t)> compare) {
  for (uint64_t seed = 700'000, tried = 0; tried < systemsToTry(count) && !testing::Test::HasFailure(); ++seed) {
    std::string source = randomModel(seed);
    SCOPED_TRACE(source);
    LoweredText text(source);
    text.budget.setTimeout(3600);
    std::optional<Network> network = text.network("S");
    if (!network || searchSafety(*network, {.maxStates = 150}, text.budget).limit != Budget::Limit::None)
      continue;
    text.budget.onProgress = nullptr;
    compare(text, seed);
    ++tried;
  }
}

Answer ask(LoweredText &text, const CheckOptions &options, llvm::StringRef property) {
  Goal::Kind aim = property.empty() ? Goal::Kind::DeadlockFree : Goal::Kind::Satisfies;
  return Checker(*text.lowering, options).ask({options, "S", aim, property}).at(0);
}

TEST(Schedule, TurnsAgreeWithTheDirectSearch) {
  std::set<std::string> winners;
  forRandomModels(100, [&](LoweredText &text, uint64_t seed) {
    for (const char *property : {"", "P", "Safe", "Live"}) {
      CheckOptions options = smallTurns(seed % 2 == 0 ? 4 : 1000);
      Answer result = ask(text, options, property);
      EXPECT_EQ(result.verdict, ask(text, optionsFor("direct"), property).verdict) << property << result.reason;
      EXPECT_NE(result.certified, false) << property;
      if (result.answeredBy)
        winners.insert(result.answeredBy->name.str());
    }
  });
  EXPECT_EQ(winners, (std::set<std::string>{"compositional", "direct", "symbolic"}));
}

TEST(Schedule, RacesDoNotDependOnTheJobs) {
  std::set<std::string> winners;
  unsigned violated = 0;
  forRandomModels(150, [&](LoweredText &text, uint64_t seed) {
    CheckOptions options = smallTurns(seed % 2 == 0 ? 1 : 1000);
    options.method.mayDivide = true;
    Answer alone = ask(text, options, "P");
    EXPECT_EQ(alone.verdict, ask(text, optionsFor("direct"), "P").verdict) << alone.reason;
    EXPECT_EQ(alone.certified, true);
    EXPECT_TRUE(alone.assumptions.empty());
    winners.insert(alone.engine);
    violated += alone.verdict == Verdict::Violated;
    for (unsigned jobs : {2, 5}) {
      options.jobs = jobs;
      Answer together = ask(text, options, "P");
      EXPECT_EQ(std::tie(together.verdict, together.certified, together.searched, together.reason),
                std::tie(alone.verdict, alone.certified, alone.searched, alone.reason));
      EXPECT_EQ(actionsOf(together), actionsOf(alone));
    }
  });
  EXPECT_GT(violated, 20U);
  for (const char *name : {"direct", "compositional", "asym-learn"})
    EXPECT_TRUE(winners.contains(name)) << name;
}

TEST(Schedule, KeepsTheBudget) {
  LoweredText text("C = C[0], C[i:0..99] = (up -> C[(i + 1) % 100]). ||S = (a:C || b:C). property P = (a.up -> P).");
  ASSERT_TRUE(text.network("S") && text.lts("P"));
  text.budget.cancel();
  CheckOptions options = smallTurns(4);
  for (unsigned jobs : {1, 2}) {
    options.method.mayDivide = true;
    options.jobs = jobs;
    Answer result = ask(text, options, "P");
    EXPECT_EQ(result.verdict, Verdict::Unknown);
    EXPECT_EQ(result.reason, "it was interrupted");
  }
}

/// It sees at once that a system whose components have no ERROR is safe.
class Glancer : public Engine {
public:
  Glancer() : Engine("glancer", "look at the components", Input::Network) {}
  std::string obstacle(const Task &task) const override {
    const auto *aim = std::get_if<SafetyAim>(&task.aim);
    auto hasError = [](const Component &component) { return component.lts->hasError(); };
    return task.network && aim && !aim->wantDeadlock && llvm::none_of(task.network->components, hasError)
               ? ""
               : "it takes a search";
  }
  llvm::Expected<Finding> run(const Task & /*task*/, const Budget & /*budget*/) const override {
    return Finding{SafetySearch()};
  }
};

TEST(Schedule, ANewEngineIsOneRow) {
  auto table = std::make_shared<EngineTable>();
  table->add(directEngine(), {{Opening, 1}});
  table->add(std::make_unique<Glancer>(), {{Opening}});
  LoweredText text(
      "A = (a -> b -> c -> A). property Any = (a -> Any). property Order = (a -> b -> Order).\n"
      "check A satisfies Any using glancer; check A satisfies Any; check A satisfies Order using glancer;");
  std::vector<Answer> results = Checker(*text.lowering, {table}).run();
  ASSERT_EQ(results.size(), 3U);
  EXPECT_EQ(results[0].method, "glancer");
  EXPECT_EQ(results[1].method, "glancer");
  EXPECT_EQ(results[2].method, "");
  EXPECT_EQ(results[2].notes, std::vector<std::string>{"the glancer method does not apply: it takes a search"});
}

} // namespace
