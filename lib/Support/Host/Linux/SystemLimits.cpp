//===- SystemLimits.cpp - What the system grants --------------------------===//

#include "tenon/Support/Host/SystemLimits.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/MemoryBuffer.h"
#include "llvm/Support/Path.h"

#include <atomic>
#include <system_error>

#include <sys/mman.h>
#include <sys/resource.h>

using namespace llvm;

namespace tenon {

static std::string kernelFile(const Twine &path) {
  ErrorOr<std::unique_ptr<MemoryBuffer>> buffer = MemoryBuffer::getFileAsStream(path);
  return buffer ? (*buffer)->getBuffer().trim().str() : "";
}

size_t containerMemory(const std::string &root) {
  size_t least = SystemLimits::None;
  std::string groups = kernelFile(root + "/proc/self/cgroup");
  for (StringRef line : split(groups, '\n')) {
    auto [controllers, group] = line.split(':').second.split(':');
    if (!controllers.empty() && !is_contained(split(controllers, ','), "memory"))
      continue;
    StringRef file = controllers.empty() ? "/memory.max" : "/memory.limit_in_bytes";
    for (; !group.empty(); group = sys::path::parent_path(group))
      if (size_t bytes = 0; to_integer(kernelFile(root + "/sys/fs/cgroup/" + controllers + group + file), bytes, 10))
        least = std::min(least, bytes);
  }
  return least;
}

const SystemLimits &systemLimits() {
  auto limitOn = [](auto resource) -> size_t {
    rlimit limit{};
    return getrlimit(resource, &limit) == 0 && limit.rlim_cur != RLIM_INFINITY ? limit.rlim_cur : SystemLimits::None;
  };
  static const SystemLimits limits{limitOn(RLIMIT_AS), limitOn(RLIMIT_DATA), containerMemory()};
  return limits;
}

static std::atomic_ref<Shortage> sharedShortage() {
  static Shortage own = Shortage::Unknown;
  static void *page = mmap(nullptr, sizeof own, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
  return std::atomic_ref(page == MAP_FAILED ? own : *static_cast<Shortage *>(page));
}

void noteShortage(Shortage shortage) {
  sharedShortage() = shortage;
}

Shortage lastShortage() {
  return sharedShortage();
}

std::string describeShortage(Shortage shortage) {
  if (shortage == Shortage::Threads)
    return "the system starts no more threads or processes (ulimit or container)";
  const SystemLimits &limits = systemLimits();
  std::string text = "the system gives this process no more memory";
  if (shortage == Shortage::Container)
    return text + " (its container has " + utostr(limits.container >> 20) + " MiB)";
  if (limits.reservable() == SystemLimits::None)
    return text;
  return text + (limits.data < limits.addressSpace ? " (ulimit -d " : " (ulimit -v ") +
         utostr(limits.reservable() >> 10) + ")";
}

std::vector<std::jthread> startThreads(size_t jobs, const std::function<void(unsigned)> &work) {
  std::vector<std::jthread> threads;
  for (unsigned number = 1; number < jobs; ++number) {
    try {
      threads.emplace_back(work, number);
    } catch (const std::system_error &) {
      break;
    }
  }
  return threads;
}

} // namespace tenon
