//===- tenon/Repair/Selection/Behavior.h - Comparing behavior before and after an edit -===//

#ifndef TENON_REPAIR_SELECTION_BEHAVIOR_H
#define TENON_REPAIR_SELECTION_BEHAVIOR_H

#include "tenon/Check/Runs/StateSpace.h"
#include "tenon/Support/LabelSets.h"

#include <map>
#include <set>

namespace tenon {

/// A summary of what a system can do, without the steps into ERROR.
struct Behavior {
  /// How often each action was seen: `possibleActions` counts it anywhere, `recurringActions` on a cycle or repeatedly
  /// within a run, and `persistentActions` only if it occurs in every bottom strongly connected component.
  std::map<LabelId, uint64_t> possibleActions, recurringActions, persistentActions;
  /// The number of processes that take part in each action.
  llvm::DenseMap<LabelId, unsigned> participantCountOfAction;
  std::optional<BadRun> deadlock;
  bool reachesError = false;
  bool isComplete = true; ///< True if all states were visited.
  /// True if only sample values were tried for some input.
  bool isSampled = false;

  using Names = std::set<std::string>;
  Names spinningThreads; ///< The threads that can loop forever on their own, with only calls and computation.
  // `stuckThreads` and `varyingVariables` are computed only if `isComplete`.
  /// The threads that can reach a point after which they make no progress and are not idle, while others continue.
  Names stuckThreads;
  Names varyingVariables; ///< The variables that take more than one value.

  size_t unreachedLocationCount = 0; ///< The number of thread locations that were not reached.
};

/// Summarizes a system's behavior by visiting all states, in linear time. If that exceeds `maxWork` (StateSpace::work)
/// or the budget, uses the states nearest to the start and a deterministic sample of long runs. The `avoided` actions
/// and labels are never taken.
Behavior behaviorOf(StateSpace &space, uint64_t maxWork, const Budget &budget,
                    const llvm::DenseSet<LabelId> &avoided = {});

/// A limit on StateSpace::work that allows exploring millions of states, which takes a few seconds.
constexpr uint64_t ThoroughComparisonWork = 30'000'000;

/// A limit on StateSpace::work that allows exploring tens of thousands of states. Larger systems are compared on a
/// sample, or not at all.
constexpr uint64_t FullExplorationWork = 3'000'000;

/// The numbers of visible runs, up to some length, that only the original system has (lost), that only the edited
/// system has (added), and that both have (kept).
struct RunCounts {
  static constexpr unsigned DefaultRunLength = 6;
  double lostRunCount = 0, addedRunCount = 0, keptRunCount = 0;
};

/// Counts the lost, added and kept runs. The spaces must share one table of labels. Where runs branch very widely,
/// shorter ones are counted.
RunCounts compareRuns(StateSpace &before, StateSpace &after, unsigned length = RunCounts::DefaultRunLength);

/// A run that one of two systems has and the other has not.
struct RunDifference {
  bool isOnlyInFirst = false;
  std::vector<LabelId> steps;
};

/// Finds a shortest run that only one space has, by determinizing both on the fly. Returns nullopt if they have the
/// same runs, or if none is found within `maxWork`. The spaces must share one label table.
std::optional<RunDifference> shortestDifference(StateSpace &first, StateSpace &second, uint64_t maxWork);

/// Lists the ways in which a change has made a system worse. Each action is in the first list that applies.
struct BehaviorChange {
  std::vector<LabelId> noLongerPossible;         ///< The actions that can no longer happen.
  std::vector<LabelId> noLongerRecurring;        ///< The actions that can no longer happen repeatedly.
  std::vector<LabelId> actionsWithFewerPartners; ///< The actions in which fewer processes take part.
  /// The actions that always remained reachable before, and that some runs now lose forever.
  std::vector<LabelId> noLongerPersistent;
  std::optional<BadRun> newDeadlock; ///< A deadlock, if the system had none before.
  bool newlyReachesError = false;    ///< True if the system can now reach ERROR, and could not before.
  bool isExhaustive = true;          ///< True if all states and values were compared.

  /// Returns a sentence for each finding except `isExhaustive`, such as `this can no longer happen: enter`.
  std::vector<std::string> describe(const LabelTable &labels) const;
};

BehaviorChange compare(const Behavior &before, const Behavior &after);

/// Formats a run as `a, b, c`, omitting the middle of a long one.
std::string describeRun(const BadRun &run, const LabelTable &labels);
std::string describeSteps(std::vector<llvm::StringRef> steps);

} // namespace tenon

#endif // TENON_REPAIR_SELECTION_BEHAVIOR_H
