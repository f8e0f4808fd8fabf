//===- tenon/Support/Numbers.h - Arithmetic on numbers of any length ------===//
//
// What DynamicAPInt lacks: a form that does not keep the width of its history, hashing by value, bit operations.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_SUPPORT_NUMBERS_H
#define TENON_SUPPORT_NUMBERS_H

#include "tenon/Support/Scalars.h"

#include "llvm/ADT/Hashing.h"

namespace tenon {

using Integer = llvm::DynamicAPInt;

/// The same number in as few words as it needs. A DynamicAPInt only ever grows: without this, arithmetic modulo 2^64
/// doubles the width at each step.
Integer compacted(const Integer &value);

/// By value, whatever the representation is.
llvm::hash_code hashOf(const Integer &value);
inline llvm::hash_code hashOf(const Rational &value) {
  return llvm::hash_combine(hashOf(value.numerator), hashOf(value.denominator));
}

inline bool isTrue(const Rational &value) {
  return value.numerator != 0;
}
inline Rational truth(bool value) {
  return Rational(llvm::DynamicAPInt(value ? 1 : 0));
}

std::string printInteger(const Integer &value);

/// The quotient towards zero, and what remains; the divisor is not zero.
Integer truncatingQuotient(const Integer &dividend, const Integer &divisor);
Integer truncatingRemainder(const Integer &dividend, const Integer &divisor);
/// How many binary digits a number has, apart from its sign. Zero has none.
unsigned digitCountOf(const Integer &value);

/// The representative in 0 .. 2^width - 1.
Integer moduloPowerOfTwo(const Integer &value, unsigned width);
/// `op` on the binary digits of numbers, as two's complement of unlimited width.
Integer bitwise(TermOp op, Integer a, Integer b);

} // namespace tenon

#endif // TENON_SUPPORT_NUMBERS_H
