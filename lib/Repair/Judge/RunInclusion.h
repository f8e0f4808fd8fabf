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
  std::optional<std::vector<EventId>> lost = {}; ///< A shortest run that the follower lacks.
  std::vector<EventId> instead = {}; ///< The events that the follower can do instead of that run's last event.

  bool holds() const { return isDecided && !lost; }
};

/// Looks for a run that all `leaders` have, and that the `follower` lacks. Each `reordering` thread of the follower may
/// swap its stores to different variables, and a handshake with its actions and stores. The subset construction may
/// take exponential time, so it adds to `work`, and gives up undecided beyond `maxWork`.
RunInclusion findLostRun(llvm::ArrayRef<const Lts *> leaders, const Lts &follower, const RunEvents &events,
                         ThreadSet reordering, uint64_t &work, uint64_t maxWork);

/// Returns true if `lts` can do the events of `run` in order, with only events between them that `isShown` rejects.
bool canDoRun(const Lts &lts, llvm::ArrayRef<EventId> run, llvm::function_ref<bool(EventId)> isShown);

/// Simplifies a lost run: drops all stores to each variable as long as the follower still lacks the run without them.
/// Replays the run once for each variable.
std::vector<EventId> simplifyLostRun(llvm::ArrayRef<EventId> run, const Lts &follower, const RunEvents &events);

} // namespace tenon

#endif // TENON_LIB_REPAIR_JUDGE_RUNINCLUSION_H
