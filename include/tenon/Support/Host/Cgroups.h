//===- tenon/Support/Host/Cgroups.h - The limits of containers ------------===//
//
// These functions read the process's cgroups and their ancestors, in version 1 or 2. Only the Linux hosts define them.
// `root` is a prefix for the paths /proc and /sys.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_SUPPORT_HOST_CGROUPS_H
#define TENON_SUPPORT_HOST_CGROUPS_H

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace tenon {

/// A limit on the resident memory of all processes in a cgroup together.
struct CgroupMemory {
  uint64_t group; ///< The inode of the cgroup, which is the same for all processes of a machine.
  size_t bytes;
};

/// Lists the limits at which the kernel kills the process (`memory.max`) or slows it to a crawl (`memory.high`).
std::vector<CgroupMemory> cgroupMemoryLimits(const std::string &root = "");

/// Returns the smallest CPU quota, rounded up to whole processors, or nullopt if there is none.
std::optional<unsigned> cgroupProcessors(const std::string &root = "");

} // namespace tenon

#endif // TENON_SUPPORT_HOST_CGROUPS_H
