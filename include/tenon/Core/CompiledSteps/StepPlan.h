//===- tenon/Core/CompiledSteps/StepPlan.h - Reductions for explicit-state search -===//
//
// These passes shrink an explicit-state search without changing the programs, so that a run still shows every
// statement. Each preserves the reachability of violations, ERROR and deadlocks.
//
// A step is *safe* if no other component can disable it or change its effect, and the monitor cannot see it. Where all
// steps that a component could take are safe, they form a persistent set (Godefroid, "Partial-Order Methods for the
// Verification of Concurrent Systems", 1996), and the component is *eager*: it moves before all others. Some safe steps
// are excluded so that no cycle is entirely eager, which would starve the others (Kurshan et al., "Static Partial Order
// Reduction", 1998).
//
// The passes up to mergePrivate only let safe steps go first. So they also preserve terminal sets and stutter-invariant
// formulas over what the monitor sees. The next two do not: a persistent set may postpone a step that the monitor sees,
// and a cycle of representatives need not be one of the system.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_CORE_COMPILEDSTEPS_STEPPLAN_H
#define TENON_CORE_COMPILEDSTEPS_STEPPLAN_H

#include "tenon/Core/Program/FiniteValues.h"
#include "tenon/Core/Program/ProgramSystem.h"
#include "tenon/Support/Budget.h"

#include "llvm/ADT/BitVector.h"

namespace tenon {

struct StepPasses {
  bool resetDeadVariables = true; ///< Reset a variable where it is dead, that is, written before it is read.
  bool dropUnused = false; ///< With resetDeadVariables, also reset a variable that is read only to compute dead ones.
  bool mergeLocal =
      false; ///< Let a step in which only one component takes part go first, as a safe step of partial-order reduction.
  /// Let a receive from a nonempty queue go first if the queue has only one reader, and likewise a send to a queue with
  /// free space if it has only one writer.
  bool orderBuffers = false;
  /// With mergeLocal, also let calls and shared accesses go first if they conflict with no step of another component.
  bool mergePrivate = false;
  /// Where no component can go first, take only a persistent set of steps, if sampled states show that this saves work.
  bool persistentSets = false;
  /// Merge states that differ by a permutation of identical threads. Each permutation is proved on the steps.
  bool symmetry = false;
  /// Give each number only the bits that its reachable values need. This changes no state and no step.
  bool narrowFields = false;
  /// Require symmetries to map each step to one of the same statement and kind of action. They then preserve what each
  /// thread can still do, provided that the search tracks threads by NamedStep::componentImages.
  bool preservesThreadRoles = false;
  /// If not 0, prove symmetries only for states in which no list or sorted set is longer than this. The cost of the
  /// proof is then independent of any greater capacity.
  unsigned maxListLengthInProofs = 0;

  /// The four passes from mergeLocal to persistentSets make up the partial-order reduction.
  static StepPasses all(bool partialOrder = true, bool symmetry = true) {
    return {true, true, partialOrder, partialOrder, partialOrder, partialOrder, symmetry, true};
  }
};

/// The number of members that a state reserves space for in each container. 0 means the full capacity of the type.
struct ReservedCapacity {
  unsigned listItems = 0; ///< The limit for a list or a sorted set.
  unsigned sparseSetMembers =
      0; ///< The limit for a set with very many possible members, which is then stored as a list and not as bits.
};

struct StepReductions;

struct StepPlan {
  struct LocationPlan {
    llvm::BitVector liveVariables; ///< The component's variables that are not reset at this location.
    /// The indices of the safe transitions, which are invisible and independent of other components. The component
    /// moves before all others if `eagerCondition` holds and one of them is enabled.
    llvm::SmallVector<uint32_t, 2> safeTransitions = {};
    Term eagerCondition = nullptr;
    bool usesNoBuffer = true; ///< True if no safe transition here sends to or receives from a buffer.
  };
  std::vector<std::vector<LocationPlan>> locationPlans;
  /// For each buffer, the components that may go first (be eager) depending on how full it is.
  std::vector<llvm::SmallVector<uint32_t, 2>> bufferUsers;
  /// The domain of each slot (StepAccess.h) after StepPasses::narrowFields. Empty if no domain was narrowed.
  std::vector<SmallDomain> slotDomains;
  /// The results of StepPasses::persistentSets and StepPasses::symmetry, or null.
  std::shared_ptr<const StepReductions> reductions;
  /// True if a pass other than resetDeadVariables, persistentSets and narrowFields has had an effect. See also
  /// CompiledSteps::appliesReduction().
  bool appliesReduction = false;
  /// If set, steps are never merged into one transition, and the action of each transition is an index into
  /// CompiledSteps::namedSteps().
  bool namesSteps = false;
  /// If set, a step that exceeds the model's `bound` has no successor, and only sets
  /// CompiledSteps::hasSeenStepCutByBound().
  bool dropsStepsCutByBound = false;
  /// The system with its binders and choices expanded, or null. If set, the plan's components and slots refer to it.
  std::shared_ptr<const ProgramSystem> expandedSystem;
  /// The space for containers. A step that needs more makes the search incomplete (CompiledSteps::isIncomplete()).
  ReservedCapacity reservedCapacity;
  /// True if the symmetries were proved only up to StepPasses::maxListLengthInProofs. `slotDomains` then caps list
  /// lengths there, and a longer list makes the search incomplete.
  bool assumesMaxListLength = false;
};

/// Plans the reductions that `passes` asks for. For a deadlock to be preserved, the monitor must have no constraints.
/// Takes a few passes over the transitions for each component and each level of nested loops. The passes mergePrivate,
/// persistentSets, symmetry and narrowFields list all steps, and do nothing if there are many thousands. The system
/// must outlive the plan.
StepPlan planSteps(const ProgramSystem &system, StepPasses passes);
/// Like planSteps() without a budget, but the passes that list all steps spend from `budget`, and stop when it runs
/// out.
StepPlan planSteps(const ProgramSystem &system, StepPasses passes, const Budget &budget);
/// Returns the greatest capacity of any list or sorted set, or 0 if there is none.
unsigned maxListCapacityOf(const ProgramSystem &system);
/// Returns true if some list or sorted set has such a large capacity that omitting its unused elements saves work.
bool hasLongLists(llvm::ArrayRef<ProgramVariable> variables);
/// If this variable stores the lengths of lists or sorted sets, returns their capacity, and otherwise 0.
unsigned capacityOfLengthVariable(const ProgramVariable &variable);
/// Like capacityOfLengthVariable(), but for a sorted set at most the number of values of its element type.
unsigned maxValueOfLengthVariable(const ProgramVariable &variable);
/// Returns the variables with their ranges narrowed to states in which no list or sorted set is longer than `longest`.
std::vector<ProgramVariable> withShortLists(std::vector<ProgramVariable> variables, unsigned longest);

/// Returns true if the plan has found a symmetry.
bool hasSymmetry(const StepPlan &plan);
/// Estimates how many states share one representative under the plan's symmetries.
double estimateOrbitSize(const StepPlan &plan);

/// Like planSteps(), but first expands binders and choices into a copy for each value. Without that, planSteps() finds
/// fewer symmetries, and assumes that a loop accesses everything that it could. Skips the expansion if there would be
/// more copies than the passes could use, or if the budget runs out. The expansion and the symmetry proofs spend from
/// the budget.
StepPlan planWithExpansion(const ProgramSystem &system, StepPasses passes, const Budget &budget);
/// Estimates the work of compiling all steps, which a search does on demand without counting it.
Work workOfCompiling(const ProgramSystem &system);
/// Returns true if planWithExpansion() would expand anything.
bool needsPlanExpansion(const ProgramSystem &system, StepPasses passes);
/// Returns true if `plan` may leave fewer states than `other`, which planSteps() has made without symmetry.
bool leavesFewerStates(const StepPlan &plan, const StepPlan &other);
/// Returns log2 of the number of permutations of the instances of each component. No symmetry saves more bits.
double maxBitsSavedBySymmetry(const ProgramSystem &system);
/// Describes the plan for debugging. Each location gets a line with its live variables and the condition under which
/// its component goes first. Then come the steps that violate the cycle proviso, the symmetries and the narrowed
/// variables.

std::string describePlan(const ProgramSystem &system, const StepPlan &plan);

} // namespace tenon

#endif // TENON_CORE_COMPILEDSTEPS_STEPPLAN_H
