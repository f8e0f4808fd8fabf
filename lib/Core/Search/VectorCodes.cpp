//===- VectorCodes.cpp - Short codes for sparse vectors -------------------===//

#include "VectorCodes.h"

#include "tenon/Support/Tuning.h"

namespace tenon::detail {

unsigned bitsOfVectors(const Product &product) {
  return (product.words() - 1) * 64 + llvm::bit_width(product.fieldEndMask().back() | 1);
}

/// Cuts the vector into pieces of at most 16 bits, so that their tables fit into the cache. A piece ends at a field
/// boundary, unless a single field is longer.
VectorCodes::VectorCodes(const Product &product) : words(product.words()) {
  constexpr unsigned MaxPieceBits = 16;
  std::vector<uint64_t> ends = product.fieldEndMask();
  for (unsigned word = 0; word < words; ++word)
    for (unsigned shift = 0; ends[word] != 0;) {
      uint64_t near = ends[word] % (1 << MaxPieceBits);
      unsigned bits = near ? llvm::bit_width(near) : MaxPieceBits;
      pieces.push_back({word, shift, (uint64_t(1) << bits) - 1, PageBuffer(sizeof(uint64_t) << bits),
                        PageBuffer(sizeof(uint16_t) << bits)});
      if (!pieces.back().invertedCodeOfValue || !pieces.back().values)
        exhausted = true;
      shift += bits;
      ends[word] >>= bits;
    }
}

uint64_t VectorCodes::addPieceValue(Piece &piece, uint64_t value) {
  std::lock_guard guard(lock);
  uint64_t &part = piece.invertedCodeOfValue.as<uint64_t>()[value];
  if (part != 0)
    return part;
  if (llvm::has_single_bit(piece.valueCount)) {
    if (usedBits == pieceOfCodeBit.size()) {
      exhausted = true;
      return 0;
    }
    pieceOfCodeBit[usedBits] = {&piece - pieces.data(), piece.valueCount};
    piece.codeMask |= uint64_t(1) << usedBits++;
  }
  piece.values.as<uint16_t>()[piece.valueCount++] = value;
  // Increment `lastCode` as a counter that uses only the bits in `codeMask`.
  piece.lastCode = (piece.lastCode - piece.codeMask) & piece.codeMask;
  __atomic_store_n(&part, ~piece.lastCode, __ATOMIC_RELEASE);
  return ~piece.lastCode;
}

void VectorCodes::encode(const uint64_t *vectors, size_t count, uint64_t *codes) {
  std::fill_n(codes, count, 0);
  for (size_t first = 0; first < count && !exhausted; first += tuning::VectorEncodingBatch)
    for (Piece &piece : pieces) {
      const auto *parts = piece.invertedCodeOfValue.as<uint64_t>();
      uint64_t shift = piece.shift, mask = piece.mask, stride = words;
      for (size_t i = first, end = std::min(first + tuning::VectorEncodingBatch, count),
                  at = first * stride + piece.word;
           i < end; ++i, at += stride) {
        uint64_t value = vectors[at] >> shift & mask, part = __atomic_load_n(parts + value, __ATOMIC_ACQUIRE);
        if (part == 0) [[unlikely]]
          part = addPieceValue(piece, value);
        codes[i] |= ~part;
      }
    }
}

const uint64_t *VectorCodes::decode(uint64_t code, Decoded &last) const {
  if (last.vector.empty()) [[unlikely]] {
    last.pieceValueIndices.resize(pieces.size());
    last.vector.resize(words);
  }
  uint32_t *numbers = last.pieceValueIndices.data();
  for (uint64_t changed = std::exchange(last.code, code) ^ code; changed; changed &= changed - 1) {
    auto [piece, weight] = pieceOfCodeBit[llvm::countr_zero(changed)];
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
    total += std::min<uint64_t>(piece.invertedCodeOfValue.bytes() + piece.values.bytes(),
                                (piece.valueCount + 1) * PagePool::PageBytes);
  return total;
}

} // namespace tenon::detail
