//===- WorkMeterTest.cpp - Work in small pieces ---------------------------===//

#include "tenon/Support/WorkMeter.h"

#include <gtest/gtest.h>

#include <vector>

using namespace tenon;

namespace {

/// A budget that records what is spent from it, and that ends with the given portion.
struct RecordedBudget {
  explicit RecordedBudget(size_t lastPortion = SIZE_MAX) {
    budget.onWork = [this, lastPortion](Work work) {
      portions.push_back(work);
      return portions.size() < lastPortion;
    };
  }
  Budget budget;
  std::vector<Work> portions;
};

} // namespace

TEST(WorkMeter, SpendsPortionsAndThenTheRest) {
  RecordedBudget recorded;
  {
    WorkMeter meter(recorded.budget, {.workPerUnit = 3, .batchSize = 10, .firstBatch = 1});
    for (int i = 0; i < 8; ++i)
      EXPECT_TRUE(meter.spend(4));
    EXPECT_EQ(meter.spent(), 32U);
  }
  EXPECT_EQ(recorded.portions, (std::vector<Work>{12, 36, 36, 12}));
}

TEST(WorkMeter, CountsWithoutAskingAndSpendsNothingTwice) {
  RecordedBudget recorded;
  {
    WorkMeter meter(recorded.budget, {.batchSize = 10, .chargesRemainder = false});
    meter.count(15);
    EXPECT_TRUE(recorded.portions.empty());
    EXPECT_TRUE(meter.spend(0));
    meter.countAlreadyCharged(100);
    EXPECT_TRUE(meter.spend(9));
    EXPECT_TRUE(meter.spend(1));
    EXPECT_TRUE(meter.spend(1));
    EXPECT_EQ(meter.spent(), 126U);
  }
  EXPECT_EQ(recorded.portions, (std::vector<Work>{15, 10}));
}

TEST(WorkMeter, KeepsItsFirstLimitAndLeavesAnEndedBudgetAlone) {
  RecordedBudget recorded(1);
  Budget inner;
  inner.inherit(recorded.budget);
  inner.onWork = [&](Work) {
    EXPECT_TRUE(recorded.portions.empty());
    return true;
  };
  WorkMeter meter(inner, {.batchSize = 10});
  meter.stop(Budget::Limit::None);
  EXPECT_FALSE(meter.isStopped());
  EXPECT_FALSE(meter.spend(10));
  meter.stop(Budget::Limit::Memory);
  meter.resumeFor(WorkMeter::Unlimited);
  EXPECT_FALSE(meter.spend(20));
  EXPECT_EQ(meter.limit(), Budget::Limit::States);
}

TEST(WorkMeter, PausesAfterItsShareAndStopsAtItsMost) {
  Budget unlimited;
  WorkMeter meter(unlimited, {.maxUnits = 20});
  meter.resumeFor(5);
  EXPECT_TRUE(meter.spend(4));
  EXPECT_FALSE(meter.spend(1));
  EXPECT_EQ(meter.limit(), Budget::Limit::None);
  meter.resumeFor(WorkMeter::Unlimited);
  EXPECT_TRUE(meter.spend(14));
  EXPECT_FALSE(meter.spend(1));
  EXPECT_EQ(meter.limit(), Budget::Limit::States);
}

TEST(WorkMeter, IsNotStoppedBySettling) {
  RecordedBudget recorded(1);
  WorkMeter meter(recorded.budget);
  meter.spend(7);
  meter.chargeRemainder();
  EXPECT_EQ(recorded.portions, std::vector<Work>{7});
  EXPECT_FALSE(meter.isStopped());
}
