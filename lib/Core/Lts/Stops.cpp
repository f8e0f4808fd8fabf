//===- Stops.cpp - Where a system can stop --------------------------------===//

#include "tenon/Core/Lts/Stops.h"

#include "tenon/Core/Lts/Relations.h"

#include "llvm/ADT/Sequence.h"

using namespace llvm;

namespace tenon {

/// Adds a self-loop with a reserved action to each stopped state, which makes stopping visible in traces.
static Lts withVisibleStops(const Lts &lts, StopTest stops) {
  LabelId stop = lts.alphabet().table()->intern("tenon_stop");
  LtsBuilder builder(lts.alphabet().table());
  builder.copy(lts);
  builder.addLabel(stop);
  for (StateId state = 0; state < lts.stateCount(); ++state)
    if (stops(lts, state))
      builder.add(state, stop, state);
  return builder.build(lts.name());
}

Expected<std::optional<std::vector<std::string>>> traceToNewStop(const Lts &now, StopTest stopsNow, const Lts &before,
                                                                 StopTest stoppedBefore, const Budget &budget) {
  if (none_of(llvm::seq<StateId>(now.stateCount()), [&](StateId state) { return stopsNow(now, state); }))
    return std::nullopt;
  Expected<ComparisonResult> found =
      refinesTraces(withVisibleStops(now, stopsNow), withVisibleStops(before, stoppedBefore), budget);
  if (!found)
    return found.takeError();
  if (found->equivalent)
    return std::nullopt;
  found->trace.pop_back();
  return std::move(found->trace);
}

} // namespace tenon
