//===- tenon/Support/Host/Keeper.h - Cleaning up after any end ------------===//

#ifndef TENON_SUPPORT_HOST_KEEPER_H
#define TENON_SUPPORT_HOST_KEEPER_H

#include "llvm/ADT/STLFunctionalExtras.h"

namespace tenon {

/// A process that cleans up if this one ends without running its destructors, even by SIGKILL. It waits for the end of
/// a pipe. A keeper inherits the pipes of earlier ones, so they act in the reverse order of their starts.
class Keeper {
public:
  /// Costs a fork. If the system refuses that, the command fails (SystemFailure.h).
  explicit Keeper(llvm::function_ref<void()> cleanUp);
  /// Ends the keeper without a cleanup.
  ~Keeper();
  Keeper(const Keeper &) = delete;
  Keeper &operator=(const Keeper &) = delete;

  /// The keeper leads a process group with this ID, and ignores all signals that can be ignored.
  int group() const { return process; }
  /// Has the keeper clean up now, and does not wait for it.
  void release();
  bool isReleased() const { return lifeline < 0; }

private:
  int process, lifeline;
};

} // namespace tenon

#endif // TENON_SUPPORT_HOST_KEEPER_H
