//===- IdleTest.cpp - States in which waiting for ever is fine ------------===//

#include "Core/Formats/ReadText.h"
#include "RandomSystems.h"

#include "tenon/Core/Lts/Relations.h"
#include "tenon/Core/Search/ComposedStates.h"
#include "tenon/Core/Search/Compositional.h"
#include "tenon/Core/Search/Interpreter.h"
#include "tenon/Core/Search/Reduce.h"

#include <gtest/gtest.h>

using namespace tenon;
using namespace tenon::test;

namespace {

Lts withSomeIdle(RandomSystems &random, const Lts &lts) {
  std::vector<bool> idle(lts.stateCount());
  for (auto &&flag : idle)
    flag = random.chance(0.75);
  return lts.withIdle(idle);
}

/// Few labels and few transitions make most networks of these stand still somewhere.
Lts haltingLts(RandomSystems &random) {
  LtsBuilder builder(random.table());
  StateId last = random.between(1, 3);
  builder.reserveStates(last + 1);
  if (random.chance(0.7))
    builder.setEnd(last);
  for (StateId s = 0; s < last; ++s)
    for (unsigned n = random.between(1, 2); n > 0; --n) {
      LabelId label = random.table()->intern(random.pick<std::string>({"a", "b", "c"}));
      builder.add(s, random.chance(0.15) ? LabelTable::Tau : label, n == 1 ? s + 1 : random.below(last + 1));
    }
  return builder.build("P");
}

void addPart(Network &network, Lts lts) {
  network.table = lts.alphabet().table();
  network.components.push_back({"P", std::make_shared<const Lts>(std::move(lts))});
}

/// Some are copies that compete for a resource, and are symmetric but for their idle states.
Network restingNetwork(RandomSystems &random) {
  Network network;
  if (random.chance(0.3)) {
    Lts user = haltingLts(random);
    std::vector<std::string> prefixes{"p.1", "p.2", "p.3"};
    for (const std::string &prefix : prefixes)
      addPart(network, prefixed(withSomeIdle(random, user), prefix));
    addPart(network, shared(withSomeIdle(random, haltingLts(random)), prefixes));
    return network;
  }
  for (unsigned n = random.between(1, 4); n > 0; --n)
    addPart(network, random.chance(0.7) ? withSomeIdle(random, haltingLts(random)) : haltingLts(random));
  return network;
}

bool plainlyDeadlocks(const Network &network) {
  Interpreter interpreter(network);
  std::vector<Configuration> queue{interpreter.initial()};
  std::set<Configuration> seen{queue.front()};
  for (size_t i = 0; i < queue.size(); ++i) {
    if (interpreter.outcome(queue[i]) == ReplayOutcome::Deadlock)
      return true;
    for (const Interpreter::Move &move : interpreter.moves(queue[i]))
      if (seen.insert(move.target).second)
        queue.push_back(move.target);
  }
  return false;
}

TEST(Idle, AllMethodsAgreeWithTheInterpreter) {
  Budget budget;
  uint64_t runs = systemsToTry(600), deadlocks = 0;
  for (uint64_t seed = 0; seed < runs; ++seed) {
    SCOPED_TRACE(seed);
    RandomSystems random(seed);
    Network network = restingNetwork(random);
    bool expected = plainlyDeadlocks(network);
    deadlocks += expected;
    std::vector<SafetySearch> searches{searchSafety(network, {}, budget), searchReduced(network, {}, budget),
                                       searchReduced(network, {}, budget, {.partialOrder = false}),
                                       llvm::cantFail(searchCompositional(network, {}, budget))};
    for (const SafetySearch &search : searches) {
      ASSERT_EQ(search.deadlock.has_value(), expected) << &search - searches.data();
      ASSERT_TRUE(!expected || canReplayTo(network, search.deadlock->trace, ReplayOutcome::Deadlock));
    }
    Lts whole = llvm::cantFail(compose(network, budget));
    ASSERT_EQ(whole.deadlockCount() != 0, expected);
    ASSERT_EQ(llvm::cantFail(composeUpTo(network, 1000, budget))->lts.deadlockCount(), whole.deadlockCount());
  }
  EXPECT_GT(deadlocks, runs / 5);
  EXPECT_LT(deadlocks, runs * 4 / 5);
}

TEST(Idle, ACompositionCanBeComposedFurther) {
  for (uint64_t seed = 0; seed < systemsToTry(200); ++seed) {
    RandomSystems random(seed);
    Network flat, nested;
    for (int i = 0; i < 2; ++i)
      addPart(flat, withSomeIdle(random, haltingLts(random)));
    addPart(nested, llvm::cantFail(compose(flat, Budget())));
    addPart(flat, withSomeIdle(random, haltingLts(random)));
    nested.components.push_back(flat.components.back());
    auto hasIdle = [](const Component &c) { return c.lts->hasIdle(); };
    if (!llvm::all_of(flat.components, hasIdle) || !llvm::all_of(nested.components, hasIdle))
      continue;
    ASSERT_EQ(plainlyDeadlocks(nested), plainlyDeadlocks(flat)) << seed;
  }
}

TEST(Idle, MinimizationAndFormatsKeepTheMarks) {
  Budget budget;
  for (uint64_t seed = 0; seed < systemsToTry(100); ++seed) {
    SCOPED_TRACE(seed);
    RandomSystems random(seed);
    Lts lts = withSomeIdle(random, haltingLts(random));
    for (Equivalence e : {Equivalence::Strong, Equivalence::Branching, Equivalence::Weak}) {
      Lts small = llvm::cantFail(minimized(lts, e, budget));
      ASSERT_TRUE(llvm::cantFail(compareLts(lts, small, e, budget)).equivalent);
      ASSERT_EQ(llvm::cantFail(compareLts(lts.withIdle({}), small, e, budget)).equivalent, !lts.hasIdle());
    }
    ASSERT_EQ(llvm::cantFail(minimized(lts, Equivalence::Simulation, budget)).hasIdle(), lts.hasIdle());
    Lts allIdle = lts.withIdle(std::vector<bool>(lts.stateCount(), true));
    ASSERT_EQ(llvm::cantFail(determinized(allIdle, budget)).deadlockCount(), 0u);

    std::string dot, hoa;
    llvm::raw_string_ostream dotStream(dot), hoaStream(hoa);
    writeDot(lts, dotStream);
    llvm::cantFail(writeHoa(lts, hoaStream));
    ASSERT_EQ(readText(InputFormat::Dot, dot, random.table()).lts.value().idleStates(), lts.idleStates());
    ASSERT_EQ(readText(InputFormat::Hoa, hoa, random.table()).lts.value().idleStates(), lts.idleStates());
  }
}

} // namespace
