//===- Regret.h - What a repair makes worse -------------------------------===//
//
// Goals never say everything, so the faulty model is part of the specification (von Essen and Jobstmann, "Program
// Repair without Regret", 2013).
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_REPAIR_SELECTION_REGRET_H
#define TENON_LIB_REPAIR_SELECTION_REGRET_H

#include "EditClaims.h"
#include "GuaranteedActions.h"

#include "tenon/Repair/Selection/EditSearch.h"

namespace tenon {

/// The behavior that the violated goals ask a repair to remove, and whose loss is therefore no cost.
struct AllowedLosses {
  /// The actions that a goal never allows, and those that it allows only a bounded number of times.
  llvm::DenseSet<LabelId> forbiddenActions, limitedActions;
  llvm::DenseSet<LabelId> valuesAfterViolation; ///< The labels with values that an action has only after a violation.
  llvm::DenseSet<LabelId> watchedByGoals;       ///< The actions that the goals mention.
  bool forbidsStuckThreads = false;
};

/// Finds out what a version of a model makes worse than the faulty one.
class Regret {
public:
  /// `numbers` are the sample values for unbounded data. All arguments must outlive this.
  Regret(LoadedModel &faulty, const RepairSettings &settings, const std::vector<Rational> &numbers,
         const Budget &budget)
      : faulty(faulty), settings(settings), numbers(numbers), budget(budget) {}

  /// Records which losses a violated goal permits. Actions that it never allows may disappear, and those that it allows
  /// only a few times may stop recurring.
  void addAllowedLosses(const RepairQuestion &violated);
  /// Finds out whether a safety violation requires a thread to be preempted between two of its actions. If so, each
  /// thread is correct on its own, and a repair has to keep what it does.
  void detectRace(const RepairQuestion &violated);
  /// Returns the names of the actions that the violated goals never allow with any values, both before and after
  /// relabeling.
  llvm::StringSet<> forbiddenActionNames() const;
  ActionFacts factsAbout(const std::string &system);

  /// Returns true if a version exposes a part of the system that the fault has hidden: an action gets its partner, or
  /// an action of the system or a goal can happen for the first time. The faulty model says nothing about that part.
  bool exposesHiddenBehavior(const std::string &system, const Behavior &after, uint64_t effort);

  /// Records in a revision what has become worse in one of its systems, as far as `effort` shows. With `isAsked`, for
  /// the system under repair, also sets the ranking criteria. Returns nullopt if there is no such system.
  std::optional<Behavior> assessLosses(Revision &revision, const std::string &system, Lowering &lowering,
                                       uint64_t effort, bool isAsked, uint64_t &work);

  /// Returns the property process of a safety formula over actions, or null if `formula` names none.
  LtsRef propertyProcessOf(llvm::StringRef formula) const;
  SpaceOptions optionsFor(llvm::StringRef property, bool showsStores = false) const;
  std::unique_ptr<StateSpace> spaceFor(llvm::StringRef system, llvm::StringRef property, Lowering &lowering,
                                       bool showsStores = false) const;

  bool countsRunsAfterLoss = true; ///< If true, the changed runs are counted even for a version that has lost behavior.
  bool trustsSamples = true;       ///< If true, an action that a sample of the states lacks counts as lost.

private:
  struct Baseline {
    std::unique_ptr<StateSpace> space;
    AllowedLosses allowed;
    /// The actions that one process does alone, although another with the same name is joint.
    llvm::DenseSet<LabelId> loneActions;
    llvm::DenseSet<LabelId>
        loneOnlyByValue; ///< The `loneActions` actions that differ from joint ones only in their values.
    llvm::DenseSet<LabelId> bufferClearActions; ///< The actions that empty a buffer.
    llvm::StringSet<> jointNames;               ///< The names of the actions that are joint for some of their values.
    Behavior::Names absentActions; ///< The actions that a violated goal waits for, and that the system lacks.
    std::optional<GuaranteedActions> contract; ///< Set if the system is a definition under its assumptions.
    Behavior::Names assignedVariables;         ///< The variables that such a definition stores to.
    /// A cache of the system's behavior, by work limit and avoided actions.
    std::map<std::pair<uint64_t, std::set<LabelId>>, Behavior> behaviors;
    /// A cache of whether the system has a deadlock after a run, by the run's steps and turns.
    std::map<std::pair<std::vector<LabelId>, std::vector<uint64_t>>, bool> deadlocks;
  };
  Baseline &baselineOf(const std::string &system);
  const Behavior &behaviorWithout(const std::set<LabelId> &avoided, const std::string &system, uint64_t effort);
  bool hasDeadlock(const BadRun &run, const std::string &system);
  /// Returns true if a version's deadlock is caused by its edits.
  bool isNewDeadlock(const BadRun &run, const std::string &system, const Behavior &before);
  /// Compares two behaviors, ignoring the actions that are only auxiliary, or have only been renamed.
  BehaviorChange changeOfActions(const Baseline &before, const Behavior &from, const Behavior &after,
                                 const Model &version, bool renames) const;
  /// Returns sentences about the actions that the fault has prevented, and that still cannot happen.
  std::vector<std::string> describeDeadActions(const Baseline &before, const Behavior &all, StateSpace &space,
                                               const Behavior &after, Behavior::Names dead) const;
  Behavior::Names deadActions(const Baseline &before, const Behavior &all, const Behavior &allowed,
                              const Behavior &after) const;
  /// Counts the actions that a violated goal waits for, and that neither the faulty system nor the version has.
  size_t countAbsentActions(const Baseline &before, const Behavior &after) const;
  size_t countLoneActions(const Baseline &before, const Behavior &after) const;
  /// Counts the cases of a violated invariant that a revision has surely lost.
  void assessInvariantCases(Revision &revision, const std::string &system, Lowering &lowering, uint64_t effort,
                            uint64_t &work);
  /// Returns a label without its trailing values.
  llvm::StringRef nameWithoutValues(LabelId label) const;
  llvm::StringRef lastNameOf(LabelId label) const { return lastWordOf(settings.sema.labels->path(label)); }

  LoadedModel &faulty;
  const RepairSettings &settings;
  const std::vector<Rational> &numbers;
  const Budget &budget;
  std::map<std::string, AllowedLosses> allowedLosses; ///< The allowed losses of each system with a violated goal.
  std::map<std::string, Baseline> baselines;
  /// The violated invariants of each system, with their numbers of cases (InvariantCases.h).
  std::map<std::string, std::map<std::string, size_t>> invariants;
  mutable llvm::StringMap<LtsRef> formulas;
  bool isRace = false;
};

} // namespace tenon

#endif // TENON_LIB_REPAIR_SELECTION_REGRET_H
