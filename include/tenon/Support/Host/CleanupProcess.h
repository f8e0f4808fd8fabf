//===- tenon/Support/Host/CleanupProcess.h - Cleaning up after a crash or kill -===//

#ifndef TENON_SUPPORT_HOST_CLEANUPPROCESS_H
#define TENON_SUPPORT_HOST_CLEANUPPROCESS_H

#include "llvm/ADT/STLFunctionalExtras.h"

namespace tenon {

/// A helper process that cleans up if this process ends without running its destructors, even by SIGKILL. It waits for
/// a pipe to close. Each helper inherits the pipes of earlier ones, so they act in the reverse order of their creation.
class CleanupProcess {
public:
  /// Forks the helper. If the system refuses that, the command fails (SystemFailure.h).
  explicit CleanupProcess(llvm::function_ref<void()> cleanUp);
  /// Ends the helper without a cleanup.
  ~CleanupProcess();
  CleanupProcess(const CleanupProcess &) = delete;
  CleanupProcess &operator=(const CleanupProcess &) = delete;

  /// Returns the ID of the process group that the helper leads. The helper ignores all signals that can be ignored.
  int group() const { return process; }
  /// Tells the helper to clean up now, without waiting for it.
  void triggerCleanup();
  bool isCleanupTriggered() const { return pipeToHelper < 0; }

private:
  int process, pipeToHelper;
};

} // namespace tenon

#endif // TENON_SUPPORT_HOST_CLEANUPPROCESS_H
