//===- Addresses.cpp - Operators on addresses and thread IDs --------------===//

#include "tenon/C/Machine/Machine.h"

#include "tenon/C/Read/SequentialArithmetic.h"

using namespace llvm;

namespace tenon::seq::bytecode {

/// Returns true if two pointers into literals are followed by the same characters, so that a compiler may merge them.
bool Machine::mayBeMergedLiterals(Value a, Value b) {
  int64_t length = objectInfoOf(a, /*isAccess=*/false).bytes - a.offset();
  if (a.offset() < 0 || b.offset() < 0 || length != objectInfoOf(b, /*isAccess=*/false).bytes - b.offset())
    return false;
  for (int64_t i = 0; i < length; ++i)
    if (read(a.movedBy(i), 1) != read(b.movedBy(i), 1))
      return false;
  return true;
}

/// Returns true if an address is outside the bounds of its live object, where it may equal another object's address.
static bool isOutsideLiveObject(Value address, ObjectInfo facts) {
  return facts.isLive() && (address.offset() < 0 || address.offset() > facts.bytes);
}

bool Machine::areSameAddress(Value a, Value b) {
  if (a.kind == Kind::Pointer && b.kind == Kind::Pointer && a.object() == b.object())
    return a.bits == b.bits;
  ObjectInfo x = objectInfoOf(a, /*isAccess=*/false), y = objectInfoOf(b, /*isAccess=*/false);
  auto isGlobal = [&](ObjectInfo facts) {
    const Variable &variable = program.variables[facts.variable];
    return variable.function == None && !variable.isThreadLocal;
  };
  auto isText = [&](ObjectInfo facts) {
    return program.variables[facts.variable].isLiteral && program.variables[facts.variable].isGenerated;
  };
  bool areBlocks = x.variable == None && y.variable == None, mayBeEqual = false;
  if (areBlocks && (!x.isLive() || !y.isLive())) {
    if (a.offset() == b.offset())
      return isAddressReused(a, b);
    mayBeEqual = (a.offset() - b.offset()) % MallocAlignment == 0;
  } else if (x.variable != None && y.variable != None) {
    bool touch = (a.offset() >= x.bytes && b.offset() == 0) || (b.offset() >= y.bytes && a.offset() == 0);
    if (x.isLive() && y.isLive())
      mayBeEqual = touch || (isText(x) && isText(y) && mayBeMergedLiterals(a, b));
    else
      mayBeEqual = !isGlobal(x) && !isGlobal(y);
  }
  if (mayBeEqual || isOutsideLiveObject(a, x) || isOutsideLiveObject(b, y))
    recordGap(Gap::Kind::AddressValueNeeded);
  return a.bits == b.bits;
}

/// Compares two values, of which at least one is not a number. Returns nothing if the result is platform-dependent.
std::optional<bool> Machine::areEqual(Value a, Value b) {
  constexpr int64_t MinObjectAddress = 4096;
  if (a.isAddress() && b.isAddress())
    return areSameAddress(a, b);
  if (a.kind == Kind::Number)
    std::swap(a, b);
  auto isKnown = [](Value value) {
    return value.isAddress() || is_contained({Kind::Function, Kind::Thread, Kind::SymmetricThreadId}, value.kind);
  };
  auto isThread = [](Value value) { return value.kind == Kind::Thread || value.kind == Kind::SymmetricThreadId; };
  // An address or a Linux `pthread_t` differs from every small number. A kernel thread ID is only known to be positive.
  // The ID of a thread that no longer exists may be a kernel ID too.
  if (isKnown(a) && b.kind == Kind::Number &&
      b.bits < (a.isKernelThreadId() || a == Value{0, Kind::Thread} ? 1 : MinObjectAddress))
    return false;
  if (!isKnown(a) || !isKnown(b))
    return std::nullopt;
  // The result is unknown if one thread no longer exists, since a new thread may have reused its ID.
  if (isThread(a) && isThread(b) && (a.kind != b.kind || a == Value{0, Kind::Thread} || b == Value{0, Kind::Thread}))
    return std::nullopt;
  return a == b;
}

/// Applies a bitwise operator to the address bits below the object's alignment, which equal those of the offset.
/// Programs use them for pointer tagging.
std::optional<Value> Machine::computeOnLowBits(Op op, Value address, int64_t bits) {
  ObjectInfo facts = objectInfoOf(address, /*isAccess=*/false);
  int64_t alignment = facts.variable == None ? facts.alignment : code.storage[facts.variable].alignment,
          offset = address.offset();
  bool isLow = bits >= 0 && bits < alignment;
  if (op == Op::BitAnd && isLow)
    return Value{offset & bits};
  if (op == Op::Remainder && bits > 0 && alignment % bits == 0)
    return Value{offset & (bits - 1)};
  if (op == Op::BitAnd && bits < 0 && ~bits < alignment)
    return address.movedBy((offset & bits) - offset);
  if ((op == Op::BitOr || op == Op::BitXor) && isLow)
    return address.movedBy((op == Op::BitOr ? offset | bits : offset ^ bits) - offset);
  return std::nullopt;
}

/// Applies an operator to an address. Returns nothing unless the result is independent of the memory layout, or all
/// possible results are explored.
std::optional<Value> Machine::computeOnAddress(const Instruction &now, Value a, Value b) {
  if (now.op == Op::Equal || now.op == Op::NotEqual) {
    std::optional<bool> isEqual = areEqual(a, b);
    return isEqual ? std::optional(Value{*isEqual == (now.op == Op::Equal)}) : std::nullopt;
  }
  if (now.op == Op::Convert) {
    if (now.type.width == 1) {
      std::optional<bool> isZero = areEqual(a, {});
      return isZero ? std::optional(Value{!*isZero}) : std::nullopt;
    }
    if (a.isAddress())
      a.boundsBegin = a.boundsEnd = 0;
    bool isKept = now.type.width == now.operandType.width || (now.type.width == 64 && a.kind == Kind::Thread);
    return isKept ? std::optional(a) : std::nullopt;
  }
  // An object may start right after the first page of memory, so an offset of -PageBytes or less may wrap around
  // address 0.
  constexpr int64_t PageBytes = 4096;
  bool isOrder = now.op >= Op::Less && now.op <= Op::GreaterEqual;
  if (a.isAddress() && b.isAddress() && (isOrder || now.op == Op::Subtract)) {
    if (isOrder && std::min(a.offset(), b.offset()) <= -PageBytes)
      return std::nullopt;
    if (a.object() == b.object() && a.kind == b.kind)
      return Value{isOrder ? compareValues(now.op, a.bits, b.bits) : a.bits - b.bits};
    ObjectInfo x = objectInfoOf(a, /*isAccess=*/false), y = objectInfoOf(b, /*isAccess=*/false);
    // One variable may begin exactly where the other ends. The two addresses are then equal, which neither order of the
    // objects accounts for.
    bool mayTouch = x.variable != None && y.variable != None &&
                    (now.op == Op::Less || now.op == Op::GreaterEqual ? a.offset() == x.bytes && b.offset() == 0
                                                                      : b.offset() == y.bytes && a.offset() == 0);
    if (isOrder && x.isLive() && y.isLive() && !isOutsideLiveObject(a, x) && !isOutsideLiveObject(b, y) && !mayTouch)
      return Value{hasLowerAddress(a.object(), b.object()) == (now.op <= Op::LessEqual)};
    return std::nullopt;
  }
  if (isOrder && (a.isAddress() ? b : a) == Value() && (a.isAddress() || b.isAddress())) {
    if ((a.isAddress() ? a : b).offset() <= -PageBytes)
      return std::nullopt;
    return Value{compareValues(now.op, a.isAddress(), b.isAddress())};
  }
  if (b.isAddress() && is_contained({Op::Add, Op::BitAnd, Op::BitOr, Op::BitXor}, now.op))
    std::swap(a, b);
  // C++ marks a pointer to a virtual member function with its lowest bit, which is 0 in a function's address.
  if (a.kind == Kind::Function && now.op == Op::BitAnd && b == Value{1} && program.clangBytecode)
    return Value();
  if (!a.isAddress() || b.kind != Kind::Number)
    return std::nullopt;
  if ((now.op == Op::Add || now.op == Op::Subtract) && isInt<Value::OffsetBits - 3>(b.bits)) {
    Value moved = a.movedBy(now.op == Op::Add ? b.bits : -b.bits);
    return std::abs(moved.offset()) < Value::MaxPointerOffset ? std::optional(moved) : std::nullopt;
  }
  return computeOnLowBits(now.op, a, b.bits);
}

} // namespace tenon::seq::bytecode
