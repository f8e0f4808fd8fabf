//===- LoopBounds.cpp - What intervals show of a loop in a step -----------===//

#include "LoopBounds.h"

using namespace llvm;

namespace tenon {

LoopBounds::LoopBounds(Term test, ArrayRef<ProgramVariable> variables, TermContext &terms)
    : test(test), terms(terms), before(variables, terms), within(variables, terms), isNeverRun(!within.assume(test)) {}

static bool liesWithin(const TermBounds &bounds, const IndexRange &range) {
  return (!range.least || (bounds.low && bounds.low->numerator >= *range.least)) &&
         (!range.most || (bounds.high && bounds.high->numerator <= *range.most));
}

bool LoopBounds::keepsRange(const CarriedValue &value) {
  const IndexRange &range = value.index->range();
  return liesWithin(before.bounds(value.first), range) && (isNeverRun || liesWithin(within.bounds(value.next), range));
}

void LoopBounds::assume(Term number, const TermBounds &limits) {
  before.assume(number, limits);
  within.assume(number, limits);
  within.assume(test);
}

std::optional<DynamicAPInt> LoopBounds::rounds(ArrayRef<CarriedValue> values) {
  std::optional<DynamicAPInt> least;
  for (const CarriedValue &value : values)
    if (std::optional<DynamicAPInt> own = roundsBy(value); own && (!least || *own < *least))
      least = own;
  return least;
}

std::optional<DynamicAPInt> LoopBounds::roundsBy(const CarriedValue &value) {
  if (value.index->sort() != Sort::integer() || value.next->op() != TermOp::Add ||
      count(value.next->operands(), value.index) != 1)
    return std::nullopt;
  if (isNeverRun)
    return DynamicAPInt(0);
  SmallVector<Term, 2> others(value.next->operands());
  erase(others, value.index);
  TermBounds stride = within.bounds(terms.make(TermOp::Add, others, Sort::integer()));
  TermBounds start = before.bounds(value.first), tested = within.bounds(value.index);
  auto roundsFor = [](const DynamicAPInt &distance, const DynamicAPInt &leastStride) {
    return distance < 0 ? DynamicAPInt(0) : distance / leastStride + 1;
  };
  if (stride.low && stride.low->numerator > 0 && start.low && tested.high)
    return roundsFor(tested.high->numerator - start.low->numerator, stride.low->numerator);
  if (stride.high && stride.high->numerator < 0 && start.high && tested.low)
    return roundsFor(start.high->numerator - tested.low->numerator, -stride.high->numerator);
  return std::nullopt;
}

} // namespace tenon
