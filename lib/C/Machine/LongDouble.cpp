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

static constexpr bool HostHas80BitLongDouble = std::numeric_limits<long double>::digits == 64;
static constexpr Value PlatformDependentFloat{static_cast<int64_t>(Gap::Kind::NumberBytesNeeded),
                                              Value::Kind::PlatformDependent};

Value valueOfFloatConstant(const APFloat &real) {
  APFloat narrow = real;
  bool isInexact = false;
  narrow.convert(APFloat::IEEEdouble(), APFloat::rmNearestTiesToEven, &isInexact);
  if (!isInexact || real.isNaN())
    return {bitsOf(narrow.convertToDouble())};
  APInt bits = real.bitcastToAPInt();
  return {bits.trunc(64).getSExtValue(), Value::Kind::LongDouble, bits.extractBitsAsZExtValue(16, 64), 1};
}

static Value valueOfHostLongDouble(long double real) {
  if (auto narrow = static_cast<double>(real); narrow == real || std::isnan(real))
    return {bitsOf(narrow)};
  uint64_t words[2] = {};
  std::memcpy(words, &real, sizeof real);
  return {static_cast<int64_t>(words[0]), Value::Kind::LongDouble, words[1] & 0xffff, 1};
}

static long double toHostLongDouble(Value value, ScalarType type) {
  if (!type.isFloat)
    return type.isSigned ? static_cast<long double>(value.bits) : static_cast<uint64_t>(value.bits);
  if (!needsLongDoublePrecision(value))
    return doubleFromBits(value.bits);
  const uint64_t words[2] = {static_cast<uint64_t>(value.bits), value.boundsBegin};
  long double real = 0;
  std::memcpy(&real, words, sizeof real);
  return real;
}

static std::optional<Value> convertToInteger(long double real, ScalarType type) {
  if (type.width == 1)
    return Value{real != 0};
  real = std::trunc(real);
  long double limit = std::ldexp(1.0L, type.width - type.isSigned);
  if (real < limit && real >= (type.isSigned ? -limit : 0))
    return Value{real < 0 ? static_cast<int64_t>(real) : static_cast<int64_t>(static_cast<uint64_t>(real))};
  return std::nullopt;
}

static Value narrowToDouble(long double real, Narrowing narrowing) {
  if (narrowing == Narrowing::Exact && needsLongDoublePrecision(valueOfHostLongDouble(real)))
    return PlatformDependentFloat;
  if (narrowing == Narrowing::KeepsSignAndFpClass && std::isfinite(real) && real != 0)
    real = std::copysign(std::isnormal(real) ? 1.0L : std::numeric_limits<double>::denorm_min(), real);
  return {bitsOf(static_cast<double>(real))};
}

std::optional<Value> computeLongDouble(const Instruction &now, Value a, Value b) {
  if (!HostHas80BitLongDouble)
    return PlatformDependentFloat;
  long double x = toHostLongDouble(a, now.operandType), y = toHostLongDouble(b, now.operandType);
  switch (now.op) {
  case Op::Convert:
    if (!now.type.isFloat)
      return convertToInteger(x, now.type);
    if (now.type.width == 64)
      return narrowToDouble(x, static_cast<Narrowing>(now.constant));
    return valueOfHostLongDouble(now.type.width == 32 ? static_cast<float>(x) : x);
  case Op::Negate:
    return valueOfHostLongDouble(-x);
  case Op::Add:
    return valueOfHostLongDouble(x + y);
  case Op::Subtract:
    return valueOfHostLongDouble(x - y);
  case Op::Multiply:
    return valueOfHostLongDouble(x * y);
  case Op::Divide:
    return valueOfHostLongDouble(x / y);
  case Op::Math:
    return valueOfHostLongDouble(mathFunctions()[static_cast<size_t>(now.constant)].forLongDouble(x, y));
  default:
    return Value{compareValues(now.op, x, y)};
  }
}

} // namespace tenon::seq::bytecode
