//===- CommandsTest.cpp - Saturation with data against the explicit search ===//

#include "tenon/Engines/Saturation/Saturation.h"

#include "Lower/LoweredText.h"
#include "RandomPrograms.h"
#include "TextGrammar.h"

#include "tenon/Check/Certify/CertifyCommands.h"
#include "tenon/Check/Goals/ProgramWalks.h"
#include "tenon/Core/CompiledSteps/CompiledSteps.h"
#include "tenon/Lower/ProgramLowering.h"

#include <gtest/gtest.h>

using namespace tenon;
using namespace tenon::test;

namespace {

struct Tally {
  unsigned found = 0, absent = 0;
};

void expectFault(const ProgramSystem &system, bool wantsDeadlock, const ProgramRun &run) {
  ASSERT_FALSE(run.replay.problem) << *run.replay.problem;
  ConcreteState last = run.replay.lastState();
  EXPECT_TRUE(last.place == (run.steps.empty() ? initialPlace(system) : run.steps.back().target));
  if (!wantsDeadlock) {
    EXPECT_TRUE(run.replay.isViolation);
    return;
  }
  EXPECT_FALSE(PlacesOfRest(system).contains(last.place));
  EXPECT_TRUE(possibleMoves(system, last, [](const ProgramVariable &type) { return valuesOf(type); }).empty());
}

/// The seed chooses the order, and whether saturation is paused and collects garbage all the time.
void compare(const ProgramSystem &system, bool wantsDeadlock, uint64_t seed, Tally &tally) {
  Budget budget;
  CompiledSteps steps(system, planSteps(system, {}), !wantsDeadlock);
  StateSearch plain(steps, {.wantError = !wantsDeadlock, .wantDeadlock = wantsDeadlock, .jobs = 1}, budget);
  StateSearch::Status status = plain.advance(20'000);
  if (status == StateSearch::Status::Paused || !CommandSystem::canList(system))
    return;
  bool isFound = status == StateSearch::Status::Found, dropsUnused = seed % 7 == 0;
  ++(isFound ? tally.found : tally.absent);

  StateDiagram set;
  SaturationOptions options{.evidence = &set, .firstOrder = static_cast<unsigned>(seed % 15)};
  if (seed % 4 == 1) {
    options.firstCollection = 2000;
    options.firstTurn = 20'000;
  }
  CommandSystem commands(system, {.dropUnused = dropsUnused}, !wantsDeadlock, [](Work) { return true; });
  diagram::Meter meter(budget);
  CommandSearch search = saturateCommands(commands, wantsDeadlock, meter, options);
  ASSERT_EQ(search.limit, Budget::Limit::None);
  ASSERT_EQ(search.run.has_value(), isFound);
  if (isFound && seed % 8 == 0) {
    ProgramRun shorter = shortenRun(system, wantsDeadlock, *search.run, budget);
    EXPECT_LE(shorter.moves.size(), search.run->moves.size());
    expectFault(system, wantsDeadlock, shorter);
  }
  if (isFound)
    return expectFault(system, wantsDeadlock, *search.run);
  EXPECT_EQ(search.reachesError, plain.hasSeenError());
  if (!dropsUnused) {
    EXPECT_EQ(search.statistics.states, plain.statistics().states - 1);
    EXPECT_EQ(search.statistics.transitions, plain.statistics().transitions - steps.initialCount());
  }
  EXPECT_EQ(certifyCommands(commands, set, wantsDeadlock, budget), true);
  if (search.reachesError) {
    EXPECT_EQ(certifyCommands(commands, set, /*isDeadlock=*/false, budget), false);
  }
  // All states of the set are reachable, so none may be missing.
  auto &nodes = set.levels[seed % set.levels.size()].nodes;
  nodes[seed % nodes.size()].pop_back();
  EXPECT_EQ(certifyCommands(commands, set, wantsDeadlock, budget), false);
}

TEST(SaturationWithData, AgreesOnAutomataWithMonitors) {
  Tally tally;
  unsigned runs = systemsToTry(600);
  for (uint64_t seed = 0; seed < runs && !HasFailure(); ++seed) {
    RandomSystems random(seed);
    RandomProgramSystem example = randomProgramSystem(random, {.rejecting = seed % 4 == 0, .ends = true});
    example.system.reading = seed % 11 < 7 ? ConstraintReading::Urgent : ConstraintReading::Interleaved;
    SCOPED_TRACE("seed " + std::to_string(seed) + "\n" + example.describe());
    compare(example.system, false, seed, tally);
    example.system.monitor.reset();
    compare(example.system, true, seed, tally);
  }
  EXPECT_GT(std::min(tally.found, tally.absent), runs / 4);
}

const TextGrammar Threads = {
    {'B', {"buffer 1", "buffer 2", "buffer 2 lossy", "buffer 1 duplicating", "buffer 2 reordering", ""}},
    {'n', {"0", "1", "2", "x", "y", "(x+1)%3", "(x+y)%3", "a[x]", "a[a[y]]", "(x < y ? x : a[1])"}},
    {'b', {"x == $n", "x < y", "y != 1", "a[y] > 0", "f"}},
    {'l',
     {"x = $n;", "y = $n;", "a[x] = $n;", "f = $b || $b;", "if ($b) $l", "select { $l or $l }", "own[Me];",
      "atomic { 0..2 old = x; x = y; y = old; }", "atomic { a[y] = x; if ($b) x = $n; else y = $n; }", "$e"}},
    {'e', {"assert(x+y < 4);", "assume($b);", "seen;", "if (y < 2) y++;", "x++;"}},
    {'w', {"c[(Me+1)%3]!$n;"}},
    {'r', {"c[Me]?x;", "idle c[Me]?x;", "idle c[Me]?y;", "idle atomic { c[Me]?x; assume($b); }"}},
    {'o', {"x = t[Me].swap(y, x);", "t[Me].wait(x);", "c[Me].clear;", "c[x]!1;"}},
    {'s', {"$l", "$l", "$w", "$r", "{ $r $w }", "select { $s or $s }", "if ($b) $s", "when ($b) $w", "$o", "$o"}},
    {'C',
     {"{ $V $s $s }", "{ $V while (true) { $s $s } }", "{ $V $w while (true) { $r $l $w } }", "{ $V $s $s } or crash;",
      "{ $V while (true) select { $w or $r or $l } }"}},
    {'V', {"0..2 x = 0, y = 1, a[3] = {1, 2, 0}; bool f = false;", "0..2 x = 0, y, a[3] = 0; bool f = true;"}},
    {'L', {"seen", "own[0]", "own[1]", "c[1]", "never"}},
};

TEST(SaturationWithData, AgreesOnThreadsWithBuffersAndOperations) {
  Tally tally;
  unsigned runs = systemsToTry(150);
  for (uint64_t seed = 0; seed < runs && !HasFailure(); ++seed) {
    RandomSystems random(seed);
    std::string source = derived(Threads, R"(channel c[0..2] : 0..2 $B;
      component A(Me=0) $C
      component B(Me=1) $C
      component C(Me=2) $C
      component Cells { 0..2 v[3] = 0;
        operation 0..2 swap(0..2 i, 0..2 w) { 0..2 old = v[i]; v[i] = w; return old; }
        operation void wait(0..2 i) when (v[i] != 1) {} }
      ||S = (A || B || C || t[0..2]::Cells).
      property P = ($L -> $L -> P).)",
                                 random);
    SCOPED_TRACE("seed " + std::to_string(seed) + "\n" + source);
    LoweredText text(source);
    ASSERT_TRUE(text.ok()) << text.diagnostics();
    const SystemModel &model = *text.model().findSystem("S");
    std::optional<ProgramSystem> system = lowerSystem(model, *text.lowering);
    ASSERT_TRUE(system) << text.diagnostics();
    compare(*system, true, seed, tally);
    ASSERT_TRUE(addMonitor(*system, model, "P", nullptr, *text.lowering)) << text.diagnostics();
    compare(*system, false, seed, tally);
  }
  EXPECT_GT(std::min(tally.found, tally.absent), runs / 4);
}

} // namespace
