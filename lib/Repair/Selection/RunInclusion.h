//===- RunInclusion.h - Whether one system can follow the runs of another -===//
//
// Inclusion up to the order of independent events is undecidable, so the distance by which an event may move is
// bounded. That can only make a run seem lost.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_REPAIR_SELECTION_RUNINCLUSION_H
#define TENON_LIB_REPAIR_SELECTION_RUNINCLUSION_H

#include "RunEvents.h"

#include "tenon/Core/Lts/Lts.h"

namespace tenon {

/// What a system may do differently when it follows a run.
struct Leeway {
  /// A thread may do some events early, ahead of a few others that they commute with.
  bool reorders = false;
  /// Where the follower can do nothing at all, not even end or fail, the rest of the run is not compared.
  bool excusesHalt = false;
};

struct RunInclusion {
  bool isDecided = true;
  std::optional<std::vector<EventId>> lost = {}; ///< It is a shortest one.
  bool hasHalted = false;                        ///< Some run was compared only up to a halt.

  bool holds() const { return isDecided && !lost; }
};

/// Looks for a run that all `leaders` have, and that the `follower` lacks. The subset construction may take exponential
/// time, so it adds to `work` and ends undecided beyond `maxWork`.
RunInclusion findLostRun(llvm::ArrayRef<Lts> leaders, const Lts &follower, const RunEvents &events, Leeway leeway,
                         uint64_t &work, uint64_t maxWork);

/// Leaves out of a lost run all events of each variable and action that the follower lacks the run without, too. The
/// time is that of following the run once for each of these.
std::vector<EventId> coreOfLostRun(llvm::ArrayRef<EventId> run, const Lts &follower, const RunEvents &events);

} // namespace tenon

#endif // TENON_LIB_REPAIR_SELECTION_RUNINCLUSION_H
