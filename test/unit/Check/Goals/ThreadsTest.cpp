//===- ThreadsTest.cpp - Fairness, stuck threads and the passes -----------===//

#include "Lower/LoweredText.h"
#include "Methods.h"
#include "NaiveThreads.h"
#include "RandomModel.h"
#include "TextGrammar.h"

#include "tenon/Check/Goals/Checker.h"
#include "tenon/Check/Goals/SearchEngines.h"
#include "tenon/Check/Runs/Animation.h"
#include "tenon/Core/Ltl/SafetyMonitor.h"
#include "tenon/Lower/Finite/SystemGraph.h"
#include "tenon/Lower/ProgramLowering.h"

#include <gtest/gtest.h>

using namespace tenon;
using namespace tenon::test;

namespace {

/// Threads that lock, spin, meet, queue, idle and crash. `Ends` keeps the environment from the channels.
std::string randomThreads(uint64_t seed) {
  static const TextGrammar Threads = {
      {'s',
       {"x = 1-x;", "x = 0;", "work;", "meet;", "put(x);", "put($b);", "x = get();", "await($b);",
        "while (get() == $b) ;", "while (grab()) ;", "drop();", "drop();", "when (x == $b) work;", "unused = x;",
        "$c"}},
      {'c',
       {"c!x;", "c?x;", "q!x;", "q?x;", "idle q?x;", "while (x == 1) ;", "s = x;", "while (s == $b) ;",
        "when (s == $b) s = 1-s;"}},
      {'S', {"$s", "$s", "$s $s", "if (x == $b) $s else $s", "select { $s or $s }", "$s $s $s"}},
      {'A',
       {"ask; $S served; inside = true; $S inside = false;",
        "ask; $S select { served; inside = true; or $s } inside = false;"}},
      {'B',
       {"while (true) { $S }", "while (true) { $S $S }", "$S", "while (true) idle meet;",
        "while (true) { $S drop(); }"}},
      {'O', {"", "", "", "", " or crash;"}},
      {'M', {"", "", "", "while (true) v = 1-v;", "v = 1;"}},
      {'b', {"0", "1"}},
      {'T', {"", "", "|| Third/{third.crash/crash}", "|| TICKER", "|| GATE"}}};
  RandomSystems random(seed);
  return derived(Threads, R"(channel c : 0..1;
channel q : 0..1 buffer 1;
shared 0..1 s = 0;
component Memory { 0..1 v = 0; bool held = false;
  operation void put(0..1 w) { v = w; }
  operation 0..1 get() { return v; }
  operation void await(0..1 w) when (v == w) {}
  operation bool grab() { bool old = held; held = true; return old; }
  operation void drop() { held = false; }
  $M }
component Asker { 0..1 x = 0, unused = 0; bool inside = false; while (true) { $A } }$O
component Other { 0..1 x = 0, unused = 0; $B }$O
component Third { 0..1 x = 1, unused = 0; $B }$O
component Ends { 0..1 x = 0; if (false) { c!x; q!x; c?x; q?x; } }
TICKER = (tick -> think -> TICKER)\{think}.
GATE = (meet -> open -> GATE | shut -> STOP).
||S = (Asker || Other/{other.crash/crash} || Memory || Ends $T).
fluent Inside = [Asker.inside]
assert ByAction = [](ask -> <>served)
assert ByState = [](ask -> <>Inside)
)",
                 random);
}

/// A ring of threads and queues. Some queues get a second writer, and some threads wait for a variable as well.
std::string randomQueues(uint64_t seed) {
  static const TextGrammar Queues = {
      {'s', {"x = 0;", "work;", "s = 1-s;", "when (s == 0) x = 0;"}},
      {'a', {"p!0;", "p!0;", "p!0; r?x;", "r?x;", "select { p!0; or r?x; }", "select { r?x; or $s }"}},
      {'o', {"p?x;", "p?x;", "p?x; q!0;", "q!0; p?x;", "p?x; $s", "select { p?x; or q!0; }", "select { p?x; or $s }"}},
      {'t', {"p!0;", "p!0;", "q?x; p!0;", "q?x; r!0;", "q?x;", "r!0; $s", "select { q?x; or r!0; }", "$s"}},
      {'n', {"1", "1", "2"}}};
  RandomSystems random(seed);
  return derived(Queues, R"(channel p, q, r : 0..1 buffer $n;
shared 0..1 s = 0;
component Asker { 0..1 x = 0; bool inside = false;
  if (false) { p!0; r?x; }
  while (true) { ask; $a served; inside = true; inside = false; } }
component Other { 0..1 x = 0; if (false) q!0; while (true) { $o } }
component Third { 0..1 x = 0; if (false) { q?x; r!0; } while (true) { $t } }
||S = (Asker || Other || Third).
fluent Inside = [Asker.inside]
assert ByAction = [](ask -> <>served)
assert ByState = [](ask -> <>Inside)
)",
                 random);
}

std::string randomProcesses(uint64_t seed) {
  static const TextGrammar Processes = {
      {'l', {"a", "b", "c", "h", "h", "ask", "served"}},
      {'e', {"One", "One", "One", "Two", "Two", "Two", "END"}},
      {'P', {"($l -> $e)", "($l -> $l -> $e)", "($l -> $e | $l -> $e)", "($l -> $e | $l -> $l -> $e)"}},
      {'i', {"", "", "", "idle"}},
      {'D', {"One, $i One = $P, Two = $P\\{h}"}}};
  RandomSystems random(seed);
  return derived(Processes, R"(P = One, One = (ask -> Two), Two = ($l -> Two | served -> One)\{h}.
Q = $D.
R = $D.
||S = (P || Q || R).
assert ByAction = [](ask -> <>served)
)",
                 random);
}

class ThreadComparison {
public:
  explicit ThreadComparison(std::map<std::string, unsigned> &counts) : tally(counts) {}

  void run(const std::string &source) {
    LoweredText text(source);
    ASSERT_TRUE(text.ok()) << text.diagnostics();
    const SystemModel *data = text.model().findSystem("S");
    ProgramSystem programs = data ? *lowerSystem(*data, *text.lowering) : programsOf(*text.network("S"));
    NaiveThreads naive(programs, MaxStates);
    if (naive.isTooLarge())
      return;
    ASSERT_FALSE(naive.reachesError());
    ++tally["models"];
    compare(text, "", naive.hasStuckThread());
    compare(text, "ByAction", naive.starves("ask", "served", ""));
    if (data)
      compare(text, "ByState", naive.starves("ask", "", "Asker.inside"));
  }

private:
  static constexpr size_t MaxStates = 250;

  static ProgramSystem programsOf(const Network &network) {
    ProgramSystem system{std::make_shared<TermContext>(), network.table, {}, {}, {}, {}};
    for (const Component &component : network.components)
      system.components.push_back(programOf(*component.lts, component.name));
    return system;
  }

  /// Without a property, the question is about stuck threads. Only `reduced` runs the passes on so small a system.
  void compare(LoweredText &text, const std::string &property, bool isViolated) {
    static const CheckOptions standard = optionsFor();
    ++tally[property + (isViolated ? " violated" : " holds")];
    for (llvm::StringRef name : {"auto", "direct", "reduced", "compositional"}) {
      SCOPED_TRACE(property + " by " + name.str());
      CheckOptions options = standard;
      options.method.engine = options.engines->findMethod(name)->engine;
      options.semantics.fairness = Choice::Weak;
      options.reviewsResults = false;
      options.certify = name == "direct";
      Goal::Kind aim = property.empty() ? Goal::Kind::StuckFree : Goal::Kind::Satisfies;
      Answer result = Checker(*text.lowering, options).ask({options, "S", aim, property}).at(0);
      ASSERT_EQ(verdictName(result.verdict).str(), isViolated ? "violated" : "holds") << result.reason;
      EXPECT_EQ(result.certified, options.certify ? std::optional(true) : std::nullopt);
      tally["with passes"] += result.method == "reduced";
      if (const std::optional<Run> &run = result.counterexample) {
        auto animation = run->programs ? animate(*run->programs) : animate(*run->network);
        EXPECT_EQ(llvm::toString(animation->follow(*run).takeError()), "");
        EXPECT_EQ(run->programs != nullptr, text.model().hasData("S"));
        EXPECT_TRUE(!property.empty() || !run->componentStatuses.empty());
      }
    }
  }

  std::map<std::string, unsigned> &tally;
};

TEST(Threads, WeakFairnessAndStuckThreadsAgreeWithTheDefinitions) {
  std::map<std::string, unsigned> tally;
  uint64_t wanted = systemsToTry(2000);
  for (uint64_t seed = GTEST_FLAG_GET(random_seed); tally["models"] < wanted && !HasFailure(); ++seed) {
    std::string source = seed % 4 == 0 ? randomProcesses(seed) : randomThreads(seed);
    ThreadComparison(tally).run(source);
    ASSERT_FALSE(HasFailure()) << "// model " << seed << "\n" << source;
  }
  for (const char *question : {"", "ByAction", "ByState"})
    for (const char *verdict : {" holds", " violated"})
      EXPECT_GT(tally[std::string(question) + verdict], wanted / 40) << question << verdict;
  EXPECT_GT(tally["with passes"], wanted);
}

TEST(Threads, EagerStepsAtQueuesPreserveWeakFairness) {
  std::map<std::string, unsigned> tally;
  uint64_t wanted = systemsToTry(200);
  for (uint64_t seed = GTEST_FLAG_GET(random_seed); tally["models"] < wanted; ++seed) {
    std::string source = randomQueues(seed);
    ThreadComparison(tally).run(source);
    ASSERT_FALSE(HasFailure()) << "// model " << seed << "\n" << source;
  }
  EXPECT_GT(tally["ByAction holds"], wanted / 40);
  EXPECT_GT(tally["ByAction violated"], wanted / 40);
  EXPECT_GT(tally["with passes"], wanted);
}

/// Questions about actions, values of channels, fluents and conditions.
std::string randomQuestions(uint64_t seed) {
  static const TextGrammar Formulas = {
      {'a', {"ask", "served", "work", "q", "q[1]", "Inside", "Inside", "Set", "Waiting", "(q && !q[0])"}},
      {'p', {"$a", "$a", "!$a", "($a || $a)", "($a && !$a)"}},
      {'f', {"[]<>$p", "<>[]$p", "<>$p", "[]($p -> <>$p)", "[]($p -> ($p U $p))", "[]($p -> X $p)", "[]$p", "$p"}},
      {'F', {"$f", "$f", "($f) || ($f)", "($f) -> ($f)", "($f) && ($f)"}}};
  RandomSystems random(~seed);
  return derived(Formulas, R"(fluent Set = [Other.x == 1]
fluent Waiting = <ask, served>
assert Any = ($F)
progress Serving = {served}
)",
                 random);
}

/// With so small an opening, the default searches on the fly or looks at parts of the graph.
CheckOptions optionsWithOpening(uint64_t states) {
  auto table = std::make_shared<EngineTable>(Schedule{.smallSystemStates = states});
  table->add(directEngine({}));
  CheckOptions options{table};
  options.reviewsResults = false;
  return options;
}

TEST(Threads, SearchesThatEndEarlyAgreeWithTheReference) {
  std::map<std::string, unsigned> tally;
  uint64_t wanted = systemsToTry(300);
  for (uint64_t seed = GTEST_FLAG_GET(random_seed); tally["models"] < wanted && !HasFailure(); ++seed) {
    std::string source = (seed % 3 == 0 ? randomQueues(seed) : randomThreads(seed)) + randomQuestions(seed);
    SCOPED_TRACE("// model " + std::to_string(seed) + "\n" + source);
    LoweredText text(source);
    ASSERT_TRUE(text.ok()) << text.diagnostics();
    if (!text.lowering->graph(*text.model().findSystem("S"), {.maxStates = 300}))
      continue;
    ++tally["models"];
    auto compare = [&](llvm::StringRef property, Choice choice) {
      SCOPED_TRACE(property.str() + " under fairness " + std::to_string(static_cast<int>(choice)));
      auto ask = [&](CheckOptions options, bool certifies) {
        options.semantics.fairness = choice;
        options.certify = certifies;
        Goal::Kind aim = property.empty() ? Goal::Kind::StuckFree : Goal::Kind::Satisfies;
        return Checker(*text.lowering, options).ask({options, "S", aim, property}).at(0);
      };
      // The reference interpreter has its say in the certificate.
      Answer found = ask(optionsWithOpening(2 + seed % 9), /*certifies=*/false);
      Answer certified = ask(optionsWithOpening(2 + seed % 9), /*certifies=*/true);
      EXPECT_EQ(verdictName(found.verdict).str(), verdictName(certified.verdict).str()) << certified.reason;
      EXPECT_EQ(certified.certified, true);
      tally[verdictName(found.verdict).str()] += !certified.trustsTranslation;
    };
    for (Choice choice : {Choice::Weak, Choice::Arbitrary, Choice::Fair})
      compare("Any", choice);
    compare("ByState", Choice::Weak);
    compare("Serving", Choice::Fair);
    compare("", Choice::Fair);
  }
  EXPECT_GT(std::min(tally["holds"], tally["violated"]), wanted / 2);
}

/// Whether progress of each plain action fails, a thread gets stuck, and the formula fails under each kind of choice.
/// It is empty if the system can reach ERROR, because the passes are not used then.
std::vector<bool> faultsWith(StepPasses passes, LoweredText &text, const TemporalFormula &formula, unsigned &reduced) {
  static const CheckOptions options = optionsFor("direct");
  const SystemModel &data = *text.model().findSystem("S");
  std::shared_ptr<const SystemGraph> graph =
      text.lowering
          ->graph(data, {.threadObservation = GraphOptions::ThreadObservation::ForStuckThreads, .reductions = passes})
          .value_or(nullptr);
  if (graph->network.components.front().lts->hasError())
    return {};
  reduced += graph->isReduced;
  std::vector<bool> faults{searchStuck(graph->network, graph->threadRoles, text.budget).found.has_value()};
  graph = text.lowering->graph(data, {.reductions = passes}).value_or(nullptr);
  for (const char *action : {"a", "b", "work", "served"}) {
    ProgressRequirement recurs{.condition = {}, .labels = {text.model().labels->intern(action)}};
    faults.push_back(!searchProgress(graph->network, recurs, text.budget).sets.empty());
  }
  for (Choice choice : {Choice::Fair, Choice::Arbitrary, Choice::Weak}) {
    GraphOptions view{.threadObservation = choice == Choice::Weak ? GraphOptions::ThreadObservation::ForFairness
                                                                  : GraphOptions::ThreadObservation::Ignored,
                      .reductions = passes};
    collectLabels(text.model(), formula, view.observedLabels);
    graph = text.lowering->graph(data, view).value_or(nullptr);
    auto search = [&](FormulaAim aim) {
      return decide({.aim = std::move(aim), .network = &graph->network}, *options.engines, text.budget,
                    options.method.engine);
    };
    Finding finding =
        decideFormula(graph->network, {text.model(), formula, choice, false, &graph->threadRoles}, text.budget, search);
    faults.push_back(finding.verdict() == Verdict::Violated);
  }
  return faults;
}

TEST(ThreadObservation, EachPassPreservesLiveness) {
  constexpr uint64_t MaxStates = 2000;
  unsigned compared = 0, reduced[3] = {}, unreduced = 0;
  uint64_t wanted = systemsToTry(300);
  for (uint64_t seed = GTEST_FLAG_GET(random_seed); compared < wanted; ++seed) {
    std::string source = seed % 2 ? randomThreads(seed) : randomModel(seed) + "assert ByAction = [](a -> <>b)\n";
    SCOPED_TRACE("// model " + std::to_string(seed) + "\n" + source);
    LoweredText text(source);
    text.budget.onProgress = nullptr;
    const SystemModel *data = text.model().findSystem("S");
    if (!data || !text.lowering->graph(*data, {.reductions = {.resetDeadVariables = false}, .maxStates = MaxStates}))
      continue;
    const TemporalFormula &formula = *text.model().findAssertion("ByAction")->formula;
    std::vector<bool> expected = faultsWith({.resetDeadVariables = false}, text, formula, unreduced);
    compared += !expected.empty();
    unsigned several = 0;
    ASSERT_EQ(faultsWith({}, text, formula, unreduced), expected);
    ASSERT_EQ(faultsWith({.dropUnused = true}, text, formula, several), expected);
    ASSERT_EQ(faultsWith({.mergeLocal = true}, text, formula, reduced[0]), expected);
    ASSERT_EQ(faultsWith({.orderBuffers = true}, text, formula, reduced[1]), expected);
    ASSERT_EQ(faultsWith({.mergeLocal = true, .mergePrivate = true}, text, formula, several), expected);
    ASSERT_EQ(faultsWith(StepPasses::all(), text, formula, reduced[2]), expected);
  }
  EXPECT_EQ(unreduced, 0U);
  for (unsigned count : reduced)
    EXPECT_GT(count, wanted / 100);
}

} // namespace
