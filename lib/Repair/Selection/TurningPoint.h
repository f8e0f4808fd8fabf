//===- TurningPoint.h - Where a failure becomes certain -------------------===//

#ifndef TENON_LIB_REPAIR_SELECTION_TURNINGPOINT_H
#define TENON_LIB_REPAIR_SELECTION_TURNINGPOINT_H

#include "RunSpace.h"

#include "tenon/Core/Ltl/Buchi.h"

#include "llvm/ADT/DenseSet.h"

namespace tenon {

/// What it takes for a run to succeed. It always has to avoid ErrorState and crashes, and to end properly or cycle. On
/// its cycle, each thread that is able to move does move, because starving a thread would put off nearly any failure.
struct Success {
  bool mayDeadlock = false;
  bool needsAllThreads = false;               ///< Each thread has to act or rest on the cycle, able to or not.
  std::optional<BuchiAutomaton> formula = {}; ///< It accepts the run.
  llvm::DenseSet<LabelId> recurring = {};     ///< If there are any, one of them is on the cycle.
};

struct TurningPoint {
  /// No run succeeds after so many steps of the counterexample. It is empty if some run always does.
  std::optional<size_t> certainAfter;
  bool isFirst = true; ///< If it is false, the work has run out, and fewer steps may be enough.

  /// These say how runs from there on can do without the failure, although they do not succeed.
  bool byDeadlock = false, byError = false, byCrash = false, byStarving = false;
  bool isSampled = false; ///< Not all values were tried from there on.

  /// The nearest run that succeeds. Its first `shared` steps are those of the counterexample, and those from
  /// `cycleStart` on are repeated for ever. There are none of the latter if the run ends.
  struct Rescue {
    RunSpace::Path path;
    size_t shared = 0, cycleStart = 0;
    bool deadlocks = false;
  };
  std::optional<Rescue> rescue;
};

/// Goes back along a counterexample, and searches from each state for a run that succeeds. A state from which there is
/// none is not searched again. If even the last state has one, the rescue begins after `stemLength` steps. Fair cycles
/// are found by taking the states that starve a thread out of the strongly connected components until none is left, so
/// the time is O(threads × moves). The search ends after about a second's work, or with the budget, and has no result
/// if it then knows nothing.
std::optional<TurningPoint> findTurningPoint(RunSpace &graph, const RunSpace::Path &counterexample, size_t stemLength,
                                             const Success &success, const Budget &budget);

} // namespace tenon

#endif // TENON_LIB_REPAIR_SELECTION_TURNINGPOINT_H
