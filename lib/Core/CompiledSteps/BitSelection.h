//===- BitSelection.h - Some bits of a state, as a key --------------------===//

#ifndef TENON_LIB_CORE_COMPILEDSTEPS_BITSELECTION_H
#define TENON_LIB_CORE_COMPILEDSTEPS_BITSELECTION_H

#include "llvm/ADT/ArrayRef.h"
#include "llvm/ADT/SmallVector.h"

#include <array>
#include <bit>

namespace tenon {

/// Builds keys that are equal exactly for states that agree in the selected bits. `Words` is the length of a state.
template <unsigned Words> class BitSelection {
public:
  explicit BitSelection(size_t /*words*/) {}

  /// Adds these bits to the selection. Returns true if any are new, which invalidates all earlier keys.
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

/// The specialization for long states, in which few bits are selected. To shorten the key, it rotates the selected bits
/// of several state words so that they fit into one key word without overlap.
template <> class BitSelection<0> {
public:
  explicit BitSelection(size_t words) : piecesOfKeyWord(1), key(1), mask(words) {}

  bool add(llvm::ArrayRef<uint64_t> bits);
  size_t keyWords() const { return key.size(); }
  /// Returns the key of a state, valid until the next call.
  llvm::ArrayRef<uint64_t> keyOf(const uint64_t *state) {
    for (size_t w = 0; w < key.size(); ++w)
      key[w] = wordOfKey(w, state);
    return key;
  }
  uint64_t wordOfKey(size_t number, const uint64_t *state) const {
    const KeyWordPieces &of = piecesOfKeyWord.data()[number];
    auto piece = [&](unsigned i) { return std::rotl(state[of.sourceWords[i]] & of.masks[i], of.rotations[i]); };
    return piece(0) | piece(1) | piece(2) | piece(3);
  }

private:
  /// Up to four masked and rotated state words that form one key word. All four are always combined, to avoid branches.
  struct KeyWordPieces {
    std::array<uint64_t, 4> masks{};
    std::array<uint32_t, 4> sourceWords{};
    std::array<uint8_t, 4> rotations{};
    uint8_t count = 0;

    bool tryAddPiece(uint32_t word, uint64_t bits);
  };
  llvm::SmallVector<KeyWordPieces, 1> piecesOfKeyWord;
  llvm::SmallVector<uint64_t, 2> key;
  std::vector<uint64_t> mask;
};

} // namespace tenon

#endif // TENON_LIB_CORE_COMPILEDSTEPS_BITSELECTION_H
