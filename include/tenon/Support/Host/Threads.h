//===- tenon/Support/Host/Threads.h - Starting and watching threads -------===//

#ifndef TENON_SUPPORT_HOST_THREADS_H
#define TENON_SUPPORT_HOST_THREADS_H

#include "tenon/Support/Budget.h"

#include "llvm/ADT/STLFunctionalExtras.h"

#include <memory>
#include <vector>

namespace tenon {

/// Returns the number of threads that can run at a time, or 0 if it is unknown.
unsigned processorCount();

/// A handle of a running thread. Destroying the last copy joins the thread.
using Thread = std::shared_ptr<void>;

/// Runs `work(1)` to `work(jobs - 1)`, each in its own thread, and leaves `work(0)` to the caller. If the system runs
/// out of threads, only the first few jobs are started, possibly none.
std::vector<Thread> startThreads(size_t jobs, const std::function<void(unsigned)> &work);

/// Runs `work` in a detached thread, with a stack large enough for models that are nested thousands deep. Returns false
/// if the system cannot create the thread.
bool startWithLargeStack(const std::function<void()> &work);
/// Like startWithLargeStack(), but the thread is joinable. Returns null if the system cannot create it.
Thread threadWithLargeStack(const std::function<void()> &work);

/// Runs `work`, and returns false if it throws. The solvers and the standard library throw when the system refuses
/// memory or a thread. The exception is caught only in builds that must not end the process, such as the shared
/// library.
bool runCatchingExceptions(llvm::function_ref<void()> work);

/// A watchdog thread that interrupts a solver when the budget runs out. Solvers have no callback for polling, and
/// running one in time slices would restart its search each time.
class BudgetWatchdog {
public:
  /// `interrupt` is called in another thread, several times if need be.
  BudgetWatchdog(const std::function<void()> &interrupt, const Budget &budget);
  /// Returns false in a build without threads, where the solver's caller must poll the budget itself.
  bool isActive() const { return thread != nullptr; }
  /// Stops watching, and returns the limit that caused an interrupt, if any.
  Budget::Limit stop() {
    thread.reset();
    return reachedLimit;
  }

private:
  std::atomic<Budget::Limit> reachedLimit = Budget::Limit::None;
  Thread thread;
};

} // namespace tenon

#endif // TENON_SUPPORT_HOST_THREADS_H
