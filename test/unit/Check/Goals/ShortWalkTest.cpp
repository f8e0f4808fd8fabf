//===- ShortWalkTest.cpp - Shortened walks beside the shortest traces -----===//

#include "Lower/LoweredText.h"
#include "Methods.h"
#include "RandomPrograms.h"

#include "tenon/Check/Goals/Checker.h"
#include "tenon/Check/Goals/ProgramWalks.h"
#include "tenon/Core/CompiledSteps/FiniteStates.h"
#include "tenon/Core/CompiledSteps/SteeredWalks.h"
#include "tenon/Engines/Provers/ProgramChecker.h"

#include <gtest/gtest.h>

using namespace tenon;
using namespace tenon::test;

namespace {

/// Each has a system S, and a deadlock unless it has a property P. They are about as large as a test can search.
constexpr const char *WalkedFamilies[] = {
    R"(PHIL = (think -> left.get -> right.get -> eat -> left.put -> right.put -> PHIL).
       FORK = (get -> put -> FORK).
       ||S = forall [i:0..8] (p[i]:PHIL || {p[i].left, p[(i+1)%9].right}::FORK).)",
    R"(CELL = (in -> work -> out -> CELL).
       ||S = (c[1..11]:CELL) / {forall [i:1..10] {c[i].out / c[i+1].in}}.
       property P = C[0], C[k:0..10] = (when (k < 10) c[1].in -> C[k+1] | when (k > 0) c[11].out -> C[k-1]).)",
    R"(GATE = (arrive -> look[n:0..7] -> if (n < 4) then (open -> raise -> GATE) else (refuse -> GATE)).
       COUNT = C[0], C[n:0..7] = (g[1..4].look[n] -> C[n] | when (n < 7) g[1..4].raise -> C[n+1]
         | when (n > 0) depart -> C[n-1]).
       ||S = (g[1..4]:GATE || COUNT).
       property P = R[0], R[n:0..6] = (when (n < 6) g[1..4].raise -> R[n+1] | when (n > 0) depart -> R[n-1]).)",
    R"(NODE(I=0) = FREE, FREE = (make[I] -> pack[I] -> FULL | pass[(I+9)%10] -> (use[I] -> FREE | keep[I] -> FULL)),
       FULL = (pass[I] -> FREE).
       ||S = forall [i:0..9] NODE(i).)",
    R"(DIAL = D[0], D[i:0..11] = (up -> D[(i+1)%12] | jump -> D[(5*i+2)%12]
         | when (i == 9) arm -> (reset -> D[0] | go -> STOP)).
       ||S = (d[1..5]:DIAL) / {go / d[1..5].go}.)",
    R"(channel c : 0..7 buffer 4;
       component Source { 0..7 n = 0; while (true) { c!n; n = (n+1) % 8; } }
       component Sink { 0..7 v = 0; 0..40 sum = 0; while (true) { c?v; select { sum = sum + v; or sum = 0; } } }
       component Timer { 0..15 t = 0; while (true) { tick; t = (t+1) % 16; } }
       ||S = (Source || Sink || Timer).
       property P = STOP + {never}.)",
    R"(component Store { 0..9 n = 0;
         operation bool room() { return n < 7; }
         operation void add() { n++; }
         operation void remove() when (n > 0) { n--; } }
       component User { bool fits = false; while (true) select { ask; fits = room(); if (fits) add(); or remove(); } }
       ||S = (u[1..4]:User || u[1..4]::Store).
       property P = STOP + {never}.)",
};

std::vector<std::string> traceOf(LoweredText &text, llvm::StringRef method, uint64_t seed = DefaultSeed) {
  CheckOptions options = optionsFor(method, {.seed = seed});
  options.certify = true;
  options.reviewsResults = false;
  bool hasProperty = text.model().findDefinition("P").has_value();
  Question question(options, "S", hasProperty ? Goal::Kind::Satisfies : Goal::Kind::DeadlockFree,
                    hasProperty ? "P" : "");
  Answer answer = Checker(*text.lowering, options).ask(question).at(0);
  EXPECT_EQ(answer.verdict, Verdict::Violated) << answer.reason;
  EXPECT_EQ(answer.certified, true);
  std::vector<std::string> actions;
  for (const Run::Step &step : answer.counterexample.value_or(Run()).trace)
    actions.push_back(step.action);
  return actions;
}

TEST(ShortWalk, IsNearlyShortest) {
  for (const char *source : WalkedFamilies) {
    SCOPED_TRACE(source);
    LoweredText text(source);
    ASSERT_TRUE(text.ok()) << text.diagnostics();
    text.budget.onProgress = nullptr;
    size_t shortest = traceOf(text, "direct").size();
    std::vector<size_t> lengths;
    for (uint64_t seed : {1, 2, 3})
      lengths.push_back(traceOf(text, "walk", seed).size());
    llvm::sort(lengths);
    EXPECT_GE(lengths.front(), shortest);
    EXPECT_LE(lengths[1], shortest * 6 / 5);
    if (isSoakRun())
      llvm::outs() << "shortest " << shortest << ", median " << lengths[1] << '\n';
  }
}

TEST(ShortWalk, DependsOnlyOnTheSeed) {
  LoweredText text(WalkedFamilies[0]);
  EXPECT_EQ(traceOf(text, "walk", 7), traceOf(text, "walk", 7));
  Network network = text.network("S").value();
  auto stepsWith = [&](uint64_t seed) { return searchByWalks(network, {}, {seed}, Budget()).counts.steps; };
  EXPECT_EQ(stepsWith(7), stepsWith(7));
  EXPECT_NE(stepsWith(7), stepsWith(8));
}

TEST(ShortWalk, AgreesWithTheSearchOnRandomPrograms) {
  unsigned found = 0, missed = 0, longer = 0;
  for (uint64_t seed = 0; seed < systemsToTry(400) && !HasFailure(); ++seed) {
    RandomSystems random(seed);
    RandomProgramSystem example = randomProgramSystem(random);
    bool isDeadlock = seed % 2 == 0;
    if (isDeadlock)
      example.system.monitor.reset();
    if (!FiniteStates::canEnumerate(example.system))
      continue;
    SCOPED_TRACE(example.describe());
    Budget budget;
    ProgramAnswer expected = checkProgram(
        example.system, {.goal = isDeadlock ? ReachabilityGoal::Deadlock : ReachabilityGoal::Violation}, budget);
    std::optional<ProgramRun> run =
        ProgramWalks(example.system, isDeadlock, seed, budget).run(5 * WorkPerMillisecond, /*stopsWhenStale=*/true);
    missed += !run && expected.run;
    if (!run)
      continue;
    ++found;
    ASSERT_TRUE(expected.run);
    EXPECT_EQ(run->replay.problem, std::nullopt);
    EXPECT_EQ(run->replay.isViolation, !isDeadlock);
    EXPECT_GE(run->steps.size(), expected.run->steps.size());
    longer += run->steps.size() > expected.run->steps.size();
  }
  EXPECT_GT(found, casesToSee(100));
  EXPECT_GT(found, 20 * (missed + longer));
}

TEST(SteeredWalk, AgreesWithTheSearchOnRandomPrograms) {
  unsigned found = 0, missed = 0;
  for (uint64_t seed = 0; seed < systemsToTry(300) && !HasFailure(); ++seed) {
    RandomSystems random(seed);
    RandomProgramSystem example = randomProgramSystem(random);
    bool isDeadlock = seed % 2 == 0;
    if (isDeadlock)
      example.system.monitor.reset();
    if (!FiniteStates::canEnumerate(example.system))
      continue;
    SCOPED_TRACE(example.describe());
    Budget budget;
    ProgramAnswer expected = checkProgram(
        example.system, {.goal = isDeadlock ? ReachabilityGoal::Deadlock : ReachabilityGoal::Violation}, budget);
    SteeredWalks walks(example.system, isDeadlock, seed);
    for (WalkCounts counts; counts.walks < 500 && !walks.isFinished();)
      walks.takeOneWalk(counts);
    const std::optional<StatePath> &fault = walks.pathToFault();
    missed += !fault && expected.run;
    if (!fault)
      continue;
    ++found;
    EXPECT_EQ(expected.verdict, Verdict::Violated);
    std::optional<ProgramRun> run = walks.steps().runToFault(*fault, budget);
    EXPECT_TRUE(run && isConfirmedByReplay(*run, isDeadlock));
  }
  EXPECT_GT(found, casesToSee(75));
  EXPECT_GT(found, 20 * missed);
}

} // namespace
