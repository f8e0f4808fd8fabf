//===- tenon/Core/CompiledSteps/StepPlan.h - Passes before a search of states -===//
//
// These passes make a search of single states smaller without changing a program, so that a run still has every
// statement. Each preserves whether a violation, ERROR and a deadlock can be reached.
//
// A step is safe if nothing that others do can disable it or change its effect, and the monitor cannot see it. Where
// all steps that a component could take are safe, they are a persistent set (Godefroid, "Partial-Order Methods for the
// Verification of Concurrent Systems", 1996), and the component is eager: it moves before anybody else. Some safe steps
// are left out so that no cycle is eager, which would starve the others (Kurshan et al., "Static Partial Order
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
  bool resetDead = true;     ///< A variable is forgotten where it is written before it is read.
  bool dropUnused = false;   ///< With resetDead, it is also forgotten if it is read only to compute forgotten ones.
  bool mergeLocal = false;   ///< Steps without a partner are safe.
  bool orderBuffers = false; ///< So are those of the only reader of a queue with items, and the only writer with room.
  /// With mergeLocal, so are calls and uses of shared variables that conflict with no step of anybody else.
  bool mergePrivate = false;
  /// Where nobody is eager, only a persistent set of steps is taken, if a sample of states shows that this pays.
  bool persistentSets = false;
  /// States that differ by a permutation of equal threads count as one. Each permutation is proved on the steps.
  bool symmetry = false;
  /// A number gets only the bits for the values that it can reach. This changes no state and no step.
  bool narrowFields = false;
  /// A symmetry also keeps the statement of each mover, and all that the role of a thread in a step depends on. So it
  /// keeps what each thread can still do, if the search follows NamedStep::images.
  bool keepsRoles = false;
  /// Unless it is 0, symmetries are proved only for the states in which no list or sorted set has more members. The
  /// proof then costs the same for each greater capacity.
  unsigned longestList = 0;

  /// The four passes from mergeLocal to persistentSets make up the partial-order reduction.
  static StepPasses all(bool partialOrder = true, bool symmetry = true) {
    return {true, true, partialOrder, partialOrder, partialOrder, partialOrder, symmetry, true};
  }
};

/// How many members a state has room for in each container. 0 stands for as many as its type allows.
struct StateRoom {
  unsigned items = 0; ///< In a list or a sorted set.
  unsigned flags = 0; ///< In a set of flags with very many possible members.
};

struct StepReductions;

struct StepPlan {
  struct AtLocation {
    llvm::BitVector live; ///< The variables of the component that are kept.
    /// The safe transitions, by their positions. The component is eager if `condition` holds and one of them is
    /// enabled.
    llvm::SmallVector<uint32_t, 2> safe = {};
    Term condition = nullptr;
    bool isLocal = true; ///< None of them uses a buffer.
  };
  std::vector<std::vector<AtLocation>> components;
  /// For each buffer, these are the components that it can make eager.
  std::vector<llvm::SmallVector<uint32_t, 2>> ends;
  /// The values that narrowFields has left to each slot (StepAccess.h). It is empty if all have those of their types.
  std::vector<SmallDomain> domains;
  /// What persistentSets and symmetry have found, if anything.
  std::shared_ptr<const StepReductions> reductions;
  /// Whether a pass other than resetDead, persistentSets and narrowFields has had an effect. See also
  /// CompiledSteps::reduces().
  bool reduces = false;
  /// Each step is a transition of its own, also an eager one, and its action is for CompiledSteps::namedSteps().
  bool namesSteps = false;
  /// The steps that the bound cuts are only noted, and lead nowhere. See CompiledSteps::hasSeenCut().
  bool dropsCuts = false;
  /// If it is set, the members above are about this system, in which the binders and choices are written out.
  std::shared_ptr<const ProgramSystem> copies;
  /// A step that needs more makes the search CompiledSteps::isIncomplete().
  StateRoom room;
  /// The symmetries rest on StepPasses::longestList. So `domains` ends there, and a longer list makes the search
  /// incomplete too.
  bool limitsLists = false;
};

/// Runs the passes. For a deadlock to be preserved, the monitor must have no constraints. It takes a few passes over
/// the transitions for each component and each level of nested loops. The last four passes list the steps, and do
/// nothing if there are many thousands. The system must outlive the plan.
StepPlan planSteps(const ProgramSystem &system, StepPasses passes);
/// The same, but the passes that list the steps spend their work from a budget, and end with it.
StepPlan planSteps(const ProgramSystem &system, StepPasses passes, const Budget &budget);
/// The greatest capacity of a list or a sorted set, which is 0 if there is none.
unsigned greatestCapacityOf(const ProgramSystem &system);
/// Whether there is a list or a sorted set with so many places that it pays to leave out the empty ones.
bool hasLongLists(llvm::ArrayRef<ProgramVariable> variables);
/// The capacity of the lists or sorted sets whose lengths a variable has. It is 0 for any other variable.
unsigned capacityOfColumn(const ProgramVariable &variable);
/// The same, except that a set has no more members than their type has values.
unsigned mostItemsOfColumn(const ProgramVariable &variable);
/// The variables with the ranges that they have while no list or sorted set has more than so many members.
std::vector<ProgramVariable> withShortLists(std::vector<ProgramVariable> variables, unsigned longest);

/// Whether the plan has found a symmetry.
bool hasSymmetry(const StepPlan &plan);
/// About so many states have one representative under its symmetries.
double statesMergedBy(const StepPlan &plan);

/// planSteps() finds fewer symmetries where there are binders or choices, and takes each loop for one that uses all
/// that it could. So this function writes them out first, unless there are more copies than the passes could make use
/// of, or the budget ends. The copies and the proofs of symmetry spend their work from it.
StepPlan planWithCopies(const ProgramSystem &system, StepPasses passes, const Budget &budget);
/// About what it takes to compile all steps, which a search does on its way without counting it.
Work workOfCompiling(const ProgramSystem &system);
/// Whether planWithCopies() would make any.
bool needsCopies(const ProgramSystem &system, StepPasses passes);
/// Whether a plan may leave fewer states than another, which planSteps() has made without symmetry.
bool leavesFewerStates(const StepPlan &plan, const StepPlan &other);
/// The binary logarithm of the number of ways to permute the copies of each component. No symmetry saves more.
double bitsOfSymmetry(const ProgramSystem &system);

/// A line for each location, with the variables that are kept and the condition under which the component is eager.
/// Then come the steps that no persistent set may consist of, the symmetries, and the narrowed variables.

std::string describePlan(const ProgramSystem &system, const StepPlan &plan);

} // namespace tenon

#endif // TENON_CORE_COMPILEDSTEPS_STEPPLAN_H
