//===- BudgetTest.cpp - Budgets inside budgets ----------------------------===//

#include "tenon/Support/Budget.h"

#include <gtest/gtest.h>

#include <thread>

using namespace tenon;

TEST(Budget, CancellationReachesHeirsOnly) {
  Budget root, child, sibling, grandchild;
  child.inherit(root);
  sibling.inherit(root);
  grandchild.inherit(child);
  EXPECT_EQ(grandchild.exceeded(), Budget::Limit::None);
  sibling.cancel();
  EXPECT_EQ(root.exceeded(), Budget::Limit::None);
  EXPECT_EQ(grandchild.exceeded(), Budget::Limit::None);
  root.cancel();
  EXPECT_EQ(grandchild.exceeded(), Budget::Limit::Cancelled);
}

TEST(Budget, WaitingUsesUpATimeoutButNoAttempt) {
  Budget run, attempt;
  run.setTimeout(0.2);
  attempt.limitTo(0.2);
  std::this_thread::sleep_for(std::chrono::milliseconds(250));
  EXPECT_EQ(run.exceeded(), Budget::Limit::Time);
  EXPECT_EQ(attempt.exceeded(), Budget::Limit::None);
}

TEST(Budget, ComputingEndsAnAttemptAndThoseWithinIt) {
  Budget attempt, inner, afterwards;
  attempt.limitTo(0.01);
  inner.inherit(attempt);
  inner.limitTo(1000);
  afterwards.inherit(attempt);
  afterwards.setTimeout(1000);
  while (attempt.exceeded() == Budget::Limit::None)
    ;
  EXPECT_EQ(inner.exceeded(), Budget::Limit::Time);
  EXPECT_EQ(afterwards.exceeded(), Budget::Limit::None);
}

TEST(Budget, WorkOfSeveralThreadsAddsUp) {
  constexpr Work Steps = 200'000;
  Budget root;
  root.limitWork(2 * Steps);
  auto work = [&] {
    Budget own;
    own.inherit(root);
    for (Work step = 0; step < Steps; ++step)
      own.spend(1);
  };
  std::thread other(work);
  work();
  other.join();
  EXPECT_EQ(root.exceeded(), Budget::Limit::None);
  EXPECT_EQ(root.spend(1), Budget::Limit::States);
}
