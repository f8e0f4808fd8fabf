//===- tenon/Support/Host/SystemLimits.h - What the system grants ---------===//
//
// Beside the limits of a Budget there are those that no option raises. They are kept apart, so that a message names the
// one that was reached.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_SUPPORT_HOST_SYSTEMLIMITS_H
#define TENON_SUPPORT_HOST_SYSTEMLIMITS_H

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <string>
#include <thread>
#include <vector>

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

/// The smallest memory limit of the process's cgroup (version 1 or 2) and of those around it, or SystemLimits::None.
/// `root` stands in front of /proc and /sys.
size_t containerMemory(const std::string &root = "");

/// The reason why a request for more memory or threads was refused.
enum class Shortage { Unknown, Budget, States, Container, Allocation, Threads };

/// Keeps the latest refusal. Workers (Worker.h) that are started after the first call share it with their parent.
void noteShortage(Shortage shortage);
Shortage lastShortage();

/// A sentence for the user about a refusal by the system.
std::string describeShortage(Shortage shortage);

/// Runs `work(1)` to `work(jobs - 1)` in a thread each, or the first of them if the system has fewer threads. Number 0
/// is left to the caller.
std::vector<std::jthread> startThreads(size_t jobs, const std::function<void(unsigned)> &work);

} // namespace tenon

#endif // TENON_SUPPORT_HOST_SYSTEMLIMITS_H
