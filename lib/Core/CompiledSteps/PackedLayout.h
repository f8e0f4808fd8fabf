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
  /// A Boolean array is stored as a list of up to `wanted.sparseSetMembers` true positions if that is much shorter, and
  /// a list gets bits for `wanted.listItems` items. A `pinned` variable keeps all its bits. `domains` is
  /// StepPlan::slotDomains.
  explicit PackedLayout(const ProgramSystem &system, ReservedCapacity wanted = {}, const llvm::BitVector &pinned = {},
                        llvm::ArrayRef<SmallDomain> domains = {});
  /// Creates the layout for unpacked values, in which each number is a whole word. It has no locations, and no negative
  /// number can be written to it.
  explicit PackedLayout(llvm::ArrayRef<ProgramVariable> rowVariables);

  size_t words() const { return fieldEndBits.size(); }
  bool isStoredAsList(VariableId id) const { return !bitSetOfVariable[id].sparseEntries.empty(); }
  /// Returns the field of each element, or the list entries if the variable isStoredAsList().
  llvm::ArrayRef<BitField> fieldsOf(VariableId id) const {
    if (isStoredAsList(id))
      return bitSetOfVariable[id].sparseEntries;
    return llvm::ArrayRef(scalarFields).slice(rowLayout.offset(id), rowLayout.size(id));
  }
  /// Returns the field of a slot, as StepSlots numbers them.
  const BitField &fieldOf(size_t slot) const {
    return slot < locationFields.size() ? locationFields[slot] : scalarFields[slot - locationFields.size()];
  }
  Place placeOf(const uint64_t *state) const;

  /// How a variable is stored. Its elements from `storedLength` on have no bits, and always equal `padding`.
  struct VariableStorage {
    int64_t storedLength = 0, padding = 0;
    bool hasUniformFields = false; ///< True if all elements before `storedLength` have the same domain, and have bits.
    /// The elements that always equal `padding`, or empty if there are none. In nested lists, some precede
    /// `storedLength`.
    llvm::BitVector paddingOnlyElements = {};
  };

  llvm::ArrayRef<ProgramVariable> variables;
  RowLayout rowLayout;
  BitField
      startedBit; ///< This bit is 0 only in the artificial all-zero start state, which precedes the initial states.
  std::vector<BitField> locationFields; ///< The location field of each component, with the monitor last.
  /// The bit field of each scalar, in RowLayout order. A field has width 0 if its variable isStoredAsList().
  std::vector<BitField> scalarFields;
  std::vector<PackedFlags> bitSetOfVariable; ///< For each variable that is a Boolean array, how it is stored.
  std::vector<VariableStorage> variableStorage;
  bool hasReducedCapacity = false; ///< True if some list or set has less space than its type allows.
  std::vector<uint64_t> fieldEndBits{
      0}; ///< For each word of the state, a mask with the highest bit of each of its fields.
};

} // namespace tenon

#endif // TENON_LIB_CORE_COMPILEDSTEPS_PACKEDLAYOUT_H
