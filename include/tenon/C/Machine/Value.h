//===- tenon/C/Machine/Value.h - What a register or memory holds ----------===//

#ifndef TENON_C_MACHINE_VALUE_H
#define TENON_C_MACHINE_VALUE_H

#include "tenon/C/Read/SequentialProgram.h"

#include <map>

namespace tenon::seq::bytecode {

using ObjectId = uint32_t; ///< The number of a memory object. The global variable with the ID v has the number v + 1.

struct Value {
  enum class Kind : uint8_t {
    Initial, ///< Marks a memory location that still has its initial value. Never occurs in a register.
    /// A number or NULL. A floating-point number is a `double` in a register, and has its own format in memory.
    Number,
    Pointer,  ///< An object and a byte offset. It stays a Pointer when it is converted to a `long`.
    Dangling, ///< A pointer to a dead object, whose ID may have been reused.
    Function, ///< A pointer to the function `bits`.
    Thread,   ///< The ID of the thread with the index `bits`. If `bits` is 0, the thread no longer exists.
    Uninitialized,
    /// A partially initialized byte. `bits` holds the known bits, and above them a mask of the uninitialized ones.
    PartlyInitialized,
    Pieces,            ///< Bytes of several values, or a part of one value. `bits` is an index into a PieceTable.
    BigInteger,        ///< A mathematical integer beyond 64 bits. `bits` is an index into a table of the machine.
    LongDouble,        ///< A `long double` in memory, or one that is too precise for a `double` (LongDouble.h).
    PlatformDependent, ///< A platform-dependent number, which can be copied. `bits` holds the Gap::Kind that says why.
    // The remaining kinds occur only in a state-space search.
    InputInterval,           ///< An input that is known only up to an interval. `bits` is the index of the interval.
    AbstractedNumber,        ///< A number that the search has abstracted to an interval. `bits` identifies where it was
                             ///< computed.
    DroppedOutputValue,      ///< A value that the search dropped because it affects only printed output.
    SymmetricThreadId,       ///< The ID of any one of several symmetric threads.
    SymmetricThreadArgument, ///< The pointer that one of several symmetric threads was started with.
    StateStoreRow,           ///< `bits` refers to a sequence of values (a row) in the search's StateStore.
  };
  static constexpr unsigned OffsetBits = 36, BoundBits = 28;
  /// The largest distance from the start of its object that a pointer can represent.
  static constexpr int64_t MaxPointerOffset = int64_t(1) << (OffsetBits - 2);

  int64_t bits = 0;
  Kind kind : 8 = Kind::Number;
  /// The range of byte offsets that a pointer into a struct member may access. `boundsEnd` is 0 if the pointer may
  /// access its whole object.
  uint64_t boundsBegin : BoundBits = 0;
  uint64_t boundsEnd : BoundBits = 0;

  static Value pointer(ObjectId object, int64_t offset = 0) {
    return {(int64_t(object) << OffsetBits) + offset, Kind::Pointer};
  }
  /// Returns true for a kernel thread ID, as opposed to a `pthread_t`. A kernel ID is marked by a `boundsBegin` of 1.
  bool isKernelThreadId() const { return kind == Kind::Thread && boundsBegin; }
  bool isAddress() const { return kind == Kind::Pointer || kind == Kind::Dangling; }
  ObjectId object() const { return static_cast<ObjectId>(((bits >> (OffsetBits - 1)) + 1) >> 1); }
  int64_t offset() const { return bits - (int64_t(object()) << OffsetBits); }
  Value movedBy(int64_t bytes) const {
    Value moved = *this;
    moved.bits += std::clamp(offset() + std::clamp(bytes, -2 * MaxPointerOffset, 2 * MaxPointerOffset),
                             -MaxPointerOffset, MaxPointerOffset) -
                  offset();
    return moved;
  }
  /// Returns all fields except `bits`, packed into one number.
  uint64_t packedKindAndBounds() const {
    return uint64_t(kind) | uint64_t(boundsBegin) << 8 | uint64_t(boundsEnd) << (8 + BoundBits);
  }

  friend bool operator==(const Value &a, const Value &b) {
    return a.bits == b.bits && a.packedKindAndBounds() == b.packedKindAndBounds();
  }
  friend auto operator<=>(const Value &a, const Value &b) {
    return std::pair(a.bits, a.packedKindAndBounds()) <=> std::pair(b.bits, b.packedKindAndBounds());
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
Value toMemoryRepresentation(Value value, ScalarType type, bool isMath);

/// One byte of a value: the byte at `position` of `sourceValue`, which has `size` bytes. Numbers and uninitialized
/// values are instead split into separate one-byte values.
struct Piece {
  Value sourceValue;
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
  const Pieces &piecesOf(Value value) const { return *piecesByIndex[value.bits]; }
  /// Applies `replacement` to a value. If the value consists of bytes of other values, applies it to each of those, and
  /// joins the bytes again.
  Value rewrite(Value value, llvm::function_ref<Value(Value)> replacement);
  void clear();

private:
  Value extractBytes(Value value, unsigned size, unsigned first, unsigned count);

  std::map<Pieces, int64_t> indexOfPieces;
  std::vector<const Pieces *> piecesByIndex;
};

} // namespace tenon::seq::bytecode

#endif // TENON_C_MACHINE_VALUE_H
