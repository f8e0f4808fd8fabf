//===- Cgroups.cpp - The limits of containers -----------------------------===//

#include "tenon/Support/Host/Cgroups.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/FileSystem.h"
#include "llvm/Support/MemoryBuffer.h"
#include "llvm/Support/Path.h"

using namespace llvm;

namespace tenon {

static std::string readKernelFile(const Twine &path) {
  ErrorOr<std::unique_ptr<MemoryBuffer>> buffer = MemoryBuffer::getFileAsStream(path);
  return buffer ? (*buffer)->getBuffer().trim().str() : "";
}

/// Returns the folders of the cgroups that apply a controller to this process. Some may not exist, because under
/// cgroups version 1 a container sees its own group as the root.
static std::vector<std::string> cgroupFolders(const std::string &root, StringRef controller) {
  std::vector<std::string> folders;
  std::string groups = readKernelFile(root + "/proc/self/cgroup");
  for (StringRef line : split(groups, '\n')) {
    auto [controllers, group] = line.split(':').second.split(':');
    if (controllers.empty() || is_contained(split(controllers, ','), controller))
      for (; !group.empty(); group = sys::path::parent_path(group))
        folders.push_back((root + "/sys/fs/cgroup/" + controllers + group).str());
  }
  return folders;
}

std::vector<CgroupMemory> cgroupMemoryLimits(const std::string &root) {
  std::vector<CgroupMemory> limits;
  for (const std::string &folder : cgroupFolders(root, "memory")) {
    size_t least = SIZE_MAX;
    for (const char *file : {"/memory.max", "/memory.high", "/memory.limit_in_bytes"})
      if (size_t bytes = 0; to_integer(readKernelFile(folder + file), bytes, 10))
        least = std::min(least, bytes);
    if (sys::fs::UniqueID identity; least != SIZE_MAX && !sys::fs::getUniqueID(folder, identity))
      limits.push_back({identity.getFile(), least});
  }
  return limits;
}

std::optional<unsigned> cgroupProcessors(const std::string &root) {
  std::optional<unsigned> least;
  for (const std::string &folder : cgroupFolders(root, "cpu")) {
    // Cgroups version 2 has the quota and the period in one file. Without a limit, the quota is `max` or -1.
    std::string both = readKernelFile(folder + "/cpu.max");
    if (both.empty())
      both = readKernelFile(folder + "/cpu.cfs_quota_us") + " " + readKernelFile(folder + "/cpu.cfs_period_us");
    auto [quotaText, periodText] = StringRef(both).split(' ');
    if (uint64_t quota = 0, period = 0; to_integer(quotaText, quota, 10) && to_integer(periodText, period, 10))
      least = std::min<uint64_t>(least.value_or(UINT_MAX), divideCeil(quota, period));
  }
  return least;
}

} // namespace tenon
