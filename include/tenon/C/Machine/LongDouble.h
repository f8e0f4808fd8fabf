//===- tenon/C/Machine/LongDouble.h - The 80-bit long double of x86-64 ----===//
//
// In a program that Clang has read, `long double` has its full precision. A value that equals a `double` is stored as
// that `double`. Any other has Value::Kind::LongDouble, in registers as in memory. Its significand is in `bits`, its
// sign and exponent are in `boundsBegin`, and `boundsEnd` is 1.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_C_MACHINE_LONGDOUBLE_H
#define TENON_C_MACHINE_LONGDOUBLE_H

#include "tenon/C/Machine/Bytecode.h"

#include "llvm/ADT/APFloat.h"

namespace tenon::seq::bytecode {

/// Returns the register value for a floating-point constant of any type.
Value valueOfFloatConstant(const llvm::APFloat &real);
/// Returns true if the value is a `long double` that no `double` equals.
inline bool needsLongDoublePrecision(Value value) {
  return value.kind == Value::Kind::LongDouble && value.boundsEnd;
}

/// How a conversion from `long double` to `double` treats lost precision. It is stored in the instruction's `constant`.
enum class Narrowing : uint8_t {
  Rounds,
  Exact,               ///< The result is platform-dependent unless it equals the operand.
  KeepsSignAndFpClass, ///< The result has the sign of the operand, and `fpclassify` gives the same for both.
};

/// Computes an instruction whose operands or result are of `long double`. The operands are numbers, and an instruction
/// with only one ignores `b`. There is no result if a number does not fit into the integer to which it is converted.
std::optional<Value> computeLongDouble(const Instruction &now, Value a, Value b);

} // namespace tenon::seq::bytecode

#endif // TENON_C_MACHINE_LONGDOUBLE_H
