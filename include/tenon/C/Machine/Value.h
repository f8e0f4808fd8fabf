//===- tenon/C/Machine/Value.h - What a register or memory holds ----------===//

#ifndef TENON_C_MACHINE_VALUE_H
#define TENON_C_MACHINE_VALUE_H

#include "tenon/C/Read/SequentialProgram.h"

#include <map>

namespace tenon::seq::bytecode {

using ObjectId = uint32_t; ///< The object of the global variable v has the number v + 1.

struct Value {
  enum class Kind : uint8_t {
    Initial, ///< The location still has its initial value. Never in a register.
    /// A number or NULL. A floating-point number is a `double` in a register, and has its own format in memory.
    Number,
    Pointer,  ///< An object and a byte offset. It stays a Pointer when it is converted to a `long`.
    Dangling, ///< A pointer to a dead object, whose ID may have been reused.
    Function, ///< A pointer to the function `bits`.
    Thread,   ///< The ID of the thread `bits`, or of a thread that is gone if `bits` is 0.
    Unset,
    /// A partially initialized byte. `bits` holds the known bits, and above them a mask of the uninitialized ones.
    Partial,
    Pieces,            ///< Bytes of several values, or a part of one value. `bits` is an index into a PieceTable.
    Big,               ///< A mathematical integer beyond 64 bits. `bits` is an index into a table of the machine.
    Extended,          ///< A `long double` in memory has the bits of a `double`, unless it needs more (LongDouble.h).
    PlatformDependent, ///< A platform-dependent number, which can be copied. `bits` holds the Gap::Kind that says why.
    // The remaining kinds occur only in a search.
    Arbitrary, ///< An input that is known only up to an interval. `bits` is the index of the interval.
    Ignored,   ///< A number that the search has abstracted away. `bits` is its origin.
    Forgotten, ///< A value that was dropped because only the output depends on it.
    Handle,    ///< The ID of any one of several symmetric threads.
    Argument,  ///< The pointer that one of several symmetric threads was started with.
    Row,       ///< `bits` refers to a row of a StateStore.
  };
  static constexpr unsigned OffsetBits = 36, BoundBits = 28;
  /// The largest distance from the start of its object that a pointer can represent.
  static constexpr int64_t MostOffset = int64_t(1) << (OffsetBits - 2);

  int64_t bits = 0;
  Kind kind : 8 = Kind::Number;
  /// The offsets that a pointer into an array member of a struct may access. For other pointers, `end` is 0.
  uint64_t begin : BoundBits = 0;
  uint64_t end : BoundBits = 0;

  static Value pointer(ObjectId object, int64_t offset = 0) {
    return {(int64_t(object) << OffsetBits) + offset, Kind::Pointer};
  }
  /// Returns true for a kernel thread ID, which differs from the pthreads ID and is marked by a `begin` of 1.
  bool isKernelThreadId() const { return kind == Kind::Thread && begin; }
  bool isAddress() const { return kind == Kind::Pointer || kind == Kind::Dangling; }
  ObjectId object() const { return static_cast<ObjectId>(((bits >> (OffsetBits - 1)) + 1) >> 1); }
  int64_t offset() const { return bits - (int64_t(object()) << OffsetBits); }
  Value movedBy(int64_t bytes) const {
    Value moved = *this;
    moved.bits +=
        std::clamp(offset() + std::clamp(bytes, -2 * MostOffset, 2 * MostOffset), -MostOffset, MostOffset) - offset();
    return moved;
  }
  /// Returns all fields except `bits`, packed into one number.
  uint64_t tag() const { return uint64_t(kind) | uint64_t(begin) << 8 | uint64_t(end) << (8 + BoundBits); }

  friend bool operator==(const Value &a, const Value &b) { return a.bits == b.bits && a.tag() == b.tag(); }
  friend auto operator<=>(const Value &a, const Value &b) {
    return std::pair(a.bits, a.tag()) <=> std::pair(b.bits, b.tag());
  }
};

/// The maximum size of a value in bytes. A `long double` uses only the first half of its storage.
constexpr unsigned MaxValueBytes = 8;

/// Returns the lowest `size` bytes of `bits`, sign-extended as in memory, so that equal bytes give equal values.
inline int64_t lowBytes(int64_t bits, unsigned size) {
  unsigned unused = 64 - 8 * size;
  return static_cast<int64_t>(static_cast<uint64_t>(bits) << unused) >> unused;
}

/// Converts a register value to its representation in memory. Mathematical integers are not truncated.
Value inMemory(Value value, ScalarType type, bool isMath);

/// The byte at `position` of a value with `size` bytes. Numbers and Unset are always split into one-byte values.
struct Piece {
  Value whole;
  uint8_t size = 1, position = 0;
  friend auto operator<=>(const Piece &, const Piece &) = default;
};
using Pieces = llvm::SmallVector<Piece, MaxValueBytes>;

/// Splits values into bytes and joins them again. A pointer whose bytes are reassembled is the original pointer.
class PieceTable {
public:
  void split(Value value, unsigned size, Pieces &pieces) const;
  /// Joins bytes into a value. Equal pieces give equal values.
  Value join(llvm::ArrayRef<Piece> pieces);
  Value slice(Value value, unsigned size, unsigned first, unsigned count) {
    return count == size ? value : extractBytes(value, size, first, count);
  }
  /// Returns the pieces of a value of Kind::Pieces.
  const Pieces &of(Value value) const { return *all[value.bits]; }
  /// Applies `replacement` to a value, or to each value that it contains pieces of.
  Value rewrite(Value value, llvm::function_ref<Value(Value)> replacement);
  void clear();

private:
  Value extractBytes(Value value, unsigned size, unsigned first, unsigned count);

  std::map<Pieces, int64_t> numbers;
  std::vector<const Pieces *> all;
};

} // namespace tenon::seq::bytecode

#endif // TENON_C_MACHINE_VALUE_H
