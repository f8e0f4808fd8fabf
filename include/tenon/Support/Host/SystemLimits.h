//===- tenon/Support/Host/SystemLimits.h - What the system grants ---------===//
//
// Beside the limits of a Budget there are those that no option raises. They are kept apart, so that a message names the
// one that was reached.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_SUPPORT_HOST_SYSTEMLIMITS_H
#define TENON_SUPPORT_HOST_SYSTEMLIMITS_H

#include <algorithm>
#include <atomic>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <string>

namespace tenon {

/// Limits on memory, in bytes.
struct SystemLimits {
  static constexpr size_t None = SIZE_MAX;
  size_t addressSpace = None; ///< `ulimit -v`
  size_t data = None;         ///< `ulimit -d`
  size_t container = None;    ///< The limit on resident memory, beyond which the kernel kills the process.

  /// The limit on what is reserved, whether it is used or not.
  size_t reservable() const { return std::min(addressSpace, data); }
};

/// The limits of this process as they were at the first call.
const SystemLimits &systemLimits();
/// Asks the system for them. Only the hosts for Linux define it.
SystemLimits readSystemLimits();

/// The smallest memory limit of the process's cgroup (version 1 or 2) and of those around it, or SystemLimits::None.
/// `root` stands in front of /proc and /sys. Only the hosts for Linux define it.
size_t containerMemory(const std::string &root = "");

/// The reason why a request for more memory or threads was refused.
enum class Shortage { Unknown, Budget, States, Container, Allocation, Threads };

/// Keeps the latest refusal. Workers (Worker.h) that are started after the first call share it with their parent.
void noteShortage(Shortage shortage);
Shortage lastShortage();

/// A sentence for the user about a refusal by the system.
std::string describeShortage(Shortage shortage);

/// In bytes, as the limits of the system count them. What cannot be read is 0.
struct MemoryUse {
  size_t addressSpace = 0, resident = 0, data = 0;
};
MemoryUse memoryUse();
/// Gives the system the pages that the allocator keeps for later, and says whether there were any.
bool releaseSpareMemory();
/// The most resident memory that the process has had so far.
size_t peakMemoryUse();
/// The memory of the machine, or SystemLimits::None if that is not known.
size_t physicalMemory();
/// Most of the machine's memory or of `grantedBytes`, in GiB, so that a run ends with a verdict of its own rather than
/// the kernel's.
inline double defaultMaxMemory(size_t grantedBytes = SIZE_MAX) {
  return static_cast<double>(std::min(physicalMemory(), grantedBytes)) * 0.85 / 1073741824.0;
}
/// Has the system refuse data beyond so many bytes to this process, where it can.
void limitData(size_t bytes);

/// A clock that counts the processor time of all threads of this process. Where that is not known, it counts all time.
double ownProcessorSeconds();

constexpr size_t SmallPage = size_t(1) << 12, LargePage = size_t(1) << 21;

/// Zeroed memory, in large pages where the system has them; null if it refuses. `bytes` is a multiple of SmallPage.
void *allocatePages(size_t bytes);
void releasePages(void *start, size_t bytes);

/// Returns a counter at 0. Workers (Worker.h) that are started later share it with their parent. Where the system
/// refuses that, each has a copy.
std::shared_ptr<std::atomic<size_t>> makeSharedCounter();

} // namespace tenon

#endif // TENON_SUPPORT_HOST_SYSTEMLIMITS_H
