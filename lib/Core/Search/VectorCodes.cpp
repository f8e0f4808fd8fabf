//===- VectorCodes.cpp - Short codes for sparse vectors -------------------===//

#include "VectorCodes.h"

namespace tenon::detail {

unsigned bitsOfVectors(const Product &product) {
  return (product.words() - 1) * 64 + llvm::bit_width(product.endsOfFields().back() | 1);
}

/// Cuts the vector into pieces of at most 16 bits, so that their tables fit into the cache. A piece ends at a field
/// boundary, unless a single field is longer.
VectorCodes::VectorCodes(const Product &product) : words(product.words()) {
  constexpr unsigned MaxPieceBits = 16;
  std::vector<uint64_t> ends = product.endsOfFields();
  for (unsigned word = 0; word < words; ++word)
    for (unsigned shift = 0; ends[word] != 0;) {
      uint64_t near = ends[word] % (1 << MaxPieceBits);
      unsigned bits = near ? llvm::bit_width(near) : MaxPieceBits;
      pieces.push_back({word, shift, (uint64_t(1) << bits) - 1, PageBuffer(sizeof(uint64_t) << bits),
                        PageBuffer(sizeof(uint16_t) << bits)});
      if (!pieces.back().parts || !pieces.back().values)
        exhausted = true;
      shift += bits;
      ends[word] >>= bits;
    }
}

uint64_t VectorCodes::add(Piece &piece, uint64_t value) {
  std::lock_guard guard(lock);
  uint64_t &part = piece.parts.as<uint64_t>()[value];
  if (part != 0)
    return part;
  if (llvm::has_single_bit(piece.count)) {
    if (usedBits == bitOwners.size()) {
      exhausted = true;
      return 0;
    }
    bitOwners[usedBits] = {&piece - pieces.data(), piece.count};
    piece.codeBits |= uint64_t(1) << usedBits++;
  }
  piece.values.as<uint16_t>()[piece.count++] = value;
  // Increment `lastCode` as a counter that uses only the bits in `codeMask`.
  piece.last = (piece.last - piece.codeBits) & piece.codeBits;
  __atomic_store_n(&part, ~piece.last, __ATOMIC_RELEASE);
  return ~piece.last;
}

void VectorCodes::encode(const uint64_t *vectors, size_t count, uint64_t *codes) {
  constexpr size_t Batch = 512; // This many vectors stay in the cache while all pieces are encoded.
  std::fill_n(codes, count, 0);
  for (size_t first = 0; first < count && !exhausted; first += Batch)
    for (Piece &piece : pieces) {
      const auto *parts = piece.parts.as<uint64_t>();
      uint64_t shift = piece.shift, mask = piece.mask, stride = words;
      for (size_t i = first, end = std::min(first + Batch, count), at = first * stride + piece.word; i < end;
           ++i, at += stride) {
        uint64_t value = vectors[at] >> shift & mask, part = __atomic_load_n(parts + value, __ATOMIC_ACQUIRE);
        if (part == 0) [[unlikely]]
          part = add(piece, value);
        codes[i] |= ~part;
      }
    }
}

const uint64_t *VectorCodes::decode(uint64_t code, Decoded &last) const {
  if (last.vector.empty()) [[unlikely]] {
    last.numbers.resize(pieces.size());
    last.vector.resize(words);
  }
  uint32_t *numbers = last.numbers.data();
  for (uint64_t changed = std::exchange(last.code, code) ^ code; changed; changed &= changed - 1) {
    auto [piece, weight] = bitOwners[llvm::countr_zero(changed)];
    numbers[piece] ^= weight;
  }
  uint64_t *vector = last.vector.data(), word = 0;
  for (const Piece &piece : pieces) {
    word = (piece.shift == 0 ? 0 : word) | uint64_t(piece.values.as<uint16_t>()[*numbers++]) << piece.shift;
    vector[piece.word] = word;
  }
  return vector;
}

bool VectorCodes::decodesTo(uint64_t code, const uint64_t *vector) const {
  Decoded decoded;
  return std::equal(vector, vector + words, decode(code, decoded));
}

/// Estimates the memory in use, counting only the pages that may have been written.
size_t VectorCodes::bytes() const {
  size_t total = 0;
  for (const Piece &piece : pieces)
    total += std::min<uint64_t>(piece.parts.bytes() + piece.values.bytes(), (piece.count + 1) * PagePool::PageBytes);
  return total;
}

} // namespace tenon::detail
