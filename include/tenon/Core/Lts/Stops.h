//===- tenon/Core/Lts/Stops.h - Where a system can stop -------------------===//

#ifndef TENON_CORE_LTS_STOPS_H
#define TENON_CORE_LTS_STOPS_H

#include "tenon/Core/Lts/Lts.h"
#include "tenon/Support/Budget.h"

#include "llvm/Support/Error.h"

namespace tenon {

/// A predicate that says whether an LTS counts as stopped in a state, for traceToNewStop().
using StopTest = llvm::function_ref<bool(const Lts &, StateId)>;

/// Finds a shortest trace after which the LTS `now` can be in a stopped state, and the LTS `before` cannot. Both must
/// have the same traces. The time is exponential in `before` in the worst case. Fails if the budget runs out.
llvm::Expected<std::optional<std::vector<std::string>>>
traceToNewStop(const Lts &now, StopTest stopsNow, const Lts &before, StopTest stoppedBefore, const Budget &budget);

} // namespace tenon

#endif // TENON_CORE_LTS_STOPS_H
