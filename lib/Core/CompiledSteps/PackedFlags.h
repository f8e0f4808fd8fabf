//===- PackedFlags.h - Sets within packed states --------------------------===//

#ifndef TENON_LIB_CORE_COMPILEDSTEPS_PACKEDFLAGS_H
#define TENON_LIB_CORE_COMPILEDSTEPS_PACKEDFLAGS_H

#include "tenon/Core/Program/FiniteValues.h"

namespace tenon {

struct BitField {
  uint32_t word = 0, shift = 0;
  uint64_t mask = 0; ///< The bits of the field within its word, already shifted.
  SmallDomain domain;

  int64_t get(const uint64_t *state) const { return domain.low + static_cast<int64_t>((state[word] & mask) >> shift); }
  void set(uint64_t *state, int64_t value) const {
    state[word] = (state[word] & ~mask) | static_cast<uint64_t>(value - domain.low) << shift;
  }
};

/// A Boolean array in a packed state. It is either a row of adjacent bits, or a list of the positions that are true.
/// Each list entry is a position plus 1. The entries ascend, and unused ones are 0, so equal sets have equal bits. Each
/// function adds the bits that it reads or writes to `touched`.
struct PackedFlags {
  /// Returns the least true position from `from` to `last`, or else a greater number. Both must be inside the array.
  int64_t nextTruePosition(const uint64_t *state, int64_t from, int64_t last, uint64_t *touched) const;
  /// Sets an element of an array that is stored as a list of positions. Returns false if the list is full.
  bool set(uint64_t *state, int64_t position, bool value, uint64_t *touched) const;
  void clear(uint64_t *state, uint64_t *touched) const;

  int64_t length = 0; ///< The number of elements, or 0 if the variable is not a Boolean array.
  int64_t firstBit = 0;
  std::vector<BitField>
      sparseEntries; ///< The fields that list the true positions. Empty if the array is stored as one bit per element.
};

} // namespace tenon

#endif // TENON_LIB_CORE_COMPILEDSTEPS_PACKEDFLAGS_H
