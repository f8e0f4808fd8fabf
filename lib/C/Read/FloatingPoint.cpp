//===- FloatingPoint.cpp - Floating point numbers of C --------------------===//

#include "tenon/C/Read/FloatingPoint.h"

#include "tenon/C/Read/SequentialArithmetic.h"

#include <charconv>
#include <cmath>

namespace tenon::seq {

llvm::ArrayRef<MathFunction> mathFunctions() {
  // clang-format off
#define FOR_EACH_TYPE(...) __VA_ARGS__, __VA_ARGS__, __VA_ARGS__
#define ONE(name) {#name, 1, FOR_EACH_TYPE([](auto x, auto) { return std::name(x); })}
#define TWO(name) {#name, 2, FOR_EACH_TYPE([](auto x, auto y) { return std::name(x, y); })}
  static const MathFunction Functions[] = {
      ONE(acos), ONE(acosh), ONE(asin), ONE(asinh), ONE(atan), ONE(atanh), ONE(cbrt), ONE(ceil), ONE(cos), ONE(cosh),
      ONE(erf), ONE(erfc), ONE(exp), ONE(exp2), ONE(expm1), ONE(fabs), ONE(floor), ONE(lgamma), ONE(log), ONE(log10),
      ONE(log1p), ONE(log2), ONE(logb), ONE(nearbyint), ONE(rint), ONE(round), ONE(sin), ONE(sinh), ONE(sqrt), ONE(tan),
      ONE(tanh), ONE(tgamma), ONE(trunc), TWO(atan2), TWO(copysign), TWO(fdim), TWO(fmax), TWO(fmin), TWO(fmod),
      TWO(hypot), TWO(nextafter), TWO(pow), TWO(remainder)};
#undef FOR_EACH_TYPE
#undef ONE
#undef TWO
  // clang-format on
  return Functions;
}

/// Rounds a `double` result to `type`. Rounding twice is harmless for the four basic operators, since a `double` has
/// over twice the digits of a `float`.
static int64_t roundedTo(ScalarType type, double real) {
  return bitsOf(type.width == 32 ? static_cast<float>(real) : real);
}

static FloatingResult truncatedTo(ScalarType type, double real) {
  if (type.width == 1)
    return {real != 0};
  real = std::trunc(real);
  auto fits = [&](int bits, bool isSigned) {
    double limit = std::ldexp(1, bits - isSigned);
    return real < limit && real >= (isSigned ? -limit : 0);
  };
  if (fits(type.width, type.isSigned))
    return {real < 0 ? static_cast<int64_t>(real) : static_cast<int64_t>(static_cast<uint64_t>(real))};
  // x86-64 converts to `int` or `long`, and yields that type's minimum if the value does not fit.
  int bits = type.width - type.isSigned < 32 ? 32 : 64;
  return {Program::normalize(type, fits(bits, true) ? static_cast<int64_t>(real) : INT64_MIN >> (64 - bits)), false};
}

static FloatingResult convertedTo(ScalarType type, ScalarType from, int64_t value) {
  if (from.isFloat)
    return type.isFloat ? FloatingResult{roundedTo(type, doubleFromBits(value))}
                        : truncatedTo(type, doubleFromBits(value));
  auto once = [&](auto number) { return type.width == 32 ? static_cast<float>(number) : static_cast<double>(number); };
  return {bitsOf(from.isSigned ? once(value) : once(static_cast<uint64_t>(value)))};
}

FloatingResult computeFloating(const Operation &node, ScalarType from, int64_t a, int64_t b) {
  double x = doubleFromBits(a), y = doubleFromBits(b);
  // Give a NaN a fixed sign, since processors differ in that and `printf` shows it.
  auto result = [&](double real) -> FloatingResult {
    return {!std::isnan(real) ? roundedTo(node.type, real)
            : std::isnan(x)   ? a
            : std::isnan(y)   ? b
                              : bitsOf(std::copysign(real, -1))};
  };
  switch (node.op) {
  case Op::Convert:
    return convertedTo(node.type, from, a);
  case Op::Negate:
    return {bitsOf(-x)};
  case Op::Add:
    return result(x + y);
  case Op::Subtract:
    return result(x - y);
  case Op::Multiply:
    return result(x * y);
  case Op::Divide:
    return result(x / y);
  default:
    if (node.op >= Op::Less && node.op <= Op::NotEqual)
      return {compareValues(node.op, x, y)};
    assert(node.op == Op::Math && "no other operator takes floating point numbers");
    const MathFunction &function = mathFunctions()[static_cast<size_t>(node.constant)];
    return {bitsOf(from.width == 32 ? function.forFloat(static_cast<float>(x), static_cast<float>(y))
                                    : function.forDouble(x, y))};
  }
}

std::string printFloating(ScalarType type, int64_t value) {
  char text[32];
  auto print = [&](auto real) { return std::string(text, std::to_chars(text, std::end(text), real).ptr); };
  return type.width == 32 ? print(static_cast<float>(doubleFromBits(value))) : print(doubleFromBits(value));
}

} // namespace tenon::seq
