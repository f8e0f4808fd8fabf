//===- tenon/Support/WorkerPool.h - Jobs in processes of their own --------===//

#ifndef TENON_SUPPORT_WORKERPOOL_H
#define TENON_SUPPORT_WORKERPOOL_H

#include "tenon/Support/Host/Worker.h"
#include "tenon/Support/Stopwatch.h"

namespace tenon {

/// What has become of a job.
struct EndedJob {
  enum class Status {
    Answered,
    Crashed,   ///< Its worker has ended without an answer.
    Abandoned, ///< It was still running when the caller cancelled.
  };
  size_t job = 0;
  Status status = Status::Crashed;
  std::string answer = {}; ///< It is empty unless the job has answered. Parcel.h has its format.
  double seconds = 0;      ///< The time on the clock since its worker began.
};

/// A limited number of workers, each with a job that the caller has given a number. They end with the pool.
class WorkerPool {
public:
  /// A wait that can be cancelled asks this often whether it is.
  static constexpr int PollMilliseconds = 20;

  /// At most `size` jobs run at once.
  explicit WorkerPool(size_t size) : size(size) {}

  bool hasRoom() const { return running.size() < size; }
  bool isIdle() const { return running.empty(); }
  bool isRunning(size_t job) const;

  /// Starts a job as Worker::start does. There must be room, and the job must not be running. Returns false if the
  /// system has no more processes or the host has no workers, and then `work` is not called.
  bool start(size_t job, llvm::function_ref<std::string()> work);

  /// Waits up to `milliseconds` for a job to answer or crash, which makes room for another. It may return earlier
  /// without one, and does so at once if the pool is idle.
  std::optional<EndedJob> poll(int milliseconds);
  /// Waits for a job to answer or crash. Returns nullopt if the pool is idle, or once `isCancelled` says so.
  std::optional<EndedJob> wait(llvm::function_ref<bool()> isCancelled);

  /// Ends all jobs, and returns them in the order of their start. One whose answer had just arrived keeps it.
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

/// Starts the jobs from 0 to `count` - 1 in their order, at most `atOnce` at a time, and passes on each as it ends. A
/// job that gets no process waits for a running one to end, and the command fails (SystemFailure.h) if there is
/// none. `isCancelled` is asked only while jobs are left. Once it says so, the running jobs are abandoned, and the
/// others neither start nor are passed on. No worker is left on return. The host must have workers.
void runJobs(size_t count, size_t atOnce, llvm::function_ref<std::string(size_t job)> work,
             llvm::function_ref<bool()> isCancelled, llvm::function_ref<void(const EndedJob &)> onEnd);

} // namespace tenon

#endif // TENON_SUPPORT_WORKERPOOL_H
