//===- PlainArithmetic.cpp - Rewriting powers and bitwise operators for solvers -===//

#include "TermExpander.h"

#include "tenon/Support/Numbers.h"

using namespace llvm;

namespace tenon {

/// A term is split into at most so many digits, distances or exponents.
static constexpr int64_t MaxArithmeticCases = 256;

/// `value >> distance`, by a division that truncates.
static Term halvedDown(Term value, unsigned distance, TermContext &terms) {
  Term factor = terms.number(Sort::integer(), powerOfTwo(distance));
  Term lowered = terms.ifThenElse(terms.less(value, terms.integer(0)),
                                  terms.subtract(value, terms.subtract(factor, terms.integer(1))), value);
  return terms.make(TermOp::Divide, {lowered, factor}, Sort::integer());
}

/// How many digits of a number may differ from its sign.
static int64_t digitsWithin(const TermBounds &bounds) {
  return bounds.low && bounds.high ? std::max(digitCountOf(bounds.low->numerator), digitCountOf(bounds.high->numerator))
                                   : INT64_MAX;
}

/// `value & mask`, where the mask has so many digits.
static Term commonDigits(Term value, Term mask, unsigned digits, TermContext &terms) {
  Term zero = terms.integer(0);
  auto weightOf = [&](unsigned digit) { return terms.number(Sort::integer(), powerOfTwo(digit)); };
  auto hasDigit = [&](Term number, unsigned digit) {
    return terms.notEqual(
        terms.make(TermOp::Remainder, {halvedDown(number, digit, terms), terms.integer(2)}, Sort::integer()), zero);
  };
  Term upper = halvedDown(value, digits, terms);
  upper = terms.multiply(weightOf(digits), upper);
  std::vector<Term> parts{terms.ifThenElse(terms.less(mask, zero), upper, zero)};
  for (unsigned digit = 0; digit < digits; ++digit) {
    Term isCommon = terms.andOf({hasDigit(value, digit), hasDigit(mask, digit)});
    parts.push_back(terms.ifThenElse(isCommon, weightOf(digit), zero));
  }
  return terms.make(TermOp::Add, parts, Sort::integer());
}

static Term plainDigitwise(Term term, const TermBounds &left, const TermBounds &right, TermContext &terms) {
  Term value = term->operand(0), mask = term->operand(1);
  int64_t digits = std::min(digitsWithin(left), digitsWithin(right));
  if (digits > MaxArithmeticCases)
    return nullptr;
  if (digits < digitsWithin(right))
    std::swap(value, mask);
  Term common = commonDigits(value, mask, digits, terms);
  if (term->op() == TermOp::BitAnd)
    return common;
  Term excess = terms.multiply(terms.integer(term->op() == TermOp::BitOr ? 1 : 2), common);
  return terms.subtract(terms.add(value, mask), excess);
}

/// A shift or a power, with a constant in the place of its second operand.
static Term plainCase(Term term, unsigned count, TermContext &terms) {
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
                                         : halvedDown(base, count, terms);
}

/// There is a case for each value of the second operand, up to the one beyond which the result stays the same.
static Term plainCases(Term term, const TermBounds &left, const TermBounds &right, TermContext &terms) {
  Integer last(INT64_MAX);
  if (term->op() != TermOp::Power && term->sort().kind == SortKind::Bits)
    last = Integer(term->sort().width);
  else if (term->op() == TermOp::ShiftRight)
    last = Integer(digitsWithin(left)); // An assignment of a plain number would cut it to 32 bits.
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
    result = terms.ifThenElse(isReached, plainCase(term, value, terms), result);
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
    return plainDigitwise(term, left, right, terms);
  default:
    return plainCases(term, left, right, terms);
  }
}

} // namespace tenon
