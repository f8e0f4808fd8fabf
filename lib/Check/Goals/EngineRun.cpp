//===- EngineRun.cpp - An engine that can be paused -----------------------===//

#include "EngineRun.h"

#include "tenon/Support/Host/Worker.h"

using namespace llvm;

namespace tenon::detail {

EngineRun::~EngineRun() {
  std::unique_lock lock(venue.mutex);
  isDismissed = true;
  outer.cancel();
  lock.unlock();
  venue.change.notify_all();
  thread.clear();
}

void EngineRun::resume(Work share, std::unique_lock<std::mutex> &lock) {
  allowance += share;
  if (hasEnded() || allowance == 0 || allowance < (thread.empty() ? 2 * spent : spent))
    return;
  if (prepare)
    std::exchange(prepare, nullptr)();
  state = State::Running;
  sinceResumed = {};
  if (thread.empty()) {
    spent = 0;
    thread = startThreads(2, [this](unsigned) { run(/*canWait=*/true); });
  }
  venue.change.notify_all();
  if (!thread.empty())
    return;
  lock.unlock();
  run(/*canWait=*/false);
  lock.lock();
}

bool EngineRun::spend(Work work, bool canWait) {
  std::unique_lock lock(venue.mutex);
  spent += work;
  if (spent > allowance && canWait) {
    state = State::Waiting;
    seconds += sinceResumed.seconds();
    --venue.working;
    venue.change.notify_all();
    venue.change.wait(lock, [this] { return isRunning() || isDismissed; });
    ++venue.working;
  }
  return spent <= allowance && !isDismissed;
}

/// Forks a worker once all other engines are paused. Otherwise the child could wait forever for a lock that another
/// thread held during the fork.
std::unique_ptr<Worker> EngineRun::startWorker(function_ref<std::string()> work) {
  std::unique_lock lock(venue.mutex);
  --venue.working;
  venue.change.wait(lock, [this] { return venue.working == 0 || isDismissed; });
  ++venue.working;
  return isDismissed ? nullptr : Worker::start(work);
}

void EngineRun::run(bool canWait) {
  std::unique_lock lock(venue.mutex);
  ++venue.working;
  lock.unlock();
  Task own = task;
  if (turn.engine->needsProcess() && hasWorkers())
    own.startWorker = [this](function_ref<std::string()> work) { return startWorker(work); };
  Budget budget;
  budget.inherit(outer, memoryShare);
  budget.onWork = [&](Work work) { return spend(work, canWait); };
  budget.onProgress = [this](const SearchProgress &now) {
    std::lock_guard telling(venue.mutex);
    progress = now;
    venue.onProgress();
  };
  std::optional<Finding> result;
  std::string mistake, hindrance;
  runGuarded([&] {
    handleAllErrors(
        turn.engine->attempt(own, budget).moveInto(result),
        [&](const InternalError &error) { mistake = error.message(); },
        [&](const ErrorInfoBase &error) { hindrance = error.message(); });
  });
  if (result) {
    result->notes.clear(); // The notes describe a technique that the user has not asked about.
    result->network = network;
    result->programs = programs;
  }
  lock.lock();
  --venue.working;
  seconds += sinceResumed.seconds();
  // A result that was found after the allowance was used up does not count yet.
  state = spent > allowance ? State::Waiting : State::Ended;
  if (hasEnded()) {
    finding = std::move(result);
    obstacle = std::move(hindrance);
    internalError = std::move(mistake);
  }
  venue.change.notify_all();
}

} // namespace tenon::detail
