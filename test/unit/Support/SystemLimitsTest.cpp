//===- SystemLimitsTest.cpp - The memory of containers --------------------===//

#include "tenon/Support/Host/SystemLimits.h"

#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>
#include <map>

#include <unistd.h>

using namespace tenon;

static size_t memoryWith(const std::string &groups, const std::map<std::string, std::string> &limits) {
  std::filesystem::path root = testing::TempDir() + "tenon-cgroup-" + std::to_string(getpid());
  auto write = [](const std::filesystem::path &path, const std::string &text) {
    create_directories(path.parent_path());
    std::ofstream(path) << text << '\n';
  };
  write(root / "proc/self/cgroup", groups);
  for (const auto &[file, text] : limits)
    write(root / "sys/fs/cgroup" / file, text);
  size_t bytes = containerMemory(root);
  remove_all(root);
  return bytes;
}

TEST(SystemLimits, TheSmallestLimitAroundTheProcessCounts) {
  EXPECT_EQ(memoryWith("0::/a/b", {{"a/b/memory.max", "max"}, {"a/memory.max", "500"}, {"memory.max", "900"}}), 500U);
  EXPECT_EQ(memoryWith("0::/", {{"memory.max", "900"}, {"other/memory.max", "1"}}), 900U);
  EXPECT_EQ(memoryWith("0::/", {{"memory.max", "max"}}), SystemLimits::None);
}

TEST(SystemLimits, AContainerOfVersionOneSeesItsGroupAsTheRoot) {
  EXPECT_EQ(memoryWith("5:cpu:/x\n4:memory:/docker/1f\n0::/", {{"memory/memory.limit_in_bytes", "700"}}), 700U);
}
