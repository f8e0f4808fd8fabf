//===- SystemLimits.cpp - The limits of the operating system --------------===//

#include "tenon/Support/Host/SystemLimits.h"

#include "tenon/Support/Host/Cgroups.h"

#include <cstdio>
#include <ctime>

#include <malloc.h>
#include <sys/mman.h>
#include <sys/resource.h>
#include <unistd.h>

namespace tenon {

size_t containerMemory(const std::string &root) {
  size_t least = SystemLimits::None;
  for (const CgroupMemory &limit : cgroupMemoryLimits(root))
    least = std::min(least, limit.bytes);
  return least;
}

SystemLimits readSystemLimits() {
  auto limitOn = [](auto resource) -> size_t {
    rlimit limit{};
    return getrlimit(resource, &limit) == 0 && limit.rlim_cur != RLIM_INFINITY ? limit.rlim_cur : SystemLimits::None;
  };
  return {limitOn(RLIMIT_AS), limitOn(RLIMIT_DATA), containerMemory()};
}

MemoryUse memoryUse() {
  std::FILE *statm = std::fopen("/proc/self/statm", "re");
  if (!statm)
    return {};
  size_t total = 0, resident = 0, data = 0, page = static_cast<size_t>(sysconf(_SC_PAGESIZE));
  // NOLINTNEXTLINE(bugprone-unchecked-string-to-number-conversion): the kernel's counts of pages always fit.
  int fields = std::fscanf(statm, "%zu %zu %*u %*u %*u %zu", &total, &resident, &data);
  std::fclose(statm);
  return fields == 3 ? MemoryUse{total * page, resident * page, data * page} : MemoryUse();
}

bool releaseSpareMemory() {
#ifdef __GLIBC__
  return malloc_trim(0) != 0;
#else
  return false;
#endif
}

size_t peakMemoryUse() {
  rusage usage;
  return getrusage(RUSAGE_SELF, &usage) == 0 ? static_cast<size_t>(usage.ru_maxrss) * 1024 : 0;
}

size_t physicalMemory() {
  return static_cast<size_t>(sysconf(_SC_PHYS_PAGES)) * static_cast<size_t>(sysconf(_SC_PAGESIZE));
}

double ownProcessorSeconds() {
  timespec used{};
  clock_gettime(CLOCK_PROCESS_CPUTIME_ID, &used);
  return double(used.tv_sec) + double(used.tv_nsec) / 1e9;
}

/// Maps one large page more than needed, and unmaps both ends so that the result is aligned to large pages.
void *allocatePages(size_t bytes) {
  void *mapped = mmap(nullptr, bytes + LargePage, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
  if (mapped == MAP_FAILED)
    return nullptr;
  size_t head = -reinterpret_cast<uintptr_t>(mapped) % LargePage;
  char *start = static_cast<char *>(mapped) + head;
  if (head != 0)
    munmap(mapped, head);
  munmap(start + bytes, LargePage - head);
  madvise(start, bytes, MADV_HUGEPAGE);
  return start;
}

void releasePages(void *start, size_t bytes) {
  munmap(start, bytes);
}

std::shared_ptr<std::atomic<size_t>> makeSharedCounter() {
  using Counter = std::atomic<size_t>;
  static_assert(Counter::is_always_lock_free, "a lock would not be shared");
  void *page = mmap(nullptr, SmallPage, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
  if (page == MAP_FAILED)
    return std::make_shared<Counter>(0);
  return {new (page) Counter(0), [](Counter *counter) { munmap(counter, SmallPage); }};
}

} // namespace tenon
