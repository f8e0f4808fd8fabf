//===- TurningPoint.h - Where a failure becomes certain -------------------===//

#ifndef TENON_LIB_REPAIR_SELECTION_TURNINGPOINT_H
#define TENON_LIB_REPAIR_SELECTION_TURNINGPOINT_H

#include "RunSpace.h"

#include "tenon/Core/Ltl/Buchi.h"

#include "llvm/ADT/DenseSet.h"

namespace tenon {

/// The conditions for a successful run. It must always avoid ErrorState and crashes, and terminate properly or cycle.
/// Each enabled thread must move on the cycle, because starving a thread would postpone nearly any failure.
struct SuccessCriteria {
  bool mayDeadlock = false;
  bool allThreadsMustProgress = false; ///< If true, each thread must perform an action, be idle or have ended on the
                                       ///< cycle, even if it is never enabled.
  std::optional<BuchiAutomaton> formula = {};    ///< An automaton that must accept the run.
  llvm::DenseSet<LabelId> recurringActions = {}; ///< If not empty, the cycle must contain one of these labels.
};

struct TurningPoint {
  /// The number of counterexample steps after which no run succeeds. Empty if success always remains possible.
  std::optional<size_t> inevitableAfterSteps;
  bool isEarliest =
      true; ///< False if the work ran out, so that the failure may be inevitable even before `inevitableAfterSteps`.

  /// How runs can still avoid the failure after the turning point, although they do not count as successful.
  bool escapesByDeadlock = false, escapesByError = false, escapesByCrash = false, escapesByStarvation = false;
  bool isSampled = false; ///< True if only sample input values were tried after the turning point.

  /// The successful run that leaves the counterexample latest. Its first `commonPrefixLength` steps are the
  /// counterexample's, and the steps from `cycleStart` on repeat forever. For a finite run, `cycleStart` is the path's
  /// length.
  struct SuccessfulRun {
    RunSpace::Path path;
    size_t commonPrefixLength = 0, cycleStart = 0;
    bool endsInDeadlock = false;
  };
  std::optional<SuccessfulRun> successfulRun;
};

/// Finds the step of a counterexample after which the failure is inevitable. Walks backward, and searches from each
/// state for a successful run, skipping states already known to have none. If even the last state has one, the reported
/// run branches off after `stemLength` steps.
///
/// Fair cycles are found by repeatedly removing the states that starve a thread from the strongly connected components,
/// in O(threads × moves) time. The search stops after about a second's work or when the budget ends, and returns
/// nullopt if it has no result by then.
std::optional<TurningPoint> findTurningPoint(RunSpace &graph, const RunSpace::Path &counterexample, size_t stemLength,
                                             const SuccessCriteria &success, const Budget &budget);

} // namespace tenon

#endif // TENON_LIB_REPAIR_SELECTION_TURNINGPOINT_H
