//===- LimitsOfGoalsTest.cpp - Each goal has its own limit ----------------===//

#include "Lower/LoweredText.h"
#include "Methods.h"

#include "tenon/Check/Goals/Checker.h"

#include <gtest/gtest.h>

using namespace tenon;
using namespace tenon::test;

namespace {

/// Counter has too many states once the lowering allows only ten. Long has enough of them for the budget to be asked.
constexpr const char *LimitedModel = R"(
component Counter { 0..99 n = 0; while (true) { n = (n + 1) % 100; tick; } }
Tick = (tick -> Tick).
Long = L[0], L[i:0..4999] = (tick -> L[(i + 1) % 5000]).
Risky = (tick -> Risky | slip -> ERROR).
Broken = B[0], B[i:0..1] = (tick[1 / i] -> Broken).
)";

Answer refinesTick(Checker &checker, const CheckOptions &options, llvm::StringRef system) {
  return checker.ask({options, system, Goal::Kind::Refines, "Tick"}).at(0);
}

TEST(LimitsOfGoals, AreNotMisnamedByEarlierOnes) {
  LoweredText text(LimitedModel);
  ASSERT_TRUE(text.ok()) << text.diagnostics();
  text.lowering->setMaxStates(10);
  CheckOptions options = optionsFor();
  options.reviewsResults = false;
  Checker checker(*text.lowering, options);

  Answer first = checker.ask({options, "Counter", Goal::Kind::Refines, "Counter"}).at(0);
  EXPECT_EQ(first.verdict, Verdict::Unknown);
  EXPECT_NE(first.reason.find("more than 10 states"), std::string::npos) << first.reason;
  EXPECT_EQ(refinesTick(checker, options, "Tick").verdict, Verdict::Holds);
  // An error gives no answer, and not an unknown one with the limit from before.
  EXPECT_TRUE(checker.ask({options, "Broken", Goal::Kind::DeadlockFree}).empty());

  text.budget.setTimeout(0);
  EXPECT_EQ(refinesTick(checker, options, "Long").reason, text.budget.describe(Budget::Limit::Time));
}

TEST(LimitsOfGoals, DoNotSilenceTheReviewOfLaterOnes) {
  std::string source = LimitedModel;
  source.erase(source.find("Broken"));
  LoweredText text(source + "check Counter refines Counter; check deadlockfree Risky;");
  ASSERT_TRUE(text.ok()) << text.diagnostics();
  text.lowering->setMaxStates(10);
  std::vector<Answer> results = Checker(*text.lowering, optionsFor()).run();
  ASSERT_EQ(results.size(), 3U);
  EXPECT_TRUE(results[0].hitLoweringLimit);
  EXPECT_EQ(results[1].verdict, Verdict::Holds);
  EXPECT_EQ(results[2].kind, CheckKind::Safety);
  EXPECT_EQ(results[2].verdict, Verdict::Violated);
}

} // namespace
