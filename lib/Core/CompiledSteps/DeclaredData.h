//===- DeclaredData.h - Where the variables of the source can hold identities -===//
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

/// What a permutation of identities does at one site.
struct SiteChange {
  ValueRenaming values;
  std::vector<std::pair<unsigned, unsigned>> moved = {}; ///< The first of each pair goes to the second, all at once.
  std::vector<unsigned> renamed = {};
  /// If there are any, each renamed slot has one, beside those that its type gives it.
  std::vector<StepSymmetry::Exemption> exemptions = {};
};

/// A variable of the source, which is a run of the system's. Its slots are neighbors.
struct TypedSlots {
  /// Its slots are those of the system.
  SiteChange changeAt(size_t site, ValueRenaming values) const;

  VariableId first = 0;
  DataType type;
  unsigned begin = 0, end = 0;
  std::vector<unsigned> slots = {};    ///< By scalar.
  std::vector<SmallDomain> sites = {}; ///< The values of each.
  /// An inner set comes before the one around it.
  std::vector<StepSymmetry::SortedSet> sets = {};
  bool nestsSets = false;
  size_t slotsInUse = 0; ///< So many are not spare.
};

/// What becomes of a live slot depends only on slots that are live too. A length, a tag or an order that a search may
/// forget too early is left out here.
struct DeclaredData {
  struct Slot {
    VariableId variable = 0;
    SmallDomain domain;
    llvm::SmallVector<StepSymmetry::Exemption, 0> unused = {}; ///< It is not in use if one of these applies.
    std::optional<int64_t> padding = {};                       ///< Then it has this value, if that is certain.
    /// It always has this value, and the rest of its declared variable does not change either. That has no sites.
    std::optional<int64_t> fixed = {};
    bool isSpare = false; ///< No list gets so long that it is in use, so it has its padding.
    bool isInFlatSet = false, isSizeOfFlatSet = false;
  };

  /// The domains of lengths end with StepReductions::longestList.
  DeclaredData(const ProgramSystem &system, const StepPlan &plan, const StepReductions &reductions);

  std::vector<TypedSlots> variables;
  std::vector<Slot> slots;
  size_t slotsInUse = 0;                         ///< So many are not spare.
  std::vector<StepSymmetry::SortedSet> flatSets; ///< Those of the variables that do not nest them.
};

} // namespace tenon

#endif // TENON_LIB_CORE_COMPILEDSTEPS_DECLAREDDATA_H
