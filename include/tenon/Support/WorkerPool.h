//===- tenon/Support/WorkerPool.h - Jobs in processes of their own --------===//

#ifndef TENON_SUPPORT_WORKERPOOL_H
#define TENON_SUPPORT_WORKERPOOL_H

#include "tenon/Support/Host/Worker.h"
#include "tenon/Support/Stopwatch.h"

namespace tenon {

/// The outcome of a job.
struct EndedJob {
  enum class Status {
    Answered,
    Crashed,   ///< The worker ended without an answer.
    Abandoned, ///< The job was still running when the caller cancelled.
  };
  size_t job = 0;
  Status status = Status::Crashed;
  std::string answer = {}; ///< The serialized result (Parcel.h). Empty unless the status is Answered.
  double seconds = 0;      ///< The wall-clock time since the worker started.
};

/// Runs a limited number of worker processes, each with a job that the caller has numbered. The workers end with the
/// pool.
class WorkerPool {
public:
  /// The interval at which wait() checks for cancellation.
  static constexpr int PollMilliseconds = 20;

  /// At most `size` jobs run at once.
  explicit WorkerPool(size_t size) : size(size) {}

  bool hasRoom() const { return running.size() < size; }
  bool isIdle() const { return running.empty(); }
  bool isRunning(size_t job) const;

  /// Starts a job as Worker::start does. There must be room, and the job must not be running. Returns false if the
  /// system has no more processes or the host has no workers, and then `work` is not called.
  bool start(size_t job, llvm::function_ref<std::string()> work);

  /// Waits up to `milliseconds` for a job to answer or crash, and returns that job. Returns nullopt if none has ended,
  /// possibly before the time is up, and at once if the pool is idle.
  std::optional<EndedJob> poll(int milliseconds);
  /// Waits for a job to answer or crash. Returns nullopt if the pool is idle, or once `isCancelled` says so.
  std::optional<EndedJob> wait(llvm::function_ref<bool()> isCancelled);

  /// Ends all jobs, and returns them in the order of their start. A job whose answer has just arrived counts as
  /// answered.
  std::vector<EndedJob> abandonAll();

private:
  struct RunningJob {
    size_t job;
    std::unique_ptr<Worker> worker;
    Stopwatch watch = {};

    EndedJob ended(EndedJob::Status withoutAnswer) const;
  };

  size_t size;
  std::vector<RunningJob> running;
};

/// Runs the jobs 0 to `count` - 1 in order, at most `atOnce` at a time, and calls `onEnd` as each ends. A job that gets
/// no process waits for a running one to end, and the command fails (SystemFailure.h) if none is running. `isCancelled`
/// is polled only while jobs are left. Once it returns true, the running jobs are abandoned, and the others are neither
/// started nor reported. No worker is left on return. The host must have workers.
void runJobs(size_t count, size_t atOnce, llvm::function_ref<std::string(size_t job)> work,
             llvm::function_ref<bool()> isCancelled, llvm::function_ref<void(const EndedJob &)> onEnd);

} // namespace tenon

#endif // TENON_SUPPORT_WORKERPOOL_H
