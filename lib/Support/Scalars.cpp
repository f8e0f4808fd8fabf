//===- Scalars.cpp - Numbers and their operators --------------------------===//

#include "tenon/Support/Scalars.h"

#include "tenon/Support/Numbers.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/Support/ErrorHandling.h"

namespace tenon {

Rational::Rational(Integer over, Integer under) {
  assert(under != 0);
  if (under != 1) {
    Integer divisor = gcd(over < 0 ? -over : over, under < 0 ? -under : under);
    if (under < 0)
      divisor = -divisor;
    over /= divisor;
    under /= divisor;
    denominator = compacted(under);
  }
  numerator = compacted(over);
}

Rational operator+(const Rational &a, const Rational &b) {
  return {a.numerator * b.denominator + b.numerator * a.denominator, a.denominator * b.denominator};
}
Rational operator-(const Rational &a, const Rational &b) {
  return {a.numerator * b.denominator - b.numerator * a.denominator, a.denominator * b.denominator};
}
Rational operator*(const Rational &a, const Rational &b) {
  return {a.numerator * b.numerator, a.denominator * b.denominator};
}
Rational operator/(const Rational &a, const Rational &b) {
  return {a.numerator * b.denominator, a.denominator * b.numerator};
}
Rational operator-(const Rational &a) {
  return {-a.numerator, a.denominator};
}

namespace {

/// Reduces a value modulo 2^width if the sort is Bits.
Rational wrapToSort(const Sort &sort, Rational value) {
  if (sort.kind == SortKind::Bits)
    value = moduloPowerOfTwo(value.numerator, sort.width);
  return value;
}

/// Returns a / b, truncated unless the sort is Real. Division by zero gives 0.
Rational quotient(const Sort &sort, const Rational &a, const Rational &b) {
  if (b.numerator == 0)
    return {};
  if (sort.kind == SortKind::Real)
    return a / b;
  return truncatingQuotient(a.numerator, b.numerator);
}

Rational shift(TermOp op, const Sort &sort, const Rational &value, const Rational &amount) {
  if (amount.numerator < 0 || value.numerator == 0 ||
      (sort.kind == SortKind::Bits && amount.numerator >= static_cast<int64_t>(sort.width)))
    return {};
  if (op == TermOp::ShiftRight && amount.numerator >= static_cast<int64_t>(digitCountOf(value.numerator)))
    return Integer(value.numerator < 0 ? -1 : 0);
  Integer factor = powerOfTwo(static_cast<unsigned>(static_cast<int64_t>(amount.numerator)));
  return op == TermOp::ShiftLeft ? value.numerator * factor : floorDiv(value.numerator, factor);
}

Rational raiseToPower(const Sort &sort, Rational base, Integer exponent) {
  Rational result = Integer(exponent < 0 ? 0 : 1);
  for (; exponent > 0; exponent /= 2) {
    if (exponent % 2 != 0)
      result = wrapToSort(sort, result * base);
    if (exponent > 1)
      base = wrapToSort(sort, base * base);
  }
  return result;
}

Rational applyArithmetic(TermOp op, const Sort &sort, llvm::ArrayRef<const Rational *> operands) {
  const Rational &a = *operands.front();
  switch (op) {
  case TermOp::Add: {
    Rational result = a;
    for (const Rational *operand : operands.drop_front())
      result = result + *operand;
    return result;
  }
  case TermOp::Multiply:
    return a * *operands[1];
  case TermOp::Negate:
    return -a;
  case TermOp::Divide:
    return quotient(sort, a, *operands[1]);
  case TermOp::Remainder:
    return operands[1]->numerator == 0 ? a : Rational(truncatingRemainder(a.numerator, operands[1]->numerator));
  case TermOp::BitAnd:
  case TermOp::BitOr:
  case TermOp::BitXor:
    return bitwise(op, a.numerator, operands[1]->numerator);
  case TermOp::BitNot:
    return -a.numerator - 1;
  case TermOp::Power:
    return raiseToPower(sort, a, operands[1]->numerator);
  case TermOp::ShiftLeft:
  case TermOp::ShiftRight:
    return shift(op, sort, a, *operands[1]);
  case TermOp::IntToReal:
  case TermOp::BitsToInt:
  case TermOp::IntToBits:
    return a;
  default:
    llvm_unreachable("no operator on numbers");
  }
}

} // namespace

bool isComputable(TermOp op, const Sort &result, llvm::ArrayRef<const Rational *> operands) {
  auto isLong = [](const Rational *factor) {
    Integer size = std::max(abs(factor->numerator), factor->denominator);
    return size > INT64_MAX && digitCountOf(size) > MaxComputedBits;
  };
  if (op == TermOp::Multiply && result.kind != SortKind::Bits) // Repeated squaring grows as fast as a power.
    return !llvm::all_of(operands, isLong);
  if ((op != TermOp::ShiftLeft && op != TermOp::Power) || result.kind == SortKind::Bits || operands[0]->numerator == 0)
    return true;
  const Rational &base = *operands[0];
  int64_t growth = op == TermOp::ShiftLeft ? 1 : digitCountOf(std::max(abs(base.numerator), base.denominator) - 1);
  return operands[1]->numerator * growth <= int64_t(MaxComputedBits);
}

Rational applyScalar(TermOp op, const Sort &result, llvm::ArrayRef<const Rational *> operands) {
  switch (op) {
  case TermOp::Not:
    return truth(!isTrue(*operands[0]));
  case TermOp::And:
    return truth(llvm::all_of(operands, [](const Rational *value) { return isTrue(*value); }));
  case TermOp::Or:
    return truth(llvm::any_of(operands, [](const Rational *value) { return isTrue(*value); }));
  case TermOp::Equal:
    return truth(*operands[0] == *operands[1]);
  case TermOp::Less:
    return truth(*operands[0] < *operands[1]);
  case TermOp::LessEqual:
    return truth(!(*operands[1] < *operands[0]));
  default:
    if (!isComputable(op, result, operands))
      llvm::report_bad_alloc_error("no room for the result of a shift or a power");
    return wrapToSort(result, applyArithmetic(op, result, operands));
  }
}

} // namespace tenon
