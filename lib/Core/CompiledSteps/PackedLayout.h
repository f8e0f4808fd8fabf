//===- PackedLayout.h - The bit fields of a state -------------------------===//

#ifndef TENON_LIB_CORE_COMPILEDSTEPS_PACKEDLAYOUT_H
#define TENON_LIB_CORE_COMPILEDSTEPS_PACKEDLAYOUT_H

#include "PackedFlags.h"

#include "tenon/Core/CompiledSteps/StepPlan.h"

#include "llvm/ADT/BitVector.h"

namespace tenon {

/// The fields of a component lie side by side. No component is ever stored in ERROR, but the monitor may be.
struct PackedLayout {
  /// An array of truth values is a list of `wanted.flags` entries if that is much shorter, and a sequence has bits for
  /// `wanted.items` items. A variable that is `pinned` keeps all its bits. `domains` is StepPlan::domains.
  explicit PackedLayout(const ProgramSystem &system, StateRoom wanted = {}, const llvm::BitVector &pinned = {},
                        llvm::ArrayRef<SmallDomain> domains = {});
  /// The layout of a row, in which each number is a whole word. It has no locations, and no negative number can be
  /// written to it.
  explicit PackedLayout(llvm::ArrayRef<ProgramVariable> rowVariables);

  size_t words() const { return ends.size(); }
  bool isListed(VariableId id) const { return !flags[id].list.empty(); }
  /// The field of each element, or else the entries of the list.
  llvm::ArrayRef<BitField> cellsOf(VariableId id) const {
    if (isListed(id))
      return flags[id].list;
    return llvm::ArrayRef(cells).slice(rows.offset(id), rows.size(id));
  }
  /// By the numbers of StepSlots.
  const BitField &fieldOf(size_t slot) const {
    return slot < locations.size() ? locations[slot] : cells[slot - locations.size()];
  }
  Place placeOf(const uint64_t *state) const;

  /// The elements of a variable from `end` on have no bits, and can only be `padding`.
  struct Room {
    int64_t end = 0, padding = 0;
    bool isEven = false; ///< All others have the same values, and bits for them.
    /// The elements that can only be `padding`. Nested lists also have some before `end`. It is empty if there are
    /// none.
    llvm::BitVector spare = {};
  };

  llvm::ArrayRef<ProgramVariable> variables;
  RowLayout rows;
  BitField hasBegun;               ///< It is 0 only in the state before the initial ones.
  std::vector<BitField> locations; ///< As in a Place.
  std::vector<BitField> cells;     ///< As in a row. Those of a list have no bits.
  std::vector<PackedFlags> flags;  ///< By variable.
  std::vector<Room> rooms;         ///< By variable.
  bool isShortened = false;        ///< Some variable has no room for all its values.
  std::vector<uint64_t> ends{0};   ///< The highest bit of each field.
};

} // namespace tenon

#endif // TENON_LIB_CORE_COMPILEDSTEPS_PACKEDLAYOUT_H
