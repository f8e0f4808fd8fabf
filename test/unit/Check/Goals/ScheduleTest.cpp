//===- ScheduleTest.cpp - Engines take turns ------------------------------===//

#include "Lower/LoweredText.h"
#include "Methods.h"
#include "RandomModel.h"
#include "RandomSystems.h"

#include "tenon/Check/Goals/Checker.h"
#include "tenon/Engines/Parameterized/ViewsEngine.h"
#include "tenon/Engines/Provers/SymbolicEngine.h"

#include <gtest/gtest.h>

#include <set>

using namespace tenon;
using namespace tenon::test;

namespace {

/// An engine that takes long to start can win only without rivals.
bool isAlone(uint64_t seed) {
  return seed % 7 > 3;
}

/// A schedule for which little systems are large. The seed decides how much the other engines get.
Schedule eagerSchedule(uint64_t seed = 2) {
  return {.smallSystemStates = 1,
          .headStartWork = 0,
          .firstRoundWork = Work(2000) << (seed % 3 * 4),
          .breakEvenWork = Work(1) << (isAlone(seed) ? 62 : 50),
          .maxWorkRatio = 1U << (isAlone(seed) ? 16 : seed % 5 * 4),
          .initialSecondaryShare = 1 << 16};
}

/// The direct search, which says that it has much to do before it begins.
class Laggard : public Engine {
public:
  Laggard() : Engine("direct", "", Input::Network) {}
  std::string obstacle(const Task &task) const override { return direct->obstacle(task); }
  llvm::Expected<Finding> run(const Task &task, const Budget &budget) const override {
    budget.progress({2, 1, 1});
    budget.spend(20'000);
    Task alone = task;
    alone.jobs = 1; // The first thread is the one that asks the budget.
    return direct->run(alone, budget);
  }

private:
  std::unique_ptr<Engine> direct = directEngine();
};

/// An engine of the product in another table. One that lags says that it has much to do before it begins.
class Borrowed : public Engine {
public:
  explicit Borrowed(const Engine &engine, bool isLagging = false)
      : Engine(engine.name, engine.summary, engine.input), own(engine), lags(isLagging) {}
  std::string obstacle(const Task &task) const override { return own.obstacle(task); }
  std::string obstacleInSchedule(const Task &task) const override { return own.obstacleInSchedule(task); }
  FeatureSet features(const Task &task) const override { return own.features(task); }
  llvm::Expected<Finding> run(const Task &task, const Budget &budget) const override {
    if (lags) {
      budget.progress({2, 1, 1});
      budget.spend(20'000);
    }
    return own.run(task, budget);
  }
  bool needsComponentLts() const override { return own.needsComponentLts(); }
  llvm::StringRef displayName() const override { return own.displayName(); }

private:
  const Engine &own;
  bool lags;
};

/// The engines for data are added apart. Views need a constant for the number of threads, which the random models lack.
bool isLeftOut(const TurnPolicy &turn) {
  return turn.engine->input == Engine::Input::Programs || turn.engine->name == ViewsMethod;
}

/// The turns of the product, beginning with another one for each seed.
CheckOptions eagerTurns(uint64_t seed) {
  static const std::shared_ptr<const EngineTable> standard = standardEngines();
  auto table = std::make_shared<EngineTable>(eagerSchedule(seed));
  table->add(std::make_unique<Laggard>());
  std::vector<TurnPolicy> turns = standard->schedule().turnPolicies;
  std::erase_if(turns, isLeftOut);
  std::rotate(turns.begin(), turns.begin() + static_cast<ptrdiff_t>(seed / 15 % turns.size()), turns.end());
  if (isAlone(seed))
    turns = {standard->schedule().turnPolicies[seed / 7 % turns.size()]};
  for (const TurnPolicy &turn : turns)
    table->add(std::make_unique<Borrowed>(*turn.engine), turn);
  table->add(std::make_unique<Borrowed>(*standard->explicitStateEngine(), /*isLagging=*/true));
  addEnginesForData(*table);
  return {.engines = table, .reviewsResults = false};
}

std::vector<std::string> actionsOf(const Answer &result) {
  std::vector<std::string> actions;
  for (const Run::Step &step :
       result.counterexample ? llvm::ArrayRef(result.counterexample->trace) : llvm::ArrayRef<Run::Step>())
    actions.push_back(step.action);
  return actions;
}

/// Has `compare` look at small random models.
void forRandomModels(uint64_t count, llvm::function_ref<void(LoweredText &, uint64_t)> compare) {
  for (uint64_t seed = 700'000, tried = 0; tried < systemsToTry(count) && !testing::Test::HasFailure(); ++seed) {
    std::string source = randomModel(seed);
    SCOPED_TRACE(source);
    LoweredText text(source);
    std::optional<Network> network = text.network("S");
    if (!network || searchSafety(*network, {.maxStates = 150}, text.budget).limit != Budget::Limit::None)
      continue;
    text.budget.onProgress = nullptr;
    compare(text, seed);
    ++tried;
  }
}

/// The property "*" stands for the default checks.
std::vector<Answer> ask(LoweredText &text, const CheckOptions &options, llvm::StringRef property) {
  if (property == "*")
    return Checker(*text.lowering, options).ask({options, "S"});
  Goal::Kind aim = property.empty() ? Goal::Kind::DeadlockFree : Goal::Kind::Satisfies;
  return Checker(*text.lowering, options).ask({options, "S", aim, property});
}

TEST(Schedule, TurnsAgreeWithTheDirectSearch) {
  std::set<std::string> winners, winnersOnPrograms;
  CheckOptions plain = optionsFor("direct");
  plain.reviewsResults = false;
  forRandomModels(150, [&](LoweredText &text, uint64_t seed) {
    for (const char *property : {"", "P", "Safe", "Live", "*"}) {
      CheckOptions options = eagerTurns(seed);
      options.certify = seed % 2 == 0;
      std::vector<Answer> results = ask(text, options, property), wanted = ask(text, plain, property);
      // Of the default checks, these are deadlock and safety.
      for (size_t i = 0; i < std::min<size_t>(wanted.size(), 2); ++i) {
        EXPECT_EQ(results.at(i).verdict, wanted[i].verdict) << property << results[i].reason;
        EXPECT_NE(results[i].certified, false) << property;
        if (results[i].answeredBy)
          (results[i].isAboutPrograms ? winnersOnPrograms : winners).insert(results[i].answeredBy->displayName().str());
      }
    }
  });
  if (isLongSuite()) {
    std::shared_ptr<const EngineTable> standard = standardEngines();
    for (const TurnPolicy &turn : standard->schedule().turnPolicies)
      EXPECT_TRUE(isLeftOut(turn) || winners.contains(turn.engine->name.str()) ||
                  winnersOnPrograms.contains(turn.engine->name.str()))
          << turn.engine->name.str();
    EXPECT_TRUE(winners.contains("direct"));
    for (const char *name : {"states", "saturation", "walk"})
      EXPECT_TRUE(winnersOnPrograms.contains(name)) << name;
  }
}

TEST(Schedule, NothingDependsOnTheJobs) {
  unsigned violated = 0;
  forRandomModels(100, [&](LoweredText &text, uint64_t seed) {
    for (const char *property : {"", "P", "Live"}) {
      CheckOptions options = eagerTurns(seed);
      Answer alone = ask(text, options, property).at(0);
      if (alone.answeredBy && alone.answeredBy->needsWorkerProcess())
        continue;
      violated += alone.verdict == Verdict::Violated;
      for (unsigned jobs : {2, 5}) {
        options = eagerTurns(seed); // Other engines do not recall what these have proved.
        options.jobs = jobs;
        Answer together = ask(text, options, property).at(0);
        EXPECT_EQ(std::tie(together.verdict, together.method, together.statistics.states, together.work),
                  std::tie(alone.verdict, alone.method, alone.statistics.states, alone.work));
        EXPECT_EQ(actionsOf(together), actionsOf(alone));
      }
    }
  });
  EXPECT_GT(violated, casesToSee(20));
}

/// It finds nothing, and ends after `needed` work in steps of a millisecond. It claims to know of `reachable` states.
class Toiler : public Engine {
public:
  Toiler(llvm::StringRef word, Work milliseconds, double states = 0)
      : Engine(word, "", Input::Network), needed(milliseconds), reachable(states) {}
  std::string obstacle(const Task & /*task*/) const override { return ""; }
  llvm::Expected<Finding> run(const Task & /*task*/, const Budget &budget) const override {
    ++starts;
    SafetySearch search;
    for (done = 0; done < needed && search.limit == Budget::Limit::None; ++done) {
      search.statistics.states = 10'000 * (done + 1);
      budget.progress({search.statistics.states, 0, 0, reachable});
      search.limit = done == memoryFor ? Budget::Limit::Memory : budget.spend(WorkPerMillisecond);
    }
    return Finding{search, search.limit};
  }

  const Work needed;
  const double reachable;
  Work memoryFor = UINT64_MAX;
  mutable Work done = 0;
  mutable unsigned starts = 0;
};

constexpr Work ForEver = UINT64_MAX;

/// The schedule of the product, for a direct search and one other engine.
struct Duel {
  Duel(Work directNeeds, Work otherNeeds, double reachable = 0) {
    auto first = std::make_unique<Toiler>("direct", directNeeds);
    auto second = std::make_unique<Toiler>("other", otherNeeds, reachable);
    direct = first.get();
    other = second.get();
    table.add(std::move(first));
    table.add(std::move(second), TurnPolicy());
  }
  Finding run() { return decide({.aim = SafetyAim(), .network = &network}, table, budget); }

  Toiler *direct, *other;
  EngineTable table;
  Network network;
  Budget budget;
};

TEST(Schedule, OthersCostLessAndLessIfTheyGainNothing) {
  for (auto [needed, share] : {std::pair<Work, double>(10, 0), {5000, 0.5}, {80'000, 0.25}}) {
    Duel duel(needed, ForEver);
    EXPECT_EQ(duel.run().engine, duel.direct);
    EXPECT_LE(double(duel.other->done), share * double(needed));
    EXPECT_GE(double(duel.other->done), share * double(needed) / 2);
    EXPECT_EQ(duel.direct->starts, 1U);
  }
}

TEST(Schedule, AnEngineGoesOnWhereItStopped) {
  Duel duel(ForEver, 2000);
  EXPECT_EQ(duel.run().engine, duel.other);
  EXPECT_EQ(duel.other->starts, 1U);
}

TEST(Schedule, AHopelessDirectSearchGetsLittle) {
  Duel duel(ForEver, 3000, /*reachable=*/1e15);
  EXPECT_EQ(duel.run().engine, duel.other);
  EXPECT_LT(duel.direct->done, 400U);
}

TEST(Schedule, OthersGoOnWhenTheDirectSearchHasNoMemory) {
  Duel duel(ForEver, 3000);
  duel.direct->memoryFor = 100;
  Finding finding = duel.run();
  EXPECT_EQ(finding.engine, duel.other);
  EXPECT_EQ(finding.verdict(), Verdict::Holds);
}

TEST(Schedule, AnUnknownSaysHowFarEachGot) {
  Duel duel(ForEver, ForEver);
  duel.budget.limitWork(500 * WorkPerMillisecond);
  Finding finding = duel.run();
  EXPECT_EQ(finding.verdict(), Verdict::Unknown);
  ASSERT_EQ(finding.engineProgress.size(), 2U);
  EXPECT_EQ(finding.engineProgress[0].progress,
            std::to_string(10'000 * duel.direct->done) + " states searched to depth 0");
  EXPECT_EQ(finding.engineProgress[1].engine, "other");
}

TEST(Schedule, KeepsTheBudget) {
  LoweredText text("C = C[0], C[i:0..99] = (up -> C[(i + 1) % 100]). ||S = (a:C || b:C). property P = (a.up -> P).");
  ASSERT_TRUE(text.network("S") && text.lts("P"));
  text.budget.cancel();
  CheckOptions options = eagerTurns(4);
  for (unsigned jobs : {1, 2}) {
    options.jobs = jobs;
    Answer result = ask(text, options, "P").at(0);
    EXPECT_EQ(result.verdict, Verdict::Unknown);
    EXPECT_EQ(result.reason, "it was interrupted");
  }
}

/// It sees at once that a system whose components have no ERROR is safe.
class Glancer : public Engine {
public:
  Glancer() : Engine("glancer", "look at the components", Input::Network) {}
  std::string obstacle(const Task &task) const override {
    const auto *aim = std::get_if<SafetyAim>(&task.aim);
    auto hasError = [](const Component &component) { return component.lts->hasError(); };
    return task.network && aim && !aim->wantDeadlock && llvm::none_of(task.network->components, hasError)
               ? ""
               : "it takes a search";
  }
  llvm::Expected<Finding> run(const Task & /*task*/, const Budget & /*budget*/) const override {
    return Finding{SafetySearch()};
  }
};

/// It says that the first state is a deadlock, and leaves it to the schedule to notice, or else notices it itself.
class Dreamer : public Engine {
public:
  explicit Dreamer(bool wakes) : Engine("dreamer", "", Input::Network), wakes(wakes) {}
  std::string obstacle(const Task & /*task*/) const override { return ""; }
  llvm::Expected<Finding> run(const Task & /*task*/, const Budget & /*budget*/) const override {
    if (wakes)
      return replayError();
    Finding finding;
    finding.result.emplace<SafetySearch>().deadlock.emplace();
    finding.needsShortening = true;
    return finding;
  }

private:
  bool wakes;
};

TEST(Schedule, ATraceThatDoesNotReplayIsAnInternalError) {
  for (bool wakes : {false, true}) {
    auto table = std::make_shared<EngineTable>(eagerSchedule());
    table->add(std::make_unique<Laggard>());
    table->add(std::make_unique<Dreamer>(wakes), TurnPolicy());
    LoweredText text("A = B[0], B[i:0..4999] = (a -> B[(i + 1) % 5000]).");
    ASSERT_TRUE(text.ok()) << text.diagnostics();
    text.budget.onProgress = nullptr;
    std::vector<Answer> results;
    for (llvm::StringRef method : {"auto", "dreamer", "direct"}) {
      CheckOptions options{table, *table->findMethod(method)};
      llvm::append_range(results, Checker(*text.lowering, options).ask({options, "A", Goal::Kind::DeadlockFree}));
    }
    ASSERT_EQ(results.size(), 3U);
    for (const Answer &result : llvm::ArrayRef(results).drop_back()) {
      EXPECT_EQ(result.verdict, Verdict::Unknown);
      EXPECT_FALSE(result.counterexample);
      for (llvm::StringRef words : {"internal error", "'dreamer'", "a fault in Tenon"})
        EXPECT_TRUE(llvm::StringRef(result.reason).contains(words)) << result.reason;
    }
    EXPECT_EQ(results.back().verdict, Verdict::Holds);
  }
}

TEST(Schedule, ANewEngineIsOneRow) {
  auto table = std::make_shared<EngineTable>(eagerSchedule());
  table->add(std::make_unique<Laggard>());
  table->add(std::make_unique<Glancer>(), TurnPolicy());
  table->makeReviewer = standardEngines()->makeReviewer;
  LoweredText text(
      "A = (a -> b -> c -> A). property Any = (a -> Any). property Order = (a -> b -> Order).\n"
      "check A satisfies Any using glancer; check A satisfies Any; check A satisfies Order using glancer;");
  std::vector<Answer> results = Checker(*text.lowering, {table}).run();
  ASSERT_EQ(results.size(), 3U);
  EXPECT_EQ(results[0].method, "glancer");
  EXPECT_EQ(results[1].method, "glancer");
  EXPECT_EQ(results[2].method, "");
  EXPECT_EQ(results[2].notes, std::vector<std::string>{"the glancer method does not apply: it takes a search"});
}

} // namespace
