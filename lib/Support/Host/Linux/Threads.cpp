//===- Threads.cpp - Starting and watching threads ------------------------===//

#include "tenon/Support/Host/Threads.h"

#include "tenon/Support/Host/Cgroups.h"
#include "tenon/Support/Host/Stack.h"
#include "tenon/Support/Host/SystemLimits.h"

#include "llvm/Support/Threading.h"

#include <condition_variable>
#include <thread>

#include <pthread.h>

namespace tenon {

/// LLVM considers only the affinity mask, so the CPU quota of the cgroup is applied here.
unsigned processorCount() {
  return std::min(llvm::hardware_concurrency().compute_thread_count(), cgroupProcessors().value_or(UINT_MAX));
}

static bool createThread(pthread_t &thread, int detachState, size_t stackBytes, const std::function<void()> &work) {
  pthread_attr_t attributes;
  pthread_attr_init(&attributes);
  pthread_attr_setstacksize(&attributes, stackBytes);
  pthread_attr_setdetachstate(&attributes, detachState);
  auto *handed = new std::function(work);
  auto run = [](void *argument) -> void * {
    std::unique_ptr<std::function<void()>> own(static_cast<std::function<void()> *>(argument));
    (*own)();
    return nullptr;
  };
  bool isStarted = pthread_create(&thread, &attributes, run, handed) == 0;
  pthread_attr_destroy(&attributes);
  if (!isStarted)
    delete handed;
  return isStarted;
}

/// Starts a thread that is joined when its handle is destroyed. Returns null if the system cannot create it.
static Thread joinableThread(size_t stackBytes, const std::function<void()> &work) {
  struct JoiningThread {
    pthread_t thread = {};
    bool isStarted = false;
    ~JoiningThread() {
      if (isStarted)
        pthread_join(thread, nullptr);
    }
  };
  auto joined = std::make_shared<JoiningThread>();
  joined->isStarted = createThread(joined->thread, PTHREAD_CREATE_JOINABLE, stackBytes, work);
  return joined->isStarted ? joined : nullptr;
}

std::vector<Thread> startThreads(size_t jobs, const std::function<void(unsigned)> &work) {
  std::vector<Thread> threads;
  for (unsigned number = 1; number < jobs; ++number) {
    Thread thread = joinableThread(WorkerThreadStackBytes, [work, number] { work(number); });
    if (!thread)
      break;
    threads.push_back(std::move(thread));
  }
  return threads;
}

/// Returns an eighth of `room`, and at most 1 GiB. Only the used part of a stack takes memory, but `ulimit` counts all
/// of it.
static size_t largeStackBytes(size_t room) {
  return std::min(size_t(1) << 30, room / 8);
}

std::optional<size_t> stackSize() {
  thread_local std::optional<size_t> known = []() -> std::optional<size_t> {
    pthread_attr_t attributes;
    if (pthread_getattr_np(pthread_self(), &attributes) != 0)
      return std::nullopt;
    size_t size = 0;
    pthread_attr_getstacksize(&attributes, &size);
    pthread_attr_destroy(&attributes);
    return size;
  }();
  return known;
}

bool startWithLargeStack(const std::function<void()> &work) {
  pthread_t thread;
  return createThread(thread, PTHREAD_CREATE_DETACHED, largeStackBytes(systemLimits().reservationLimit()), work);
}

Thread threadWithLargeStack(const std::function<void()> &work) {
  const SystemLimits &limits = systemLimits();
  MemoryUse use = memoryUse();
  size_t room = std::min(limits.addressSpace - std::min(limits.addressSpace, use.addressSpace),
                         limits.data - std::min(limits.data, use.data));
  return joinableThread(largeStackBytes(room), work);
}

BudgetWatchdog::BudgetWatchdog(const std::function<void()> &interrupt, const Budget &budget) {
  thread = std::make_shared<std::jthread>([this, interrupt, &budget](const std::stop_token &end) {
    std::mutex mutex;
    std::condition_variable_any wake;
    std::unique_lock lock(mutex);
    while (!wake.wait_for(lock, end, std::chrono::milliseconds(50), [&] { return end.stop_requested(); }))
      if (Budget::Limit limit = budget.exceeded(); limit != Budget::Limit::None) {
        reachedLimit = limit;
        interrupt();
      }
  });
}

} // namespace tenon
