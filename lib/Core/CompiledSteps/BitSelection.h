//===- BitSelection.h - Some bits of a state, as a key --------------------===//

#ifndef TENON_LIB_CORE_COMPILEDSTEPS_BITSELECTION_H
#define TENON_LIB_CORE_COMPILEDSTEPS_BITSELECTION_H

#include "llvm/ADT/ArrayRef.h"
#include "llvm/ADT/SmallVector.h"

#include <array>
#include <bit>

namespace tenon {

/// Makes keys that are equal just for the states that agree in the selected bits. Words is the length of a state.
template <unsigned Words> class BitSelection {
public:
  explicit BitSelection(size_t /*words*/) {}

  /// Selects these bits, too. It is true if any are new, and older keys then mean nothing.
  bool add(llvm::ArrayRef<uint64_t> bits) {
    std::array<uint64_t, Words> before = mask;
    for (size_t w = 0; w < Words; ++w)
      mask[w] |= bits[w];
    return mask != before;
  }
  size_t keyWords() const { return Words; }
  std::array<uint64_t, Words> keyOf(const uint64_t *state) const {
    std::array<uint64_t, Words> key;
    for (size_t w = 0; w < Words; ++w)
      key[w] = state[w] & mask[w];
    return key;
  }

private:
  std::array<uint64_t, Words> mask{};
};

/// Of a long state, few bits are selected. Its words are rotated so that these fall into each other's gaps.
template <> class BitSelection<0> {
public:
  explicit BitSelection(size_t words) : mask(words) {}

  bool add(llvm::ArrayRef<uint64_t> bits);
  size_t keyWords() const { return key.size(); }
  /// It is good until the next call.
  llvm::ArrayRef<uint64_t> keyOf(const uint64_t *state) {
    uint64_t sum = 0, *out = key.data();
    for (const Piece &piece : pieces) {
      sum |= std::rotl(state[piece.word] & piece.mask, piece.rotation);
      if (piece.endsWord)
        *out++ = std::exchange(sum, 0);
    }
    return key;
  }
  llvm::ArrayRef<uint64_t> lastKey() const { return key; }

private:
  struct Piece {
    uint64_t mask;
    uint32_t word;
    uint8_t rotation;
    bool endsWord;
  };
  llvm::SmallVector<Piece, 4> pieces;
  llvm::SmallVector<uint64_t, 2> key;
  std::vector<uint64_t> mask;
};

} // namespace tenon

#endif // TENON_LIB_CORE_COMPILEDSTEPS_BITSELECTION_H
