//===- ProcessLimits.cpp - The limits of a process that is Tenon's own ----===//

#include "tenon/Support/Host/SystemLimits.h"

#include <atomic>

#include <sys/mman.h>
#include <sys/resource.h>

namespace tenon {

const SystemLimits &systemLimits() {
  static const SystemLimits Limits = readSystemLimits();
  return Limits;
}

static std::atomic_ref<Shortage> sharedShortage() {
  static Shortage own = Shortage::Unknown;
  static void *page = mmap(nullptr, sizeof own, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
  return std::atomic_ref(page == MAP_FAILED ? own : *static_cast<Shortage *>(page));
}

void recordShortage(Shortage shortage) {
  sharedShortage() = shortage;
}

Shortage lastShortage() {
  return sharedShortage();
}

void limitData([[maybe_unused]] size_t bytes) {
#ifndef __SANITIZE_ADDRESS__ // It takes more than all.
  rlimit limit{};
  getrlimit(RLIMIT_DATA, &limit);
  limit.rlim_cur = std::min<rlim_t>(limit.rlim_cur, bytes);
  setrlimit(RLIMIT_DATA, &limit);
#endif
}

} // namespace tenon
