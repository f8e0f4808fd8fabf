//===- GuestHost.h - The host inside somebody else's process --------------===//

#ifndef TENON_LIB_SERVICES_API_GUESTHOST_H
#define TENON_LIB_SERVICES_API_GUESTHOST_H

#include "tenon/Support/Budget.h"
#include "tenon/Support/Host/SystemLimits.h"

#include "llvm/ADT/STLFunctionalExtras.h"

namespace tenon {

/// Runs `work` in a thread with a large stack, and waits for it. Meanwhile this thread asks `shouldCancel`, which may
/// be empty, and cancels the budget. If the work could not begin or has thrown, this returns what it has lacked, or
/// else Shortage::Unknown. It returns nothing if the work has ended. Only what `shouldCancel` throws is passed on.
std::optional<Shortage> runAsGuest(llvm::function_ref<void()> work, Budget &budget,
                                   const std::function<bool()> &shouldCancel);

} // namespace tenon

#endif // TENON_LIB_SERVICES_API_GUESTHOST_H
