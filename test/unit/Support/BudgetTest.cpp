//===- BudgetTest.cpp - Budgets inside budgets ----------------------------===//

#include "tenon/Support/Budget.h"

#include <gtest/gtest.h>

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
