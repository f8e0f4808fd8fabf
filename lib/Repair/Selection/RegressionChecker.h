//===- RegressionChecker.h - What a repair makes worse --------------------===//
//
// Goals are incomplete specifications, so a repair must also preserve what the faulty model did correctly (von Essen
// and Jobstmann, "Program Repair without Regret", 2013).
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_REPAIR_SELECTION_REGRESSIONCHECKER_H
#define TENON_LIB_REPAIR_SELECTION_REGRESSIONCHECKER_H

#include "EditClaims.h"
#include "GuaranteedActions.h"

#include "tenon/Repair/Selection/EditSearch.h"

namespace tenon {

/// The behavior that the violated goals ask a repair to remove. Losing it is not held against the repair.
struct AllowedLosses {
  /// The actions that a goal never allows, and those that it allows only a bounded number of times.
  llvm::DenseSet<LabelId> forbiddenActions, finitelyAllowedActions;
  llvm::DenseSet<LabelId> valuesAfterViolation; ///< The labels, such as `put.3`, whose value occurs only after a
                                                ///< violation, although the action occurs earlier with other values.
  llvm::DenseSet<LabelId> actionsInGoals;       ///< The actions that the goals mention.
  bool forbidsStuckThreads = false;
};

/// Finds the behavior that an edited model loses, and the faults that it adds, compared with the faulty model.
class RegressionChecker {
public:
  /// `numbers` are the sample values for unbounded data. All arguments must outlive this object.
  RegressionChecker(LoadedModel &faulty, const RepairSettings &settings, const std::vector<Rational> &numbers,
                    const Budget &budget)
      : faulty(faulty), settings(settings), sampleInputValues(numbers), budget(budget) {}

  /// Records which behavior a repair may lose because the goal `violated` forbids it. Actions that the goal never
  /// allows may disappear, and those that it allows only finitely often may stop recurring.
  void addAllowedLosses(const RepairQuestion &violated);
  /// Determines whether a safety violation occurs only when a thread is preempted between two of its actions. If so,
  /// each thread is correct on its own, and a repair has to preserve each thread's behavior.
  void detectRace(const RepairQuestion &violated);
  /// Returns the names of the actions that the violated goals never allow with any values, both before and after
  /// relabeling.
  llvm::StringSet<> forbiddenActionNames() const;
  ActionFacts actionFactsOf(const std::string &system);

  /// Returns true if an edited version reaches behavior that the bug had made unreachable: an action gains its missing
  /// partner, or an action of the system or a goal becomes possible. Faults in that new part cannot be blamed on the
  /// edit.
  bool exposesHiddenBehavior(const std::string &system, const Behavior &after, uint64_t effort);

  /// Records in `revision` what has become worse in `system`, exploring up to the work limit `effort`. `isAsked` marks
  /// the system under repair, for which the ranking penalties are set too. Returns the new behavior, or nullopt if
  /// there is no such system.
  std::optional<Behavior> assessLosses(Revision &revision, const std::string &system, Lowering &lowering,
                                       uint64_t effort, bool isAsked, uint64_t &work);

  /// Returns the property process of a safety formula over actions, or null if `formula` names none.
  LtsRef propertyProcessOf(llvm::StringRef formula) const;
  SpaceOptions optionsFor(llvm::StringRef property, bool showsStores = false) const;
  std::unique_ptr<StateSpace> spaceFor(llvm::StringRef system, llvm::StringRef property, Lowering &lowering,
                                       bool showsStores = false) const;

  bool countsRunsAfterLoss = true; ///< If true, the changed runs are counted even for a version that has lost behavior.
  bool trustsSamples =
      true; ///< If true, an action counts as lost even if the search that missed it covered only some of the states.

private:
  struct Baseline {
    std::unique_ptr<StateSpace> space;
    AllowedLosses allowed;
    /// The actions that one process performs alone, although processes synchronize on another action with the same
    /// name.
    llvm::DenseSet<LabelId> unpartneredActions;
    llvm::DenseSet<LabelId> actionsUnpartneredByValue; ///< The `unpartneredActions` that differ from a synchronized
                                                       ///< action only in their values.
    llvm::DenseSet<LabelId> bufferClearActions;        ///< The actions that empty a buffer.
    llvm::StringSet<>
        jointActionNames; ///< The names of the actions that are synchronized for at least some of their values.
    Behavior::Names missingGoalActions; ///< The actions that a violated goal waits for, and that the system lacks.
    std::optional<GuaranteedActions> contract; ///< The actions that the contract guarantees. Set only if the system is
                                               ///< one definition, isolated under its assumptions.
    Behavior::Names assignedVariables; ///< The variables that the system assigns. Filled only if `contract` is set.
    /// A cache of the system's behavior, by work limit and avoided actions.
    std::map<std::pair<uint64_t, std::set<LabelId>>, Behavior> behaviorCache;
    /// Whether a run ends in a deadlock of the faulty system, keyed by the run's labels and thread schedule.
    std::map<std::pair<std::vector<LabelId>, std::vector<uint64_t>>, bool> deadlockCache;
  };
  Baseline &baselineOf(const std::string &system);
  const Behavior &faultyBehaviorAvoiding(const std::set<LabelId> &avoided, const std::string &system, uint64_t effort);
  bool faultyModelHasDeadlock(const BadRun &run, const std::string &system);
  /// Returns true if a version's deadlock is caused by its edits.
  bool isNewDeadlock(const BadRun &run, const std::string &system, const Behavior &before);
  /// Compares two behaviors. Ignores calls, hidden actions, and actions that the edit has only renamed.
  BehaviorChange changeOfActions(const Baseline &before, const Behavior &from, const Behavior &after,
                                 const Model &version, bool renames) const;
  /// Returns sentences about the actions that were impossible in the faulty model, and still cannot happen.
  std::vector<std::string> describeDeadActions(const Baseline &before, const Behavior &all, StateSpace &space,
                                               const Behavior &after, Behavior::Names dead) const;
  Behavior::Names actionsWithFewValuesLeft(const Behavior &before, const Behavior &after) const;
  Behavior::Names deadActions(const Baseline &before, const Behavior &all, const Behavior &allowed,
                              const Behavior &after) const;
  /// Counts the actions that a violated goal waits for, and that neither the faulty system nor the version has.
  size_t countMissingGoalActions(const Baseline &before, const Behavior &after) const;
  size_t countUnpartneredActions(const Baseline &before, const Behavior &after) const;
  /// Penalizes a candidate for each truth value that a violated invariant's subformulas provably no longer take
  /// (InvariantCases.h).
  void assessInvariantCases(Revision &revision, const std::string &system, Lowering &lowering, uint64_t effort,
                            uint64_t &work);
  /// Returns a label without its trailing values.
  llvm::StringRef nameWithoutValues(LabelId label) const;
  llvm::StringRef baseNameOf(LabelId label) const { return lastWordOf(settings.sema.labels->path(label)); }

  LoadedModel &faulty;
  const RepairSettings &settings;
  const std::vector<Rational> &sampleInputValues;
  const Budget &budget;
  std::map<std::string, AllowedLosses> allowedLosses; ///< The allowed losses of each system with a violated goal.
  std::map<std::string, Baseline> baselines;
  /// For each system and violated invariant, the result of countInvariantCases() in the faulty model.
  std::map<std::string, std::map<std::string, size_t>> invariantCaseCounts;
  mutable llvm::StringMap<LtsRef> formulaMonitorCache;
  bool failureNeedsPreemption = false;
};

} // namespace tenon

#endif // TENON_LIB_REPAIR_SELECTION_REGRESSIONCHECKER_H
