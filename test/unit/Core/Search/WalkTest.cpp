//===- WalkTest.cpp - Random walks, shortening and replay -----------------===//

#include "RandomSystems.h"

#include "tenon/Core/Search/Interpreter.h"
#include "tenon/Core/Search/Walk.h"

#include <gtest/gtest.h>

using namespace tenon;
using namespace tenon::test;

namespace {

/// Some of its states are idle.
Network randomNetwork(uint64_t seed) {
  RandomSystems random(seed);
  RandomNetworkOptions options;
  options.component.maxStates = 8;
  options.component.density = 2.5;
  options.component.errorShare = seed % 2 == 0 ? 0.01 : 0.05;
  Network network = random.network(options);
  for (Component &component : network.components) {
    std::vector<bool> idle(component.lts->stateCount());
    for (StateId s = 0; s < idle.size(); ++s)
      idle[s] = seed % 3 == 0 && component.lts->end() != s && random.chance(0.4);
    component.lts = std::make_shared<const Lts>(component.lts->withIdle(idle));
  }
  return network;
}

/// Follows the trace among all moves of the interpreter, which does not rely on how replay() treats targets.
void expectFault(const Network &network, const SafetySearch::Finding &finding, ReplayOutcome outcome) {
  Interpreter interpreter(network);
  Configuration now = interpreter.initial();
  for (const Step &step : finding.trace.steps) {
    Configuration next = now;
    for (auto [mover, target] : llvm::zip_equal(step.movers, step.targets))
      next[mover] = target;
    ASSERT_TRUE(llvm::any_of(interpreter.moves(now), [&](const Interpreter::Move &move) {
      return move.label == step.label && move.visibleLabel == step.visibleLabel && move.movers == step.movers &&
             move.target == next;
    }));
    now = next;
  }
  EXPECT_EQ(interpreter.outcome(now), outcome);
  EXPECT_EQ(replay(network, finding.trace), outcome);
  EXPECT_EQ(finding.culprit.value_or(now.size()), llvm::find(now, ErrorState) - now.begin());
}

TEST(Walk, FindsWhatTheDirectSearchFinds) {
  unsigned found = 0, missed = 0, shortened = 0;
  for (uint64_t seed = 0; seed < systemsToTry(1500) && !HasFailure(); ++seed) {
    SCOPED_TRACE(seed);
    Network network = randomNetwork(seed);
    SafetyOptions wanted{.wantError = seed % 5 != 0, .wantDeadlock = seed % 5 != 1};
    SafetySearch direct = searchSafety(network, wanted, Budget());
    WalkSearch walks = searchByWalks(network, wanted, {.seed = seed, .stopsWhenStale = true}, Budget());
    for (auto [fault, outcome] : {std::pair(&SafetySearch::error, ReplayOutcome::Error),
                                  std::pair(&SafetySearch::deadlock, ReplayOutcome::Deadlock)}) {
      if (!(walks.*fault)) {
        missed += (direct.*fault).has_value();
        EXPECT_TRUE(!(direct.*fault) || walks.limit == Budget::Limit::States);
        continue;
      }
      ++found;
      ASSERT_TRUE(direct.*fault);
      const SafetySearch::Finding &rough = *(walks.*fault), &best = *(direct.*fault);
      expectFault(network, rough, outcome);
      SafetySearch::Finding shorter = shortenTrace(network, rough, Budget());
      expectFault(network, shorter, outcome);
      shortened += shorter.trace.size() < rough.trace.size();
      EXPECT_TRUE(shorter.culprit == rough.culprit || shorter.culprit == 0U);
      EXPECT_LE(shorter.trace.size(), rough.trace.size());
      EXPECT_TRUE(best.culprit != rough.culprit || shorter.trace.size() == best.trace.size());
      // With little work, the other means come into play before the breadth-first search ends.
      expectFault(network, shortenTrace(network, rough, Budget(), 2000 * (seed % 50)), outcome);
      EXPECT_EQ(shortenTrace(network, best, Budget()).trace.size(), best.trace.size());
    }
  }
  EXPECT_GT(found, casesToSee(500));
  EXPECT_GT(found, 100 * missed);
  EXPECT_GT(shortened, casesToSee(100));
}

/// Coins that are all tossed at once, so that each toss has 2^count outcomes. They stop after so many tosses.
Network coins(unsigned count, StateId tosses) {
  Network network;
  network.table = std::make_shared<LabelTable>();
  LtsBuilder builder(network.table);
  builder.reserveStates(2 * tosses + 1);
  for (StateId s = 0; s + 2 < builder.stateCount(); ++s)
    for (StateId side : {1, 2})
      builder.add(s, network.table->intern("toss"), (s + 1) / 2 * 2 + side);
  network.components.assign(count, {"COIN", std::make_shared<const Lts>(builder.build("COIN"))});
  return network;
}

TEST(Walk, CopesWithVeryManyChoices) {
  for (unsigned count : {40, 100}) {
    Network network = coins(count, 5);
    WalkSearch search = searchByWalks(network, {}, {}, Budget());
    ASSERT_TRUE(search.deadlock);
    EXPECT_EQ(search.limit, Budget::Limit::None);
    Trace trace = shortenTrace(network, *search.deadlock, Budget(), WorkPerMillisecond).trace;
    EXPECT_EQ(trace.size(), 5U);
    EXPECT_EQ(replay(network, trace), ReplayOutcome::Deadlock);
    trace.steps.pop_back();
    EXPECT_EQ(replay(network, trace), ReplayOutcome::Running);
    trace.steps.back().targets.back() = 0;
    EXPECT_FALSE(replay(network, trace));
  }
}

TEST(Walk, KeepsItsLimits) {
  Network network = coins(10, 100'000);
  Budget ended;
  ended.cancel();
  EXPECT_EQ(searchByWalks(network, {}, {}, ended).limit, Budget::Limit::Cancelled);

  Work spent = 0;
  Budget budget;
  budget.onWork = [&](Work more) { return (spent += more) < 20 * WorkPerMillisecond; };
  WalkSearch search = searchByWalks(network, {}, {}, budget);
  EXPECT_EQ(search.limit, Budget::Limit::States);
  EXPECT_FALSE(search.deadlock);
  EXPECT_LT(spent, 21 * WorkPerMillisecond);
  EXPECT_EQ(searchByWalks(network, {}, {.maxWork = 20 * WorkPerMillisecond}, Budget()).limit, Budget::Limit::States);

  Network small = coins(3, 50);
  SafetySearch::Finding deadlock = searchByWalks(small, {}, {}, Budget()).deadlock.value();
  expectFault(small, shortenTrace(small, deadlock, ended), ReplayOutcome::Deadlock);
}

/// A step with targets is accepted if and only if it is among the moves.
TEST(Walk, ReplayRefusesWhatIsNoMove) {
  unsigned accepted = 0, refused = 0;
  for (uint64_t seed = 0; seed < systemsToTry(500); ++seed) {
    Network network = randomNetwork(seed), unranked = network;
    unranked.priority.reset();
    Interpreter interpreter(network), lenient(unranked);
    RandomSystems random(seed);
    Configuration now = interpreter.initial();
    for (unsigned i = 0; i < 10 && lenient.canMove(now); ++i) {
      Interpreter::Move move = random.pick(lenient.moves(now)), tried = move;
      if (uint32_t mover = tried.movers.back(); random.chance(0.3))
        tried.target[mover] = random.below(network.components[mover].lts->stateCount());
      Step step{tried.label, tried.visibleLabel, tried.movers};
      for (uint32_t mover : step.movers)
        step.targets.push_back(tried.target[mover]);
      bool isMove = llvm::any_of(interpreter.moves(now), [&](const Interpreter::Move &other) {
        return other.visibleLabel == tried.visibleLabel && other.movers == tried.movers && other.target == tried.target;
      });
      ASSERT_EQ(interpreter.allows(now, step), isMove) << seed;
      ++(isMove ? accepted : refused);
      now = move.target;
    }
  }
  EXPECT_GT(accepted, casesToSee(500));
  EXPECT_GT(refused, casesToSee(100));
}

} // namespace
