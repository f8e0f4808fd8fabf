//===- tenon/C/Read/SequentialArithmetic.h - Operators on values ----------===//

#ifndef TENON_C_READ_SEQUENTIALARITHMETIC_H
#define TENON_C_READ_SEQUENTIALARITHMETIC_H

#include "tenon/Support/Numbers.h"

#include "tenon/C/Read/FloatingPoint.h"

#include "llvm/ADT/DynamicAPInt.h"

namespace tenon::seq {

/// The value of a cell all of whose bytes are this one.
inline int64_t filledWith(ScalarType type, int64_t byte) {
  uint64_t bytes = static_cast<uint64_t>(byte) * 0x0101010101010101U;
  if (type == ScalarType::floating(32))
    return bitsOf(std::bit_cast<float>(static_cast<uint32_t>(bytes)));
  return Program::normalize(type, static_cast<int64_t>(bytes));
}

/// The type that the cells of a Fill or a Copy must have; none if they are those of structs.
inline std::optional<ScalarType> scalarPointee(const Program &program, const Expr &node) {
  const ObjectType &type = program.types[program.innermostElementType(node.type.pointee)];
  return type.kind == ObjectType::Kind::Scalar ? std::optional(type.scalar) : std::nullopt;
}

inline unsigned shiftedWidth(const Operation &node) {
  return node.constant ? static_cast<unsigned>(node.constant) : node.type.width;
}

/// Writes an arithmetic operation with its values, as in `7 / 0`.
inline std::string describeOperation(Op op, const llvm::DynamicAPInt &a, const llvm::DynamicAPInt &b) {
  static constexpr const char *Signs[] = {" + ", " - ", " * ", " / ", " % ", " & ", " | ", " ^ ", " << ", " >> "};
  if (op == Op::Negate)
    return "-(" + printInteger(b) + ")";
  return printInteger(a) + Signs[static_cast<int>(op) - static_cast<int>(Op::Add)] + printInteger(b);
}

/// The operator is one of the six comparisons.
template <typename Value> bool compareValues(Op op, const Value &a, const Value &b) {
  switch (op) {
  case Op::Less:
    return a < b;
  case Op::LessEqual:
    return a <= b;
  case Op::Greater:
    return a > b;
  case Op::GreaterEqual:
    return a >= b;
  default:
    return (a == b) == (op == Op::Equal);
  }
}

/// Machine words: a value is kept as its type holds it, in 64 bits; one of 64 bits without sign as its bits.
struct WordArithmetic {
  using Value = int64_t;

  static Value normalize(ScalarType type, Value value) { return Program::normalize(type, value); }
  static Value fromConstant(int64_t value) { return value; }
  static Value fromNumber(const llvm::DynamicAPInt &value) {
    if (value >= INT64_MIN && value <= INT64_MAX)
      return static_cast<int64_t>(value);
    llvm::DynamicAPInt low = tenon::moduloPowerOfTwo(value, 64);
    llvm::DynamicAPInt half = tenon::powerOfTwo(63);
    if (low < half)
      return static_cast<int64_t>(low);
    return static_cast<int64_t>(low - half) - INT64_MAX - 1;
  }
  static llvm::DynamicAPInt toNumber(ScalarType type, Value value) {
    llvm::DynamicAPInt number(value);
    return value < 0 && !type.isSigned ? number + tenon::powerOfTwo(64) : number;
  }
  /// What is too large for 64 bits with a sign becomes the largest that is not.
  static int64_t toIndex(ScalarType type, Value index) { return index < 0 && !type.isSigned ? INT64_MAX : index; }

  /// What is undefined about an operation, or null. Negate is taken as `0 - b`.
  static const char *fault(const Operation &node, Value a, Value b) {
    Value exact = 0;
    bool overflows = false;
    switch (node.op) {
    case Op::Add:
      overflows = __builtin_add_overflow(a, b, &exact);
      break;
    case Op::Negate:
    case Op::Subtract:
      overflows = __builtin_sub_overflow(a, b, &exact);
      break;
    case Op::Multiply:
      overflows = __builtin_mul_overflow(a, b, &exact);
      break;
    case Op::Divide:
    case Op::Remainder:
      if (b == 0)
        return "division by 0";
      overflows = b == -1 && __builtin_mul_overflow(a, b, &exact);
      break;
    case Op::ShiftLeft:
    case Op::ShiftRight:
      if (b < 0 || b >= shiftedWidth(node))
        return b < 0 ? "shift by a negative count" : "shift by too much";
      if (node.op == Op::ShiftLeft && node.type.isSigned && a < 0)
        return "shift of a negative number";
      overflows = node.op == Op::ShiftLeft && a >> (shiftedWidth(node) - 1 - b) != 0;
      break;
    default:
      break;
    }
    return node.type.isSigned && (overflows || exact != normalize(node.type, exact)) ? "signed overflow" : nullptr;
  }

  static bool compare(Op op, ScalarType type, Value a, Value b) {
    return type.isSigned ? compareValues(op, a, b)
                         : compareValues(op, static_cast<uint64_t>(a), static_cast<uint64_t>(b));
  }
  static Value binary(Op op, ScalarType type, Value a, Value b) { return normalize(type, raw(op, type, a, b)); }

private:
  static Value raw(Op op, ScalarType type, Value a, Value b) {
    uint64_t x = static_cast<uint64_t>(a), y = static_cast<uint64_t>(b);
    switch (op) {
    case Op::Add:
      return static_cast<Value>(x + y);
    case Op::Subtract:
      return static_cast<Value>(x - y);
    case Op::Multiply:
      return static_cast<Value>(x * y);
    case Op::Divide:
      if (b == 0)
        return 0;
      if (!type.isSigned)
        return static_cast<Value>(x / y);
      return b == -1 ? static_cast<Value>(-x) : a / b;
    case Op::Remainder:
      if (b == 0)
        return a;
      if (!type.isSigned)
        return static_cast<Value>(x % y);
      return b == -1 ? 0 : a % b;
    case Op::BitAnd:
      return a & b;
    case Op::BitOr:
      return a | b;
    case Op::BitXor:
      return a ^ b;
    case Op::ShiftLeft:
      return b < 0 || y >= type.width ? 0 : static_cast<Value>(x << y);
    default:
      if (b < 0 || y >= type.width)
        return type.isSigned && a < 0 ? -1 : 0;
      return type.isSigned ? a >> y : static_cast<Value>(x >> y);
    }
  }
};

/// Mathematical integers; there are no operators on bits.
struct MathArithmetic {
  using Value = llvm::DynamicAPInt;

  static Value normalize(ScalarType type, const Value &value) { return type.width <= 1 ? Value(value != 0) : value; }
  static Value fromConstant(int64_t value) { return Value(value); }
  static Value fromNumber(const Value &value) { return value; }
  static Value toNumber(ScalarType, const Value &value) { return value; }
  static int64_t toIndex(ScalarType, const Value &index) {
    return index < INT64_MIN || index > INT64_MAX ? INT64_MAX : static_cast<int64_t>(index);
  }
  static const char *fault(const Operation &node, const Value &, const Value &b) {
    return (node.op == Op::Divide || node.op == Op::Remainder) && b == 0 ? "division by 0" : nullptr;
  }
  static bool compare(Op op, ScalarType, const Value &a, const Value &b) { return compareValues(op, a, b); }
  static Value binary(Op op, ScalarType, const Value &a, const Value &b) {
    switch (op) {
    case Op::Add:
      return a + b;
    case Op::Subtract:
      return a - b;
    case Op::Multiply:
      return a * b;
    case Op::Divide:
      return b == 0 ? Value(0) : tenon::truncatingQuotient(a, b);
    case Op::Remainder:
      return b == 0 ? a : tenon::truncatingRemainder(a, b);
    default:
      llvm_unreachable("no operators on bits");
    }
  }
};

} // namespace tenon::seq

#endif // TENON_C_READ_SEQUENTIALARITHMETIC_H
