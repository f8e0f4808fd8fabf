//===- LongDouble.cpp - The 80-bit long double of x86-64 ------------------===//
//
// The arithmetic and the functions of math.h are those of the host, as they are for `double`.
//
//===----------------------------------------------------------------------===//

#include "tenon/C/Machine/LongDouble.h"

#include "tenon/C/Machine/Gap.h"
#include "tenon/C/Read/FloatingPoint.h"
#include "tenon/C/Read/SequentialArithmetic.h"

#include <cmath>
#include <cstring>

using namespace llvm;

namespace tenon::seq::bytecode {

static constexpr bool HasSameFormat = std::numeric_limits<long double>::digits == 64;
static constexpr Value UnknownReal{static_cast<int64_t>(Gap::Kind::Bytes), Value::Kind::PlatformDependent};

Value valueOfReal(const APFloat &real) {
  APFloat narrow = real;
  bool isInexact = false;
  narrow.convert(APFloat::IEEEdouble(), APFloat::rmNearestTiesToEven, &isInexact);
  if (!isInexact || real.isNaN())
    return {bitsOf(narrow.convertToDouble())};
  APInt bits = real.bitcastToAPInt();
  return {bits.trunc(64).getSExtValue(), Value::Kind::Extended, bits.extractBitsAsZExtValue(16, 64), 1};
}

static Value valueOfNative(long double real) {
  if (auto narrow = static_cast<double>(real); narrow == real || std::isnan(real))
    return {bitsOf(narrow)};
  uint64_t words[2] = {};
  std::memcpy(words, &real, sizeof real);
  return {static_cast<int64_t>(words[0]), Value::Kind::Extended, words[1] & 0xffff, 1};
}

static long double nativeOf(Value value, ScalarType type) {
  if (!type.isFloat)
    return type.isSigned ? static_cast<long double>(value.bits) : static_cast<uint64_t>(value.bits);
  if (!exceedsDouble(value))
    return realOf(value.bits);
  const uint64_t words[2] = {static_cast<uint64_t>(value.bits), value.begin};
  long double real = 0;
  std::memcpy(&real, words, sizeof real);
  return real;
}

static std::optional<Value> integerOfNative(long double real, ScalarType type) {
  if (type.width == 1)
    return Value{real != 0};
  real = std::trunc(real);
  long double limit = std::ldexp(1.0L, type.width - type.isSigned);
  if (real < limit && real >= (type.isSigned ? -limit : 0))
    return Value{real < 0 ? static_cast<int64_t>(real) : static_cast<int64_t>(static_cast<uint64_t>(real))};
  return std::nullopt;
}

static Value doubleOfNative(long double real, Narrowing narrowing) {
  if (narrowing == Narrowing::Exact && exceedsDouble(valueOfNative(real)))
    return UnknownReal;
  if (narrowing == Narrowing::KeepsClass && std::isfinite(real) && real != 0)
    real = std::copysign(std::isnormal(real) ? 1.0L : std::numeric_limits<double>::denorm_min(), real);
  return {bitsOf(static_cast<double>(real))};
}

std::optional<Value> computeLongDouble(const Instruction &now, Value a, Value b) {
  if (!HasSameFormat)
    return UnknownReal;
  long double x = nativeOf(a, now.operandType), y = nativeOf(b, now.operandType);
  switch (now.op) {
  case Op::Convert:
    if (!now.type.isFloat)
      return integerOfNative(x, now.type);
    if (now.type.width == 64)
      return doubleOfNative(x, static_cast<Narrowing>(now.constant));
    return valueOfNative(now.type.width == 32 ? static_cast<float>(x) : x);
  case Op::Negate:
    return valueOfNative(-x);
  case Op::Add:
    return valueOfNative(x + y);
  case Op::Subtract:
    return valueOfNative(x - y);
  case Op::Multiply:
    return valueOfNative(x * y);
  case Op::Divide:
    return valueOfNative(x / y);
  case Op::Math:
    return valueOfNative(mathFunctions()[static_cast<size_t>(now.constant)].forLongDouble(x, y));
  default:
    return Value{compareValues(now.op, x, y)};
  }
}

} // namespace tenon::seq::bytecode
