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
  bool resetDead = true;   ///< Reset a variable where it is dead, that is, written before it is read.
  bool dropUnused = false; ///< With resetDead, also reset a variable that is read only to compute dead ones.
  bool mergeLocal = false; ///< Treat steps without a partner as safe.
  /// Treat as safe the steps by which a queue's only reader takes from it while it is not empty, and those by which its
  /// only writer adds to it while it has room.
  bool orderBuffers = false;
  /// With mergeLocal, also treat as safe the calls and shared accesses that conflict with no step of another component.
  bool mergePrivate = false;
  /// Where no component is eager, take only a persistent set of steps, if a sample of states shows that this pays.
  bool persistentSets = false;
  /// Merge states that differ by a permutation of identical threads. Each permutation is proved on the steps.
  bool symmetry = false;
  /// Give each number only the bits that its reachable values need. This changes no state and no step.
  bool narrowFields = false;
  /// Require symmetries to preserve each mover's statement, and all that a thread's role in a step depends on. They
  /// then preserve what each thread can still do, provided that the search follows NamedStep::images.
  bool keepsRoles = false;
  /// If not 0, prove symmetries only for states in which no list or sorted set is longer than this. The cost of the
  /// proof is then independent of any greater capacity.
  unsigned longestList = 0;

  /// The four passes from mergeLocal to persistentSets make up the partial-order reduction.
  static StepPasses all(bool partialOrder = true, bool symmetry = true) {
    return {true, true, partialOrder, partialOrder, partialOrder, partialOrder, symmetry, true};
  }
};

/// The number of members that a state reserves space for in each container. 0 means the full capacity of the type.
struct StateRoom {
  unsigned items = 0; ///< The limit for a list or a sorted set.
  unsigned flags = 0; ///< The limit for a set of flags with very many possible members.
};

struct StepReductions;

struct StepPlan {
  struct AtLocation {
    llvm::BitVector live; ///< The variables of the component that are kept.
    /// The safe transitions, by their positions. The component is eager if `condition` holds and one of them is
    /// enabled.
    llvm::SmallVector<uint32_t, 2> safe = {};
    Term condition = nullptr;
    bool isLocal = true; ///< True if no safe transition uses a buffer.
  };
  std::vector<std::vector<AtLocation>> components;
  /// For each buffer, the components that it can make eager.
  std::vector<llvm::SmallVector<uint32_t, 2>> bufferUsers;
  /// The domain of each slot (StepAccess.h) after narrowFields. Empty if all slots have the domains of their types.
  std::vector<SmallDomain> domains;
  /// The results of persistentSets and symmetry, or null.
  std::shared_ptr<const StepReductions> reductions;
  /// True if a pass other than resetDead, persistentSets and narrowFields has had an effect. See also
  /// CompiledSteps::reduces().
  bool reduces = false;
  /// If set, every step is a separate transition, even an eager one, and its action indexes
  /// CompiledSteps::namedSteps().
  bool namesSteps = false;
  /// If set, steps that the `bound` cuts are only recorded, and have no successor. See CompiledSteps::hasSeenCut().
  bool dropsCuts = false;
  /// The system with its binders and choices expanded, or null. If set, the members above refer to this system.
  std::shared_ptr<const ProgramSystem> copies;
  /// The space for containers. A step that needs more makes the search incomplete (CompiledSteps::isIncomplete()).
  StateRoom room;
  /// True if the symmetries rely on StepPasses::longestList. Lengths in `domains` then end there, and a longer list
  /// also makes the search incomplete.
  bool limitsLists = false;
};

/// Runs the passes. For a deadlock to be preserved, the monitor must have no constraints. It takes a few passes over
/// the transitions for each component and each level of nested loops. The last four passes list the steps, and do
/// nothing if there are many thousands. The system must outlive the plan.
StepPlan planSteps(const ProgramSystem &system, StepPasses passes);
/// Like the overload above, but the passes that list the steps spend from a budget, and stop when it runs out.
StepPlan planSteps(const ProgramSystem &system, StepPasses passes, const Budget &budget);
/// Returns the greatest capacity of any list or sorted set, or 0 if there is none.
unsigned greatestCapacityOf(const ProgramSystem &system);
/// Returns true if some list or sorted set has such a large capacity that omitting its unused elements pays.
bool hasLongLists(llvm::ArrayRef<ProgramVariable> variables);
/// Returns the capacity of the lists or sorted sets whose lengths this variable stores, or 0 for any other variable.
unsigned capacityOfColumn(const ProgramVariable &variable);
/// Like capacityOfColumn(), but for a sorted set at most the number of values of its element type.
unsigned maxLengthOfColumn(const ProgramVariable &variable);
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
double bitsOfSymmetry(const ProgramSystem &system);
/// Returns a line for each location, with the live variables and the condition under which the component is eager. Then
/// come the steps that cannot form a persistent set alone, the symmetries, and the narrowed variables.

std::string describePlan(const ProgramSystem &system, const StepPlan &plan);

} // namespace tenon

#endif // TENON_CORE_COMPILEDSTEPS_STEPPLAN_H
