//===- AgreementTest.cpp - Every model has one meaning --------------------===//

#include "Lower/LoweredText.h"
#include "Methods.h"
#include "RandomModel.h"
#include "RandomSystems.h"

#include "tenon/Check/Goals/Checker.h"
#include "tenon/Check/Runs/Animation.h"
#include "tenon/Core/Lts/Relations.h"
#include "tenon/Lower/ProgramLowering.h"

#include <gtest/gtest.h>

using namespace tenon;
using namespace tenon::test;

namespace {

using Tally = std::map<std::string, unsigned>;

class Agreement {
public:
  Agreement(const std::string &source, uint64_t seed, Tally &tally) : text(source), random(seed), tally(tally) {}

  /// False if the model is large, and another one is to be drawn.
  bool run() {
    network = text.ok() ? text.network("S") : std::nullopt;
    EXPECT_TRUE(text.ok()) << text.diagnostics();
    if (!network || searchSafety(*network, {.maxStates = MaxStates}, text.budget).limit != Budget::Limit::None)
      return false;
    LtsRef whole = text.lts("S", true);
    if (!whole || whole->stateCount() > MaxStates)
      return false;
    text.budget.onProgress = nullptr;
    if (const SystemModel *data = text.model().findSystem("S"))
      programs = lowerSystem(*data, *text.lowering);
    Verdict deadlock = compareMethods("");
    for (const char *property : {"P", "Safe", "Live"})
      compareMethods(property);
    compareWordings(*whole, deadlock);
    walk(*animate(*network), *whole);
    if (programs) {
      walk(*animate(*programs), *whole);
      expectAlike(*whole, llvm::cantFail(lowerToLts(*programs, text.budget)), "programs");
    }
    EXPECT_TRUE(text.ok()) << text.diagnostics();
    return true;
  }

private:
  static constexpr uint64_t MaxStates = 150;

  /// Asks every method of the table that applies. Without a property, the question is about deadlock.
  Verdict compareMethods(const std::string &property) {
    static const CheckOptions options{.engines = standardEngines(), .certify = true, .reviewsResults = false};
    Question question(options, "S", property.empty() ? Goal::Kind::DeadlockFree : Goal::Kind::Satisfies, property);
    size_t sides = text.lowering->operands(*text.model().findDefinition("S"))->size();
    bool hasSafety = property.empty() || property == "P";
    std::optional<Verdict> first;
    for (llvm::StringRef name : options.engines->methodNames()) {
      const Engine *engine = question.method.engine = options.engines->findMethod(name)->engine;
      Engine::Input input = engine ? engine->input : Engine::Input::Network;
      if ((input == Engine::Input::Programs && !(programs && hasSafety)) ||
          (input == Engine::Input::Source && (property != "P" || sides < 2)) || (name == "circular" && sides > 2))
        continue;
      SCOPED_TRACE(property + " by " + name.str());
      Answer result = Checker(*text.lowering, options).ask(question).at(0);
      EXPECT_TRUE(result.verdict == Verdict::Unknown || result.certified == true);
      EXPECT_TRUE(input != Engine::Input::Source || result.answeredBy == engine);
      first = first.value_or(result.verdict);
      if (engine && result.answeredBy == engine && onlyRefutes(*options.engines, engine)) {
        EXPECT_NE(result.verdict, Verdict::Holds);
        if (*first == Verdict::Violated)
          ++tally[result.verdict == Verdict::Violated ? "refuted by chance" : "missed by chance"];
        if (result.verdict == Verdict::Unknown)
          continue;
      }
      EXPECT_EQ(verdictName(result.verdict).str(), verdictName(*first).str()) << result.reason;
      replay(result);
    }
    ++tally[(property.empty() ? "deadlock" : property) + " " + verdictName(*first).str()];
    return *first;
  }

  /// A run has the very transitions, both of the network and of the programs, so it is repeated without any search.
  void replay(const Answer &result) {
    if (!result.counterexample)
      return;
    const Run &run = *result.counterexample;
    EXPECT_EQ(run.programs != nullptr, programs.has_value());
    EXPECT_TRUE(result.kind != CheckKind::Deadlock || run.ending == Run::Ending::Deadlock);
    EXPECT_TRUE(result.kind != CheckKind::Safety || run.ending == Run::Ending::Error);
    if (run.programs)
      replay(run, *animate(*programs));
    if (!run.network)
      return;
    // Under priority, the run of a property with silent steps is one of the composed system.
    llvm::ArrayRef<Component> own = run.componentsOfSystem(*network);
    replay(run, *animate(own.front().name == "S" ? singleComponentNetwork(own.front().lts) : *network));
  }

  static void replay(const Run &run, Animation &animation) {
    llvm::Expected<std::vector<size_t>> taken = animation.follow(run);
    ASSERT_EQ(llvm::toString(taken.takeError()), "");
    EXPECT_TRUE(run.ending != Run::Ending::Deadlock || animation.ending() == Run::Ending::Deadlock);
    if (run.cycle.empty() || run.isIdleForever() || run.programs)
      return;
    auto end = animation.states();
    animation.goBack(llvm::count_if(*taken, [&](size_t step) { return step < run.trace.size(); }));
    EXPECT_EQ(animation.states(), end) << "the cycle is closed";
  }

  /// What a user reaches by hand, the search has found, too.
  void walk(Animation &animation, const Lts &whole) {
    for (unsigned steps = 0; steps < 20 && animation.ending() == Run::Ending::Unfinished; ++steps) {
      std::vector<Animation::Move> moves = animation.moves();
      size_t move = random.below(moves.size());
      llvm::consumeError(animation.take(move, moves[move].takesValue ? std::to_string(random.below(2)) : ""));
    }
    EXPECT_TRUE(animation.ending() != Run::Ending::Deadlock || whole.deadlockCount() > 0);
    EXPECT_TRUE(animation.ending() != Run::Ending::Error || whole.hasError());
  }

  /// They have the same traces, whatever their marks are.
  void expectTraces(const Lts &one, const Lts &other, const char *what) {
    auto unmarked = [](const Lts &lts) {
      LtsBuilder builder(lts.alphabet());
      builder.reserveStates(lts.stateCount());
      for (StateId s = 0; s < lts.stateCount(); ++s)
        for (const Transition &t : lts.successors(s))
          builder.addAction(s, t.action, t.target);
      return builder.build(lts.name());
    };
    ComparisonResult result =
        llvm::cantFail(compareLts(unmarked(one), unmarked(other), Equivalence::Trace, text.budget));
    EXPECT_TRUE(result.equivalent) << what << ": " << testing::PrintToString(result.trace);
    EXPECT_EQ(one.hasError(), other.hasError()) << what;
  }

  void expectAlike(const Lts &one, const Lts &other, const char *what) {
    expectTraces(one, other, what);
    EXPECT_EQ(one.deadlockCount() > 0, other.deadlockCount() > 0) << what;
  }

  /// All engines start from the same rules, so only these comparisons can show that the rules are wrong.
  void compareWordings(const Lts &whole, Verdict deadlock) {
    auto lts = [&](const char *name) { return *text.lts(name, true); };
    EXPECT_EQ(whole.deadlockCount() > 0, deadlock == Verdict::Violated);
    LabelTable &labels = *text.model().labels;
    Relabelling merging(text.model().labels,
                        {{labels.intern("a"), labels.intern("z")}, {labels.intern("b"), labels.intern("z")}});
    expectAlike(relabelled(lts("Whole"), merging), lts("Merged"), "Merged");
    // Within one process, a plain `c` leaves out the values that it names, so composing `c` with `c[1]` changes it.
    std::vector<LabelId> plain = lts("Plain").alphabet().labels();
    llvm::erase_if(plain, [&](LabelId label) { return labels.text(label) == "a" || labels.text(label) == "b"; });
    auto isValue = [&](LabelId label) { return labels.text(label).contains('.'); };
    if (!programs || llvm::all_of(plain, isValue) || llvm::none_of(plain, isValue))
      expectTraces(whole, lts("Twin"), "Twin");
    expectAlike(whole, lts("Ending"), "Ending");
    EXPECT_EQ(lts("Hidden").deadlockCount() > 0, lts("Shown").deadlockCount() > 0) << "Hidden";
  }

  LoweredText text;
  RandomSystems random;
  Tally &tally;
  std::optional<Network> network;
  Lowered<ProgramSystem> programs = notLowered();
};

/// `--gtest_random_seed=N` begins with model N.
TEST(Meaning, AllMethodsAgreeOnRandomTexts) {
  Tally tally;
  uint64_t wanted = systemsToTry(400);
  for (uint64_t seed = GTEST_FLAG_GET(random_seed); tally["models"] < wanted && !HasFailure(); ++seed) {
    std::string source = randomModel(seed);
    ++tally[Agreement(source, seed, tally).run() ? "models" : "too large"];
    ASSERT_FALSE(HasFailure()) << "// model " << seed << "\n" << source;
  }
  for (const char *question : {"deadlock", "P", "Safe", "Live"})
    for (const char *verdict : {" holds", " violated"})
      EXPECT_GT(tally[std::string(question) + verdict], wanted / 40) << question << verdict;
  EXPECT_GT(tally["refuted by chance"], 50 * tally["missed by chance"]);
  for (const auto &[what, count] : isSoakRun() ? tally : Tally())
    llvm::outs() << what << ": " << count << '\n';
}

} // namespace
