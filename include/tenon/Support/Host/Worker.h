//===- tenon/Support/Host/Worker.h - Work that can be abandoned -----------===//

#ifndef TENON_SUPPORT_HOST_WORKER_H
#define TENON_SUPPORT_HOST_WORKER_H

#include "llvm/ADT/ArrayRef.h"
#include "llvm/ADT/STLFunctionalExtras.h"
#include "llvm/ADT/StringRef.h"

#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace tenon {

/// False on a host without processes, where Worker::start always returns null.
bool hasWorkers();

/// A function that runs in a process of its own, with a copy of everything. It shares nothing with the others, its
/// memory is its own, and it can be abandoned at any time: it ends with this object, and with the program.
class Worker {
public:
  /// Starts a worker. The string that the function returns is the worker's answer. Returns null if the system has no
  /// more processes. The function must not rely on other threads of the program.
  static std::unique_ptr<Worker> start(llvm::function_ref<std::string()> work);
  ~Worker();
  Worker(const Worker &) = delete;
  Worker &operator=(const Worker &) = delete;

  /// Waits up to `milliseconds` for a worker to end, and returns its index. Each worker is reported only once.
  static std::optional<size_t> waitForAny(llvm::ArrayRef<Worker *> workers, int milliseconds);

  /// Returns a descriptor that the caller can poll together with others. It becomes readable when waitForAny() has
  /// something to read, and is -1 once the worker has ended.
  int pollDescriptor() const { return descriptor; }

  /// Called by the function of a worker, this sends a text ahead of its answer.
  static void report(llvm::StringRef text);
  /// Returns the reports that waitForAny() has read since the last call.
  std::vector<std::string> takeReports() { return std::exchange(reports, {}); }

  /// Holds the function of the worker wherever it is, or lets it go on. The calls alternate, and begin with true. In a
  /// browser they have no effect.
  void setPaused(bool isPaused) const;
  /// The processor time that it has used so far, or 0 if the host cannot tell.
  double processorSeconds() const;

  /// Returns the answer of a worker that has ended, or nullopt if it crashed.
  const std::optional<std::string> &answer() const { return result; }

private:
  Worker(int process, int end) : child(process), descriptor(end) {}
  /// Reads what has come of the reports and the answer, and returns true if it has reached the end.
  bool receive();

  int child;
  int descriptor; ///< -1 once it has ended.
  std::string received;
  std::vector<std::string> reports;
  std::optional<std::string> result;
};

} // namespace tenon

#endif // TENON_SUPPORT_HOST_WORKER_H
