//===- tenon/C/Machine/Value.h - What a register or memory holds ----------===//

#ifndef TENON_C_MACHINE_VALUE_H
#define TENON_C_MACHINE_VALUE_H

#include "tenon/C/Read/SequentialProgram.h"

#include <map>

namespace tenon::seq::bytecode {

using ObjectId = uint32_t; ///< The object of the global variable v has the number v + 1.

struct Value {
  enum class Kind : uint8_t {
    Initial,  ///< The place has what it began with. No register holds this.
    Number,   ///< It may also be NULL. A floating one is a `double` in a register, and has its own bits in memory.
    Pointer,  ///< It is an object and an offset in bytes, and stays so when it is converted to a `long`.
    Dangling, ///< It has pointed to an object that has died, whose number another one may have by now.
    Function, ///< It points to the function `bits`.
    Thread,   ///< It is the identity of the thread `bits`, or of one that is gone if that is 0.
    Unset,
    Partial,  ///< Some bits of this byte have no value. `bits` has the others, and above them a mask of those.
    Pieces,   ///< It has bytes of several values, or only some of one. `bits` is its number in a PieceTable.
    Big,      ///< A mathematical integer beyond 64 bits has its number in a table of the machine.
    Extended, ///< A `long double` in memory has the bits of a `double`, unless it needs more (LongDouble.h).
    Open,     ///< The platform decides this number, and `bits` has the Gap::Kind that says why. It can be copied.
    // Only a search has the rest.
    Arbitrary, ///< It is an input that is known up to an interval, whose number is in `bits`.
    Ignored,   ///< The search does not keep this number. `bits` says where it comes from.
    Forgotten, ///< Nothing but the output depends on it.
    Handle,    ///< It is the identity of one of several equal threads.
    Argument,  ///< It is the pointer that one of several equal threads was started with.
    Row,       ///< `bits` has a row of a store of states.
  };
  static constexpr unsigned OffsetBits = 36, BoundBits = 28;
  /// No pointer is followed further from the start of its object.
  static constexpr int64_t MostOffset = int64_t(1) << (OffsetBits - 2);

  int64_t bits = 0;
  Kind kind : 8 = Kind::Number;
  /// A pointer into an array that is a member of a struct may access only these offsets. Otherwise `end` is 0.
  uint64_t begin : BoundBits = 0;
  uint64_t end : BoundBits = 0;

  static Value pointer(ObjectId object, int64_t offset = 0) {
    return {(int64_t(object) << OffsetBits) + offset, Kind::Pointer};
  }
  /// The kernel knows a thread by another identity than pthreads does. That one has a `begin` of 1.
  bool isIdentityInKernel() const { return kind == Kind::Thread && begin; }
  bool isAddress() const { return kind == Kind::Pointer || kind == Kind::Dangling; }
  ObjectId object() const { return static_cast<ObjectId>(((bits >> (OffsetBits - 1)) + 1) >> 1); }
  int64_t offset() const { return bits - (int64_t(object()) << OffsetBits); }
  Value movedBy(int64_t bytes) const {
    Value moved = *this;
    moved.bits +=
        std::clamp(offset() + std::clamp(bytes, -2 * MostOffset, 2 * MostOffset), -MostOffset, MostOffset) - offset();
    return moved;
  }
  /// All but the bits, as one number.
  uint64_t tag() const { return uint64_t(kind) | uint64_t(begin) << 8 | uint64_t(end) << (8 + BoundBits); }

  friend bool operator==(const Value &a, const Value &b) { return a.bits == b.bits && a.tag() == b.tag(); }
  friend auto operator<=>(const Value &a, const Value &b) {
    return std::pair(a.bits, a.tag()) <=> std::pair(b.bits, b.tag());
  }
};

/// No value has more bytes. A `long double` uses only the first half of its room.
constexpr unsigned WidestValue = 8;

/// The number that memory holds for the lowest `size` bytes of another. It has a sign, so equal bytes are equal values.
inline int64_t lowBytes(int64_t bits, unsigned size) {
  unsigned unused = 64 - 8 * size;
  return static_cast<int64_t>(static_cast<uint64_t>(bits) << unused) >> unused;
}

/// What memory holds for the value of a register. Mathematical integers stay whole.
Value inMemory(Value value, ScalarType type, bool isMath);

/// One byte of a value. A number and Unset are always values of one byte here.
struct Piece {
  Value whole;
  uint8_t size = 1, position = 0;
  friend auto operator<=>(const Piece &, const Piece &) = default;
};
using Pieces = llvm::SmallVector<Piece, WidestValue>;

/// Takes the values of memory apart and puts them together. A pointer whose bytes come together again is as before.
class PieceTable {
public:
  void split(Value value, unsigned size, Pieces &pieces) const;
  /// Equal pieces give equal values.
  Value join(llvm::ArrayRef<Piece> pieces);
  Value slice(Value value, unsigned size, unsigned first, unsigned count) {
    return count == size ? value : takePart(value, size, first, count);
  }
  /// The pieces of a value of Kind::Pieces.
  const Pieces &of(Value value) const { return *all[value.bits]; }
  /// Replaces a value, or each of those that it has pieces of.
  Value rewrite(Value value, llvm::function_ref<Value(Value)> replacement);
  void clear();

private:
  Value takePart(Value value, unsigned size, unsigned first, unsigned count);

  std::map<Pieces, int64_t> numbers;
  std::vector<const Pieces *> all;
};

} // namespace tenon::seq::bytecode

#endif // TENON_C_MACHINE_VALUE_H
