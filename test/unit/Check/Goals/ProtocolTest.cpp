//===- ProtocolTest.cpp - Random systems with operations and buffers ------===//

#include "Lower/LoweredText.h"
#include "Methods.h"
#include "RandomPrograms.h"
#include "TextGrammar.h"

#include "tenon/Check/Goals/Checker.h"
#include "tenon/Core/Lts/Relations.h"
#include "tenon/Engines/Provers/ProgramChecker.h"
#include "tenon/Front/Syntax/Printer.h"
#include "tenon/Lower/ProgramLowering.h"

#include <gtest/gtest.h>

#include "tenon/Core/CompiledSteps/FiniteStates.h"

#include "llvm/ADT/StringExtras.h"
#include <map>

using namespace tenon;
using namespace tenon::test;

namespace {

const TextGrammar ProtocolGrammar = {
    {'n', {"x", "0", "1", "2", "p.id", "(x+1)%3", "q[$i].id", "m[$i][$i]", "($b ? $n : $n)", "int($K)"}},
    {'i', {"0", "1", "x%2", "p.id", "0", "1", "1-p.id", "x/2", "x%2", "p.id", "x"}},
    {'K', {"k", "p.kind", "q[$i].kind"}},
    {'k', {"data", "ack", "'ack", "$K", "($b ? ack : $k)"}},
    {'p', {"p", "{$i, $k}", "q[$i]", "($b ? p : $p)"}},
    {'b',
     {"x < 2", "x == $n", "$K == $k", "ack != $K", "p == $p", "!($b)", "($b || $b)", "($b && $b)", "m[0] != m[1]",
      "x > 0"}},
    {'a',
     {"x = $n;", "x = (x+1)%3;", "k = $k;", "p = $p;", "q[$i] = $p;", "p.id = $i;", "m[$i][$i] = $i;", "m[$i] = m[$i];",
      "q = {q[1], q[0]};"}},
    {'c',
     {"$a", "$a $c", "$a $c", "if ($b) { $c }", "if ($b) { $c } else { $c }", "assume($b);", "select { $c or $c }",
      "if ($b) assert($b);"}},
    {'l',
     {"$c", "$c for (0..3 j = 0; j < 2; j++) { $c if ($b) $j; q[j].id = $i; } $c",
      "$c for (0..3 j = 0; j < x; j++) { $c }"}},
    {'j', {"break", "continue"}},
    {'s',
     {"go", "go", "tick[x]", "c!$n", "c?x", "r!$p", "r?p", "r?q[$i]", "e!$k", "e?k", "v[$i]!$k", "v[$i]?k", "put($n)",
      "x := get()", "swap($k, $p)", "take()", "e.clear"}},
    {'S',
     {"$s;", "$s;", "$a", "when ($b) $s;", "idle $s;", "atomic { $c $s; $c }", "atomic { $s; assume($b); }",
      "atomic { $l }", "atomic { if ($b) $s; else $s; }", "select { $S or $S }", "select { $S or $S or idle $s; }",
      "if (swap($k, $p)) { $S }", "while (!swap($k, $p)) { $S }", "$S $S"}},
    {'t', {"$s", "when ($b) $s", "atomic { $c $s; }", "atomic { $s; $c }"}},
    {'C',
     {"{ $V $S $S }", "{ $V while (true) { $S } }", "{ $V while (true) select { $S or $S } }", "{ $V $S $S } or crash;",
      "{ $V } = One, idle One = ($t -> Two | $t -> One), Two = (when ($b) $s -> One | [else] -> $E)."}},
    {'E', {"One", "END"}},
    {'V', {"0..2 x = $0; Kind k = data; Packet p = {$0, ack}, q[2] = {0, data}; 0..1 m[2][2] = {{0, 1}, {1, $0}};"}},
    {'0', {"0", "1"}},
    {'w', {"", "", "when ($b)"}},
    {'M', {"", "", "", "$a go;", "while (true) idle c?x;"}},
    {'B', {"", "", "", "buffer 1", "buffer 2", "buffer 1 lossy", "buffer 1 duplicating", "buffer 2 reordering"}},
    {'L',
     {"go", "c", "c[1]", "r[0].ack", "e.data", "e", "put", "put[1]", "get[0]", "take", "swap.ack[0].ack.true", "swap",
      "tick[1]", "v[0].ack"}},
    {'H', {"", "", "", "\\{c, take}", "/{go/tick}", "@{go, r, put}"}},
    {'Y',
     {"(A || B || M)$H", "(A || B || M || F)$H", "(A || M || F)$H",
      "(A || b:B || M/{{b.put, put}/put, {b.get, get}/get, {b.swap, swap}/swap, {b.take, take}/take})$H",
      "(t[1..2]:A || t[1..2]::M)/{go/t[1..2].go, put/t[1].put}", "(Inner || B)"}},
};

const std::string ProtocolTypes = "set Kind = {data, ack} struct Packet { 0..1 id; Kind kind; }\n";

std::string formatted(LoweredText &text) {
  std::string result;
  llvm::raw_string_ostream os(result);
  printSource(text.frontend.files().back(), text.frontend.sourceManager(), os);
  return result;
}

TEST(Protocols, AnAtomicBlockComputesWhatItsStepsDo) {
  for (uint64_t seed = 0; seed < systemsToTry(100) && !HasFailure(); ++seed) {
    RandomSystems random(seed);
    std::string head = derived(ProtocolGrammar, "$V in?x; r?p; ", random),
                body = derived(ProtocolGrammar, "{ $l }", random),
                tail = " in!x; r!p; r!q[0]; r!q[1]; r!{0, k}; all!m; }\n";
    std::string source =
        llvm::join_items("", ProtocolTypes, "channel in : 0..2; channel r : Packet; channel all : 0..1[2][2];\n",
                         "component One { ", head, "atomic ", body, tail, "component Many { ", head, body, tail);
    LoweredText text(source);
    ASSERT_TRUE(text.ok()) << source << text.diagnostics();
    LtsRef one = text.lts("One"), many = text.lts("Many");
    ASSERT_TRUE(one && many) << source << text.diagnostics();
    EXPECT_TRUE(llvm::cantFail(compareLts(*one, *many, Equivalence::Trace, text.budget)).equivalent) << source;
    EXPECT_EQ(one->hasError(), many->hasError()) << source;
  }
}

/// The verdict of the engines for data, which have to agree with each other and with the interpreter.
Verdict verdictOfPrograms(const ProgramSystem &system, ReachabilityGoal goal) {
  Budget budget;
  ProgramAnswer states = checkProgram(system, {.goal = goal, .isEngineEnabled = {true}}, budget);
  EXPECT_TRUE(!states.run || !states.run->replay.problem) << *states.run->replay.problem;
  if (states.stateCount > 200)
    return states.verdict;
  ProgramAnswer sets = checkProgram(
      system, {.goal = goal, .isEngineEnabled = {false, true, true, true, true}, .wantInvariant = true}, budget);
  EXPECT_EQ(sets.verdict, states.verdict) << sets.reason;
  EXPECT_TRUE(!sets.run || !states.run || sets.run->moves == states.run->moves);
  if (goal == ReachabilityGoal::Violation) {
    std::optional<unsigned> depth = explore(system, 2000, true).violationDepth;
    EXPECT_TRUE(!depth || (states.run && *depth == states.run->moves.size()));
  }
  return states.verdict;
}

/// Buffers that the environment fills can make millions of states. Another system is drawn then.
bool isSmall(const ProgramSystem &system) {
  FiniteStates states(system);
  states.forEachInitialState([](uint32_t) { return true; });
  uint64_t steps = 50'000;
  for (uint32_t state = 0; state < states.size(); ++state)
    if (!states.forEachSuccessor(state, steps, [](const FiniteStates::Successor &) {}))
      return false;
  return true;
}

TEST(Protocols, AllEnginesAgree) {
  std::map<Verdict, unsigned> seen;
  for (uint64_t seed = 0, tried = 0; tried < systemsToTry(40); ++seed) {
    RandomSystems random(seed);
    std::string source =
        ProtocolTypes +
        derived(ProtocolGrammar,
                R"(channel c : 0..2 $B; channel r : Packet $B; channel e : Kind buffer 1; channel v[0..1] : Kind;
      component A $C
      component B $C
      component M { $V
        operation void put(0..2 y) $w { $a x = y; }
        operation 0..2 get() $w { return $n; }
        operation bool swap(Kind old, Packet new) { if (k != old) return false; p = new; $c return $b; }
        operation void take() when ($b) { $l }
        $M }
      idle F = ($L -> $L -> F | $L -> F).
      ||Inner = (A || M)\{r}.
      ||S = $Y.
      property P = ($L -> $L -> P).
      check deadlockfree S; check S satisfies P;)",
                random);
    SCOPED_TRACE("seed " + std::to_string(seed) + "\n" + source);
    LoweredText text(source);
    ASSERT_TRUE(text.ok()) << text.diagnostics();
    LoweredText again(formatted(text));
    ASSERT_TRUE(again.ok()) << again.diagnostics();
    EXPECT_EQ(formatted(again), formatted(text));

    const SystemModel &model = *text.model().findSystem("S");
    Lowered<ProgramSystem> system = lowerSystem(model, *text.lowering);
    ASSERT_TRUE(system) << text.diagnostics();
    if (!isSmall(*system))
      continue;
    ++tried;
    std::vector<Verdict> expected{verdictOfPrograms(*system, ReachabilityGoal::Deadlock)};
    ASSERT_TRUE(addMonitor(*system, model, "P", nullptr, *text.lowering)) << text.diagnostics();
    expected.push_back(verdictOfPrograms(*system, ReachabilityGoal::Violation));

    again.budget.onProgress = nullptr;
    for (const char *method : {"direct", "reduced", "compositional"}) {
      CheckOptions options = optionsFor(method);
      options.reviewsResults = false;
      std::vector<Verdict> found;
      for (const Answer &result : Checker(*again.lowering, options).run())
        ++seen[found.emplace_back(result.verdict)];
      EXPECT_EQ(found, expected) << method;
    }
  }
  EXPECT_GT(seen[Verdict::Holds], seen[Verdict::Violated] / 4);
  if (isLongSuite()) {
    EXPECT_GT(seen[Verdict::Violated], seen[Verdict::Holds] / 10);
  }
}

} // namespace
