//===- SizeProverTest.cpp - What views prove, and what they must not ------===//

#include "tenon/Engines/Parameterized/SizeProver.h"
#include "tenon/Front/Sema/Frontend.h"

#include <gtest/gtest.h>

using namespace tenon;

/// Whether views of one or two members prove a model, with its invariant `Goal` if it has one. No search helps them.
static bool isProvedByViews(const std::string &text) {
  Frontend front;
  const Model *model = front.parseText("const int N = 3;" + text, "model.fsp") ? front.analyze({}) : nullptr;
  if (!model) {
    ADD_FAILURE() << "the model has errors:" << text;
    return false;
  }
  Budget budget;
  auto made =
      SizeProver::make(*model, front.sourceManager(), "N", "Main", model->findObserver("Goal") ? "Goal" : "", budget);
  if (const auto *obstacle = std::get_if<ParametricObstacle>(&made)) {
    ADD_FAILURE() << obstacle->reasonText;
    return false;
  }
  auto succeeds = [&](unsigned members) {
    return std::get<SizeProver>(made).tryProof(members, 3, budget).outcome == ViewProofAttempt::Outcome::Proved;
  };
  return succeeds(1) || succeeds(2);
}

/// The model is correct, and fails at some size once a part of it is replaced.
static void expectProofOnlyWith(const std::string &right, const std::string &wrong, std::string text) {
  EXPECT_TRUE(isProvedByViews(text));
  ASSERT_NE(text.find(right), std::string::npos);
  EXPECT_FALSE(isProvedByViews(text.replace(text.find(right), right.size(), wrong)));
}

TEST(SizeProver, TheSharesOfAllThreadsAddUpToN) {
  expectProofOnlyWith("total++;", "if (total != 5) total++;", R"(
    shared int total = 0;
    shared mutex m;
    component Worker { synchronized (m) total++; }
    component Main { for (int i = 0; i < N; i++) spawn Worker; joinAll(); assert(total == N); }
  )");
}

TEST(SizeProver, AParentCountsEachThreadBeforeItStartsIt) {
  expectProofOnlyWith("fetchAdd(pending, 1);", "if (i != 5) fetchAdd(pending, 1);", R"(
    shared int pending = 0;
    shared bool closed = false;
    component Worker { assert(!closed); fetchAdd(pending, -1); }
    component Main {
      for (int i = 0; i < N; i++) { fetchAdd(pending, 1); spawn Worker; }
      assume(pending == 0);
      closed = true;
    }
  )");
}

TEST(SizeProver, TwoKindsOfThreadShareAMonitor) {
  expectProofOnlyWith("readers > 0", "readers % 6 > 0", R"(
    shared int readers = 0;
    shared bool writing = false;
    shared mutex m;
    shared cond changed;
    component Reader {
      bool inside = false;
      while (true) {
        synchronized (m) { while (writing) changed.wait(m); readers++; }
        inside = true;
        inside = false;
        synchronized (m) { readers--; if (readers == 0) changed.broadcast(); }
      }
    }
    component Writer {
      bool inside = false;
      while (true) {
        synchronized (m) { while (writing || readers > 0) changed.wait(m); writing = true; }
        inside = true;
        inside = false;
        synchronized (m) { writing = false; changed.broadcast(); }
      }
    }
    component Main { for (int i = 0; i < N; i++) { spawn Reader; spawn Writer; } }
    invariant Goal = forall [i:0..N-1] (!Writer[i].inside || count [j:0..N-1] (Reader[j].inside) == 0);
  )");
}

TEST(SizeProver, ACopyOfACounterIsComparedAndSwapped) {
  expectProofOnlyWith("seen + 1", "(seen + 1) % 5", R"(
    shared int state = 0;
    component Worker {
      bool reads = false, writes = false;
      while (true) {
        int seen = state;
        if (any(bool)) {
          if (seen >= 0 && cas(state, seen, seen + 1)) { reads = true; reads = false; fetchAdd(state, -1); }
        } else if (cas(state, 0, -1)) { writes = true; writes = false; state = 0; }
      }
    }
    component Main { for (int i = 0; i < N; i++) spawn Worker; }
    invariant Goal = forall [i:0..N-1] (forall [j:0..N-1] (i == j || !Worker[i].writes || !(Worker[j].reads || Worker[j].writes)));
  )");
}

TEST(SizeProver, ACounterIsSetBackInEachRound) {
  expectProofOnlyWith("arrived == N", "arrived == N || arrived == 5", R"(
    shared int arrived = 0;
    shared bool generation = false;
    shared mutex m;
    shared cond all;
    component Worker {
      0..2 phase = 0;
      while (true) {
        synchronized (m) {
          bool mine = generation;
          arrived++;
          if (arrived == N) { arrived = 0; generation = !generation; all.broadcast(); }
          else while (mine == generation) all.wait(m);
        }
        phase = (phase + 1) % 3;
      }
    }
    component Main { for (int i = 0; i < N; i++) spawn Worker; }
    invariant Goal = exists [p:0..2] (forall [i:0..N-1] (Worker[i].phase != p));
  )");
}

TEST(SizeProver, MoreThreadsAreInsideThanAViewHas) {
  expectProofOnlyWith("permits = 3", "permits = 4", R"(
    shared int permits = 3;
    component Worker {
      bool inside = false;
      while (true) { when (permits > 0) permits--; inside = true; inside = false; fetchAdd(permits, 1); }
    }
    component Main { for (int i = 0; i < N; i++) spawn Worker; }
    invariant Goal = count [i:0..N-1] (Worker[i].inside) <= 3;
  )");
}

TEST(SizeProver, ACounterEqualsACountOfThreads) {
  expectProofOnlyWith("users++;", "if (users < 5) users++;", R"(
    shared int users = 0;
    component Worker {
      bool inside = false;
      while (true) { atomic { users++; inside = true; } atomic { users--; inside = false; } }
    }
    component Main { for (int i = 0; i < N; i++) spawn Worker; }
    invariant Goal = users == count [i:0..N-1] (Worker[i].inside);
  )");
}

TEST(SizeProver, TicketsDifferFromEachOther) {
  expectProofOnlyWith("serving == mine", "serving == mine || mine == 5", R"(
    shared int next = 0, serving = 0;
    component Worker {
      bool inside = false;
      int mine = fetchAdd(next, 1);
      assume(serving == mine);
      inside = true;
      inside = false;
      serving++;
    }
    component Main { for (int i = 0; i < N; i++) spawn Worker; }
    invariant Goal = count [i:0..N-1] (Worker[i].inside) <= 1;
  )");
}

TEST(SizeProver, ACounterHandsOutTheElementsOfAnArray) {
  expectProofOnlyWith("int mine = fetchAdd(next, 1);", "int mine = fetchAdd(next, 1) % 5;", R"(
    shared int next = 0;
    shared bool used[N] = false;
    component Worker { int mine = fetchAdd(next, 1); assert(!used[mine]); used[mine] = true; }
    component Main { for (int i = 0; i < N; i++) spawn Worker; }
  )");
}

TEST(SizeProver, NeighborsShareAMutex) {
  expectProofOnlyWith("(me + 1) % N", "(me + (me == 4 ? 2 : 1)) % N", R"(
    shared mutex fork[N];
    component Worker(int me) {
      bool eats = false;
      while (true) { synchronized (fork[me]) synchronized (fork[(me + 1) % N]) { eats = true; eats = false; } }
    }
    component Main { for (int i = 0; i < N; i++) spawn Worker(i); }
    invariant Goal = forall [i:0..N-2] (!(Worker[i].eats && Worker[i+1].eats));
  )");
}

TEST(SizeProver, ABufferCarriesIdentities) {
  expectProofOnlyWith("finished[me] = true;", "finished[me] = me != 5;", R"(
    channel done : int buffer 2;
    shared bool finished[N] = false;
    component Worker(int me) { finished[me] = true; done!me; }
    component Main { int who = 0; for (int i = 0; i < N; i++) spawn Worker(i); for (int k = 0; k < N; k++) { done?who; assert(finished[who]); } }
  )");
}

TEST(SizeProver, ASetOfIdentitiesIsFull) {
  expectProofOnlyWith("#arrived == N", "#arrived >= N - 1", R"(
    range Id = 0..N-1
    shared set<Id> arrived = {};
    shared bool ready[N] = false;
    component Worker(Id me) {
      ready[me] = true;
      atomic { arrived += me; }
      assume(#arrived == N);
      assert(forall [i:Id] (ready[i]));
    }
    component Main { for [i:Id] spawn Worker(i); }
  )");
}

TEST(SizeProver, AnIdentityGoesRound) {
  expectProofOnlyWith("turn == me", "turn == me || me == 5", R"(
    shared int turn = 0;
    component Worker(int me) { bool inside = false; while (true) { assume(turn == me); inside = true; inside = false; turn = (me + 1) % N; } }
    component Main { for (int i = 0; i < N; i++) spawn Worker(i); }
    invariant Goal = count [i:0..N-1] (Worker[i].inside) <= 1;
  )");
}

TEST(SizeProver, ASemaphoreLimitsAnotherCounter) {
  expectProofOnlyWith("permits = 8", "permits = 9", R"(
    shared int permits = 8;
    shared 0..8 used = 0;
    component Worker { when (permits > 0) permits--; fetchAdd(used, 1); fetchAdd(used, -1); fetchAdd(permits, 1); }
    component Main { for (int i = 0; i < N; i++) spawn Worker; }
  )");
}

TEST(SizeProver, ACounterLimitsACountOfThreads) {
  expectProofOnlyWith("active < 8", "active <= 8", R"(
    shared int active = 0;
    component Worker {
      bool inside = false;
      while (true) { when (active < 8) active++; inside = true; inside = false; fetchAdd(active, -1); }
    }
    component Main { for (int i = 0; i < N; i++) spawn Worker; }
    invariant Goal = count [i:0..N-1] (Worker[i].inside) <= 8;
  )");
}
