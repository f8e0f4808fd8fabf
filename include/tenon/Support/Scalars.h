//===- tenon/Support/Scalars.h - Numbers and their operators --------------===//
//
// This is the one definition of what an operator on data computes. Sema folds constants with it, and terms are folded
// and evaluated with it.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_SUPPORT_SCALARS_H
#define TENON_SUPPORT_SCALARS_H

#include "llvm/ADT/ArrayRef.h"
#include "llvm/ADT/DynamicAPInt.h"

namespace tenon {

enum class SortKind : uint8_t { Bool, Int, Real, Bits, Array };

/// What values a term has. Ranges are Int with a domain kept at the variable (Program.h).
struct Sort {
  SortKind kind = SortKind::Int;
  SortKind element = SortKind::Int; ///< Array: of its elements, no Array itself.
  unsigned width = 0;               ///< Bits, and arrays of Bits.
  uint64_t length = 0;              ///< Array: indices are 0 .. length-1.

  static Sort boolean() { return {SortKind::Bool}; }
  static Sort integer() { return {SortKind::Int}; }
  static Sort real() { return {SortKind::Real}; }
  static Sort bits(unsigned width) { return {SortKind::Bits, SortKind::Int, width}; }
  static Sort array(Sort element, uint64_t length) { return {SortKind::Array, element.kind, element.width, length}; }
  Sort elementSort() const { return {element, SortKind::Int, width}; }
  bool isNumeric() const { return kind == SortKind::Int || kind == SortKind::Real || kind == SortKind::Bits; }
  friend bool operator==(const Sort &, const Sort &) = default;
};

/// A number as a fraction in lowest terms; denominator 1 for Int and Bits, for Bool 0 or 1.
struct Rational {
  llvm::DynamicAPInt numerator = llvm::DynamicAPInt(0);
  llvm::DynamicAPInt denominator = llvm::DynamicAPInt(1); ///< Positive.

  Rational() = default;
  /*implicit*/ Rational(llvm::DynamicAPInt numerator, llvm::DynamicAPInt denominator = llvm::DynamicAPInt(1));
  friend bool operator==(const Rational &a, const Rational &b) {
    return a.numerator == b.numerator && a.denominator == b.denominator;
  }
  friend bool operator<(const Rational &a, const Rational &b) {
    return a.numerator * b.denominator < b.numerator * a.denominator;
  }
};

Rational operator+(const Rational &a, const Rational &b);
Rational operator-(const Rational &a, const Rational &b);
Rational operator*(const Rational &a, const Rational &b);
Rational operator/(const Rational &a, const Rational &b);
Rational operator-(const Rational &a);

/// 2 to the power of `exponent`.
llvm::DynamicAPInt powerOfTwo(unsigned exponent);

enum class TermOp : uint8_t {
  Constant,   ///< scalar
  Variable,   ///<
  Not,        ///< Bool -> Bool
  And,        ///< n-ary, n >= 2, flat, without duplicates
  Or,         ///< likewise
  Equal,      ///< any sort
  Less,       ///< numeric; unsigned for Bits
  LessEqual,  ///<
  Add,        ///< n-ary, n >= 2
  Multiply,   ///< binary
  Negate,     ///<
  Divide,     ///< truncating for Int, exact for Real, unsigned for Bits
  Remainder,  ///< sign of the dividend for Int
  BitAnd,     ///< Bits, or Int as two's complement of unlimited width, as are those below
  BitOr,      ///<
  BitXor,     ///<
  BitNot,     ///<
  ShiftLeft,  ///< by an Int or by Bits; 0 for a negative distance, and for Bits once it is >= width
  ShiftRight, ///< likewise; it rounds down
  IfThenElse, ///< condition, then, else
  Select,     ///< array, index (Int); outside the array: unspecified, the step must exclude it
  Store,      ///< array, index, value
  Fill,       ///< the array whose elements all are the operand
  Copy,       ///< array, at, count, source, shift (see TermContext::copy())
  IntToReal,  ///<
  BitsToInt,  ///<
  IntToBits,  ///< modulo 2^width
  Power,      ///< base (Int, Real or Bits), exponent (Int); 0 for a negative exponent
  Index,      ///< a bound variable of a binder, a loop or a step's choice; only that of a loop need not be an Int
  Exists,     ///< index, low, high, filter, body; it is the first binder (see TermContext::bind())
  Sum,        ///< likewise
  Minimum,    ///< likewise; 0 without a value
  Maximum,    ///< likewise
  First,      ///< index, low, high, filter, body, otherwise
  Tabulate,   ///< index, element; it is the last binder
  Loop,       ///< iterations, test, then index, first, next for each loop-carried value; occurs only in a Result
  Result,     ///< loop, the number of one of its values
};

/// A shift or a power is not computed if it makes a number longer by more than about so many binary digits.
constexpr unsigned MaxComputedDigits = 4096;

/// Whether the result of an operator keeps to MaxComputedDigits.
bool isComputable(TermOp op, const Sort &result, llvm::ArrayRef<const Rational *> operands);

/// Evaluates an operator on numbers: any TermOp except leaves, binders, IfThenElse and array operators. Division by
/// zero gives 0, with the dividend as the remainder. Unless isComputable(), this ends the run as if out of memory.
Rational applyScalar(TermOp op, const Sort &result, llvm::ArrayRef<const Rational *> operands);

} // namespace tenon

#endif // TENON_SUPPORT_SCALARS_H
