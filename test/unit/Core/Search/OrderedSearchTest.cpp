//===- OrderedSearchTest.cpp - Jobs change no number and no trace ---------===//

#include "RandomSystems.h"

#include "tenon/Core/Search/Liveness.h"
#include "tenon/Core/Search/Reduce.h"

#include <gtest/gtest.h>

using namespace tenon;
using namespace tenon::test;

namespace {

/// A random process beside three counters, so that threads start. The counters go on together from their last values,
/// and can fail together on the way. Odd seeds make state vectors of several words.
Network largeNetwork(uint64_t seed, StateId values) {
  RandomSystems systems(seed);
  Network network;
  network.table = systems.table();
  auto add = [&](Lts lts) { network.components.push_back({"P", std::make_shared<const Lts>(std::move(lts))}); };
  RandomLtsOptions options;
  options.maxStates = 2;
  options.error = false;
  add(systems.lts(options));
  for (unsigned k = 0; k < 3; ++k) {
    LtsBuilder counter(network.table);
    counter.reserveStates(values);
    for (StateId s = 0; s + 1 < values; ++s)
      counter.add(s, network.table->intern("up." + std::to_string(k)), s + 1);
    counter.add(values - 1, network.table->intern("again"), values - 3);
    counter.add(values / 4 * 3, network.table->intern("fail"), ErrorState);
    Lts lts = counter.build("P");
    for (unsigned copy = 0; copy < (seed % 2 ? 4 : 1); ++copy)
      add(lts);
  }
  return network;
}

std::string textOf(const std::vector<Step> &steps) {
  std::string text = ";";
  for (const Step &step : steps)
    text += " " + std::to_string(step.visibleLabel);
  return text;
}

std::string textOf(const SearchStatistics &s) {
  return std::to_string(s.states) + " " + std::to_string(s.transitions) + " " + std::to_string(s.depth);
}

TEST(OrderedSearch, ComposesTheSameLts) {
  for (uint64_t seed = 0; seed < systemsToTry(2); ++seed) {
    Network network = largeNetwork(seed, 32);
    SearchStatistics one, many;
    EXPECT_TRUE(identical(llvm::cantFail(compose(network, Budget(), &one)),
                          llvm::cantFail(compose(network, Budget(), &many, 3))))
        << seed;
    EXPECT_EQ(textOf(one), textOf(many));
  }
}

TEST(OrderedSearch, ReducesAlike) {
  for (uint64_t seed = 0; seed < systemsToTry(1); ++seed) {
    Network network = largeNetwork(seed, 56);
    auto outcome = [&](unsigned jobs) {
      ReducedSearch search = searchReduced(network, {.jobs = jobs}, Budget(), {.partialOrder = seed % 3 == 2});
      Trace trace = search.error.value_or(SafetySearch::Finding()).trace;
      EXPECT_TRUE(canReplayTo(network, trace, ReplayOutcome::Error));
      return textOf(search.statistics) + textOf(trace.steps);
    };
    EXPECT_EQ(outcome(1), outcome(3)) << seed;
  }
}

TEST(OrderedSearch, FindsTheSameTerminalSets) {
  for (uint64_t seed = 0; seed < systemsToTry(2); ++seed) {
    Network network = largeNetwork(seed, 40);
    auto outcome = [&](LivenessOptions options) {
      ProgressSearch search = searchProgress(network, {ProgressRequirement()}, Budget(), options);
      EXPECT_EQ(search.limit, options.maxStates ? Budget::Limit::States : Budget::Limit::None);
      std::string text = textOf(search.statistics);
      for (const TerminalSet &set : search.sets)
        text += textOf(set.run.prefix.steps) + textOf(set.run.cycle);
      return text;
    };
    // With a limit, only some of the rows are stored.
    uint64_t maxStates = seed % 3 == 1 ? 50000 : 0;
    EXPECT_EQ(outcome({maxStates, 1}), outcome({maxStates, 3})) << seed;
  }
}

TEST(OrderedSearch, CountsAlikeWhereProgressHolds) {
  for (uint64_t seed = 0; seed < systemsToTry(1); ++seed) {
    Network network = largeNetwork(seed, 40);
    ProgressRequirement again{false, {}, {network.table->intern("again")}};
    ProgressSearch one = searchProgress(network, again, Budget());
    ProgressSearch many = searchProgress(network, again, Budget(), {.jobs = 3});
    EXPECT_TRUE(many.sets.empty() && many.reachesError) << seed;
    EXPECT_EQ(textOf(one.statistics), textOf(many.statistics)) << seed;
  }
}

TEST(OrderedSearch, EndsItsThreadsWhenCancelled) {
  Budget budget;
  budget.onProgress = [&](const SearchProgress &progress) {
    if (progress.states > 30000)
      budget.cancel();
  };
  EXPECT_FALSE(llvm::expectedToStdOptional(compose(largeNetwork(0, 100), budget, nullptr, 3)));
}

} // namespace
