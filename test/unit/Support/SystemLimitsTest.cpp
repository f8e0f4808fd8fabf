//===- SystemLimitsTest.cpp - The limits of containers --------------------===//

#include "tenon/Support/Host/SystemLimits.h"

#include "tenon/Support/Host/Cgroups.h"
#include "tenon/Support/Host/Threads.h"

#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>
#include <map>

#include <sched.h>
#include <unistd.h>

using namespace tenon;

using CgroupFiles = std::map<std::string, std::string>;

/// Calls `read` with the root of a file system that has these cgroups.
static auto readWith(const std::string &groups, const CgroupFiles &limits, auto read) {
  std::filesystem::path root = testing::TempDir() + "tenon-cgroup-" + std::to_string(getpid());
  auto write = [](const std::filesystem::path &path, const std::string &text) {
    create_directories(path.parent_path());
    std::ofstream(path) << text << '\n';
  };
  write(root / "proc/self/cgroup", groups);
  for (const auto &[file, text] : limits)
    write(root / "sys/fs/cgroup" / file, text);
  auto result = read(root);
  remove_all(root);
  return result;
}

static size_t memoryWith(const std::string &groups, const CgroupFiles &limits) {
  return readWith(groups, limits, containerMemory);
}

static std::optional<unsigned> processorsWith(const std::string &groups, const CgroupFiles &limits) {
  return readWith(groups, limits, cgroupProcessors);
}

TEST(SystemLimits, TheSmallestLimitAroundTheProcessCounts) {
  EXPECT_EQ(memoryWith("0::/a/b", {{"a/b/memory.max", "max"}, {"a/memory.max", "500"}, {"memory.max", "900"}}), 500U);
  EXPECT_EQ(memoryWith("0::/", {{"memory.max", "900"}, {"other/memory.max", "1"}}), 900U);
  EXPECT_EQ(memoryWith("0::/", {{"memory.max", "max"}}), SystemLimits::None);
}

TEST(SystemLimits, AContainerOfVersionOneSeesItsGroupAsTheRoot) {
  EXPECT_EQ(memoryWith("5:cpu:/x\n4:memory:/docker/1f\n0::/", {{"memory/memory.limit_in_bytes", "700"}}), 700U);
}

TEST(SystemLimits, TheLimitAtWhichTheKernelThrottlesCounts) {
  EXPECT_EQ(memoryWith("0::/a", {{"a/memory.max", "max"}, {"a/memory.high", "400"}, {"memory.max", "900"}}), 400U);
}

TEST(SystemLimits, EachCgroupHasItsOwnLimit) {
  std::vector<CgroupMemory> limits =
      readWith("0::/job/rank", {{"job/rank/memory.max", "300"}, {"job/memory.max", "800"}}, cgroupMemoryLimits);
  ASSERT_EQ(limits.size(), 2U);
  EXPECT_EQ(limits[0].bytes, 300U);
  EXPECT_EQ(limits[1].bytes, 800U);
  EXPECT_NE(limits[0].group, limits[1].group);
}

TEST(SystemLimits, TheSmallestQuotaIsRoundedUpToProcessors) {
  EXPECT_EQ(processorsWith("0::/a", {{"a/cpu.max", "max 100000"}, {"cpu.max", "250000 100000"}}), 3U);
  EXPECT_EQ(processorsWith("0::/a", {{"a/cpu.max", "1000 100000"}, {"cpu.max", "250000 100000"}}), 1U);
  EXPECT_EQ(processorsWith("0::/", {{"cpu.max", "max 100000"}}), std::nullopt);
  auto inVersionOne = [](const std::string &quota) {
    return processorsWith("5:cpu,cpuacct:/docker/1f\n4:cpuset:/\n0::/",
                          {{"cpu,cpuacct/cpu.cfs_quota_us", quota}, {"cpu,cpuacct/cpu.cfs_period_us", "50000"}});
  };
  EXPECT_EQ(inVersionOne("100000"), 2U);
  EXPECT_EQ(inVersionOne("-1"), std::nullopt);
}

TEST(SystemLimits, OnlyProcessorsOfTheAffinityMaskCount) {
  cpu_set_t before, one;
  ASSERT_EQ(sched_getaffinity(0, sizeof before, &before), 0);
  CPU_ZERO(&one);
  CPU_SET(sched_getcpu(), &one);
  ASSERT_EQ(sched_setaffinity(0, sizeof one, &one), 0);
  EXPECT_EQ(processorCount(), 1U);
  sched_setaffinity(0, sizeof before, &before);
}
