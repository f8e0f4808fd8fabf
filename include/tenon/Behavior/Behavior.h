//===- tenon/Behavior/Behavior.h - What a change of a system costs --------===//

#ifndef TENON_BEHAVIOR_BEHAVIOR_H
#define TENON_BEHAVIOR_BEHAVIOR_H

#include "tenon/Behavior/StateSpace.h"
#include "tenon/Support/LabelSets.h"

#include <map>

namespace tenon {

/// What a system does, without the steps into ERROR.
struct Behavior {
  /// How often each action was seen: at all; on a cycle, or repeatedly within a run; in every terminal set of states.
  std::map<LabelId, uint64_t> possible, recurring, lasting;
  llvm::DenseMap<LabelId, unsigned> partners;
  std::optional<BadRun> deadlock;
  bool reachesError = false;
  bool canEnd = false; ///< Other than in a deadlock.
  uint64_t states = 0;
  bool isComplete = true; ///< All states of the space were seen.
  bool isSampled = false;
};

/// Looks at all states, in linear time. If that takes more than `maxWork` (StateSpace::work) or the budget, it looks at
/// the nearest ones and at long runs, always the same. Actions and labels that are `avoided` are not done.
Behavior behaviorOf(StateSpace &space, uint64_t maxWork, const Budget &budget,
                    const llvm::DenseSet<LabelId> &avoided = {});

/// Enough for millions of states, and some seconds.
constexpr uint64_t ThoroughWork = 30'000'000;

/// How many visible runs of up to some length only the first of two systems has, only the second, and both.
struct RunCounts {
  static constexpr unsigned Length = 6;
  double lost = 0, added = 0, kept = 0;
};

/// The spaces have one table of labels. Where runs branch very widely, shorter ones are counted.
RunCounts compareRuns(StateSpace &before, StateSpace &after, unsigned length = RunCounts::Length);

/// What is worse after a change. Each action is in the first list that applies.
struct BehaviorChange {
  std::vector<LabelId> impossible; ///< It can no longer happen.
  std::vector<LabelId> ceasing;    ///< It can no longer happen again and again.
  std::vector<LabelId> abandoned;  ///< Fewer take part in it.
  std::vector<LabelId> endangered; ///< After some runs it can never happen again, as it always could.
  std::optional<BadRun> deadlock;  ///< There was none before.
  bool reachesError = false;       ///< It did not before.
  bool isCertain = true;           ///< All states and values were compared.

  /// A sentence for each of these but the last: `this can no longer happen: enter`.
  std::vector<std::string> describe(const LabelTable &labels) const;
};

BehaviorChange compare(const Behavior &before, const Behavior &after);

/// `a, b, c`, without the middle of a long run.
std::string describeRun(const BadRun &run, const LabelTable &labels);

} // namespace tenon

#endif // TENON_BEHAVIOR_BEHAVIOR_H
