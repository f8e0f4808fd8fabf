//===- StepReductions.h - What the passes over all steps have found -------===//

#ifndef TENON_LIB_CORE_COMPILEDSTEPS_STEPREDUCTIONS_H
#define TENON_LIB_CORE_COMPILEDSTEPS_STEPREDUCTIONS_H

#include "tenon/Core/CompiledSteps/Asymmetry.h"
#include "tenon/Core/CompiledSteps/StepAccess.h"
#include "tenon/Core/CompiledSteps/StepPlan.h"

#include <map>

namespace tenon {

/// A permutation of all numbers. It lists those that it moves, each with its image.
using ValueRenaming = std::map<int64_t, int64_t>;

/// A map of states under which each step has a counterpart that does the same. Values count from the least of their
/// slot, so that the monitor's ERROR is 0.
struct StepSymmetry {
  /// While this slot has one of these values, another slot means nothing, and its value is not renamed.
  struct Exemption {
    unsigned slot;
    llvm::BitVector values;
  };
  struct Image {
    unsigned slot = 0;
    std::vector<uint32_t> values = {}; ///< It is empty if all stay as they are.
    llvm::SmallVector<Exemption, 0> exemptions = {};

    uint32_t operator()(uint32_t value) const { return values.empty() ? value : values[value]; }
  };
  /// The slots of a set whose members ascend.
  struct SortedSet {
    unsigned length, width;
    std::vector<unsigned> items; ///< Each member has `width` of them, of which the first counts most.

    int64_t capacity() const { return std::ssize(items) / width; }
  };

  using Counterparts = std::vector<llvm::SmallVector<uint32_t, 1>>;

  std::vector<Image> images;   ///< By slot.
  std::vector<SortedSet> sets; ///< These are sorted again in the image, one after the other.
  /// For each step, the steps that do to the image of a state what it does to the state. It may depend on the state
  /// which of them does. A step that is never taken behind a symmetry may have none.
  Counterparts counterparts;
  unsigned order = 2; ///< It exchanges two threads, or rotates so many.
  std::string description;
};

/// With more steps, none are listed.
constexpr size_t MaxListedSteps = 5000;
/// With more, there are no persistent sets, because each state takes a pass over all steps.
constexpr size_t MaxPersistentSteps = 1000;

struct StepReductions {
  std::unique_ptr<StepSlots> slots;
  std::vector<StaticStep> steps;
  /// If no step leads to a violation or to ERROR, nothing is lost where a component never gets its turn.
  bool canFail = false;
  llvm::BitVector isEager; ///< By step. No endless run has only these.
  /// It is set if persistent sets are wanted. It has the eager steps and more, and no endless run has only these
  /// either.
  std::optional<llvm::BitVector> advances;
  unsigned longestList = 0; ///< As in StepPasses.
  std::vector<StepSymmetry> symmetries;
  std::vector<Asymmetry> asymmetries;
};

/// What a plan with copies means for the system with its loops. There is none if some copy is eager, or if the copies
/// are quicker. Of its reductions, only the images of the symmetries apply.
std::optional<StepPlan> planForLoops(const ProgramSystem &system, StepPlan plan);

/// Whether some variable has a list, a sorted set, an option or a union in it.
bool hasVariants(const ProgramSystem &system);

/// A slot that has the length of a list or a sorted set.
struct LengthSlot {
  unsigned slot, capacity;
};
std::vector<LengthSlot> lengthSlotsOf(const ProgramSystem &system);

/// The values of each slot.
std::vector<SmallDomain> domainsOfSlots(const ProgramSystem &system);

/// For each slot, a part of these that covers the reachable states and their images under the symmetries. It looks at a
/// step about ten times for each variable that this reads, at most.
std::vector<SmallDomain> findReachedValues(const ProgramSystem &system, const StepReductions &reductions);

/// Computes StepReductions::advances. Each loop loses the step that has the most conflicts.
llvm::BitVector findAdvancingSteps(const ProgramSystem &system, const StepReductions &reductions);

/// Fills the symmetries and asymmetries. It guesses exchanges and rotations of the copies of a component, and proves
/// them. Its work is bounded.
void addSymmetries(const ProgramSystem &system, const StepPlan &plan, StepReductions &reductions, const Budget &budget);

/// Fills StaticStep::roles.
void addRoles(const ProgramSystem &system, llvm::MutableArrayRef<StaticStep> steps);
/// Whether a symmetry maps shared variables, buffers and the marks of locations to their like.
bool keepsKinds(const ProgramSystem &system, const StepSlots &slots, const StepSymmetry &symmetry);

} // namespace tenon

#endif // TENON_LIB_CORE_COMPILEDSTEPS_STEPREDUCTIONS_H
