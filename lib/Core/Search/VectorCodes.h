//===- VectorCodes.h - Short codes for sparse vectors -----------*- C++ -*-===//
//
// Neighboring components reach few of the combinations of their states. So a vector is cut into pieces, and the values
// of each piece are numbered as they turn up. A code consists of these numbers. A piece that needs one more bit takes
// the lowest that no other has, so that codes are short and never change.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_CORE_SEARCH_VECTORCODES_H
#define TENON_LIB_CORE_SEARCH_VECTORCODES_H

#include "PageBuffer.h"
#include "Product.h"

#include <array>
#include <mutex>

namespace tenon::detail {

/// The length of a product's vectors, up to the last bit that can be set.
unsigned bitsOfVectors(const Product &product);

/// Threads may share it. The first vector gets the code 0.
class VectorCodes {
public:
  explicit VectorCodes(const Product &product);

  /// The codes of `count` vectors that lie one after the other.
  void encode(const uint64_t *vectors, size_t count, uint64_t *codes);
  /// The last code that a thread has decoded.
  struct Decoded {
    uint64_t code = 0;
    llvm::SmallVector<uint32_t, 32> numbers; ///< By piece.
    llvm::SmallVector<uint64_t, 4> vector;
  };
  /// The vector is good until the next call. This is quick if the code differs from the last in few bits.
  const uint64_t *decode(uint64_t code, Decoded &last) const;
  /// Whether 64 bits or the memory were not enough, so that codes are wrong.
  bool isExhausted() const { return exhausted; }
  size_t bytes() const;

private:
  struct Piece {
    unsigned word, shift;
    uint64_t mask;
    /// By value: the complement of its part of the code, or 0 if it has not turned up.
    PageBuffer parts;
    PageBuffer values; ///< By number, with 16 bits each.
    uint64_t ownBits = 0, count = 0, last = 0;
  };
  uint64_t add(Piece &piece, uint64_t value);

  std::vector<Piece> pieces;
  /// For each bit of a code, the piece that has taken it and what it adds to that one's number.
  std::array<std::pair<uint16_t, uint16_t>, 64> meanings;
  unsigned words, usedBits = 0;
  std::atomic<bool> exhausted{false};
  std::mutex lock;
};

} // namespace tenon::detail

#endif // TENON_LIB_CORE_SEARCH_VECTORCODES_H
