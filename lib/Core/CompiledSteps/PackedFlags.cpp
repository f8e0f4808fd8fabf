//===- PackedFlags.cpp - Sets within packed states ------------------------===//

#include "PackedFlags.h"

#include "llvm/ADT/bit.h"

namespace tenon {

/// Returns the mask of the bits from `first` to `last` that lie in the same word as `first`.
static uint64_t bitsWithinWord(uint64_t first, uint64_t last) {
  return UINT64_MAX << first % 64 & UINT64_MAX >> (last / 64 == first / 64 ? 63 - last % 64 : 0);
}

int64_t PackedFlags::nextTruePosition(const uint64_t *state, int64_t from, int64_t last, uint64_t *touched) const {
  for (const BitField &entry : sparseEntries) {
    touched[entry.word] |= entry.mask;
    if (int64_t stored = entry.get(state); stored == 0 || stored > from)
      return stored == 0 ? length : stored - 1;
  }
  for (uint64_t bit = firstBit + from, end = firstBit + last; sparseEntries.empty() && bit <= end;
       bit = (bit | 63) + 1) {
    uint64_t mask = bitsWithinWord(bit, end);
    touched[bit / 64] |= mask;
    if (uint64_t found = state[bit / 64] & mask)
      return static_cast<int64_t>(bit - bit % 64) + llvm::countr_zero(found) - firstBit;
  }
  return length;
}

bool PackedFlags::set(uint64_t *state, int64_t position, bool value, uint64_t *touched) const {
  auto entryAt = [&](size_t i) -> int64_t {
    if (i == sparseEntries.size())
      return 0;
    touched[sparseEntries[i].word] |= sparseEntries[i].mask;
    return sparseEntries[i].get(state);
  };
  size_t at = 0;
  int64_t moved = position + 1;
  while (entryAt(at) != 0 && entryAt(at) < moved)
    ++at;
  if ((entryAt(at) == moved) == value)
    return true;
  for (; moved != 0 && at < sparseEntries.size(); ++at) {
    int64_t following = entryAt(value ? at : at + 1);
    sparseEntries[at].set(state, value ? moved : following);
    moved = following;
  }
  return moved == 0;
}

void PackedFlags::clear(uint64_t *state, uint64_t *touched) const {
  auto clearBits = [&](uint64_t word, uint64_t mask) {
    touched[word] |= mask;
    state[word] &= ~mask;
  };
  for (const BitField &entry : sparseEntries)
    clearBits(entry.word, entry.mask);
  for (uint64_t bit = firstBit, end = firstBit + length - 1; sparseEntries.empty() && bit <= end; bit = (bit | 63) + 1)
    clearBits(bit / 64, bitsWithinWord(bit, end));
}

} // namespace tenon
