//===- EngineRun.cpp - An engine that can be paused -----------------------===//

#include "EngineRun.h"

#include "tenon/Support/Host/Worker.h"

using namespace llvm;

namespace tenon::detail {

EngineRun::~EngineRun() {
  std::unique_lock lock(turnSync.mutex);
  isCancelled = true;
  parentBudget.cancel();
  lock.unlock();
  turnSync.stateChanged.notify_all();
  thread.clear();
}

void EngineRun::resume(Work share, std::unique_lock<std::mutex> &lock) {
  totalWorkAllowed += share;
  if (hasEnded() || totalWorkAllowed == 0 || totalWorkAllowed < (thread.empty() ? 2 * totalWorkSpent : totalWorkSpent))
    return;
  if (beforeFirstTurn)
    std::exchange(beforeFirstTurn, nullptr)();
  state = State::Running;
  turnStopwatch = {};
  if (thread.empty()) {
    totalWorkSpent = 0;
    thread = startThreads(2, [this](unsigned) { run(/*canWait=*/true); });
  }
  turnSync.stateChanged.notify_all();
  if (!thread.empty())
    return;
  lock.unlock();
  run(/*canWait=*/false);
  lock.lock();
}

bool EngineRun::spend(Work work, bool canWait) {
  std::unique_lock lock(turnSync.mutex);
  totalWorkSpent += work;
  if (totalWorkSpent > totalWorkAllowed && canWait) {
    state = State::Waiting;
    seconds += turnStopwatch.seconds();
    --turnSync.runningCount;
    turnSync.stateChanged.notify_all();
    turnSync.stateChanged.wait(lock, [this] { return isRunning() || isCancelled; });
    ++turnSync.runningCount;
  }
  return totalWorkSpent <= totalWorkAllowed && !isCancelled;
}

/// Forks a worker once all other engines are paused. Otherwise the child could wait forever for a lock that another
/// thread held during the fork.
std::unique_ptr<Worker> EngineRun::startWorker(function_ref<std::string()> work) {
  std::unique_lock lock(turnSync.mutex);
  --turnSync.runningCount;
  turnSync.stateChanged.wait(lock, [this] { return turnSync.runningCount == 0 || isCancelled; });
  ++turnSync.runningCount;
  return isCancelled ? nullptr : Worker::start(work);
}

void EngineRun::run(bool canWait) {
  std::unique_lock lock(turnSync.mutex);
  ++turnSync.runningCount;
  lock.unlock();
  Task own = task;
  if (policy.engine->needsWorkerProcess() && hasWorkers())
    own.scheduling.startWorker = [this](function_ref<std::string()> work) { return startWorker(work); };
  Budget budget;
  budget.inherit(parentBudget, memoryShare);
  budget.onWork = [&](Work work) { return spend(work, canWait); };
  budget.onProgress = [this](const SearchProgress &now) {
    std::lock_guard telling(turnSync.mutex);
    progress = now;
    turnSync.onProgress();
  };
  std::optional<Finding> result;
  std::string mistake, hindrance;
  runCatchingExceptions([&] {
    handleAllErrors(
        policy.engine->runIfSupported(own, budget).moveInto(result),
        [&](const InternalError &error) { mistake = error.message(); },
        [&](const ErrorInfoBase &error) { hindrance = error.message(); });
  });
  if (result) {
    result->notes.clear(); // Drop the notes of a secondary engine, since they describe a technique that the user has
                           // not asked for.
    result->searchedSystem = ownedSystem;
  }
  lock.lock();
  --turnSync.runningCount;
  seconds += turnStopwatch.seconds();
  // If the engine has exceeded its allowed work, discard the result. The engine is restarted in a later turn.
  state = totalWorkSpent > totalWorkAllowed ? State::Waiting : State::Ended;
  if (hasEnded()) {
    finding = std::move(result);
    obstacle = std::move(hindrance);
    internalError = std::move(mistake);
  }
  turnSync.stateChanged.notify_all();
}

} // namespace tenon::detail
