//===- tenon/Support/Host/Threads.h - Work beside the calling thread ------===//

#ifndef TENON_SUPPORT_HOST_THREADS_H
#define TENON_SUPPORT_HOST_THREADS_H

#include "tenon/Support/Budget.h"

#include "llvm/ADT/STLFunctionalExtras.h"

#include <memory>
#include <vector>

namespace tenon {

/// The number of threads that can run at a time, or 0 if that is not known.
unsigned processorCount();

/// A running thread. Releasing it waits for its end.
using Thread = std::shared_ptr<void>;

/// Runs `work(1)` to `work(jobs - 1)` in a thread each, or the first of them if the system has fewer threads, possibly
/// none. Number 0 is left to the caller.
std::vector<Thread> startThreads(size_t jobs, const std::function<void(unsigned)> &work);

/// Runs `work` in a thread that nobody waits for, with a stack for models that are nested thousands deep. Returns false
/// if the system has no such thread.
bool startWithLargeStack(const std::function<void()> &work);
/// The same for a thread that is waited for. Returns null if the system has none.
Thread threadWithLargeStack(const std::function<void()> &work);

/// Runs `work`, and returns false if it has thrown, as the solvers and the standard library do where the system refuses
/// memory or a thread. Only a host that must not end the process catches that.
bool runGuarded(llvm::function_ref<void()> work);

/// Interrupts a solver when the budget ends. Solvers cannot be asked to call back, and cutting a long search into
/// slices would have it start over.
class Watch {
public:
  /// `interrupt` is called in another thread, several times if need be.
  Watch(const std::function<void()> &interrupt, const Budget &budget);
  /// False on a host without threads, where the work has to ask the budget itself.
  bool isActive() const { return thread != nullptr; }
  /// Ends the watch, and returns the limit for which it has interrupted, if any.
  Budget::Limit stop() {
    thread.reset();
    return reached;
  }

private:
  std::atomic<Budget::Limit> reached = Budget::Limit::None;
  Thread thread;
};

} // namespace tenon

#endif // TENON_SUPPORT_HOST_THREADS_H
