//===- PlainHost.cpp - A host without processes, threads or signals -------===//

#include "tenon/Support/Host/Files.h"
#include "tenon/Support/Host/Stack.h"
#include "tenon/Support/Host/Supervisor.h"
#include "tenon/Support/Host/SystemLimits.h"
#include "tenon/Support/Host/Threads.h"
#include "tenon/Support/Log.h"

#include "llvm/Support/FileSystem.h"

#include <chrono>
#include <cstdlib>

namespace tenon {

/// The current and peak bytes from allocatePages(). The standard library cannot report memory use, so only these search
/// tables are counted.
static size_t pageBytes = 0, peakPageBytes = 0;
static Shortage latestShortage = Shortage::Unknown;

void *allocatePages(size_t bytes) {
  void *start = std::calloc(bytes, 1);
  pageBytes += start ? bytes : 0;
  peakPageBytes = std::max(peakPageBytes, pageBytes);
  return start;
}

void releasePages(void *start, size_t bytes) {
  std::free(start);
  pageBytes -= bytes;
}

const SystemLimits &systemLimits() {
  static const SystemLimits none;
  return none;
}

double ownProcessorSeconds() {
  return std::chrono::duration<double>(std::chrono::steady_clock::now().time_since_epoch()).count();
}

bool isLogged(LogTopic) {
  return false;
}

void writeLog(LogTopic, const llvm::Twine &) {}

FileStamp fileStamp(const std::string &path) {
  llvm::sys::fs::file_status status;
  if (llvm::sys::fs::status(path, status))
    return {};
  return {static_cast<int64_t>(status.getUniqueID().getFile()), static_cast<int64_t>(status.getSize()),
          status.getLastModificationTime().time_since_epoch().count()};
}

void runSupervised(const SupervisorOptions &run) {
  run.command();
  llvm_unreachable("it ends the process");
}

// clang-format off
MemoryUse memoryUse() { return {pageBytes, pageBytes, pageBytes}; }
bool releaseSpareMemory() { return false; }
size_t peakMemoryUse() { return peakPageBytes; }
size_t physicalMemory() { return SystemLimits::None; }
void limitData(size_t) {}
std::shared_ptr<std::atomic<size_t>> makeSharedCounter() { return std::make_shared<std::atomic<size_t>>(0); }
void recordShortage(Shortage shortage) { latestShortage = shortage; }
Shortage lastShortage() { return latestShortage; }

unsigned processorCount() { return 1; }
std::vector<Thread> startThreads(size_t, const std::function<void(unsigned)> &) { return {}; }
std::optional<size_t> stackSize() { return std::nullopt; }
bool startWithLargeStack(const std::function<void()> &) { return false; }
Thread threadWithLargeStack(const std::function<void()> &) { return nullptr; }
bool runCatchingExceptions(llvm::function_ref<void()> work) { work(); return true; }
BudgetWatchdog::BudgetWatchdog(const std::function<void()> &, const Budget &) {}

bool waitForInput(llvm::ArrayRef<int>, int) { return true; }
void installFailureHandlers() {}
// clang-format on

} // namespace tenon
