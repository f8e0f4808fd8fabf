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

/// A mapping of states under which each step has a *counterpart*, a step with the corresponding effect. Values are
/// offsets from the least value of their slot, so the monitor's ERROR is 0.
struct StepSymmetry {
  /// While `slot` has one of these values, the exempted slot is meaningless, and its value is not renamed.
  struct Exemption {
    unsigned slot;
    llvm::BitVector values;
  };
  struct Image {
    unsigned slot = 0;
    std::vector<uint32_t> values = {}; ///< The image of each value. Empty for the identity.
    llvm::SmallVector<Exemption, 0> exemptions = {};

    uint32_t operator()(uint32_t value) const { return values.empty() ? value : values[value]; }
  };
  /// The slots of a set whose members are sorted.
  struct SortedSet {
    unsigned length, width;
    std::vector<unsigned> items; ///< `width` slots for each member, the most significant first.

    int64_t capacity() const { return std::ssize(items) / width; }
  };

  using Counterparts = std::vector<llvm::SmallVector<uint32_t, 1>>;

  std::vector<Image> images;   ///< The image of each slot.
  std::vector<SortedSet> sets; ///< The sets to re-sort in the image, in this order.
  /// For each step, the steps that do to the image of a state what it does to the state. Which of them does may depend
  /// on the state. A step that is never taken after a symmetry was applied may have none.
  Counterparts counterparts;
  unsigned order = 2; ///< The number of threads that it rotates, which is 2 for a swap.
  std::string description;
};

/// If a system has more steps than this, none are listed.
constexpr size_t MaxListedSteps = 5000;
/// Persistent sets are not used with more steps than this, because each state takes a pass over all steps.
constexpr size_t MaxPersistentSteps = 1000;

struct StepReductions {
  std::unique_ptr<StepSlots> slots;
  std::vector<StaticStep> steps;
  /// True if some step leads to a violation or to ERROR. If none does, starving a component loses nothing.
  bool canFail = false;
  llvm::BitVector isEager; ///< The eager steps. No infinite run consists only of these.
  /// The advancing steps (PersistentSteps.h), set if persistent sets are wanted. They include the eager steps, and no
  /// infinite run consists only of them.
  std::optional<llvm::BitVector> advances;
  unsigned longestList = 0; ///< The list length up to which symmetries are proved (StepPasses::longestList).
  std::vector<StepSymmetry> symmetries;
  std::vector<Asymmetry> asymmetries;
};

/// Translates a plan with StepPlan::copies to the unexpanded system. Returns nullopt if some copy is eager, or if the
/// copies are faster. Of the result's reductions, only the images of the symmetries apply.
std::optional<StepPlan> planWithoutExpansion(const ProgramSystem &system, StepPlan plan);

/// Returns true if some variable contains a list, a sorted set, an option or a union.
bool hasVariants(const ProgramSystem &system);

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

/// Computes StepReductions::advances. From each loop, it excludes the step with the most conflicts.
llvm::BitVector findAdvancingSteps(const ProgramSystem &system, const StepReductions &reductions);

/// Fills in the symmetries and asymmetries, by guessing swaps and rotations of a component's instances and proving
/// them. The work is bounded.
void addSymmetries(const ProgramSystem &system, const StepPlan &plan, StepReductions &reductions, const Budget &budget);

/// Fills StaticStep::roles.
void assignStepRoles(const ProgramSystem &system, llvm::MutableArrayRef<StaticStep> steps);
/// Returns true if a symmetry maps shared variables, buffers and marked locations to ones of the same kind.
bool preservesKinds(const ProgramSystem &system, const StepSlots &slots, const StepSymmetry &symmetry);

} // namespace tenon

#endif // TENON_LIB_CORE_COMPILEDSTEPS_STEPREDUCTIONS_H
