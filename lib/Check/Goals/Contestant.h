//===- Contestant.h - An engine that can be paused ------------------------===//

#ifndef TENON_LIB_CHECK_GOALS_CONTESTANT_H
#define TENON_LIB_CHECK_GOALS_CONTESTANT_H

#include "tenon/Check/Goals/Engine.h"
#include "tenon/Support/Host/Threads.h"
#include "tenon/Support/Stopwatch.h"

#include <condition_variable>
#include <mutex>

namespace tenon::detail {

/// What the contestants of one task share. Their members are read and changed under its mutex.
struct Venue {
  std::mutex mutex;
  std::condition_variable change;
  std::function<void()> onProgress; ///< It is called under the mutex, in any thread.
  unsigned working = 0;             ///< So many contestants are in their engines, and do not wait.
};

/// One run of an engine, in turns. Between them it waits inside Budget::spend(), so it keeps all that it has. Where no
/// thread can be started, it begins again whenever its allowance has doubled.
class Contestant {
public:
  /// It ends with Limit::Memory when the whole process has more than this share of the memory.
  Contestant(const Turn &given, Task own, const Budget &budget, double share, Venue &shared)
      : turn(given), task(std::move(own)), memoryShare(share), venue(shared) {
    outer.inherit(budget);
    outer.isConcurrent = true;
  }
  /// Ends the run, and waits for that. The caller must not hold the mutex.
  ~Contestant();
  Contestant(const Contestant &) = delete;
  Contestant &operator=(const Contestant &) = delete;

  /// Lets it go on for so much more work. This returns at once if it has a thread.
  void resume(Work share, std::unique_lock<std::mutex> &lock);
  bool isRunning() const { return state == State::Running; }
  bool hasEnded() const { return state == State::Ended; }
  Work workSpent() const { return spent; }
  Work workAllowed() const { return allowance; }

  const Turn turn;
  const Task task;
  /// What the task points to, if it was made for the contestants.
  std::shared_ptr<const Network> network;
  std::shared_ptr<const ProgramSystem> programs;
  std::function<void()> prepare; ///< If it is set, resume() calls it before the first turn.
  SearchProgress progress;
  double seconds = 0;             ///< Its turns have taken so long. Only the log reads this.
  std::optional<Finding> finding; ///< It is set at the end, unless the engine has met an obstacle.
  std::string obstacle;           ///< The clause, if the engine has met one.
  std::string internalError;      ///< The message, if the engine has ended with one.

private:
  enum class State { Waiting, Running, Ended };

  void run(bool canWait);
  bool spend(Work work, bool canWait);
  std::unique_ptr<Worker> startWorker(llvm::function_ref<std::string()> work);

  Budget outer; ///< It is cancelled at the end, which also stops a solver that does not call spend().
  Stopwatch sinceResumed;
  double memoryShare;
  Venue &venue;
  State state = State::Waiting;
  Work allowance = 0, spent = 0;
  bool isDismissed = false;
  std::vector<Thread> thread;
};

} // namespace tenon::detail

#endif // TENON_LIB_CHECK_GOALS_CONTESTANT_H
