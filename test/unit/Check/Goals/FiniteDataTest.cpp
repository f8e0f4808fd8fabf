//===- FiniteDataTest.cpp - Symbolic verdicts and those of LTSs -----------===//
//
// Systems with small data are decided twice: by the engines for data of any size, and as transition systems. The latter
// in two ways: the whole system at once, with its monitor; and component by component, as FSP.
//
//===----------------------------------------------------------------------===//

#include "Methods.h"
#include "tenon/Check/Goals/Checker.h"
#include "tenon/Core/CompiledSteps/CompiledSteps.h"
#include "tenon/Engines/Provers/ProgramChecker.h"
#include "tenon/Lower/Finite/FiniteProgram.h"
#include "tenon/Lower/ProgramLowering.h"

#include "Lower/LoweredText.h"
#include "RandomPrograms.h"
#include "RandomThreads.h"

#include "llvm/ADT/STLExtras.h"

#include <gtest/gtest.h>

#include <cstdlib>

using namespace tenon;
using namespace llvm;
using namespace tenon::test;

namespace {

struct FiniteTally {
  unsigned holds = 0, violated = 0, deadlocked = 0, free = 0;
};

/// The answer, whose evidence has been checked.
ProgramAnswer certifiedAnswer(const ProgramSystem &system, ReachabilityGoal goal, const std::string &context) {
  ProgramCheckOptions options;
  options.goal = goal;
  options.wantInvariant = true;
  Budget budget;
  ProgramAnswer answer = checkProgram(system, options, budget);
  EXPECT_NE(answer.verdict, Verdict::Unknown) << context << answer.reason;
  EXPECT_EQ(answer.run.has_value(), answer.verdict == Verdict::Violated) << context;
  EXPECT_EQ(answer.invariant.has_value(), answer.verdict == Verdict::Holds) << context;
  if (answer.run) {
    EXPECT_FALSE(answer.run->replay.problem) << context << *answer.run->replay.problem;
    EXPECT_EQ(answer.run->replay.isViolation, goal == ReachabilityGoal::Violation) << context;
  }
  if (answer.invariant) {
    EXPECT_EQ(certifyInvariant(system, goal, *answer.invariant, budget), true) << context;
  }
  return answer;
}

/// Initial values are chosen by silent steps.
bool beginsWithChoice(const Lts &lts) {
  return lts.hasTau() && all_of(lts.successors(Lts::initial()), [](const Transition &t) {
           return t.action == TauAction && t.target != Lts::initial();
         });
}

SafetySearch searchWhole(const ProgramSystem &system, bool &begins) {
  Budget budget;
  auto lts = std::make_shared<const Lts>(cantFail(lowerToLts(system, budget)));
  begins = beginsWithChoice(*lts);
  Network network;
  network.table = system.labels;
  network.components = {{"S", lts}};
  return searchSafety(network, {}, budget);
}

/// Without a monitor: each component an LTS of its own.
SafetySearch searchComponents(ProgramSystem system) {
  for (Program &program : system.components)
    program.variables = system.variables;
  Budget budget;
  return searchSafety(cantFail(lowerToNetwork(system, budget)), {}, budget);
}

void compareViolation(const ProgramSystem &system, const std::string &context, FiniteTally &tally) {
  ProgramAnswer answer = certifiedAnswer(system, ReachabilityGoal::Violation, context);
  bool begins = false;
  SafetySearch search = searchWhole(system, begins);
  ASSERT_EQ(answer.verdict == Verdict::Violated, search.error.has_value()) << context;
  ++(search.error ? tally.violated : tally.holds);
  if (!search.error || !answer.run)
    return;
  EXPECT_LE(answer.run->steps.size(), search.error->trace.size()) << context;
  EXPECT_GE(answer.run->steps.size() + begins, search.error->trace.size()) << context;
}

/// Deadlock, and ERROR in a component.
void compareUnwatched(ProgramSystem system, const std::string &context, FiniteTally &tally) {
  system.monitor.reset();
  SafetySearch search = searchComponents(system);
  ProgramAnswer deadlock = certifiedAnswer(system, ReachabilityGoal::Deadlock, context);
  ProgramAnswer error = certifiedAnswer(system, ReachabilityGoal::Violation, context);
  ASSERT_EQ(error.verdict == Verdict::Violated, search.error.has_value()) << context;
  ASSERT_EQ(deadlock.verdict == Verdict::Violated, search.deadlock.has_value()) << context;
  ++(search.deadlock ? tally.deadlocked : tally.free);
}

void compareRandomSystems(ConstraintReading reading, unsigned runs, uint64_t firstSeed) {
  runs = systemsToTry(runs);
  FiniteTally tally;
  unsigned compared = 0;
  for (uint64_t seed = firstSeed; compared < runs; ++seed) {
    RandomSystems random(seed);
    RandomProgramOptions shape;
    shape.ends = true;
    RandomProgramSystem example = randomProgramSystem(random, shape);
    example.system.reading = reading;
    if (!explore(example.system, 5000, false).complete)
      continue;
    ++compared;
    std::string context = "seed " + std::to_string(seed) + "\n" + example.describe();
    compareViolation(example.system, context, tally);
    if (compared % 2 == 0)
      compareUnwatched(example.system, context, tally);
    if (testing::Test::HasFailure())
      return;
  }
  if (isLongSuite()) {
    for (unsigned count : {tally.holds, tally.violated, tally.deadlocked, tally.free})
      EXPECT_GT(count, runs / 16);
  }
  std::string figures = std::to_string(compared) + " systems: " + std::to_string(tally.holds) + " hold, " +
                        std::to_string(tally.violated) + " are violated; " + std::to_string(tally.free) +
                        " are free of deadlock, " + std::to_string(tally.deadlocked) + " are not";
  testing::Test::RecordProperty("figures", figures);
  if (isSoakRun())
    outs() << figures << '\n';
}

} // namespace

//===----------------------------------------------------------------------===//
// From sources
//===----------------------------------------------------------------------===//

namespace {

/// The verdicts of a text's goal and of the default checks of `System`, decided in one way.
std::vector<Verdict> verdictsOf(StringRef source, StringRef method, const std::string &context) {
  std::vector<Verdict> verdicts;
  for (bool isTarget : {false, true}) {
    LoweredText text(source);
    EXPECT_TRUE(text.ok()) << context << text.diagnostics();
    CheckOptions options = optionsFor(method);
    options.certify = true;

    for (const Answer &result : Checker(*text.lowering, options).run(isTarget ? "System" : "")) {
      EXPECT_TRUE(result.verdict == Verdict::Unknown || result.certified.value_or(true)) << context;
      if (!result.isDefaultProperty && result.kind != CheckKind::Stuck)
        verdicts.push_back(result.verdict);
    }
    EXPECT_FALSE(text.frontend.diagnosticEngine().hasErrors()) << context << text.diagnostics();
  }
  return verdicts;
}

} // namespace

/// The goal, deadlock, ERROR and progress: however they are decided.
TEST(FiniteData, MethodsAgreeAboutSources) {
  unsigned violated = 0, deadlocked = 0, compared = 0;
  unsigned runs = systemsToTry(40);
  for (uint64_t seed = 900'000; compared < runs; ++seed) {
    RandomSystems random(seed);
    RandomProgramOptions shape;
    shape.followers = shape.rejecting = false;
    shape.observerShare = shape.constraintShare = 0;
    RandomProgramSystem example = randomProgramSystem(random, shape);
    if (!explore(example.system, 1000, false).complete)
      continue;
    ++compared;
    std::string source = example.source(), context = "seed " + std::to_string(seed) + "\n" + source;
    std::vector<Verdict> expected = verdictsOf(source, "auto", context);
    ASSERT_EQ(expected.size(), 4U) << context;
    violated += expected[0] == Verdict::Violated;
    deadlocked += expected[1] == Verdict::Violated;
    for (StringRef method : {"direct", "compositional"}) {
      std::vector<Verdict> verdicts = verdictsOf(source, method, context);
      ASSERT_EQ(ArrayRef(expected).take_front(3), ArrayRef(verdicts).take_front(3)) << context;
      if (method == "direct") {
        ASSERT_EQ(expected, verdicts) << context;
      }
    }
  }
  EXPECT_GT(violated, runs / 6);
  EXPECT_LT(violated, runs - runs / 6);
  EXPECT_GT(deadlocked, runs / 10);
}

static bool hasFewTransitions(StringRef source) {
  constexpr uint64_t Few = 10'000;
  LoweredText text(source);
  Lowered<ProgramSystem> system = lowerSystem(*text.model().findSystem("S"), *text.lowering);
  Budget budget;
  CompiledSteps steps(*system, planSteps(*system, {}), false);
  return StateSearch(steps, {.wantError = false, .wantDeadlock = false}, budget).advance(Few) !=
         StateSearch::Status::Paused;
}

/// The method `reduced` uses the passes from the first state on.
TEST(FiniteData, ReductionsAgreeAboutThreads) {
  unsigned runs = systemsToTry(24), smaller = 0, violated = 0;
  for (uint64_t seed = 300'000; seed < 300'000 + runs && !HasFailure(); ++seed) {
    RandomSystems random(seed);
    std::string source = (seed % 2 == 0 ? randomEqualThreads : randomNeighbors)(random) +
                         "\ncheck deadlockfree S; check S satisfies P;\n// tenon: allow own-copy, lone-action, "
                         "joint-action, absent-action";
    SCOPED_TRACE(source);
    if (!hasFewTransitions(source))
      continue;
    auto answersWith = [&](Reductions reductions) {
      LoweredText text(source);
      EngineOptions engines;
      engines.search.reductions = reductions;
      return Checker(*text.lowering, optionsFor("reduced", engines)).run("");
    };
    std::vector<Answer> expected = answersWith({false, false});
    ASSERT_EQ(expected.size(), 2U);
    for (Reductions reductions : {Reductions{true, false}, Reductions{false, true}, Reductions()}) {
      std::vector<Answer> answers = answersWith(reductions);
      for (auto [answer, wanted] : zip_equal(answers, expected)) {
        EXPECT_EQ(answer.verdict, wanted.verdict);
        smaller += answer.verdict == Verdict::Holds && answer.statistics.states < wanted.statistics.states;
        violated += answer.verdict == Verdict::Violated;
      }
    }
  }
  if (isLongSuite()) {
    EXPECT_GT(std::min(smaller, violated), runs / 12);
  }
}

TEST(FiniteData, UrgentVerdictsAreThoseOfTransitionSystems) {
  compareRandomSystems(ConstraintReading::Urgent, 80, 500'000);
}

TEST(FiniteData, InterleavedVerdictsAreThoseOfTransitionSystems) {
  compareRandomSystems(ConstraintReading::Interleaved, 80, 700'000);
}
