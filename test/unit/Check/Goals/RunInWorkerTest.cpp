//===- RunInWorkerTest.cpp - An engine's work in a process of its own -----===//

#include "tenon/Check/Goals/RunInWorker.h"
#include "tenon/Support/Host/SystemLimits.h"
#include "tenon/Support/Host/Worker.h"

#include <gtest/gtest.h>

using namespace tenon;

namespace {

Task taskWithWorkers() {
  return {.aim = SafetyAim(), .scheduling = {.startWorker = Worker::start}};
}

TEST(Apart, CountedWorkReachesTheBudget) {
  for (const Task &task : {taskWithWorkers(), Task()}) {
    Budget budget;
    Work charged = 0;
    budget.onWork = [&](Work work) {
      charged += work;
      return true;
    };
    auto work = [](const Budget &own, bool isInWorker) -> std::string {
      own.spend(5000 * WorkPerMillisecond);
      return isInWorker ? "apart" : "here";
    };
    EXPECT_EQ(runInWorker(task, budget, work), task.scheduling.startWorker ? "apart" : "here");
    EXPECT_EQ(charged, 5000 * WorkPerMillisecond);
  }
}

TEST(Apart, AWorkerThatExitsLeavesNoAnswer) {
  EXPECT_EQ(runInWorker(taskWithWorkers(), Budget(), [](const Budget &, bool) -> std::string { std::_Exit(114); }), "");
}

TEST(Apart, WorkThatCountsNothingIsChargedItsTime) {
  Budget budget;
  budget.limitWork(20 * WorkPerMillisecond);
  auto spin = [](const Budget &own, bool) -> std::string {
    while (own.exceeded() == Budget::Limit::None)
      ;
    return "ended";
  };
  EXPECT_EQ(runInWorker(taskWithWorkers(), budget, spin), "");
  EXPECT_EQ(budget.exceeded(), Budget::Limit::States);
}

TEST(Apart, TheTimeOfAWorkerCountsForAnAttempt) {
  Budget budget;
  budget.limitTo(0.2);
  auto spin = [](const Budget &, bool) -> std::string {
    while (ownProcessorSeconds() < 3)
      ;
    return "ended";
  };
  EXPECT_EQ(runInWorker(taskWithWorkers(), budget, spin), "");
  EXPECT_EQ(budget.exceeded(), Budget::Limit::Time);
}

} // namespace
