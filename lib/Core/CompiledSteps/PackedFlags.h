//===- PackedFlags.h - Sets within packed states --------------------------===//

#ifndef TENON_LIB_CORE_COMPILEDSTEPS_PACKEDFLAGS_H
#define TENON_LIB_CORE_COMPILEDSTEPS_PACKEDFLAGS_H

#include "tenon/Core/Program/FiniteValues.h"

namespace tenon {

struct BitField {
  uint32_t word = 0, shift = 0;
  uint64_t mask = 0; ///< In its place.
  SmallDomain domain;

  int64_t get(const uint64_t *state) const { return domain.low + static_cast<int64_t>((state[word] & mask) >> shift); }
  void set(uint64_t *state, int64_t value) const {
    state[word] = (state[word] & ~mask) | static_cast<uint64_t>(value - domain.low) << shift;
  }
};

/// An array of truth values. It is either a row of neighboring bits, or a list of the positions that are true. Each
/// entry of a list is a position plus 1. The entries ascend, and those behind the last are 0, so equal sets are equal
/// bits. Each function adds the bits that it looks at or changes to `touched`.
struct PackedFlags {
  /// The least position from `from` to `last` that is true, or else a greater number. Both are inside the array.
  int64_t next(const uint64_t *state, int64_t from, int64_t last, uint64_t *touched) const;
  /// It is only for a list, and is false if that has no room.
  bool set(uint64_t *state, int64_t position, bool value, uint64_t *touched) const;
  void clear(uint64_t *state, uint64_t *touched) const;

  int64_t length = 0; ///< It is 0 for a variable that is no such array.
  int64_t firstBit = 0;
  std::vector<BitField> list; ///< It is empty for a row of bits.
};

} // namespace tenon

#endif // TENON_LIB_CORE_COMPILEDSTEPS_PACKEDFLAGS_H
