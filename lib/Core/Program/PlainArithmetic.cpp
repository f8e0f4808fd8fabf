//===- PlainArithmetic.cpp - Rewriting powers and bitwise operators for solvers -===//

#include "TermExpander.h"

#include "tenon/Support/Numbers.h"

using namespace llvm;

namespace tenon {

/// The maximum number of bits, shift distances or exponents that a term is split into.
static constexpr int64_t MaxArithmeticCases = 256;

/// Returns `value >> distance`, which rounds down, expressed by a truncating division.
static Term shiftRightByDivision(Term value, unsigned distance, TermContext &terms) {
  Term factor = terms.number(Sort::integer(), powerOfTwo(distance));
  Term lowered = terms.ifThenElse(terms.less(value, terms.integer(0)),
                                  terms.subtract(value, terms.subtract(factor, terms.integer(1))), value);
  return terms.make(TermOp::Divide, {lowered, factor}, Sort::integer());
}

/// Returns how many low bits of a number within the bounds may differ from its sign bit, or INT64_MAX if it is
/// unbounded.
static int64_t significantBitCount(const TermBounds &bounds) {
  return bounds.low && bounds.high ? std::max(digitCountOf(bounds.low->numerator), digitCountOf(bounds.high->numerator))
                                   : INT64_MAX;
}

/// Returns `value & mask` as a sum over the bits. Only the low `digits` bits of the mask may differ from its sign bit.
static Term bitAndAsSum(Term value, Term mask, unsigned digits, TermContext &terms) {
  Term zero = terms.integer(0);
  auto weightOf = [&](unsigned digit) { return terms.number(Sort::integer(), powerOfTwo(digit)); };
  auto hasDigit = [&](Term number, unsigned digit) {
    return terms.notEqual(
        terms.make(TermOp::Remainder, {shiftRightByDivision(number, digit, terms), terms.integer(2)}, Sort::integer()),
        zero);
  };
  Term upper = shiftRightByDivision(value, digits, terms);
  upper = terms.multiply(weightOf(digits), upper);
  std::vector<Term> parts{terms.ifThenElse(terms.less(mask, zero), upper, zero)};
  for (unsigned digit = 0; digit < digits; ++digit) {
    Term isCommon = terms.andOf({hasDigit(value, digit), hasDigit(mask, digit)});
    parts.push_back(terms.ifThenElse(isCommon, weightOf(digit), zero));
  }
  return terms.make(TermOp::Add, parts, Sort::integer());
}

static Term bitwiseAsArithmetic(Term term, const TermBounds &left, const TermBounds &right, TermContext &terms) {
  Term value = term->operand(0), mask = term->operand(1);
  int64_t digits = std::min(significantBitCount(left), significantBitCount(right));
  if (digits > MaxArithmeticCases)
    return nullptr;
  if (digits < significantBitCount(right))
    std::swap(value, mask);
  Term common = bitAndAsSum(value, mask, digits, terms);
  if (term->op() == TermOp::BitAnd)
    return common;
  Term excess = terms.multiply(terms.integer(term->op() == TermOp::BitOr ? 1 : 2), common);
  return terms.subtract(terms.add(value, mask), excess);
}

/// Returns a shift or a power with the constant `count` as its second operand, in plain arithmetic.
static Term shiftOrPowerByConstant(Term term, unsigned count, TermContext &terms) {
  Term base = term->operand(0);
  const Sort &sort = term->sort();
  if (term->op() == TermOp::Power) {
    Term product = terms.number(sort, Integer(1));
    for (unsigned i = 0; i < count; ++i)
      product = terms.multiply(product, base);
    return product;
  }
  if (sort.kind == SortKind::Bits)
    return terms.make(term->op(), {base, terms.number(sort, Integer(count))}, sort);
  return term->op() == TermOp::ShiftLeft ? terms.multiply(terms.number(sort, powerOfTwo(count)), base)
                                         : shiftRightByDivision(base, count, terms);
}

/// Rewrites a shift or a power as a case split on its second operand, up to the value beyond which the result no longer
/// changes. Returns null if there are too many cases.
static Term shiftOrPowerAsCases(Term term, const TermBounds &left, const TermBounds &right, TermContext &terms) {
  Integer last(INT64_MAX);
  if (term->op() != TermOp::Power && term->sort().kind == SortKind::Bits)
    last = Integer(term->sort().width);
  else if (term->op() == TermOp::ShiftRight)
    last = Integer(significantBitCount(left)); // Without the conversion, the assignment would truncate to 32 bits.
  if (right.high)
    last = std::min(last, right.high->numerator);
  if (last > MaxArithmeticCases)
    return nullptr;
  Term count = term->operand(1), result = terms.number(term->sort(), {});
  if (count->sort().kind == SortKind::Bits)
    count = terms.make(TermOp::BitsToInt, count, Sort::integer());
  for (int64_t value = 0; value <= last; ++value) {
    Term isReached =
        right.low && value <= right.low->numerator ? terms.boolean(true) : terms.lessEqual(terms.integer(value), count);
    result = terms.ifThenElse(isReached, shiftOrPowerByConstant(term, value, terms), result);
  }
  return result;
}

Term withoutWideArithmetic(Term term, const TermBounds &left, const TermBounds &right, TermContext &terms) {
  switch (term->op()) {
  case TermOp::BitNot:
    return terms.subtract(terms.integer(-1), term->operand(0));
  case TermOp::BitAnd:
  case TermOp::BitOr:
  case TermOp::BitXor:
    return bitwiseAsArithmetic(term, left, right, terms);
  default:
    return shiftOrPowerAsCases(term, left, right, terms);
  }
}

} // namespace tenon
