//===- StepReductions.h - Results of the passes over all steps ------------===//

#ifndef TENON_LIB_CORE_COMPILEDSTEPS_STEPREDUCTIONS_H
#define TENON_LIB_CORE_COMPILEDSTEPS_STEPREDUCTIONS_H

#include "tenon/Core/CompiledSteps/Asymmetry.h"
#include "tenon/Core/CompiledSteps/StepAccess.h"
#include "tenon/Core/CompiledSteps/StepPlan.h"

#include <map>

namespace tenon {

/// A permutation of the integers, as a map from those that it moves to their images.
using ValueRenaming = std::map<int64_t, int64_t>;

/// A permutation of states under which each step has a *counterpart*, a step with the corresponding effect on the
/// image. Slot values are given as offsets from the slot's least value, so the monitor's ERROR is 0.
struct StepSymmetry {
  /// A condition under which a slot is unused and keeps its value, such as "the list's length is at most 2".
  struct RenamingExemption {
    unsigned conditionSlot;
    llvm::BitVector exemptingValues;
  };
  struct SlotImage {
    unsigned targetSlot = 0;
    std::vector<uint32_t> imageOfValue = {}; ///< The image of each value. Empty for the identity.
    llvm::SmallVector<RenamingExemption, 0> exemptions = {};

    uint32_t operator()(uint32_t value) const { return imageOfValue.empty() ? value : imageOfValue[value]; }
  };
  /// The slots of a set whose members are sorted.
  struct SortedSet {
    unsigned lengthSlot, slotsPerMember;
    std::vector<unsigned> memberSlots; ///< `slotsPerMember` slots for each member, the most significant first.

    int64_t capacity() const { return std::ssize(memberSlots) / slotsPerMember; }
  };

  using Counterparts = std::vector<llvm::SmallVector<uint32_t, 1>>;

  std::vector<SlotImage> images;     ///< For each slot, where the symmetry moves it and how it renames its values.
  std::vector<SortedSet> setsToSort; ///< The sets that must be sorted again after the slots are mapped, in this order.
  /// For each step s, the steps that can simulate it: if s leads from x to y, one of them leads from the image of x to
  /// the image of y. Which one may depend on x. The list may be empty if s is never taken after a symmetry was applied.
  Counterparts counterparts;
  unsigned cycleLength = 2; ///< The number of threads that the symmetry rotates, which is 2 for a swap.
  std::string description;
};

struct StepReductions {
  std::unique_ptr<StepSlots> slots;
  std::vector<StaticStep> steps;
  /// True if some step leads to a violation or to ERROR. If none does, reductions need no cycle proviso.
  bool canFail = false;
  llvm::BitVector
      eagerSteps; ///< The steps that go before those of all other components. No infinite run consists only of them.
  /// The steps that satisfy the cycle proviso of persistent sets: no infinite run consists only of them. They include
  /// `eagerSteps`. Set only if persistent sets are wanted.
  std::optional<llvm::BitVector> advancingSteps;
  unsigned maxListLengthInProofs =
      0; ///< The list length up to which symmetries are proved, or 0 for the full capacity.
  std::vector<StepSymmetry> symmetries;
  std::vector<Asymmetry> asymmetries;
};

/// Translates a plan for StepPlan::expandedSystem back to the system with its loops. Returns nullopt if an expanded
/// choice is a safe step, or if the expanded steps are faster. In the result's `reductions`, only the symmetries'
/// images are valid.
std::optional<StepPlan> planWithoutExpansion(const ProgramSystem &system, StepPlan plan);

/// Returns true if some variable contains a list, a sorted set, an option or a union.
bool hasVariableSizeData(const ProgramSystem &system);

/// A slot that stores the length of a list or a sorted set.
struct LengthSlot {
  unsigned slot, capacity;
};
std::vector<LengthSlot> lengthSlotsOf(const ProgramSystem &system);

/// Returns the domain of each slot.
std::vector<SmallDomain> domainsOfSlots(const ProgramSystem &system);

/// Returns for each slot a subrange of its domain that covers the reachable states and their images under the
/// symmetries. Visits a step at most about ten times for each variable that it reads.
std::vector<SmallDomain> findReachedValues(const ProgramSystem &system, const StepReductions &reductions);

/// Computes StepReductions::advancingSteps. From each loop of a control graph, it excludes the step with the most
/// conflicts.
llvm::BitVector findAdvancingSteps(const ProgramSystem &system, const StepReductions &reductions);

/// Fills in the symmetries and asymmetries, by guessing swaps and rotations of a component's instances and proving
/// them. The work is bounded.
void addSymmetries(const ProgramSystem &system, const StepPlan &plan, StepReductions &reductions, const Budget &budget);

/// Fills StaticStep::participantRoles.
void assignStepRoles(const ProgramSystem &system, llvm::MutableArrayRef<StaticStep> steps);
/// Returns true if a symmetry maps shared variables, buffers and marked locations to ones of the same kind.
bool preservesComponentKinds(const ProgramSystem &system, const StepSlots &slots, const StepSymmetry &symmetry);

} // namespace tenon

#endif // TENON_LIB_CORE_COMPILEDSTEPS_STEPREDUCTIONS_H
