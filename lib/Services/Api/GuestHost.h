//===- GuestHost.h - Threads and signals for the shared library -----------===//

#ifndef TENON_LIB_SERVICES_API_GUESTHOST_H
#define TENON_LIB_SERVICES_API_GUESTHOST_H

#include "tenon/Support/Budget.h"
#include "tenon/Support/Host/SystemLimits.h"

#include "llvm/ADT/STLFunctionalExtras.h"

namespace tenon {

/// Runs `work` in a thread with a large stack, and waits for it. Meanwhile polls `shouldCancel`, which may be empty,
/// and cancels the budget if that returns true. Returns nullopt on success. If the work could not start or has thrown,
/// returns the resource that ran out, or else Shortage::Unknown. Only exceptions from `shouldCancel` propagate.
std::optional<Shortage> runInLibraryThread(llvm::function_ref<void()> work, Budget &budget,
                                           const std::function<bool()> &shouldCancel);

} // namespace tenon

#endif // TENON_LIB_SERVICES_API_GUESTHOST_H
