//===- tenon/Support/Host/SystemLimits.h - The limits of the operating system -===//
//
// Besides the limits of a Budget, the system sets limits that no option raises. They are tracked separately, so that a
// message can name the one that was reached.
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

  /// Returns the limit on reserved memory, whether it is used or not.
  size_t reservationLimit() const { return std::min(addressSpace, data); }
};

/// Returns the limits of this process, cached at the first call.
const SystemLimits &systemLimits();
/// Reads the limits from the system. Only the Linux hosts define this.
SystemLimits readSystemLimits();

/// Returns the smallest memory limit of the process's cgroup (version 1 or 2) and its ancestors, or SystemLimits::None.
/// `root` is a prefix for the paths /proc and /sys. Only the Linux hosts define this.
size_t containerMemory(const std::string &root = "");

/// The reason why a request for more memory or threads was refused.
enum class Shortage { Unknown, Budget, States, Container, Allocation, Threads };

/// Records why the latest request for memory or threads was refused. Worker processes (Worker.h) that are started after
/// the first call share the record with their parent.
void recordShortage(Shortage shortage);
Shortage lastShortage();

/// Returns a sentence for the user that says which limit of the system has refused memory or threads.
std::string describeShortage(Shortage shortage);

/// The process's memory use in bytes, as the system's limits count it. A value that cannot be read is 0.
struct MemoryUse {
  size_t addressSpace = 0, resident = 0, data = 0;
};
MemoryUse memoryUse();
/// Returns the allocator's cached pages to the system. The result is true if there were any.
bool releaseSpareMemory();
/// Returns the peak resident memory of the process.
size_t peakMemoryUse();
/// Returns the machine's memory, or SystemLimits::None if it is unknown.
size_t physicalMemory();
/// Returns the default memory limit in GiB: 85% of the machine's memory or of `grantedBytes`, whichever is less. So
/// Tenon stops with its own verdict before the kernel kills it.
inline double defaultMaxMemory(size_t grantedBytes = SIZE_MAX) {
  return static_cast<double>(std::min(physicalMemory(), grantedBytes)) * 0.85 / 1073741824.0;
}
/// Limits the data memory of this process to `bytes`, if the system supports that.
void limitData(size_t bytes);

/// Returns the processor time of all threads of this process, or the elapsed time if that is unavailable.
double ownProcessorSeconds();

constexpr size_t SmallPage = size_t(1) << 12, LargePage = size_t(1) << 21;

/// Allocates zeroed memory, in huge pages if available. Returns null on failure. `bytes` is a multiple of SmallPage.
void *allocatePages(size_t bytes);
void releasePages(void *start, size_t bytes);

/// Returns a counter that starts at 0 and is shared with the workers (Worker.h) that are started later. If the system
/// refuses shared memory, each process has its own copy.
std::shared_ptr<std::atomic<size_t>> makeSharedCounter();

} // namespace tenon

#endif // TENON_SUPPORT_HOST_SYSTEMLIMITS_H
