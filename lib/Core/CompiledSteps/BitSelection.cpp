//===- BitSelection.cpp - Some bits of a state, as a key ------------------===//

#include "BitSelection.h"

namespace tenon {

/// Adds some bits of a state word, rotated so that they overlap no earlier piece. Returns false if there is no room.
bool BitSelection<0>::KeyWordPieces::tryAddPiece(uint32_t word, uint64_t bits) {
  uint64_t taken = 0;
  for (unsigned i = 0; i < count; ++i)
    taken |= std::rotl(masks[i], rotations[i]);
  for (uint8_t rotation = 0; rotation < 64 && count < masks.size(); ++rotation)
    if ((std::rotl(bits, rotation) & taken) == 0) {
      masks[count] = bits;
      sourceWords[count] = word;
      rotations[count++] = rotation;
      return true;
    }
  return false;
}

bool BitSelection<0>::add(llvm::ArrayRef<uint64_t> bits) {
  bool isWider = false;
  for (size_t w = 0; w < mask.size(); ++w) {
    isWider |= (bits[w] & ~mask[w]) != 0;
    mask[w] |= bits[w];
  }
  if (!isWider)
    return false;
  piecesOfKeyWord.assign(1, {});
  for (uint32_t w = 0; w < mask.size(); ++w)
    if (mask[w] != 0 && !piecesOfKeyWord.back().tryAddPiece(w, mask[w]))
      piecesOfKeyWord.emplace_back().tryAddPiece(w, mask[w]);
  key.resize(piecesOfKeyWord.size());
  return true;
}

} // namespace tenon
