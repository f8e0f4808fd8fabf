//===- RunInclusion.h - Trace inclusion between two versions --------------===//
//
// Inclusion up to the order of independent events is undecidable, so the distance by which an event may move is
// bounded. The bound can make a run seem lost, but never hides a lost one.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_REPAIR_JUDGE_RUNINCLUSION_H
#define TENON_LIB_REPAIR_JUDGE_RUNINCLUSION_H

#include "tenon/Core/Lts/Lts.h"
#include "tenon/Repair/Judge/RunEvents.h"

namespace tenon {

struct RunInclusion {
  bool isDecided = true;
  std::optional<std::vector<EventId>> lost = {}; ///< A shortest run of the leaders that the follower lacks.
  std::vector<EventId> alternativeEvents =
      {}; ///< The events that the follower can do instead of that run's last event.

  bool holds() const { return isDecided && !lost; }
};

/// Checks trace inclusion: looks for a run that all `leaders` have and `follower` lacks. In the follower, each thread
/// in `reordering` may swap stores to different variables, and may swap a handshake with its actions and stores. The
/// subset construction can take exponential time, so it adds to `work`, and the result is undecided once that exceeds
/// `maxWork`.
RunInclusion findLostRun(llvm::ArrayRef<const Lts *> leaders, const Lts &follower, const RunEvents &events,
                         ThreadSet reordering, uint64_t &work, uint64_t maxWork);

/// Returns true if `lts` can do the events of `run` in order, when the events that `isShown` rejects are hidden.
bool canDoRun(const Lts &lts, llvm::ArrayRef<EventId> run, llvm::function_ref<bool(EventId)> isShown);

/// Simplifies a lost run: drops all stores to each variable as long as the follower still lacks the run without them.
/// Replays the run once for each variable.
std::vector<EventId> simplifyLostRun(llvm::ArrayRef<EventId> run, const Lts &follower, const RunEvents &events);

} // namespace tenon

#endif // TENON_LIB_REPAIR_JUDGE_RUNINCLUSION_H
