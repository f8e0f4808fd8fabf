//===- RunInWorker.cpp - Running an engine's work in a worker process -----===//

#include "tenon/Check/Goals/RunInWorker.h"

#include "tenon/Support/Host/Worker.h"
#include "tenon/Support/Parcel.h"
#include "tenon/Support/Tuning.h"

using namespace llvm;

namespace tenon {

namespace {

/// The message that a worker process sends to its parent at regular intervals of work.
struct WorkerProgressReport {
  Work totalWork = 0; ///< The total work that the worker has counted so far.
  std::string progress;
};

void serializeMembers(Parcel &parcel, WorkerProgressReport &news) {
  parcel.serialize(news.totalWork, news.progress);
}

} // namespace

static std::string workAndReport(function_ref<std::string(const Budget &, bool)> work, const Budget &outer,
                                 double memoryShare) {
  WorkerProgressReport news;
  Work reported = 0;
  Budget budget;
  budget.inherit(outer, memoryShare);
  budget.detach();
  budget.onProgress = [&](const SearchProgress &now) { news.progress = now.text; };
  budget.onWork = [&](Work more) {
    news.totalWork += more;
    if (news.totalWork >= reported + tuning::WorkBetweenWorkerReports) {
      reported = news.totalWork;
      Worker::report(packParcel(news));
    }
    return true;
  };
  std::string answer = work(budget, true);
  Worker::report(packParcel(news));
  return answer;
}

static std::string superviseWorker(Worker &worker, const Budget &budget) {
  Work counted = 0, charged = 0;
  double seconds = 0;
  auto chargeUpTo = [&](Work total) {
    Work before = std::exchange(charged, std::max(charged, total));
    return budget.spend(charged - before) == Budget::Limit::None;
  };
  for (;;) {
    bool hasEnded = Worker::waitForAny(&worker, tuning::EngineWorkerPollMilliseconds).has_value() || worker.answer();
    worker.setPaused(true);
    double secondsBefore = std::exchange(seconds, std::max(seconds, worker.processorSeconds()));
    Budget::addWorkerSeconds(seconds - secondsBefore);
    auto used = static_cast<Work>(seconds * 1000 * WorkPerMillisecond);
    for (const std::string &report : worker.takeReports()) {
      WorkerProgressReport news = unpackParcel<WorkerProgressReport>(report).value_or(WorkerProgressReport());
      if (!news.progress.empty())
        budget.progress({.text = news.progress});
      counted = news.totalWork;
      if (!chargeUpTo(counted))
        return "";
    }
    if (hasEnded)
      return worker.answer().value_or("");
    if (!chargeUpTo(used - std::min(used, 2 * counted + tuning::UnchargedWorkerStartupWork)))
      return "";
    worker.setPaused(false);
  }
}

std::string runInWorker(const Task &task, const Budget &budget, function_ref<std::string(const Budget &, bool)> work) {
  // Limit a worker's memory if several engines may have one, since each process sees only its own usage.
  std::unique_ptr<Worker> worker;
  if (task.scheduling.startWorker)
    worker = task.scheduling.startWorker(
        [&] { return workAndReport(work, budget, task.isSecondaryEngine() ? tuning::SecondaryWorkerMemoryShare : 1); });
  return worker ? superviseWorker(*worker, budget) : work(budget, false);
}

} // namespace tenon
