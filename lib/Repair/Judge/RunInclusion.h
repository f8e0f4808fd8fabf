//===- RunInclusion.h - Trace inclusion between two versions --------------===//
//
// Trace inclusion up to the reordering of independent events is undecidable, so an event may move only a bounded
// distance. The bound can cause a false report of a missing run, but never a false proof of inclusion.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_REPAIR_JUDGE_RUNINCLUSION_H
#define TENON_LIB_REPAIR_JUDGE_RUNINCLUSION_H

#include "tenon/Core/Lts/Lts.h"
#include "tenon/Repair/Judge/RunEvents.h"

namespace tenon {

struct RunInclusion {
  bool isDecided = true;
  std::optional<std::vector<EventId>> lostRun = {}; ///< A shortest counterexample to inclusion: a run of all `leaders`
                                                    ///< of findLostRun() that its `follower` lacks.
  std::vector<EventId> alternativeEvents =
      {}; ///< The events that the LTS lacking `lostRun` offers in place of that run's last event.

  bool holds() const { return isDecided && !lostRun; }
};

/// Checks trace inclusion: looks for a run that all `leaders` have and `follower` lacks. In the follower, each thread
/// in `reordering` may swap stores to different variables, and may swap a handshake with its actions and stores. The
/// subset construction can take exponential time, so it adds to `work`, and the result is undecided once that exceeds
/// `maxWork`.
RunInclusion findLostRun(llvm::ArrayRef<const Lts *> leaders, const Lts &follower, const RunEvents &events,
                         ThreadSet reordering, uint64_t &work, uint64_t maxWork);

/// Returns true if `lts` can do the events of `run` in order, when the events that `isShown` rejects are hidden.
bool canDoRun(const Lts &lts, llvm::ArrayRef<EventId> run, llvm::function_ref<bool(EventId)> isShown);

/// Shortens a run that `follower` lacks, for the report. For each variable in turn, omits all stores to it if the
/// remaining run is still missing from `follower`. Replays the run once per variable.
std::vector<EventId> simplifyLostRun(llvm::ArrayRef<EventId> run, const Lts &follower, const RunEvents &events);

} // namespace tenon

#endif // TENON_LIB_REPAIR_JUDGE_RUNINCLUSION_H
