//===- Addresses.cpp - Operators on addresses and thread IDs --------------===//

#include "tenon/C/Machine/Machine.h"

#include "tenon/C/Read/SequentialArithmetic.h"

using namespace llvm;

namespace tenon::seq::bytecode {

/// Returns true if two pointers into literals are followed by the same characters, so that a compiler may merge them.
bool Machine::areSameLiteral(Value a, Value b) {
  int64_t length = factsOf(a, /*isAccess=*/false).bytes - a.offset();
  if (a.offset() < 0 || b.offset() < 0 || length != factsOf(b, /*isAccess=*/false).bytes - b.offset())
    return false;
  for (int64_t i = 0; i < length; ++i)
    if (read(a.movedBy(i), 1) != read(b.movedBy(i), 1))
      return false;
  return true;
}

/// Returns true if an address is outside the bounds of its live object, where it may equal another object's address.
static bool isAstray(Value address, ObjectFacts facts) {
  return facts.lives() && (address.offset() < 0 || address.offset() > facts.bytes);
}

bool Machine::areSameAddress(Value a, Value b) {
  if (a.kind == Kind::Pointer && b.kind == Kind::Pointer && a.object() == b.object())
    return a.bits == b.bits;
  ObjectFacts x = factsOf(a, /*isAccess=*/false), y = factsOf(b, /*isAccess=*/false);
  auto isGlobal = [&](ObjectFacts facts) {
    const Variable &variable = program.variables[facts.variable];
    return variable.function == None && !variable.isThreadLocal;
  };
  auto isText = [&](ObjectFacts facts) {
    return program.variables[facts.variable].isLiteral && program.variables[facts.variable].isHidden;
  };
  bool areBlocks = x.variable == None && y.variable == None, mayBeEqual = false;
  if (areBlocks && (!x.lives() || !y.lives())) {
    if (a.offset() == b.offset())
      return isAddressReused(a, b);
    mayBeEqual = (a.offset() - b.offset()) % MallocAlignment == 0;
  } else if (x.variable != None && y.variable != None) {
    bool touch = (a.offset() >= x.bytes && b.offset() == 0) || (b.offset() >= y.bytes && a.offset() == 0);
    if (x.lives() && y.lives())
      mayBeEqual = touch || (isText(x) && isText(y) && areSameLiteral(a, b));
    else
      mayBeEqual = !isGlobal(x) && !isGlobal(y);
  }
  if (mayBeEqual || isAstray(a, x) || isAstray(b, y))
    noteGap(Gap::Kind::Address);
  return a.bits == b.bits;
}

/// Compares two values, of which at least one is not a number. Returns nothing if the result is platform-dependent.
std::optional<bool> Machine::areEqual(Value a, Value b) {
  constexpr int64_t LeastAddress = 4096;
  if (a.isAddress() && b.isAddress())
    return areSameAddress(a, b);
  if (a.kind == Kind::Number)
    std::swap(a, b);
  auto isKnown = [](Value value) {
    return value.isAddress() || is_contained({Kind::Function, Kind::Thread, Kind::Handle}, value.kind);
  };
  auto isThread = [](Value value) { return value.kind == Kind::Thread || value.kind == Kind::Handle; };
  // An address or a Linux `pthread_t` differs from every small number. A kernel thread ID is only known to be positive. The ID of a thread that no longer exists may be a kernel ID too.
  if (isKnown(a) && b.kind == Kind::Number &&
      b.bits < (a.isKernelThreadId() || a == Value{0, Kind::Thread} ? 1 : LeastAddress))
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
  ObjectFacts facts = factsOf(address, /*isAccess=*/false);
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
      a.begin = a.end = 0;
    bool isKept = now.type.width == now.operandType.width || (now.type.width == 64 && a.kind == Kind::Thread);
    return isKept ? std::optional(a) : std::nullopt;
  }
  // An object may start right after the first page of memory, so an offset of -PageBytes or less may wrap around address 0.
  constexpr int64_t Page = 4096;
  bool isOrder = now.op >= Op::Less && now.op <= Op::GreaterEqual;
  if (a.isAddress() && b.isAddress() && (isOrder || now.op == Op::Subtract)) {
    if (isOrder && std::min(a.offset(), b.offset()) <= -Page)
      return std::nullopt;
    if (a.object() == b.object() && a.kind == b.kind)
      return Value{isOrder ? compareValues(now.op, a.bits, b.bits) : a.bits - b.bits};
    ObjectFacts x = factsOf(a, /*isAccess=*/false), y = factsOf(b, /*isAccess=*/false);
    // One variable may begin exactly where the other ends. The two addresses are then equal, which neither order of the objects accounts for.
    bool mayTouch = x.variable != None && y.variable != None &&
                    (now.op == Op::Less || now.op == Op::GreaterEqual ? a.offset() == x.bytes && b.offset() == 0
                                                                      : b.offset() == y.bytes && a.offset() == 0);
    if (isOrder && x.lives() && y.lives() && !isAstray(a, x) && !isAstray(b, y) && !mayTouch)
      return Value{hasLowerAddress(a.object(), b.object()) == (now.op <= Op::LessEqual)};
    return std::nullopt;
  }
  if (isOrder && (a.isAddress() ? b : a) == Value() && (a.isAddress() || b.isAddress())) {
    if ((a.isAddress() ? a : b).offset() <= -Page)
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
    return std::abs(moved.offset()) < Value::MostOffset ? std::optional(moved) : std::nullopt;
  }
  return computeOnLowBits(now.op, a, b.bits);
}

} // namespace tenon::seq::bytecode
