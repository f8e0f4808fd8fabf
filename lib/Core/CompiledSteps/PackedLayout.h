//===- PackedLayout.h - The bit fields of a state -------------------------===//

#ifndef TENON_LIB_CORE_COMPILEDSTEPS_PACKEDLAYOUT_H
#define TENON_LIB_CORE_COMPILEDSTEPS_PACKEDLAYOUT_H

#include "PackedFlags.h"

#include "tenon/Core/CompiledSteps/StepPlan.h"

#include "llvm/ADT/BitVector.h"

namespace tenon {

/// Assigns bit fields to locations and variables. The fields of a component are adjacent. No component is ever stored
/// in ERROR, but the monitor may be.
struct PackedLayout {
  /// A Boolean array becomes a list of `wanted.flags` entries if that is much shorter, and a sequence gets bits for
  /// `wanted.items` items. A variable that is `pinned` keeps all its bits. `domains` is StepPlan::domains.
  explicit PackedLayout(const ProgramSystem &system, StateRoom wanted = {}, const llvm::BitVector &pinned = {},
                        llvm::ArrayRef<SmallDomain> domains = {});
  /// Creates the layout of a row, in which each number is a whole word. It has no locations, and no negative number can
  /// be written to it.
  explicit PackedLayout(llvm::ArrayRef<ProgramVariable> rowVariables);

  size_t words() const { return ends.size(); }
  bool isStoredAsList(VariableId id) const { return !flags[id].list.empty(); }
  /// Returns the field of each element, or the list entries if the variable isStoredAsList().
  llvm::ArrayRef<BitField> cellsOf(VariableId id) const {
    if (isStoredAsList(id))
      return flags[id].list;
    return llvm::ArrayRef(cells).slice(rows.offset(id), rows.size(id));
  }
  /// Returns the field of a slot, as StepSlots numbers them.
  const BitField &fieldOf(size_t slot) const {
    return slot < locations.size() ? locations[slot] : cells[slot - locations.size()];
  }
  Place placeOf(const uint64_t *state) const;

  /// The space of a variable. Its elements from `end` on have no bits, and can only be `padding`.
  struct Room {
    int64_t end = 0, padding = 0;
    bool hasUniformCells = false; ///< True if all elements before `end` have the same domain, and bits for it.
    /// The elements that can only be `padding`, or empty if there are none. Nested lists also have some before `end`.
    llvm::BitVector spare = {};
  };

  llvm::ArrayRef<ProgramVariable> variables;
  RowLayout rows;
  BitField startedBit;             ///< This field is 0 only in the zero vector, the state before the initial ones.
  std::vector<BitField> locations; ///< The location field of each component, with the monitor last.
  /// The field of each scalar, in RowLayout order. It has no bits if the variable isStoredAsList().
  std::vector<BitField> cells;
  std::vector<PackedFlags> flags; ///< For each variable, its representation as a set of flags, if it is one.
  std::vector<Room> rooms;        ///< The space of each variable.
  bool hasReducedRoom = false;    ///< True if some variable lacks room for some of its values.
  std::vector<uint64_t> ends{0};  ///< The highest bit of each field.
};

} // namespace tenon

#endif // TENON_LIB_CORE_COMPILEDSTEPS_PACKEDLAYOUT_H
