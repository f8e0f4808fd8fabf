//===- WorkerPool.cpp - Jobs in processes of their own --------------------===//

#include "tenon/Support/WorkerPool.h"

#include "tenon/Support/SystemFailure.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/SmallVector.h"
#include "llvm/Support/Error.h"

using namespace llvm;

namespace tenon {

EndedJob WorkerPool::RunningJob::ended(EndedJob::Status withoutAnswer) const {
  const std::optional<std::string> &answer = worker->answer();
  return {job, answer ? EndedJob::Status::Answered : withoutAnswer, answer.value_or(""), watch.seconds()};
}

bool WorkerPool::isRunning(size_t job) const {
  return any_of(running, [&](const RunningJob &one) { return one.job == job; });
}

bool WorkerPool::start(size_t job, function_ref<std::string()> work) {
  assert(hasRoom() && !isRunning(job));
  std::unique_ptr<Worker> worker = Worker::start(work);
  if (!worker)
    return false;
  running.push_back({job, std::move(worker)});
  return true;
}

std::optional<EndedJob> WorkerPool::poll(int milliseconds) {
  if (isIdle())
    return std::nullopt;
  SmallVector<Worker *> workers;
  for (const RunningJob &one : running)
    workers.push_back(one.worker.get());
  std::optional<size_t> position = Worker::waitForAny(workers, milliseconds);
  if (!position)
    return std::nullopt;
  EndedJob ended = running[*position].ended(EndedJob::Status::Crashed);
  running.erase(running.begin() + static_cast<ptrdiff_t>(*position));
  return ended;
}

std::optional<EndedJob> WorkerPool::wait(function_ref<bool()> isCancelled) {
  while (true)
    if (std::optional<EndedJob> ended = poll(PollMilliseconds); ended || isIdle() || isCancelled())
      return ended;
}

std::vector<EndedJob> WorkerPool::abandonAll() {
  std::vector<EndedJob> all;
  all.reserve(running.size());
  for (const RunningJob &one : running)
    all.push_back(one.ended(EndedJob::Status::Abandoned));
  running.clear();
  return all;
}

void runJobs(size_t count, size_t atOnce, function_ref<std::string(size_t job)> work, function_ref<bool()> isCancelled,
             function_ref<void(const EndedJob &)> onEnd) {
  assert(atOnce > 0);
  WorkerPool pool(atOnce);
  for (size_t next = 0; (next < count || !pool.isIdle()) && !isCancelled();) {
    while (next < count && pool.hasRoom() && pool.start(next, [&] { return work(next); }))
      ++next;
    if (pool.isIdle())
      reportSystemFailure("cannot start a process", errnoAsErrorCode());
    if (std::optional<EndedJob> ended = pool.poll(WorkerPool::PollMilliseconds))
      onEnd(*ended);
  }
  for (const EndedJob &ended : pool.abandonAll())
    onEnd(ended);
}

} // namespace tenon
