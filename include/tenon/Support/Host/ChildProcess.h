//===- tenon/Support/Host/ChildProcess.h - Running other programs ---------===//
//
// Tenon starts every other program through this header. A copy of Tenon itself is a Worker (Worker.h).
//
//===----------------------------------------------------------------------===//

#ifndef TENON_SUPPORT_HOST_CHILDPROCESS_H
#define TENON_SUPPORT_HOST_CHILDPROCESS_H

#include "tenon/Support/Budget.h"
#include "tenon/Support/Host/CleanupProcess.h"

#include "llvm/ADT/ArrayRef.h"
#include "llvm/Support/Error.h"

#include <memory>
#include <vector>

namespace tenon {

struct ChildOptions {
  /// The program's file descriptors from 1 to this number are pipes to Tenon. With 1, only standard output is captured,
  /// and the program shares Tenon's standard error.
  unsigned outputPipeCount = 1;
  size_t maxDataBytes = SIZE_MAX; ///< The memory limit for each process of the program, as with `ulimit -d`.
  /// If Tenon ends first, the program gets this long to end by itself, and as long again after SIGTERM.
  unsigned graceSeconds = 0;
};

/// A running program in its own process group, with a pipe as its standard input. The whole group is killed when this
/// object is destroyed or Tenon ends, even by SIGKILL.
class ChildProcess {
public:
  /// Starts a program without a shell. The first word is a path, or a name on the PATH. Returns an error if it cannot
  /// be executed. If the system has no process or descriptor left, the command fails (SystemFailure.h).
  static llvm::Expected<std::unique_ptr<ChildProcess>> start(llvm::ArrayRef<std::string> words,
                                                             const ChildOptions &options);
  ~ChildProcess();
  ChildProcess(const ChildProcess &) = delete;
  ChildProcess &operator=(const ChildProcess &) = delete;

  /// Returns Tenon's end of the pipe that has this descriptor in the program.
  int pipe(unsigned descriptor) const { return pipes[descriptor]; }
  void closeInput();
  /// Sends SIGTERM to the group.
  void terminate() const;
  /// Lets the group shut down as if Tenon had exited. The destructor then neither kills it nor waits.
  void abandon() { cleanupProcess.triggerCleanup(); }

  /// Waits at most this long for the end of the program, and returns whether it has ended.
  bool waitForExit(double seconds);
  /// Returns the exit code of the ended program, or nullopt if a signal killed it.
  std::optional<int> exitCode() const;
  /// Describes how the program ended, as in "has exited with the code 3".
  std::string describeEnd() const;

private:
  explicit ChildProcess(unsigned graceSeconds);
  std::error_code spawn(llvm::ArrayRef<std::string> words, unsigned outputs);

  CleanupProcess cleanupProcess;
  std::vector<int> pipes;
  int process = 0; ///< The process ID, or 0 once the program has ended.
  int status = 0;
};

/// The exit status and output of a program.
struct ProgramOutput {
  std::optional<int> exitCode;
  std::string exitDescription;                 ///< See ChildProcess::describeEnd().
  std::vector<std::string> outputOfDescriptor; ///< The program's output, indexed by descriptor.
};

/// Runs a program to completion with empty input. Fails with the error of ChildProcess::start(), or with
/// `operation_canceled` if the budget runs out.
llvm::Expected<ProgramOutput> runProgram(llvm::ArrayRef<std::string> words, const ChildOptions &options,
                                         const Budget &budget);

} // namespace tenon

#endif // TENON_SUPPORT_HOST_CHILDPROCESS_H
