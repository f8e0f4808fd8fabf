//===- WorkerPoolTest.cpp - Jobs in processes of their own ----------------===//

#include "tenon/Support/WorkerPool.h"

#include "tenon/Support/Host/Supervisor.h"
#include "tenon/Support/SystemFailure.h"

#include <gtest/gtest.h>

#include <csignal>
#include <map>

#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

using namespace tenon;

namespace {

using Status = EndedJob::Status;

bool never() {
  return false;
}

std::string endless() {
  while (true)
    pause();
}

bool hasChildren() {
  return waitpid(-1, nullptr, WNOHANG) >= 0;
}

/// Runs jobs that answer with their numbers, and returns them in the order of their ends.
std::vector<EndedJob> runNumberedJobs(size_t count, size_t atOnce) {
  std::vector<EndedJob> all;
  runJobs(
      count, atOnce, [](size_t job) { return std::to_string(job); }, never,
      [&](const EndedJob &ended) { all.push_back(ended); });
  return all;
}

/// Runs such jobs while the process can open only `spare` more files. A worker takes two to start, and keeps one.
std::vector<EndedJob> runWithSpareFiles(size_t spare, size_t count) {
  std::vector<int> unused;
  while (unused.size() <= spare)
    unused.push_back(dup(STDERR_FILENO));
  for (int descriptor : unused)
    close(descriptor);
  rlimit before{};
  getrlimit(RLIMIT_NOFILE, &before);
  rlimit lower{static_cast<rlim_t>(unused.back()), before.rlim_max};
  setrlimit(RLIMIT_NOFILE, &lower);
  std::vector<EndedJob> all = runNumberedJobs(count, count);
  setrlimit(RLIMIT_NOFILE, &before);
  return all;
}

} // namespace

TEST(WorkerPool, HasRoomAgainWhenAJobEnds) {
  WorkerPool pool(2);
  EXPECT_FALSE(pool.wait(never));
  ASSERT_TRUE(pool.start(7, endless));
  ASSERT_TRUE(pool.start(3, [] { return std::string(1 << 20, 'x'); }));
  EXPECT_FALSE(pool.hasRoom());
  std::optional<EndedJob> ended = pool.wait(never);
  ASSERT_TRUE(ended);
  EXPECT_EQ(ended->job, 3U);
  EXPECT_EQ(ended->status, Status::Answered);
  EXPECT_EQ(ended->answer, std::string(1 << 20, 'x'));
  EXPECT_TRUE(pool.hasRoom());
  EXPECT_FALSE(pool.isRunning(3));
  EXPECT_TRUE(pool.isRunning(7));
  pool.abandonAll();
  EXPECT_TRUE(pool.isIdle());
  EXPECT_FALSE(hasChildren());
}

TEST(WorkerPool, ACancelledWaitLeavesTheJobsRunning) {
  {
    WorkerPool pool(1);
    ASSERT_TRUE(pool.start(0, endless));
    int asked = 0;
    EXPECT_FALSE(pool.wait([&] { return ++asked == 3; }));
    EXPECT_TRUE(pool.isRunning(0));
    EXPECT_TRUE(hasChildren());
  }
  EXPECT_FALSE(hasChildren());
}

TEST(WorkerPool, RunsEachJobOnce) {
  for (size_t atOnce : {1, 3, 20}) {
    std::vector<EndedJob> all = runNumberedJobs(10, atOnce);
    ASSERT_EQ(all.size(), 10U);
    if (atOnce > 1)
      std::ranges::sort(all, {}, &EndedJob::job);
    for (size_t job = 0; job < all.size(); ++job)
      EXPECT_EQ(all[job].answer, std::to_string(job));
  }
}

TEST(WorkerPool, ACrashCostsOnlyItsJob) {
  std::map<size_t, Status> statuses;
  auto work = [](size_t job) {
    if (job == 1)
      raise(SIGKILL);
    return std::string();
  };
  runJobs(3, 2, work, never, [&](const EndedJob &ended) { statuses[ended.job] = ended.status; });
  std::map<size_t, Status> expected{{0, Status::Answered}, {1, Status::Crashed}, {2, Status::Answered}};
  EXPECT_EQ(statuses, expected);
}

TEST(WorkerPool, StartsNoMoreThanAllowedAndNothingAfterACancellation) {
  std::map<size_t, Status> statuses;
  int asked = 0;
  runJobs(
      5, 2, [](size_t) { return endless(); }, [&] { return ++asked == 4; },
      [&](const EndedJob &ended) { statuses[ended.job] = ended.status; });
  std::map<size_t, Status> expected{{0, Status::Abandoned}, {1, Status::Abandoned}};
  EXPECT_EQ(statuses, expected);
  EXPECT_FALSE(hasChildren());
}

TEST(WorkerPool, AJobWithoutAProcessWaitsForAnotherToEnd) {
  std::vector<EndedJob> all = runWithSpareFiles(2, 4);
  ASSERT_EQ(all.size(), 4U);
  for (size_t job = 0; job < all.size(); ++job)
    EXPECT_EQ(all[job].answer, std::to_string(job));
}

TEST(WorkerPoolDeathTest, FailsWithTheCauseIfNoJobCanStart) {
  auto run = [] {
    installFailureHandlers();
    runWithSpareFiles(0, 3);
  };
  EXPECT_EXIT(run(), testing::ExitedWithCode(2), "tenon: cannot start a process: Too many open files");
}

TEST(WorkerPoolDeathTest, AWorkerPassesOnAFailureOfTheSystem) {
  auto work = [](size_t) -> std::string { reportSystemFailure("cannot write", make_error_code(std::errc::io_error)); };
  auto run = [&] {
    installFailureHandlers();
    runJobs(1, 1, work, never, [](const EndedJob &) {});
  };
  EXPECT_EXIT(run(), testing::ExitedWithCode(2), "tenon: cannot write: Input/output error");
}
