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

/// The type of a term. An integer range has the sort Int, and its bounds are stored with the variable (Program.h).
struct Sort {
  SortKind kind = SortKind::Int;
  SortKind element = SortKind::Int; ///< The kind of an array's elements, which is never Array.
  unsigned width = 0;               ///< The number of bits, for Bits and arrays of Bits.
  uint64_t length = 0;              ///< The length of an array, whose indices start at 0.

  static Sort boolean() { return {SortKind::Bool}; }
  static Sort integer() { return {SortKind::Int}; }
  static Sort real() { return {SortKind::Real}; }
  static Sort bits(unsigned width) { return {SortKind::Bits, SortKind::Int, width}; }
  static Sort array(Sort element, uint64_t length) { return {SortKind::Array, element.kind, element.width, length}; }
  Sort elementSort() const { return {element, SortKind::Int, width}; }
  bool isNumeric() const { return kind == SortKind::Int || kind == SortKind::Real || kind == SortKind::Bits; }
  friend bool operator==(const Sort &, const Sort &) = default;
};

/// A number as a fraction in lowest terms. The denominator is 1 for Int and Bits. A Bool is 0 or 1.
struct Rational {
  llvm::DynamicAPInt numerator = llvm::DynamicAPInt(0);
  llvm::DynamicAPInt denominator = llvm::DynamicAPInt(1); ///< Always positive.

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

/// Returns 2 to the power of `exponent`.
llvm::DynamicAPInt powerOfTwo(unsigned exponent);

enum class TermOp : uint8_t {
  Constant,  ///< A scalar constant.
  Variable,  ///< A variable, identified by its ID.
  Not,       ///< Boolean negation.
  And,       ///< Conjunction of two or more distinct operands, none of which is an And.
  Or,        ///< Disjunction of two or more distinct operands, none of which is an Or.
  Equal,     ///< Compares two operands of any sort.
  Less,      ///< Compares numbers. Bits are unsigned.
  LessEqual, ///< Compares numbers. Bits are unsigned.
  Add,       ///< The sum of two or more operands.
  Multiply,  ///< The product of exactly two operands.
  Negate,    ///< Arithmetic negation.
  Divide,    ///< Truncates for Int, is exact for Real, and is unsigned for Bits.
  Remainder, ///< Has the sign of the dividend for Int.
  BitAnd,    ///< The bitwise operators take Bits, or an Int as two's complement of unlimited width.
  BitOr,
  BitXor,
  BitNot,
  ShiftLeft,  ///< The distance is an Int or Bits. Gives 0 if it is negative, or at least the width of Bits.
  ShiftRight, ///< Takes the same operands as ShiftLeft, and rounds down.
  IfThenElse, ///< Operands: condition, then, else.
  Select,     ///< Reads an array element. Operands: array, Int index. The result is unspecified if the index is out of
              ///< bounds.
  Store,      ///< The array with one element replaced. Operands: array, index, value.
  Fill,       ///< An array whose elements all equal the operand.
  Copy, ///< The array with a range of elements copied from another. Operands: array, at, count, source, shift. See
        ///< TermContext::copy().
  IntToReal,
  BitsToInt,
  IntToBits, ///< Converts modulo 2^width.
  Power,     ///< Operands: base (Int, Real or Bits), Int exponent. Gives 0 for a negative exponent.
  Index,     ///< A variable bound by a binder, a loop or a step's choice. Always an Int, except in a loop.
  Exists,    ///< An existential quantifier, and the first of the binders (TermContext::bind()). Operands: index, low,
             ///< high, filter, body.
  Sum,       ///< The sum of the body over the index values that pass the filter. Operands as for Exists.
  Minimum,   ///< The least value of the body, or 0 if no index passes the filter. Operands as for Exists.
  Maximum,   ///< The greatest value of the body, or 0 if no index passes the filter. Operands as for Exists.
  First, ///< The body for the first index that passes the filter. Operands: index, low, high, filter, body, otherwise.
  Tabulate, ///< The array with `element` evaluated at each index, and the last of the binders. Operands: index,
            ///< element.
  Loop,     ///< A bounded loop, only inside a Result. Operands: iterations, test, then (index, first, next) for each
            ///< loop-carried value.
  Result,   ///< A loop-carried value after its loop. Operands: the Loop, and the position of the value.
};

/// A shift or a power is not computed if it would lengthen a number by more than about this many bits.
constexpr unsigned MaxComputedBits = 4096;

/// Whether an operator's result stays within the growth that MaxComputedBits allows.
bool isComputable(TermOp op, const Sort &result, llvm::ArrayRef<const Rational *> operands);

/// Evaluates an operator on numbers: any TermOp except leaves, binders, IfThenElse and array operators. Division by
/// zero gives 0, with the dividend as the remainder. Unless isComputable(), this ends the run as if out of memory.
Rational applyScalar(TermOp op, const Sort &result, llvm::ArrayRef<const Rational *> operands);

} // namespace tenon

#endif // TENON_SUPPORT_SCALARS_H
