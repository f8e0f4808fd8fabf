//===- SubsetsTest.cpp - The subset construction --------------------------===//

#include "RandomSystems.h"

#include "tenon/Core/Lts/Subsets.h"

#include <gtest/gtest.h>

#include <set>

using namespace tenon;
using namespace tenon::test;

namespace {

using States = std::set<StateId>;

/// The targets of the steps of these states whose actions are flagged.
States targetsOf(const Lts &lts, const States &states, const llvm::BitVector &actions) {
  States targets;
  for (StateId s : states)
    for (const Transition &t : s == ErrorState ? llvm::ArrayRef<Transition>() : lts.successors(s))
      if (actions[t.action])
        targets.insert(t.target);
  return targets;
}

States naiveClosure(const Lts &lts, States states, const llvm::BitVector &silent) {
  for (StateId round = 0; round <= lts.stateCount(); ++round)
    states.merge(targetsOf(lts, states, silent));
  return states;
}

void expectSet(const Subsets &subsets, Subsets::Id set, States wanted, Subsets::OnError onError) {
  if (onError == Subsets::OnError::Drop)
    wanted.erase(ErrorState);
  EXPECT_EQ(subsets.hasError(set), wanted.contains(ErrorState));
  ASSERT_EQ(set == ErrorState, onError == Subsets::OnError::Absorb && wanted.contains(ErrorState));
  if (set != ErrorState) {
    EXPECT_EQ(subsets[set].vec(), std::vector(wanted.begin(), wanted.end()));
  }
}

void expectNaiveAutomaton(const Lts &lts, const llvm::BitVector &silent, Subsets::OnError onError) {
  Subsets subsets(lts, onError, silent);
  expectSet(subsets, subsets.initial(), naiveClosure(lts, {Lts::initial()}, silent), onError);
  std::set<States> seen;
  for (Subsets::Id set = 0; set < subsets.size(); ++set) {
    States members(subsets[set].begin(), subsets[set].end());
    EXPECT_TRUE(seen.insert(members).second);
    llvm::ArrayRef<Subsets::Move> moves = subsets.movesOf(set);
    for (Action action = 0; action < silent.size(); ++action) {
      States targets = targetsOf(lts, members, llvm::BitVector(silent.size()).set(action));
      if (silent[action])
        std::erase_if(targets, [&](StateId s) { return s != ErrorState || onError != Subsets::OnError::Drop; });
      else
        expectSet(subsets, subsets.successorSet(set, action), naiveClosure(lts, targets, silent), onError);
      if (targets.empty())
        continue;
      ASSERT_FALSE(moves.empty());
      EXPECT_EQ(moves.front().action, action);
      EXPECT_TRUE(llvm::is_sorted(moves.front().targets));
      EXPECT_EQ(States(moves.front().targets.begin(), moves.front().targets.end()), targets);
      expectSet(subsets, subsets.closureOf(moves.front().targets), naiveClosure(lts, targets, silent), onError);
      moves = moves.drop_front();
    }
    EXPECT_TRUE(moves.empty());
  }
}

} // namespace

TEST(Subsets, AreThoseOfANaiveConstruction) {
  for (uint64_t seed = 0; seed < 300; ++seed) {
    SCOPED_TRACE(seed);
    Lts lts = RandomSystems(seed).lts();
    llvm::BitVector silent(lts.alphabet().size() + 1);
    for (Action action = 0; action < silent.size(); ++action)
      silent[action] = (seed >> action & 1) != 0;
    for (Subsets::OnError onError : {Subsets::OnError::Absorb, Subsets::OnError::Keep, Subsets::OnError::Drop})
      expectNaiveAutomaton(lts, silent, onError);
  }
}

TEST(Subsets, LeaveStatesOutOrTreatThemAsError) {
  LtsBuilder builder(std::make_shared<LabelTable>());
  builder.reserveStates(4);
  for (StateId s = 0; s < 3; ++s)
    builder.add(s, LabelTable::Tau, s + 1);
  Lts chain = builder.build("chain");
  Subsets subsets(chain, Subsets::OnError::Absorb);
  subsets.excludeStates(llvm::BitVector(4).set(1));
  subsets.treatAsError(llvm::BitVector(4).set(3));
  EXPECT_EQ(subsets[subsets.initial()].vec(), std::vector<StateId>{0});
  EXPECT_EQ(subsets.closureOf(StateId(2)), ErrorState);
  EXPECT_EQ(subsets.lastClosureCost().states.vec(), std::vector<StateId>{2});
  EXPECT_EQ(subsets.closureOf(StateId(3)), ErrorState);
  EXPECT_TRUE(subsets.lastClosureCost().states.empty());
}
