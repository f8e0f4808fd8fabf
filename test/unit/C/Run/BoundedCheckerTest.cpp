//===- BoundedCheckerTest.cpp - What bounded checks claim -----------------===//

#include "RandomC.h"
#include "RandomSystems.h"

#include "tenon/C/Read/CFrontend.h"
#include "tenon/C/Run/BoundedChecker.h"

#include <gtest/gtest.h>

using namespace tenon;
using namespace tenon::test;
using namespace tenon::seq;

namespace {

InputValues randomInputs(const seq::Program &program, std::mt19937 &random) {
  constexpr unsigned Most = 200; // Later ones are 0.
  InputValues inputs(program.inputs.size());
  for (std::vector<Number> &values : inputs)
    for (unsigned i = 0; i < Most; ++i)
      values.push_back(Number(random() % 8 ? static_cast<int64_t>(random() % 16) - 5 : static_cast<int32_t>(random())));
  return inputs;
}

struct Verdicts {
  unsigned holds = 0, violated = 0, beyond = 0;
};

/// A verdict at a small bound against runs that no bound cuts off.
void compareVerdicts(const std::string &text, uint32_t seed, Verdicts &verdicts) {
  CFrontend frontend;
  frontend.parseText(text, "random.c");
  const seq::Program *program = frontend.analyze(/*isMath=*/false);
  ASSERT_TRUE(program) << text;
  BoundedOptions options;
  options.unwindingBound = 1 + seed % 4;
  options.checkUndefined = false;
  Budget budget;
  Answer result = checkBounded(*program, frontend.sourceManager(), options, budget);
  Runner runner(*program, budget);
  std::mt19937 random(seed);
  bool isCut = false;
  for (unsigned run = 0; run < 60; ++run) {
    InputValues inputs = randomInputs(*program, random);
    Outcome within = runner.run(inputs, {options.unwindingBound});
    isCut |= within.kind == Outcome::Kind::BoundReached;
    if (result.verdict != Verdict::Violated) {
      ASSERT_FALSE(within.isError()) << text << "seed " << seed;
    }
    if (result.verdict == Verdict::Holds) {
      Outcome whole = runner.run(inputs, {1'000'000, false, 200'000});
      ASSERT_FALSE(whole.isError()) << text << "seed " << seed;
      ASSERT_NE(whole.kind, Outcome::Kind::StepsExhausted) << text << "seed " << seed;
    }
  }
  verdicts.holds += result.verdict == Verdict::Holds;
  verdicts.violated += result.verdict == Verdict::Violated;
  verdicts.beyond += result.verdict == Verdict::Unknown && isCut;
}

} // namespace

TEST(BoundedCheckerTest, HoldsMeansForAllRuns) {
  Verdicts verdicts;
  RandomCOptions options;
  options.statements = 3;
  for (uint32_t seed = 0; seed < systemsToTry(150) && !HasFatalFailure(); ++seed)
    compareVerdicts(randomC(seed, options), seed, verdicts);
  // All three occur, or the comparison says nothing.
  EXPECT_GT(verdicts.holds, casesToSee(10));
  EXPECT_GT(verdicts.violated, casesToSee(25));
  if (isLongSuite()) {
    EXPECT_GT(verdicts.beyond, 2U);
  }
}
