//===- RunInclusion.h - Whether one system can follow the runs of another -===//
//
// Inclusion up to the order of independent events is undecidable, so the distance by which an event may move is
// bounded. That can only make a run seem lost.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_REPAIR_JUDGE_RUNINCLUSION_H
#define TENON_LIB_REPAIR_JUDGE_RUNINCLUSION_H

#include "tenon/Core/Lts/Lts.h"
#include "tenon/Repair/Judge/RunEvents.h"

namespace tenon {

struct RunInclusion {
  bool isDecided = true;
  std::optional<std::vector<EventId>> lost = {}; ///< It is a shortest one.
  std::vector<EventId> instead = {};             ///< The follower can do these in the place of the run's last event.

  bool holds() const { return isDecided && !lost; }
};

/// Looks for a run that all `leaders` have, and that the `follower` lacks. Each `reordering` thread of the follower may
/// exchange its stores to different variables, and a handshake with its actions and stores. The subset construction may
/// take exponential time, so it adds to `work` and ends undecided beyond `maxWork`.
RunInclusion findLostRun(llvm::ArrayRef<const Lts *> leaders, const Lts &follower, const RunEvents &events,
                         ThreadSet reordering, uint64_t &work, uint64_t maxWork);

/// Whether a system can do some events in their order, and between them only those that are not shown.
bool canDoRun(const Lts &lts, llvm::ArrayRef<EventId> run, llvm::function_ref<bool(EventId)> isShown);

/// Leaves out of a lost run all stores to each variable that the follower lacks the run without, too. The time is that
/// of following the run once for each variable.
std::vector<EventId> coreOfLostRun(llvm::ArrayRef<EventId> run, const Lts &follower, const RunEvents &events);

} // namespace tenon

#endif // TENON_LIB_REPAIR_JUDGE_RUNINCLUSION_H
