//===- VectorCodes.cpp - Short codes for sparse vectors -------------------===//

#include "VectorCodes.h"

namespace tenon::detail {

unsigned bitsOfVectors(const Product &product) {
  return (product.words() - 1) * 64 + llvm::bit_width(product.endsOfFields().back() | 1);
}

/// A piece ends where a field does, unless that field alone is too long for a table in the cache.
VectorCodes::VectorCodes(const Product &product) : words(product.words()) {
  constexpr unsigned MaxPieceBits = 14;
  std::vector<uint64_t> ends = product.endsOfFields();
  for (unsigned word = 0; word < words; ++word)
    for (unsigned shift = 0; ends[word] != 0;) {
      uint64_t near = ends[word] % (1 << MaxPieceBits);
      unsigned bits = near ? llvm::bit_width(near) : MaxPieceBits;
      pieces.push_back({word, shift, std::vector<uint64_t>(1 << bits), std::vector<uint16_t>(1 << bits)});
      shift += bits;
      ends[word] >>= bits;
    }
}

uint64_t VectorCodes::add(Piece &piece, uint64_t value) {
  std::lock_guard guard(lock);
  if (piece.parts[value] != 0)
    return piece.parts[value];
  if (llvm::has_single_bit(piece.count)) {
    if (usedBits == meanings.size()) {
      exhausted = true;
      return 0;
    }
    meanings[usedBits] = {&piece - pieces.data(), piece.count};
    piece.ownBits |= uint64_t(1) << usedBits++;
  }
  piece.values[piece.count++] = value;
  // This counts within the bits of the piece.
  piece.last = (piece.last - piece.ownBits) & piece.ownBits;
  __atomic_store_n(&piece.parts[value], ~piece.last, __ATOMIC_RELEASE);
  return ~piece.last;
}

void VectorCodes::encode(const uint64_t *vectors, size_t count, uint64_t *codes) {
  std::fill_n(codes, count, 0);
  for (Piece &piece : pieces) {
    const uint64_t *parts = piece.parts.data();
    uint64_t shift = piece.shift, mask = piece.parts.size() - 1, stride = words;
    for (size_t i = 0, at = piece.word; i < count; ++i, at += stride) {
      uint64_t value = vectors[at] >> shift & mask, part = __atomic_load_n(parts + value, __ATOMIC_ACQUIRE);
      if (part == 0) [[unlikely]]
        part = add(piece, value);
      codes[i] |= ~part;
    }
  }
}

void VectorCodes::decode(uint64_t code, uint64_t *vector) const {
  llvm::SmallVector<uint32_t, 32> numbers(pieces.size());
  for (; code; code &= code - 1) {
    auto [piece, weight] = meanings[llvm::countr_zero(code)];
    numbers[piece] |= weight;
  }
  std::fill_n(vector, words, 0);
  for (size_t i = 0; i < pieces.size(); ++i)
    vector[pieces[i].word] |= uint64_t(pieces[i].values[numbers[i]]) << pieces[i].shift;
}

size_t VectorCodes::bytes() const {
  size_t total = 0;
  for (const Piece &piece : pieces)
    total += piece.parts.size() * (sizeof(uint64_t) + sizeof(uint16_t));
  return total;
}

} // namespace tenon::detail
