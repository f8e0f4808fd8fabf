//===- VectorCodes.h - Short codes for sparse state vectors ---------------===//
//
// Neighboring components reach few of the combinations of their states. So a state vector is cut into pieces of bits,
// and the values of each piece are numbered in order of first occurrence. A vector's code consists of the bits of these
// numbers. When a piece's number needs one more bit, it gets the lowest unused bit of the code, so codes are short and
// never change.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_CORE_SEARCH_VECTORCODES_H
#define TENON_LIB_CORE_SEARCH_VECTORCODES_H

#include "PageBuffer.h"
#include "Product.h"

#include <array>
#include <mutex>

namespace tenon::detail {

/// Returns the length in bits of a product's vectors, up to the last bit that can be set.
unsigned bitsOfVectors(const Product &product);

/// Encodes state vectors in at most 64 bits. Threads may share one object. The first vector gets the code 0.
class VectorCodes {
public:
  explicit VectorCodes(const Product &product);

  /// Encodes `count` consecutive vectors.
  void encode(const uint64_t *vectors, size_t count, uint64_t *codes);
  /// A thread's cache for decode(): the last code that it has decoded, with the result.
  struct Decoded {
    uint64_t code = 0;
    llvm::SmallVector<uint32_t, 32>
        pieceValueIndices; ///< For each piece of the vector, the dictionary index of its value.
    llvm::SmallVector<uint64_t, 4> vector;
  };
  /// Returns the vector of a code, valid until the next call. This is fast if the code differs from the last one in few
  /// bits.
  const uint64_t *decode(uint64_t code, Decoded &last) const;
  /// Whether decode() gives this vector for a code. That is always true for the vector's code, unless isExhausted().
  bool decodesTo(uint64_t code, const uint64_t *vector) const;
  /// Returns true if the codes have run out of their 64 bits or of memory. The results of encode() are then invalid.
  bool isExhausted() const { return exhausted; }
  size_t bytes() const;

private:
  struct Piece {
    unsigned word, shift;
    uint64_t mask;
    /// For each value of the piece, the bitwise complement of the code bits that represent it, or 0 if the value has
    /// not occurred.
    PageBuffer invertedCodeOfValue;
    PageBuffer values; ///< The piece's values in order of first occurrence, as 16-bit integers.
    uint64_t codeMask = 0, valueCount = 0, lastCode = 0;
  };
  uint64_t addPieceValue(Piece &piece, uint64_t value);

  std::vector<Piece> pieces;
  /// For each bit of a code, the index of the piece that it belongs to, and its place value in that piece's dictionary
  /// index.
  std::array<std::pair<uint16_t, uint16_t>, 64> pieceOfCodeBit;
  unsigned words, usedBits = 0;
  std::atomic<bool> exhausted{false};
  std::mutex lock;
};

} // namespace tenon::detail

#endif // TENON_LIB_CORE_SEARCH_VECTORCODES_H
