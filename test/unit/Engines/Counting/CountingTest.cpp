//===- CountingTest.cpp - Counting against the interpreter ----------------===//

#include "tenon/Engines/Counting/Counting.h"

#include "tenon/Check/Certify/Certify.h"

#include "RandomSystems.h"

#include <gtest/gtest.h>

using namespace tenon;
using namespace tenon::test;

namespace {

const std::vector<std::string> Labels = {"a", "b", "c", "d", "e"};
const Budget Unlimited;

/// Each action has a guard and an effect on the value, and may go to the next mode. Some fail at the bounds.
LtsRef counterWithModes(RandomSystems &random, unsigned values, unsigned modes) {
  LtsBuilder builder(random.table());
  builder.reserveStates(values * modes);
  for (const std::string &name : random.subset(Labels, 2, 4)) {
    unsigned taken = random.below(3), given = random.below(3), turn = random.below(modes);
    bool fails = random.chance(0.2);
    LabelId label = random.table()->intern(name);
    for (StateId state = 0; state < values * modes; ++state) {
      unsigned value = state / modes;
      if (value >= taken && value - taken + given < values)
        builder.add(state, label, (value - taken + given) * modes + (state + turn) % modes);
      else if (fails)
        builder.add(state, label, ErrorState);
    }
  }
  return std::make_shared<const Lts>(builder.build("C", LtsBuilder::Keep::Reachable, random.below(values * modes)));
}

Network networkFor(RandomSystems &random) {
  RandomNetworkOptions options;
  options.component.labelPool = Labels;
  options.component.stop = random.chance(0.3);
  options.component.tau = random.chance(0.3);
  options.component.keepUnreachable = random.chance(0.2);
  Network network = random.network(options);
  bool hasCounters = random.chance(0.5), hasIdle = random.chance(0.3);
  if (random.chance(0.2))
    network.components.back().lts = counterWithModes(random, 40, 3);
  for (Component &component : network.components) {
    if (hasCounters && random.chance(0.7))
      component.lts = counterWithModes(random, random.between(2, 7), 1);
    std::vector<bool> idle(component.lts->stateCount());
    std::generate(idle.begin(), idle.end(), [&] { return hasIdle && random.chance(0.6); });
    component.lts = std::make_shared<const Lts>(component.lts->withIdle(idle));
  }
  return network;
}

/// Each change claims something about the network that need not be true.
void forge(CountingProof &proof, RandomSystems &random) {
  uint32_t number = random.below(proof.components.size());
  CountingProof::ComponentProof &leaf = proof.components[number];
  StateId state = random.below(leaf.classOfState.size());
  if (unsigned kind = random.below(3); kind == 0)
    leaf.classOfState[state] = leaf.classOfState.front();
  else if (kind == 1)
    leaf.counterValues.emplace_back(leaf.classOfState.size())[state] = 1;
  else
    proof.traps.emplace_back().emplace_back(number, leaf.classOfState[state]);
}

TEST(Counting, ProvesAndCertifiesOnlyWhatHolds) {
  unsigned holding = 0, proved = 0, withTraps = 0, forged = 0;
  for (uint64_t seed = 0; seed < systemsToTry(200); ++seed) {
    SCOPED_TRACE(seed);
    RandomSystems random(seed);
    Network network = networkFor(random);
    bool isSafe = *certifyAbsence(network, ReplayOutcome::Error, Unlimited);
    bool isLive = *certifyAbsence(network, ReplayOutcome::Deadlock, Unlimited);
    for (bool isDeadlock : {false, true}) {
      Budget budget;
      budget.limitWork(500 * WorkPerMillisecond);
      CountingResult result = proveByCounting(network, {!isDeadlock, isDeadlock}, budget);
      holding += isDeadlock ? isLive : isSafe;
      if (result.outcome != CountingResult::Outcome::Proved)
        continue;
      ++proved;
      withTraps += !result.proof.traps.empty();
      ASSERT_TRUE(isDeadlock ? isLive : isSafe);
      ASSERT_EQ(certifyCounting(network, {!isDeadlock, isDeadlock}, result.proof, Unlimited), true);
      if (isSafe && isLive)
        continue;
      ++forged;
      forge(result.proof, random);
      ASSERT_EQ(certifyCounting(network, {true, true}, result.proof, Unlimited), false);
    }
  }
  EXPECT_GT(proved, holding * 3 / 4);
  if (isLongSuite()) {
    EXPECT_GT(withTraps, 0U);
  }
  EXPECT_GT(forged, proved / 10);
  if (isSoakRun())
    llvm::outs() << proved << " of " << holding << " proved, " << withTraps << " with traps\n";
}

TEST(Counting, CountsTheSameWorkEachTimeAndStopsAtALimit) {
  RandomSystems random(1);
  Network network = networkFor(random);
  auto measure = [&] {
    Work total = 0;
    Budget budget;
    budget.onWork = [&](Work work) {
      total += work;
      return true;
    };
    proveByCounting(network, {true, true}, budget);
    return total;
  };
  Work work = measure();
  EXPECT_EQ(measure(), work);
  Budget small;
  small.limitWork(work / 10);
  EXPECT_EQ(proveByCounting(network, {true, true}, small).outcome, CountingResult::Outcome::Inconclusive);
}

} // namespace
