//===- tenon/C/Read/FloatingPoint.h - Floating point numbers of C ---------===//
//
// The arithmetic of IEEE 754, as x86-64 has it, for constant expressions and for the machine. A value of any
// floating type is kept as the bits of the `double` that equals it, so `long double` has no more precision than that
// here. For programs that Clang has read, tenon/C/Machine/LongDouble.h adds the rest.
// The functions of math.h are those of the C library that Tenon runs with.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_C_READ_FLOATINGPOINT_H
#define TENON_C_READ_FLOATINGPOINT_H

#include "tenon/C/Read/SequentialProgram.h"

#include <bit>

namespace tenon::seq {

inline double doubleFromBits(int64_t bits) {
  return std::bit_cast<double>(bits);
}
inline int64_t bitsOf(double real) {
  return std::bit_cast<int64_t>(real);
}

struct MathFunction {
  llvm::StringRef name; ///< The name of the version for `double`.
  unsigned arity;
  double (*forDouble)(double, double);
  float (*forFloat)(float, float);
  long double (*forLongDouble)(long double, long double);
};
/// Returns the supported functions of math.h. The `constant` of an Op::Math node is an index into this list.
llvm::ArrayRef<MathFunction> mathFunctions();

struct FloatingResult {
  int64_t value;
  bool isDefined = true; ///< False for a number that does not fit into the integer type to which it is converted.
};
/// Applies an operator to the operands `a` and `b` of type `from`. That type is floating, except in a conversion from
/// an integer to floating point. A unary operator ignores `b`.
FloatingResult computeFloating(const Operation &node, ScalarType from, int64_t a, int64_t b);

/// Returns the shortest text that identifies the value within its type.
std::string printFloating(ScalarType type, int64_t value);

} // namespace tenon::seq

#endif // TENON_C_READ_FLOATINGPOINT_H
