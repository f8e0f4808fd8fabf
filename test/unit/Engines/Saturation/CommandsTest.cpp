//===- CommandsTest.cpp - Saturation with data against the explicit search ===//

#include "tenon/Engines/Saturation/Saturation.h"

#include "Lower/LoweredText.h"
#include "RandomPrograms.h"
#include "TextGrammar.h"

#include "tenon/Check/Certify/CertifyCommands.h"
#include "tenon/Check/Goals/ProgramWalks.h"
#include "tenon/Core/CompiledSteps/CompiledSteps.h"
#include "tenon/Core/Program/Expansion.h"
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
  ConcreteState last = run.replay.last;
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
  if (status == StateSearch::Status::Paused || !CommandSystem::canListCommands(system))
    return;
  bool isFound = status == StateSearch::Status::Found, dropsUnused = seed % 7 == 0;
  ++(isFound ? tally.found : tally.absent);

  StateDiagram set;
  SaturationOptions options{.reachableSetOutput = &set, .firstOrderHeuristic = static_cast<unsigned>(seed % 15)};
  if (seed % 4 == 1) {
    options.firstCollectionBytes = 2000;
    options.firstTurnWork = 20'000;
  }
  CommandSystem commands(system, {.dropUnused = dropsUnused}, !wantsDeadlock, [](Work) { return true; });
  diagram::Meter meter(budget);
  CommandSearchResult search = saturateCommands(commands, wantsDeadlock, meter, options);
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
    EXPECT_EQ(search.statistics.transitions, plain.statistics().transitions - steps.initialValuationCount());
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
    std::string source = derived(Threads, R"(// tenon: allow channel-action, shared-crash
      channel c[0..2] : 0..2 $B;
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
    Lowered<ProgramSystem> system = lowerSystem(model, *text.lowering);
    ASSERT_TRUE(system) << text.diagnostics();
    compare(*system, true, seed, tally);
    ASSERT_TRUE(addMonitor(*system, model, "P", nullptr, *text.lowering)) << text.diagnostics();
    compare(*system, false, seed, tally);
  }
  EXPECT_GT(std::min(tally.found, tally.absent), runs / 4);
}

/// Its steps shift items from a computed place on, and compare counts with many constants.
const TextGrammar Containers = {
    {'n', {"0", "1", "3", "Me", "x", "#s % 4", "count [v:l] (v > 0) % 4", "(x + 1) % 4"}},
    {'u',
     {"s += $n;", "s -= $n;", "if (#l < 4) l += $n;", "l -= $n;", "x = $n;", "if (#l > 1) l = l[1..#l-1];",
      "for [i:0..3] a[i] = i < count [v:s] (v != x) ? 1 : 0;", "for [i:0..3] a[i] = x <= i ? a[3-i] : 1;",
      "if (#l < 3 && #all < 2) all += l;", "assert(#s < 3 || x != 1);"}},
    {'s', {"atomic { $u }", "atomic { $u $u }", "atomic { $u $u $u }"}},
    {'C', {"{ $s $s }", "{ while (true) $s }", "{ $s select { $s or $s } }"}},
};

TEST(SaturationWithData, AgreesOnListsAndSets) {
  Tally tally;
  unsigned runs = systemsToTry(150);
  for (uint64_t seed = 0; seed < runs && !HasFailure(); ++seed) {
    RandomSystems random(seed);
    std::string source = derived(Containers, R"(shared set<0..3, 4> s = {2};
      shared list<0..3, 4> l = {1};
      shared set<list<0..3, 4>, 2> all = {};
      shared 0..3 x = 0;
      shared 0..1 a[4] = 0;
      component A(Me=0) $C
      component B(Me=2) $C
      ||S = (A || B).)",
                                 random);
    SCOPED_TRACE("seed " + std::to_string(seed) + "\n" + source);
    LoweredText text(source);
    ASSERT_TRUE(text.ok()) << text.diagnostics();
    Lowered<ProgramSystem> system = lowerSystem(*text.model().findSystem("S"), *text.lowering);
    ASSERT_TRUE(system) << text.diagnostics();
    ASSERT_FALSE(expandBinders(*system, Budget(), {.expandsArithmetic = true}));
    compare(*system, seed % 2 == 0, seed, tally);
  }
  EXPECT_GT(tally.absent, runs / 4);
}

/// Saturates the system `Main` with limited work.
void expectStatesSoon(const std::string &source, uint64_t states) {
  constexpr Work Little = 1000 * WorkPerMillisecond;
  LoweredText text(source);
  ASSERT_TRUE(text.ok()) << text.diagnostics();
  Lowered<ProgramSystem> system = lowerSystem(*text.model().findSystem("Main"), *text.lowering);
  ASSERT_TRUE(system) << text.diagnostics();
  Budget budget;
  ASSERT_FALSE(expandBinders(*system, budget, {.expandsArithmetic = true}));
  CommandSystem commands(*system, {}, /*stopsAtViolation=*/true, [](Work) { return true; });
  diagram::Meter meter(budget, Little);
  CommandSearchResult search = saturateCommands(commands, /*wantsDeadlock=*/false, meter, {});
  ASSERT_EQ(search.limit, Budget::Limit::None);
  EXPECT_FALSE(search.run);
  EXPECT_EQ(search.statistics.states, states);
}

TEST(SaturationWithData, GuessesThePlaceOfANewMember) {
  expectStatesSoon(R"(shared set<0..2, 12> s = {};
    shared 0..2 last = 0;
    component W(int me) { atomic { s += me; } atomic { s -= me; if (#s == 2) s += last; last = me; } }
    component Main { for [i:0..2] spawn W(i); })",
                   205);
}

TEST(SaturationWithData, GuessesThePlaceOfARemovedItem) {
  expectStatesSoon(R"(shared list<0..1, 12> l = {};
    component W(int me) { while (true) select { when (#l < 12) l += me; or atomic { l -= me; } } }
    component Main { for [i:0..1] spawn W(i); })",
                   16467);
}

TEST(SaturationWithData, OrdersListsWithoutGuessingWhereTheyDiffer) {
  expectStatesSoon(R"(typedef list<1..3, 12> Batch;
    shared channel c : Batch buffer 3 reordering;
    shared Batch first = {2}, second = {1, 1}, third = {1, 2};
    component A { c!first; }
    component B { c!second; }
    component C { c!third; }
    component R { Batch m = {}; while (true) { idle c?m; assert(m == first || m == second || m == third); } }
    component Main { spawn A; spawn B; spawn C; joinAll(); spawn R; })",
                   190);
}

} // namespace
