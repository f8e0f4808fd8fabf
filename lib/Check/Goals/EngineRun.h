//===- EngineRun.h - An engine that can be paused -------------------------===//

#ifndef TENON_LIB_CHECK_GOALS_ENGINERUN_H
#define TENON_LIB_CHECK_GOALS_ENGINERUN_H

#include "tenon/Check/Goals/Engine.h"
#include "tenon/Support/Host/Threads.h"
#include "tenon/Support/Stopwatch.h"

#include <condition_variable>
#include <mutex>

namespace tenon::detail {

/// The synchronization state that the engines of one task share. The mutex guards the members of each `EngineRun`.
struct TurnSync {
  std::mutex mutex;
  std::condition_variable stateChanged;
  std::function<void()> onProgress; ///< Called with the mutex held, in any thread.
  unsigned runningCount = 0;        ///< The number of engines that are running and not paused.
};

/// One execution of an engine, divided into turns. Between turns, the engine's thread waits inside Budget::spend(), and
/// so keeps its state. If no thread can be started, the engine instead restarts whenever its total allowed work has
/// doubled.
class EngineRun {
public:
  /// The engine stops with Limit::Memory when the whole process uses more than `share` of the memory.
  EngineRun(const TurnPolicy &given, Task own, const Budget &budget, double share, TurnSync &shared)
      : policy(given), task(std::move(own)), memoryShare(share), turnSync(shared) {
    parentBudget.inherit(budget);
    parentBudget.isConcurrent = true;
  }
  /// Stops the engine and waits for it. The caller must not hold the mutex.
  ~EngineRun();
  EngineRun(const EngineRun &) = delete;
  EngineRun &operator=(const EngineRun &) = delete;

  /// Lets the engine continue for `share` more work. Returns at once if the engine has its own thread.
  void resume(Work share, std::unique_lock<std::mutex> &lock);
  bool isRunning() const { return state == State::Running; }
  bool hasEnded() const { return state == State::Ended; }
  Work workSpent() const { return totalWorkSpent; }
  Work workAllowed() const { return totalWorkAllowed; }

  const TurnPolicy policy;
  const Task task;
  /// Owns the system that `task` points to, if the scheduler has built or copied that system for this engine.
  Finding::DerivedSystem ownedSystem;
  std::function<void()> beforeFirstTurn; ///< If set, resume() calls this before the first turn.
  SearchProgress progress;
  double seconds = 0;             ///< The total time of the engine's turns, for the log.
  std::optional<Finding> finding; ///< Set when the engine ends, unless it has declined the task.
  std::string obstacle;           ///< Why the engine has declined the task while running. Empty if it has not.
  std::string internalError;      ///< The message of the engine's InternalError, if any.

private:
  enum class State { Waiting, Running, Ended };

  void run(bool canWait);
  bool spend(Work work, bool canWait);
  std::unique_ptr<Worker> startWorker(llvm::function_ref<std::string()> work);

  Budget parentBudget; ///< The parent of the engine's budget. Cancelling it also stops a solver that does not call
                       ///< spend().
  Stopwatch turnStopwatch;
  double memoryShare;
  TurnSync &turnSync;
  State state = State::Waiting;
  Work totalWorkAllowed = 0, totalWorkSpent = 0;
  bool isCancelled = false;
  std::vector<Thread> thread;
};

} // namespace tenon::detail

#endif // TENON_LIB_CHECK_GOALS_ENGINERUN_H
