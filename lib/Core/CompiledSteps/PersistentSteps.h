//===- PersistentSteps.h - Persistent sets of compiled steps --------------===//
//
// A set of enabled steps is persistent if no run without them can take a step that conflicts with one of them
// (Godefroid, "Partial-Order Methods for the Verification of Concurrent Systems", 1996). The enabled steps are
// partitioned into *conflict groups*, so that steps of different groups do not conflict. For all groups at once, a
// least fixpoint then finds the steps that stay disabled as long as no step of the group is taken: a step needs its
// components to reach their locations, and some step to write into each false conjunct of its guard. A union of groups
// is persistent if this rules out all steps that conflict with it.
//
// Persistent sets preserve deadlocks. They preserve violations and ERROR if no step is postponed forever. So each set
// must have an *advancing* step, where no infinite run consists only of advancing steps (Kurshan et al., "Static
// Partial Order Reduction", 1998). The monitor is a component like any other, so steps that it sees conflict with it
// and with each other.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_CORE_COMPILEDSTEPS_PERSISTENTSTEPS_H
#define TENON_LIB_CORE_COMPILEDSTEPS_PERSISTENTSTEPS_H

#include "StepTable.h"

namespace tenon {

/// The conflicts and preconditions of all steps, which the threads of a search share. A *fact* is a precondition: that
/// a component is at a location, or that a conjunct of a guard holds.
struct StepDependencies {
  StepDependencies(const StepTable &table, const StepReductions &reductions);

  struct Step {
    llvm::SmallVector<uint32_t, 4>
        requiredFacts; ///< The step's preconditions: its source locations and the conjuncts of its guard.
    llvm::SmallVector<uint32_t, 6> enabledFacts; ///< The preconditions of other steps that this step may make true.
    std::vector<uint32_t>
        conflicts; ///< The conflicting steps, except those that need a common component at another location.
    uint32_t rule = 0;
    bool isAdvancing =
        false; ///< True if the step satisfies the cycle proviso, and is enabled wherever its `requiredFacts` hold.
  };
  struct GuardConjunct {
    PackedCode::CompiledTerm compiledTerm;
    llvm::SmallVector<uint64_t, 4> readBits; ///< The bits of a state that the condition can depend on.
  };

  std::vector<Step> steps;
  /// For each entry of StepTable::locationRules, the steps that start there. The entry's index is also its fact number.
  std::vector<llvm::SmallVector<uint32_t, 2>> stepsByLocation;
  std::vector<GuardConjunct> guardConjuncts;
  PackedCode code;
};

/// Chooses persistent sets. Each thread needs its own object.
class PersistentSteps {
public:
  PersistentSteps(const StepTable &steps, const StepDependencies &shared);

  /// Returns the sorted rules of a persistent set that satisfies the cycle proviso, or nothing if all enabled steps are
  /// needed. The result is valid until the next call. Takes a few passes over all steps.
  llvm::ArrayRef<uint32_t> choosePersistentSet(const uint64_t *state);

private:
  /// A set of conflict groups, with a bit for each.
  using GroupMask = uint64_t;
  static constexpr GroupMask AllGroups = ~GroupMask(0);
  struct ConflictGroup {
    /// The groups that a persistent set must contain along with this one, or AllGroups if no smaller set is known.
    GroupMask requiredGroups = 0;
    unsigned stepCount = 0;
    bool hasAdvancingStep = false;
  };

  void findEnabledSteps(const uint64_t *state);
  bool findConflictGroups();
  void findStepsReachableOutside();
  GroupMask smallestPersistentUnion();
  bool isPersistent(GroupMask chosen, const uint64_t *state) const;

  const StepTable &table;
  const StepDependencies &dependencies;
  PackedMachine machine;
  std::vector<uint64_t> previousState; ///< The state of the last call of choosePersistentSet().
  std::vector<uint8_t> conjunctHolds;  ///< Whether each guard conjunct holds in `previousState`.
  std::vector<uint32_t> enabledSteps, worklist, chosenRules;
  std::vector<ConflictGroup> conflictGroups;
  std::vector<GroupMask>
      groupBitOfStep; ///< For each step, the bit of its conflict group, or 0 if the step is disabled.
  /// For each fact and each step, the conflict groups such that a run without the group's steps may still reach it.
  std::vector<GroupMask> factReachableWithout, stepReachableWithout;
};

} // namespace tenon

#endif // TENON_LIB_CORE_COMPILEDSTEPS_PERSISTENTSTEPS_H
