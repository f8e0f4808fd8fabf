//===- DeclaredData.h - Where variables can hold thread identities --------===//
//
// A *site* is a place in a type at which the identity of a thread could stand: a scalar, or the index of an array. The
// type `set<Message>[3]` has one for its index, and one for each member of Message. To permute the identities at a
// site moves some slots, or renames their values. Permutations at different sites commute.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_CORE_COMPILEDSTEPS_DECLAREDDATA_H
#define TENON_LIB_CORE_COMPILEDSTEPS_DECLAREDDATA_H

#include "StepReductions.h"

namespace tenon {

/// How permuting thread identities at one scalar or array index of a type moves state slots and renames their values.
struct SlotPermutation {
  ValueRenaming valueRenaming;
  std::vector<std::pair<unsigned, unsigned>> movedSlots =
      {}; ///< Pairs of a source slot and a target slot. All moves happen at once.
  std::vector<unsigned> renamedSlots = {};
  /// For each of `renamedSlots`, a further condition under which it keeps its value, besides being unused. May be
  /// empty.
  std::vector<StepSymmetry::RenamingExemption> exemptions = {};
};

/// A variable as declared in the source. Lowering has split it into consecutive ProgramVariables with consecutive
/// slots.
struct DeclaredSlots {
  /// Returns how the system's slots change if the values at `identitySiteDomains[site]` are renamed.
  SlotPermutation permutationAtSite(size_t site, ValueRenaming values) const;

  VariableId firstVariable = 0;
  DataType type;
  unsigned beginSlot = 0, endSlot = 0;
  std::vector<unsigned> slotOfScalar = {}; ///< The slot of each scalar.
  std::vector<SmallDomain> identitySiteDomains =
      {}; ///< The domain of each scalar or array index in the type that may hold a thread identity.
  /// The sorted sets in the variable. An inner set comes before the enclosing one.
  std::vector<StepSymmetry::SortedSet> sortedSets = {};
  bool hasNestedSets = false;
  size_t usableSlotCount = 0; ///< The number of slots for which DeclaredData::Slot::isAlwaysUnused is false.
};

/// The source-level variables and their slots, for symmetry proofs. A symmetry's effect on a live slot must depend only
/// on live slots. So a list length, variant tag or set order is ignored if a search may reset it while its data is
/// live.
struct DeclaredData {
  struct Slot {
    VariableId variable = 0;
    SmallDomain domain;
    llvm::SmallVector<StepSymmetry::RenamingExemption, 0> unusedWhen =
        {};                              ///< Conditions on lengths and tags. The slot is unused if any of them holds.
    std::optional<int64_t> padding = {}; ///< The value of the slot while it is unused, if that is certain.
    /// The constant value of the slot, if its whole declared variable never changes. Such a variable is not permuted.
    std::optional<int64_t> fixedValue = {};
    bool isAlwaysUnused = false; ///< True if no list gets long enough to use the slot, so it always holds its padding.
    bool isInUnnestedSet = false, isSizeOfUnnestedSet = false;
  };

  /// The domains of list lengths are capped at StepReductions::maxListLengthInProofs.
  DeclaredData(const ProgramSystem &system, const StepPlan &plan, const StepReductions &reductions);

  std::vector<DeclaredSlots> variables;
  std::vector<Slot> slots;
  size_t usableSlotCount = 0; ///< The number of slots for which Slot::isAlwaysUnused is false.
  std::vector<StepSymmetry::SortedSet>
      unnestedSortedSets; ///< The sorted sets of the variables that have no nested sets.
};

} // namespace tenon

#endif // TENON_LIB_CORE_COMPILEDSTEPS_DECLAREDDATA_H
