//===- Word.cpp - Symbolic integers as vectors of BDDs --------------------===//

#include "Word.h"

using namespace llvm;

namespace tenon::rely {

Word::Word(DynamicAPInt constant) {
  for (; constant > 0 || constant < -1; constant = floorDiv(constant, DynamicAPInt(2)))
    bits.push_back(Bdd::constant(constant % 2 != 0));
  bits.push_back(Bdd::constant(constant < 0));
}

Word::Word(std::vector<Bdd> given) : bits(std::move(given)) {
  while (width() > 1 && bits.back() == bits[width() - 2])
    bits.pop_back();
}

DynamicAPInt Word::minValue(Bdd within) const {
  DynamicAPInt value(within.intersects(isNegative()) ? -1 : 0);
  if (value < 0)
    within &= isNegative();
  for (size_t i = width() - 1; i-- > 0;) {
    Bdd zero = within.without(bits[i]);
    value = value * 2 + int64_t(zero.isFalse());
    if (!zero.isFalse())
      within = zero;
  }
  return value;
}

Bdd Word::equals(const Word &other) const {
  Bdd same = Bdd::constant(true);
  for (size_t i = 0; i < std::max(width(), other.width()) && !same.isFalse(); ++i)
    same &= (*this)[i].iff(other[i]);
  return same;
}

Bdd Word::isLess(const Word &other) const {
  Bdd less;
  for (size_t i = 0; i + 1 < std::max(width(), other.width()); ++i)
    less = (*this)[i].iff(other[i]).ifThenElse(less, other[i]);
  return isNegative().iff(other.isNegative()).ifThenElse(less, isNegative());
}

Word Word::bitwise(const Word &other, function_ref<Bdd(const Bdd &, const Bdd &)> combine) const {
  std::vector<Bdd> result(std::max(width(), other.width()));
  for (size_t i = 0; i < result.size(); ++i)
    result[i] = combine((*this)[i], other[i]);
  return Word(std::move(result));
}

Word Word::selectIf(const Bdd &condition, const Word &otherwise) const {
  return bitwise(otherwise, [&](const Bdd &a, const Bdd &b) { return condition.ifThenElse(a, b); });
}

Word Word::operator~() const {
  return bitwise({}, [](const Bdd &digit, const Bdd &) { return ~digit; });
}

Word Word::lowBits(size_t count) const {
  std::vector<Bdd> result(count + 1);
  for (size_t i = 0; i < count; ++i)
    result[i] = (*this)[i];
  return Word(std::move(result));
}

Word Word::shifted(int64_t distance) const {
  std::vector<Bdd> result(std::max<int64_t>(std::ssize(bits) + distance, 1));
  for (int64_t i = std::max<int64_t>(distance, 0); i < std::ssize(result); ++i)
    result[i] = (*this)[i - distance];
  return Word(std::move(result));
}

Word Word::plus(const Word &other, Bdd carry) const {
  std::vector<Bdd> sum(std::max(width(), other.width()) + 1);
  for (size_t i = 0; i < sum.size(); ++i) {
    Bdd differ = (*this)[i] ^ other[i];
    sum[i] = differ ^ carry;
    carry = differ.ifThenElse(carry, other[i]);
  }
  return Word(std::move(sum));
}

Word Word::operator*(const Word &other) const {
  if (other.width() > width())
    return other * *this;
  Word product;
  for (size_t i = 0; i + 1 < other.width(); ++i)
    product = product + shifted(i).selectIf(other[i]);
  return product - shifted(other.width() - 1).selectIf(other.isNegative());
}

std::pair<Word, Word> Word::dividedBy(const Word &divisor) const {
  Word dividend = negatedIf(isNegative()), size = divisor.negatedIf(divisor.isNegative()), rest;
  std::vector<Bdd> quotient(dividend.width());
  for (size_t i = dividend.width() - 1; i-- > 0;) {
    rest = rest.shifted(1) + fromBoolean(dividend[i]);
    quotient[i] = ~rest.isLess(size);
    rest = rest - size.selectIf(quotient[i]);
  }
  return {Word(std::move(quotient)).negatedIf(isNegative() ^ divisor.isNegative()).selectIf(~divisor.equals({})),
          rest.negatedIf(isNegative())};
}

} // namespace tenon::rely
