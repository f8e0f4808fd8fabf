//===- ScalarTerms.cpp - The operators of C on terms ----------------------===//

#include "ScalarTerms.h"

#include "tenon/C/Read/SequentialArithmetic.h"

namespace tenon::seq {

Sort ScalarTerms::sortOf(ScalarType type) const {
  if (type.isTruthValue())
    return Sort::boolean();
  return isMath ? Sort::integer() : Sort::bits(type.width);
}

Term ScalarTerms::bits(unsigned width, uint64_t value) const {
  Integer number = Integer(static_cast<int64_t>(value >> 1)) * Integer(2) + Integer(static_cast<int64_t>(value & 1));
  return terms.number(Sort::bits(width), Rational(number));
}

Term ScalarTerms::constant(ScalarType type, int64_t value) const {
  if (type.isTruthValue())
    return terms.boolean(value != 0);
  return isMath ? terms.integer(value) : bits(type.width, static_cast<uint64_t>(value));
}

//===----------------------------------------------------------------------===//
// Conversions
//===----------------------------------------------------------------------===//

Term ScalarTerms::isNegative(Term value) const {
  unsigned width = value->sort().width;
  return terms.lessEqual(bits(width, 1ULL << (width - 1)), value);
}

Term ScalarTerms::resize(Term value, ScalarType from, unsigned width) const {
  if (from.width == width)
    return value;
  Term number = terms.make(TermOp::BitsToInt, value, Sort::integer());
  Term resized = terms.make(TermOp::IntToBits, number, Sort::bits(width));
  if (width < from.width || !from.isSigned)
    return resized;
  uint64_t high = ~0ULL << from.width;
  Term extension = terms.ifThenElse(isNegative(value), bits(width, high), bits(width, 0));
  return terms.make(TermOp::BitOr, {resized, extension}, Sort::bits(width));
}

Term ScalarTerms::convert(Term value, ScalarType from, ScalarType to) const {
  if (from == to)
    return value;
  if (from.isTruthValue())
    return terms.ifThenElse(value, constant(to, 1), constant(to, 0));
  if (to.width <= 1) {
    Term isTrue = terms.notEqual(value, constant(from, 0));
    return to.isTruthValue() ? isTrue : terms.ifThenElse(isTrue, constant(to, 1), constant(to, 0));
  }
  return isMath ? value : resize(value, from, to.width);
}

Term ScalarTerms::domain(Term value, ScalarType type) const {
  if (!isMath || type.isTruthValue())
    return terms.boolean(true);
  Term least = terms.integer(0), most = terms.integer(1);
  if (type.width >= 32)
    return type.isSigned ? terms.boolean(true) : terms.lessEqual(least, value);
  if (type.width > 1) {
    int64_t half = 1LL << (type.width - 1);
    least = terms.integer(type.isSigned ? -half : 0);
    most = terms.integer(type.isSigned ? half - 1 : 2 * half - 1);
  }
  return terms.andOf({terms.lessEqual(least, value), terms.lessEqual(value, most)});
}

//===----------------------------------------------------------------------===//
// Operators
//===----------------------------------------------------------------------===//

Term ScalarTerms::negate(Term value) const {
  return terms.make(TermOp::Negate, value, value->sort());
}

Term ScalarTerms::complement(Term value) const {
  assert(!isMath);
  return terms.make(TermOp::BitNot, value, value->sort());
}

Term ScalarTerms::signedDivision(Op op, Term a, Term b) const {
  Term isMinusA = isNegative(a), isMinusB = isNegative(b);
  Term sizeA = terms.ifThenElse(isMinusA, negate(a), a), sizeB = terms.ifThenElse(isMinusB, negate(b), b);
  if (op == Op::Remainder) {
    Term size = terms.make(TermOp::Remainder, {sizeA, sizeB}, a->sort());
    return terms.ifThenElse(isMinusA, negate(size), size);
  }
  Term size = terms.make(TermOp::Divide, {sizeA, sizeB}, a->sort());
  return terms.ifThenElse(terms.equal(isMinusA, isMinusB), size, negate(size));
}

Term ScalarTerms::shiftRight(ScalarType type, Term a, Term b) const {
  Term logical = terms.make(TermOp::ShiftRight, {a, b}, a->sort());
  if (!type.isSigned)
    return logical;
  Term ones = complement(terms.make(TermOp::ShiftRight, {complement(a), b}, a->sort()));
  return terms.ifThenElse(isNegative(a), ones, logical);
}

Term ScalarTerms::binary(Op op, ScalarType type, Term a, Term b) const {
  auto plain = [&](TermOp termOp) { return terms.make(termOp, {a, b}, a->sort()); };
  bool isSigned = !isMath && type.isSigned;
  switch (op) {
  case Op::Add:
    return terms.add(a, b);
  case Op::Subtract:
    return terms.subtract(a, b);
  case Op::Multiply:
    return terms.multiply(a, b);
  case Op::Divide:
    return isSigned ? signedDivision(op, a, b) : plain(TermOp::Divide);
  case Op::Remainder:
    return isSigned ? signedDivision(op, a, b) : plain(TermOp::Remainder);
  case Op::BitAnd:
    return plain(TermOp::BitAnd);
  case Op::BitOr:
    return plain(TermOp::BitOr);
  case Op::BitXor:
    return plain(TermOp::BitXor);
  case Op::ShiftLeft:
    return plain(TermOp::ShiftLeft);
  default:
    assert(op == Op::ShiftRight && !isMath);
    return shiftRight(type, a, b);
  }
}

/// Exclusive or with the sign bit: then the order of words without sign is that of words with one.
Term ScalarTerms::ordered(Term value, ScalarType type) const {
  if (isMath || !type.isSigned)
    return value;
  return terms.make(TermOp::BitXor, {value, bits(type.width, 1ULL << (type.width - 1))}, value->sort());
}

Term ScalarTerms::less(ScalarType type, Term a, Term b) const {
  return terms.less(ordered(a, type), ordered(b, type));
}

Term ScalarTerms::compare(Op op, ScalarType type, Term a, Term b) const {
  // The 0 or 1 of a truth value, compared with a constant: the truth value.
  auto simpler = [&](Term left, Term right) -> Term {
    if (left->op() != TermOp::IfThenElse || right->op() != TermOp::Constant)
      return nullptr;
    Term yes = left->operand(1), no = left->operand(2);
    if (yes->op() != TermOp::Constant || no->op() != TermOp::Constant)
      return nullptr;
    return terms.ifThenElse(left->operand(0), terms.equal(yes, right), terms.equal(no, right));
  };
  switch (op) {
  case Op::Less:
    return less(type, a, b);
  case Op::Greater:
    return less(type, b, a);
  case Op::LessEqual:
    return terms.notOf(less(type, b, a));
  case Op::GreaterEqual:
    return terms.notOf(less(type, a, b));
  default:
    break;
  }
  Term equality = type.isTruthValue() ? terms.equal(a, b) : simpler(a, b);
  if (!equality)
    equality = terms.equal(a, b);
  return op == Op::Equal ? equality : terms.notOf(equality);
}

//===----------------------------------------------------------------------===//
// Ranges and undefined operations
//===----------------------------------------------------------------------===//

int64_t ScalarTerms::numberOf(Term constant) {
  const Integer &number = constant->constant().numerator;
  if (constant->sort().kind != SortKind::Bits)
    return MathArithmetic::toIndex({}, number);
  return Program::normalize({static_cast<uint8_t>(constant->sort().width), true}, WordArithmetic::fromNumber(number));
}

ScalarTerms::Range ScalarTerms::rangeOf(Term term, unsigned depth) const {
  constexpr unsigned MostDepth = 500;
  if (auto known = ranges.find(term); known != ranges.end())
    return known->second;
  Range result;
  if (depth > MostDepth)
    return result;
  auto of = [&](unsigned i) { return rangeOf(term->operand(i), depth + 1); };
  if (isConstant(term)) {
    result = {numberOf(term), numberOf(term)};
  } else if (term->op() == TermOp::IfThenElse) {
    result = {std::min(of(1).least, of(2).least), std::max(of(1).most, of(2).most)};
  } else if (term->op() == TermOp::Negate) {
    result = {-of(0).most, -of(0).least};
  } else if (term->op() == TermOp::Add) {
    result = {0, 0};
    for (unsigned i = 0; i < term->operands().size(); ++i)
      result = {result.least + of(i).least, result.most + of(i).most};
  } else if (term->op() == TermOp::Multiply && of(0).least >= 0 && of(1).least >= 0) {
    result = {of(0).least * of(1).least, of(0).most * of(1).most};
  }
  return ranges[term] = result.isKnown() ? result : Range();
}

Term ScalarTerms::isBelow(Term value, Term limit) const {
  if (Range a = rangeOf(value), b = rangeOf(limit); a.isKnown() && b.isKnown()) {
    if (a.least >= 0 && a.most < b.least)
      return terms.boolean(true);
    if (a.most < 0 || a.least >= b.most)
      return terms.boolean(false);
  }
  // Negative words are large without a sign.
  return isMath ? terms.andOf({terms.lessEqual(terms.integer(0), value), terms.less(value, limit)})
                : terms.less(value, limit);
}

Term ScalarTerms::narrowed(Term value, ScalarType type) const {
  Term low = convert(value, type, ScalarType::integer());
  if (isMath || type.width <= 32)
    return low;
  return terms.ifThenElse(isBelow(value, constant(type, MaxObjectCells + 1)), low, constant(ScalarType::integer(), -1));
}

/// This needs no product of twice the width. Either the leading bits of the factors are too high together, or the
/// product is at most 2^width in size, and then its sign tells.
Term ScalarTerms::productOverflows(ScalarType type, Term a, Term b) const {
  if (isConstant(a))
    std::swap(a, b);
  if (int64_t factor = isConstant(b) ? numberOf(b) : 0; factor > 0)
    return terms.orOf({less(type, a, constant(type, llvm::minIntN(type.width) / factor)),
                       less(type, constant(type, llvm::maxIntN(type.width) / factor), a)});
  Term zero = constant(type, 0), product = terms.multiply(a, b);
  Term hasWrongSign = terms.equal(isNegative(product), terms.equal(isNegative(a), isNegative(b)));
  std::vector<Term> ways{terms.andOf(
      {terms.notEqual(a, zero), terms.notEqual(b, zero), terms.orOf({terms.equal(product, zero), hasWrongSign})})};
  auto reaches = [&](Term factor, unsigned bit) {
    return terms.lessEqual(bits(type.width, 1ULL << bit),
                           terms.ifThenElse(isNegative(factor), complement(factor), factor));
  };
  for (unsigned i = 1; i + 1 < type.width; ++i)
    ways.push_back(terms.andOf({reaches(a, i), reaches(b, type.width - 1 - i)}));
  // The solver need not look into the product of small factors.
  unsigned half = type.width / 2U - 1;
  return terms.andOf({terms.orOf({reaches(a, half), reaches(b, half)}), terms.orOf(ways)});
}

Term ScalarTerms::fault(const Expr &node, Term a, Term b) const {
  ScalarType type = node.type;
  bool canOverflow = type.isSigned && !isMath;
  Term never = terms.boolean(false), zero = constant(type, 0);
  switch (node.op) {
  case Op::Divide:
  case Op::Remainder:
    return terms.orOf(
        {terms.equal(b, zero), !canOverflow ? never
                                            : terms.andOf({terms.equal(a, constant(type, llvm::minIntN(type.width))),
                                                           terms.equal(b, constant(type, -1))})});
  case Op::ShiftLeft:
  case Op::ShiftRight: {
    Term last = constant(type, shiftedWidth(node) - 1);
    if (node.op == Op::ShiftRight || !canOverflow)
      return terms.less(last, b);
    return terms.orOf(
        {terms.less(last, b), terms.notEqual(shiftRight({type.width, false}, a, terms.subtract(last, b)), zero)});
  }
  case Op::Multiply:
    return canOverflow ? productOverflows(type, a, b) : never;
  case Op::Add:
  case Op::Subtract:
  case Op::Negate: {
    auto isSmall = [&](Term term) { return rangeOf(term).least > INT32_MIN / 2 && rangeOf(term).most < INT32_MAX / 2; };
    if (!canOverflow || (type.width >= 32 && isSmall(a) && isSmall(b)))
      return never;
    Term result = node.op == Op::Add ? terms.add(a, b) : terms.subtract(a, b);
    Term haveOneSign = terms.equal(isNegative(a), isNegative(b));
    return terms.andOf({node.op == Op::Add ? haveOneSign : terms.notOf(haveOneSign),
                        terms.notEqual(isNegative(result), isNegative(a))});
  }
  default:
    return never;
  }
}

} // namespace tenon::seq
