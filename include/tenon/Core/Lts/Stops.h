//===- tenon/Core/Lts/Stops.h - Where a system can stop -------------------===//

#ifndef TENON_CORE_LTS_STOPS_H
#define TENON_CORE_LTS_STOPS_H

#include "tenon/Core/Lts/Lts.h"
#include "tenon/Support/Budget.h"

#include "llvm/Support/Error.h"

namespace tenon {

/// A predicate for the states that a comparison counts as stopped.
using StopTest = llvm::function_ref<bool(const Lts &, StateId)>;

/// Finds a shortest trace after which `now` can stop, and `before` cannot. Both must have the same traces. The time is
/// exponential in `before` in the worst case, and it fails when the budget ends.
llvm::Expected<std::optional<std::vector<std::string>>>
traceToNewStop(const Lts &now, StopTest stopsNow, const Lts &before, StopTest stoppedBefore, const Budget &budget);

} // namespace tenon

#endif // TENON_CORE_LTS_STOPS_H
