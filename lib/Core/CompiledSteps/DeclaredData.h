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

/// The effect of a permutation of thread identities at one site.
struct SiteChange {
  ValueRenaming values;
  std::vector<std::pair<unsigned, unsigned>> movedSlots =
      {}; ///< Simultaneous moves, from the first slot to the second.
  std::vector<unsigned> renamed = {};
  /// Empty, or one for each renamed slot, in addition to the exemptions that follow from its type.
  std::vector<StepSymmetry::Exemption> exemptions = {};
};

/// A variable as declared in the source. It consists of consecutive variables of the system, with consecutive slots.
struct DeclaredSlots {
  /// Returns the effect of a renaming at a site, in terms of the system's slots.
  SiteChange changeAt(size_t site, ValueRenaming values) const;

  VariableId first = 0;
  DataType type;
  unsigned begin = 0, end = 0;
  std::vector<unsigned> slots = {};    ///< The slot of each scalar.
  std::vector<SmallDomain> sites = {}; ///< The domain of each site.
  /// The sorted sets in the variable. An inner set comes before the enclosing one.
  std::vector<StepSymmetry::SortedSet> sets = {};
  bool hasNestedSets = false;
  size_t slotsInUse = 0; ///< The number of slots that are not spare.
};

/// The declared variables and their slots. The image of a live slot must depend only on live slots, so any length, tag
/// or order that a search may reset too early is left out here.
struct DeclaredData {
  struct Slot {
    VariableId variable = 0;
    SmallDomain domain;
    llvm::SmallVector<StepSymmetry::Exemption, 0> unusedWhen = {}; ///< The slot is unused if one of these applies.
    std::optional<int64_t> padding = {}; ///< The value of the slot while it is unused, if that is certain.
    /// The constant value of the slot, if its whole declared variable never changes. Such a variable has no sites.
    std::optional<int64_t> fixedValue = {};
    bool isSpare = false; ///< True if no list gets long enough to use the slot, so it always holds its padding.
    bool isInFlatSet = false, isSizeOfFlatSet = false;
  };

  /// The domains of list lengths are capped at StepReductions::longestList.
  DeclaredData(const ProgramSystem &system, const StepPlan &plan, const StepReductions &reductions);

  std::vector<DeclaredSlots> variables;
  std::vector<Slot> slots;
  size_t slotsInUse = 0;                         ///< The number of slots that are not spare.
  std::vector<StepSymmetry::SortedSet> flatSets; ///< The sorted sets of the variables that have no nested sets.
};

} // namespace tenon

#endif // TENON_LIB_CORE_COMPILEDSTEPS_DECLAREDDATA_H
