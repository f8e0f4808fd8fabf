//===- CompiledStepsTest.cpp - Compiled steps against the interpreter -----===//

#include "tenon/Core/CompiledSteps/CompiledSteps.h"

#include "../../../../lib/Core/CompiledSteps/StepRunner.h"
#include "Lower/LoweredText.h"
#include "RandomPrograms.h"
#include "RandomThreads.h"
#include "TextGrammar.h"

#include "tenon/Core/CompiledSteps/FiniteStates.h"
#include "tenon/Engines/Provers/ProgramCertificate.h"
#include "tenon/Lower/ProgramLowering.h"

#include <gtest/gtest.h>

#include <random>

using namespace tenon;
using namespace tenon::test;

namespace {

struct Outcome {
  bool isFound = false, reachesError = false;
  SearchStatistics counts;
  std::optional<ProgramRun> run;
};

/// The portions are tiny, so that the search is often paused.
Outcome search(const ProgramSystem &system, bool wantsDeadlock, StepPasses passes, unsigned jobs, bool compress) {
  Budget budget;
  CompiledSteps steps(system, planSteps(system, passes), !wantsDeadlock);
  StateSearch states(
      steps, {.wantError = !wantsDeadlock, .wantDeadlock = wantsDeadlock, .jobs = jobs, .compress = compress}, budget);
  StateSearch::Status status = StateSearch::Status::Paused;
  for (uint64_t portion = 1; status == StateSearch::Status::Paused; portion += portion / 2 + 1)
    status = states.advance(portion);
  EXPECT_FALSE(steps.isIncomplete());
  Outcome outcome{status == StateSearch::Status::Found, states.hasSeenError(), states.statistics(), {}};
  outcome.counts.transitions -= steps.initialValuationCount();
  if (outcome.isFound)
    outcome.run = steps.runToFault(*states.path(), budget);
  return outcome;
}

void expectFault(const ProgramSystem &system, bool wantsDeadlock, const std::optional<ProgramRun> &run) {
  ASSERT_TRUE(run);
  ASSERT_FALSE(run->replay.problem) << *run->replay.problem;
  ConcreteState last = run->replay.last;
  EXPECT_TRUE(last.place == (run->steps.empty() ? initialPlace(system) : run->steps.back().target));
  if (!wantsDeadlock) {
    EXPECT_TRUE(run->replay.isViolation);
    return;
  }
  EXPECT_FALSE(PlacesOfRest(system).contains(last.place));
  EXPECT_TRUE(possibleMoves(system, last, [](const ProgramVariable &type) { return valuesOf(type); }).empty());
}

/// The states in which no component has failed, and their transitions; nullopt if there are many.
std::optional<SearchStatistics> countSlowly(const ProgramSystem &system, uint64_t steps) {
  FiniteStates states(system);
  SearchStatistics counts;
  states.forEachInitialState([](uint32_t) { return true; });
  for (uint32_t state = 0; state < states.size(); ++state) {
    counts.states += !llvm::is_contained(
        llvm::ArrayRef<Location>(states.place(state)).take_front(system.components.size()), ErrorLocation);
    if (!states.forEachSuccessor(state, steps, [&](const FiniteStates::Successor &) { ++counts.transitions; }))
      return std::nullopt;
  }
  return counts;
}

struct Tally {
  unsigned found = 0, absent = 0, smaller = 0;
  unsigned calls = 0, persistent = 0, symmetric = 0, asymmetric = 0; ///< The pass has had an effect, or none.
};

void compareAllPasses(const ProgramSystem &system, bool wantsDeadlock, uint64_t seed, Tally &tally,
                      uint64_t maxSteps = 20'000) {
  std::optional<SearchStatistics> slow = countSlowly(system, maxSteps);
  if (!slow)
    return;
  Outcome plain = search(system, wantsDeadlock, {}, 1 + seed % 2, seed % 3 == 0);
  ++(plain.isFound ? tally.found : tally.absent);
  if (slow->transitions < 2000) {
    EXPECT_EQ(certifyStates(system, wantsDeadlock ? ReachabilityGoal::Deadlock : ReachabilityGoal::Violation, Budget()),
              !plain.isFound);
  }
  if (plain.isFound) {
    expectFault(system, wantsDeadlock, plain.run);
  } else {
    EXPECT_EQ(plain.counts.states, slow->states + 1);
    EXPECT_EQ(plain.counts.transitions, slow->transitions);
  }
  Outcome narrow = search(system, wantsDeadlock, {.narrowFields = true}, 1, seed % 3 == 2);
  EXPECT_EQ(narrow.isFound, plain.isFound);
  EXPECT_EQ(narrow.counts.states, plain.counts.states);
  for (StepPasses passes : {StepPasses{true, true},
                            {true, false, true},
                            {true, false, false, true},
                            StepPasses::all(),
                            {slow->states > 100, false, true, true}}) {
    SCOPED_TRACE(describePlan(system, planSteps(system, passes)));
    Outcome reduced = search(system, wantsDeadlock, passes, 1, seed % 3 == 1);
    ASSERT_EQ(reduced.isFound, plain.isFound);
    if (reduced.isFound) {
      expectFault(system, wantsDeadlock, reduced.run);
      EXPECT_GE(reduced.run->steps.size(), plain.run->steps.size());
    } else {
      EXPECT_EQ(reduced.reachesError, plain.reachesError);
      tally.smaller += reduced.counts.states < plain.counts.states;
    }
  }
}

/// Symmetry alone keeps even the length of the shortest run.
void compareReductions(const ProgramSystem &system, bool wantsDeadlock, uint64_t seed, Tally &tally) {
  constexpr uint64_t MaxTransitions = 10'000;
  Budget budget;
  CompiledSteps all(system, planSteps(system, {}), !wantsDeadlock);
  if (StateSearch(all, {.wantError = !wantsDeadlock, .wantDeadlock = wantsDeadlock}, budget).advance(MaxTransitions) ==
      StateSearch::Status::Paused)
    return;
  Outcome plain = search(system, wantsDeadlock, {}, 1, false);
  ++(plain.isFound ? tally.found : tally.absent);
  auto compare = [&](StepPasses passes) {
    StepPlan plan = planSteps(system, passes);
    SCOPED_TRACE(describePlan(system, plan));
    if (!CompiledSteps(system, plan, !wantsDeadlock).appliesReduction())
      return false;
    Outcome reduced = search(system, wantsDeadlock, passes, 1 + seed % 2, seed % 3 == 1);
    EXPECT_EQ(reduced.isFound, plain.isFound);
    if (!reduced.isFound || !plain.isFound) {
      EXPECT_EQ(reduced.reachesError, plain.reachesError);
      tally.smaller += reduced.counts.states < plain.counts.states;
      return true;
    }
    expectFault(system, wantsDeadlock, reduced.run);
    if (reduced.run && !passes.mergeLocal && !passes.persistentSets) {
      EXPECT_EQ(reduced.run->steps.size(), plain.run->steps.size());
    }
    return true;
  };
  ++(compare({.symmetry = true}) ? tally.symmetric : tally.asymmetric);
  tally.persistent += compare({.persistentSets = true});
  StepPasses calls{.mergeLocal = true, .mergePrivate = true};
  if (describePlan(system, planSteps(system, calls)) != describePlan(system, planSteps(system, {.mergeLocal = true})))
    tally.calls += compare(calls);
  compare(StepPasses::all());
}

Tally compareReductionsOn(std::string (*generate)(RandomSystems &), unsigned runs) {
  Tally tally;
  for (uint64_t seed = 0; seed < runs && !testing::Test::HasFailure(); ++seed) {
    RandomSystems random(seed);
    std::string source = generate(random);
    SCOPED_TRACE("seed " + std::to_string(seed) + "\n" + source);
    LoweredText text(source);
    const SystemModel *model = text.ok() ? text.model().findSystem("S") : nullptr;
    Lowered<ProgramSystem> system = model ? lowerSystem(*model, *text.lowering) : notLowered();
    if (system)
      compareReductions(*system, true, seed, tally);
    if (system && addMonitor(*system, *model, "P", nullptr, *text.lowering))
      compareReductions(*system, false, seed, tally);
    else
      ADD_FAILURE() << text.diagnostics();
  }
  if (isSoakRun())
    llvm::outs() << tally.found << " faults, " << tally.absent << " proofs; " << tally.symmetric << " symmetric, "
                 << tally.asymmetric << " not; " << tally.persistent << " with persistent sets, " << tally.calls
                 << " with private calls\n";
  return tally;
}

TEST(CompiledSteps, SymmetryKeepsTheVerdictsOfEqualThreads) {
  unsigned runs = systemsToTry(120);
  Tally tally = compareReductionsOn(randomEqualThreads, runs);
  if (isLongSuite()) {
    EXPECT_GT(std::min({tally.found, tally.absent, tally.smaller, tally.symmetric, tally.asymmetric, tally.calls}),
              runs / 10);
  }
}

/// Identities in types that are too wide for a case for each value. `@` is the thread's own, and 255 is nobody's.
const TextGrammar WideIdentities = {
    {'W', {"0..255", "0..255", "-1..255"}},
    {'i', {"@", "@", "@", "x", "x", "last", "owner[n]", "255", "$I", "$I", "$I"}},
    {'I', {"@", "x", "1", "0", "(x + 1) % 3", "owner[x]"}},
    {'b',
     {"$i == $i", "$i != $i", "last == @", "x < 3", "n < 2", "x < 3 && flag[x] == 0", "3 <= last", "$B", "$B", "$B"}},
    {'B', {"x < 2", "last <= 2", "1 < x", "x <= 1", "flag[last] == 1", "n + flag[@] != 2"}},
    {'a',
     {"x = $i;", "last = $i;", "last = @;", "owner[n] = $i;", "flag[@] = 1 - flag[@];", "n = 1 - n;",
      "if (x < 3) flag[x] = 0;", "$A"}},
    {'A', {"assert($b);", "n++;", "assume(n != 0); n--;", "flag[x] = 1;"}},
    {'s', {"atomic { $a }", "atomic { $a $a }", "atomic { assume($b); $a }", "atomic { if ($b) { $a } }"}},
    {'T', {"$s $s $s", "while (true) { $s $s }", "$s $s atomic { assert($b); }", "while (true) select { $s or $s }"}},
};

TEST(CompiledSteps, SymmetryKeepsTheVerdictsOfThreadsThatAreWrittenOut) {
  auto generate = [](RandomSystems &random) {
    std::string text =
        derived(WideIdentities, "range W = $W\nshared W last = 0, n = 0, owner[2] = 255, flag[3] = 0;\n", random);
    std::string thread = derived(WideIdentities, "component T@ { W x = 255; $T }\n", random);
    for (char identity : {'0', '1', '2'})
      std::replace_copy(thread.begin(), thread.end(), std::back_inserter(text), '@', identity);
    return text + "||S = (T0 || T1 || T2).\nproperty P = STOP + {never}.";
  };
  unsigned runs = systemsToTry(200);
  Tally tally = compareReductionsOn(generate, runs);
  EXPECT_GT(std::min({tally.found, tally.absent, tally.smaller, tally.symmetric}), runs / 10);
  EXPECT_GT(tally.asymmetric, 0U); // A constant singles out one thread, and leaves the other two equal.
}

TEST(CompiledSteps, PersistentSetsKeepTheVerdictsOfNeighbors) {
  unsigned runs = systemsToTry(120);
  Tally tally = compareReductionsOn(randomNeighbors, runs);
  EXPECT_GT(std::min({tally.found, tally.absent, tally.smaller, tally.symmetric, tally.persistent}), runs / 20);
}

TEST(CompiledSteps, PassesKeepTheVerdictsOfAutomata) {
  Tally tally;
  unsigned runs = systemsToTry(600);
  for (uint64_t seed = 0; seed < runs && !HasFailure(); ++seed) {
    RandomSystems random(seed);
    RandomProgramSystem example = randomProgramSystem(random, {.rejecting = seed % 4 == 0, .ends = true});
    example.system.reading = seed % 5 < 3 ? ConstraintReading::Urgent : ConstraintReading::Interleaved;
    SCOPED_TRACE("seed " + std::to_string(seed) + "\n" + example.describe());
    compareAllPasses(example.system, false, seed, tally);
    example.system.monitor.reset();
    compareAllPasses(example.system, true, seed, tally);
  }
  EXPECT_GT(std::min({tally.found, tally.absent, tally.smaller}), runs / 10);
}

/// Three threads in a ring of buffers. Most of them keep to their own ends.
const TextGrammar Ring = {
    {'B',
     {"buffer 1", "buffer 2", "buffer 2", "buffer 1", "buffer 2 lossy", "buffer 1 duplicating", "buffer 2 reordering",
      ""}},
    {'n', {"0", "1", "2", "x", "x", "(x+1)%3", "(x+y)%3"}},
    {'b', {"x == $n", "x < y", "y != 1", "x > 0"}},
    {'l',
     {"x = $n;", "y = $n;", "y = (y+1)%3;", "unused = (unused+x)%3;", "if ($b) $l", "select { $l or $l }",
      "for (0..2 i = 0; i < 2; i++) x = $n;", "for (y = 0; y < 2; y++) $l", "own[Me];", "$l", "$e"}},
    {'e', {"assert(x+y < 4);", "assume($b);", "while ($b) $l", "seen;", "own[Me];", "if (y < 2) y++;"}},
    {'w', {"c[(Me+1)%3]!$n;"}},
    {'r', {"c[Me]?x;", "idle c[Me]?x;", "idle c[Me]?y;", "idle atomic { c[Me]?x; assume($b); }"}},
    {'o', {"c[0]!$n;", "idle c[0]?y;", "x = t[Me].swap(x);", "c[Me].clear;", "c[x]!1;"}},
    {'s',
     {"$l", "$w", "$w", "$r", "$r", "{ $s $s }", "{ $r $w }", "select { $s or $s }", "if ($b) $s", "when ($b) $w",
      "$o"}},
    {'C',
     {"{ $V $s $s $s }", "{ $V while (true) { $s $s } }", "{ $V $w while (true) { $r $l $w } }",
      "{ $V while (true) { $r $s } }", "{ $V while (true) select { $w or $r or $l } }"}},
    {'V', {"0..2 x = 0, y = 1, unused = 0;"}},
    {'L', {"seen", "own[0]", "own[1]", "c[1]", "never"}},
};

TEST(CompiledSteps, PassesKeepTheVerdictsOfThreadsWithBuffers) {
  Tally tally;
  unsigned runs = systemsToTry(200);
  for (uint64_t seed = 0; seed < runs && !HasFailure(); ++seed) {
    RandomSystems random(seed);
    std::string source = derived(Ring, R"(// tenon: allow channel-action
      channel c[0..2] : 0..2 $B;
      component A(Me=0) $C
      component B(Me=1) $C
      component C(Me=2) $C
      component Cell { 0..2 v = 0; operation 0..2 swap(0..2 w) { 0..2 old = v; v = w; return old; } }
      ||S = (A || B || C || t[0..2]::Cell).
      property P = ($L -> $L -> P).)",
                                 random);
    SCOPED_TRACE("seed " + std::to_string(seed) + "\n" + source);
    LoweredText text(source);
    ASSERT_TRUE(text.ok()) << text.diagnostics();
    const SystemModel &model = *text.model().findSystem("S");
    Lowered<ProgramSystem> system = lowerSystem(model, *text.lowering);
    ASSERT_TRUE(system) << text.diagnostics();
    compareAllPasses(*system, true, seed, tally);
    ASSERT_TRUE(addMonitor(*system, model, "P", nullptr, *text.lowering)) << text.diagnostics();
    compareAllPasses(*system, false, seed, tally);
  }
  EXPECT_GT(std::min({tally.found, tally.absent, tally.smaller}), runs / 10);
}

/// Tables are split and cleared only when they have thousands of entries, and threads share only large levels.
TEST(CompiledSteps, LargeTablesAndWideStatesKeepTheCounts) {
  for (std::string padding : {"1", "6", "30"}) {
    LoweredText text("component C { 0..41 a = 0, b = 0, c = 0; 0..1000 wide[" + padding + R"(] = 7;
      while (true) select { a = (a+1) % 42; or b = (b+a) % 42; or atomic { c = (a+b+c) % 42; assert(wide[0] == 7); } } }
      ||S = C.)");
    ASSERT_TRUE(text.ok()) << text.diagnostics();
    Lowered<ProgramSystem> system = lowerSystem(*text.model().findSystem("S"), *text.lowering);
    Outcome outcome = search(*system, true, {}, 2, true);
    EXPECT_FALSE(outcome.isFound);
    EXPECT_EQ(outcome.counts.states, 42U * 42 * 42 + 1);
    EXPECT_EQ(outcome.counts.transitions, 3U * 42 * 42 * 42);
  }
}

const TextGrammar Arithmetic = {
    {'c', {"-3", "-1", "0", "1", "2", "3"}},
    {'n',
     {"x", "y", "$c", "x", "y", "a[($n%2+2)%2]", "($n + $n)", "($n - $n)", "($f * $f)", "($n / $v)", "($n % $v)",
      "($b ? $n : $n)", "int($w)", "($n * 4611686018427387904 / 4611686018427387903)",
      "($f * 9223372036854775807 + $n)"}},
    {'f', {"x", "y", "$c"}},
    {'v', {"2", "-1", "-3", "7"}},
    {'w',
     {"u", "u", "5", "(u + $w)", "(u - $w)", "(u * $w)", "(u & $w)", "(u | $w)", "(u ^ $w)", "~u", "(u << $w)",
      "(u >> $w)", "-u"}},
    {'b', {"$n < $n", "$n == $n", "$n <= $n", "x < y", "a == d", "!($b)", "($b && $b)", "($b || $b)"}},
    {'u', {"0", "1", "3", "6", "7"}},
};

/// Steps are compiled to one routine only after they have run for some hundred states, which FiniteStates never does.
TEST(CompiledSteps, FusedStepsDoWhatSingleOnesDo) {
  Tally tally;
  unsigned runs = systemsToTry(40);
  for (uint64_t seed = 0; seed < runs && !HasFailure(); ++seed) {
    RandomSystems random(seed);
    std::string source = derived(Arithmetic, R"(component C {
  -3..3 x, y, a[2] = {$c, 1}, d[2] = {1, 1};
  bits[3] u;
  while (true) select {
    when (x < y && $b) a[($n%2+2)%2] = $n % 2;
    or when (x >= y || $b) x = $n % 5;
    or when (x < y) atomic { if ($b) u = $w; else y = a[x]; }
    or when ($b) y = $n % 4;
    or u++;
  }
}
||S = C.)",
                                 random);
    SCOPED_TRACE(source);
    LoweredText text(source);
    ASSERT_TRUE(text.ok()) << text.diagnostics();
    compareAllPasses(*lowerSystem(*text.model().findSystem("S"), *text.lowering), true, seed, tally);
  }
  EXPECT_GT(tally.absent, runs / 2);
}

/// A group gets machine code after a thousand runs without a footprint.
TEST(CompiledSteps, MachineCodeDoesWhatFlatCodeDoes) {
  for (uint64_t seed = 0; seed < systemsToTry(60) && !HasFailure(); ++seed) {
    RandomSystems random(seed);
    std::string source = "const Pad = " + std::to_string(seed % 4 == 0 ? 400 : 1 + seed % 50) +
                         derived(Arithmetic, R"(
component C {
  -3..3 x, pad[Pad], y, a[2], d[2];
  bits[3] u;
  while (true) select {
    when ($b) a[x + $n] = $n;
    or when ($b || x >= y) x = $n % 5;
    or atomic { if ($b) u = $w; else y = a[x]; }
    or when (exists [i:0..Pad-1] (pad[i] == x + i)) pad[(y + 3) % Pad] = $n % 4;
    or when (x < y) atomic { d = a; a[1] = 2; }
  }
}
||S = C.)",
                                 random);
    SCOPED_TRACE(source);
    LoweredText text(source);
    ASSERT_TRUE(text.ok()) << text.diagnostics();
    ProgramSystem system = *lowerSystem(*text.model().findSystem("S"), *text.lowering);
    StepTable table(system, planSteps(system, {.resetDeadVariables = false}), /*stopsAtViolation=*/true);
    StepRunner flat(table, false), native(table, false);
    std::vector<uint64_t> state(table.layout.words());
    RuleGroup group(table.locationRules[table.locationIndexIn(0, state.data())].rules);
    auto wordsOf = [&](StepOutcomes all) { return std::vector(all.data, all.data + all.count * (state.size() + 1)); };
    std::mt19937_64 numbers(seed);
    for (unsigned run = 0; run < 1500; ++run) {
      for (const BitField &field : table.layout.scalarFields)
        field.set(state.data(), field.domain.low + static_cast<int64_t>(numbers() % field.domain.size()));
      ASSERT_EQ(wordsOf(native.run(group, nullptr, state.data(), /*needsFootprint=*/false)),
                wordsOf(flat.run(group.rules, nullptr, state.data())));
    }
  }
}

TEST(CompiledSteps, ComputeWhatTheInterpreterDoes) {
  unsigned runs = systemsToTry(300), violated = 0;
  for (uint64_t seed = 0; seed < runs && !HasFailure(); ++seed) {
    RandomSystems random(seed);
    std::string source =
        derived(Arithmetic, R"(component C { -3..3 x = $c, y = $c, a[2] = {$c, 1}, d[2] = {1, 1}; bits[3] u = $u;
      atomic { if ($b) a[($n%2+2)%2] = $n % 4; x = $n % 4; } assert((x + a[0] + a[1] + $n) % 2 == 0); } ||S = C.)",
                random);
    SCOPED_TRACE(source);
    LoweredText text(source);
    ASSERT_TRUE(text.ok()) << text.diagnostics();
    Lowered<ProgramSystem> system = lowerSystem(*text.model().findSystem("S"), *text.lowering);
    bool isFound = search(*system, false, {}, 1, false).isFound;
    EXPECT_EQ(isFound, explore(*system, 100).violationDepth.has_value());
    violated += isFound;
  }
  EXPECT_GT(std::min(violated, runs - violated), runs / 5);
}

} // namespace
