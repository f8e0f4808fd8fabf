//===- tenon/Repair/Selection/Behavior.h - What a change of a system costs -===//

#ifndef TENON_REPAIR_SELECTION_BEHAVIOR_H
#define TENON_REPAIR_SELECTION_BEHAVIOR_H

#include "tenon/Check/Runs/StateSpace.h"
#include "tenon/Support/LabelSets.h"

#include <map>
#include <set>

namespace tenon {

/// What a system does, without the steps into ERROR.
struct Behavior {
  /// These count how often each action was seen: `possible` anywhere, `recurring` on a cycle or repeatedly within a
  /// run, and `lasting` in every terminal set of states.
  std::map<LabelId, uint64_t> possible, recurring, lasting;
  llvm::DenseMap<LabelId, unsigned> partners;
  std::optional<BadRun> deadlock;
  bool reachesError = false;
  bool isComplete = true; ///< All states of the space were seen.
  bool isSampled = false;

  using Names = std::set<std::string>;
  Names spinning; ///< These threads can go on for ever by themselves, with nothing but calls and computing.
  // The following are known only if the behavior is complete.
  Names stuck;   ///< While others go on, these threads can get to where they neither rest nor change anything again.
  Names varying; ///< These variables have several values.

  size_t unvisited = 0; ///< So many places in the threads were not reached.
};

/// Summarizes a system's behavior by visiting all states, in linear time. If that takes more than `maxWork`
/// (StateSpace::work) or the budget, it looks at the nearest ones and at a repeatable sample of long runs. Actions and
/// labels that are `avoided` are not done.
Behavior behaviorOf(StateSpace &space, uint64_t maxWork, const Budget &budget,
                    const llvm::DenseSet<LabelId> &avoided = {});

/// This much work covers millions of states and takes a few seconds.
constexpr uint64_t ThoroughWork = 30'000'000;

/// This much covers some ten thousand states. A system that needs more is compared on a sample, or not at all.
constexpr uint64_t WholeSystemWork = 3'000'000;

/// Counts the visible runs up to some length that only the first system has (`lost`), that only the second has
/// (`added`), and that both have (`kept`).
struct RunCounts {
  static constexpr unsigned Length = 6;
  double lost = 0, added = 0, kept = 0;
};

/// Counts the lost, added and kept runs. The spaces must share one table of labels. Where runs branch very widely,
/// shorter ones are counted.
RunCounts compareRuns(StateSpace &before, StateSpace &after, unsigned length = RunCounts::Length);

/// A run that one of two systems has and the other has not.
struct RunDifference {
  bool isOfFirst = false;
  std::vector<LabelId> steps;
};

/// Finds a shortest such run, by making both spaces deterministic on the way. There is none if they have the same runs,
/// or if none shows within `maxWork`. The spaces must share one table of labels.
std::optional<RunDifference> shortestDifference(StateSpace &first, StateSpace &second, uint64_t maxWork);

/// Lists the ways in which a change has made a system worse. Each action is in the first list that applies.
struct BehaviorChange {
  std::vector<LabelId> impossible; ///< It can no longer happen.
  std::vector<LabelId> ceasing;    ///< It can no longer happen again and again.
  std::vector<LabelId> abandoned;  ///< Fewer processes take part in it.
  std::vector<LabelId> endangered; ///< It always stayed possible before, but some runs now lose it for good.
  std::optional<BadRun> deadlock;  ///< A deadlock, if the system had none before.
  bool reachesError = false;       ///< The system can now reach ERROR, and could not before.
  bool isCertain = true;           ///< All states and values were compared.

  /// Returns a sentence for each finding except `isCertain`, such as `this can no longer happen: enter`.
  std::vector<std::string> describe(const LabelTable &labels) const;
};

BehaviorChange compare(const Behavior &before, const Behavior &after);

/// Prints a run as `a, b, c`, leaving out the middle of a long one.
std::string describeRun(const BadRun &run, const LabelTable &labels);
std::string describeSteps(std::vector<llvm::StringRef> steps);

} // namespace tenon

#endif // TENON_REPAIR_SELECTION_BEHAVIOR_H
