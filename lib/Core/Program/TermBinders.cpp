//===- TermBinders.cpp - Making binders, and giving indices values --------===//

#include "tenon/Core/Program/OrderMarks.h"
#include "tenon/Core/Program/Term.h"
#include "tenon/Core/Program/TermInterpreter.h"

#include "llvm/ADT/DenseMap.h"

using namespace llvm;

namespace tenon {

/// The value of a binder without variables and free indices, if a short loop finds it.
static Term foldedBinder(Term binder, TermContext &terms) {
  constexpr uint64_t FewRounds = 1 << 17;
  if (binder->hasVariables() || !binder->freeIndices().empty() || hasMark(binder, OrderMark::Sorts) ||
      hasMark(binder, OrderMark::NeedsOrder))
    return binder;
  TermInterpreter interpreter(nullptr, FewRounds);
  Rational value = interpreter.numberOf(binder);
  return interpreter.hasGivenUp() ? binder : terms.number(binder->sort(), value);
}

Term TermContext::bind(TermOp op, Term index, Term low, Term high, Term filter, Term body, Term otherwise) {
  assert(isBinder(op) && op != TermOp::Tabulate && index->op() == TermOp::Index);
  assert(low->sort() == Sort::integer() && high->sort() == Sort::integer() && filter->sort() == Sort::boolean());
  assert((op == TermOp::First) == (otherwise != nullptr));
  Term withoutValue = otherwise ? otherwise : op == TermOp::Exists ? boolean(false) : integer(0);
  assert(body->sort() == withoutValue->sort());
  const auto &[least, most] = index->range();
  if (least && isConstant(low) && low->constant().numerator < *least)
    low = number(Sort::integer(), *least);
  if (most && isConstant(high) && high->constant().numerator > *most)
    high = number(Sort::integer(), *most);
  bool isFixed = isConstant(low) && isConstant(high);
  if (filter == boolean(false) || (body == withoutValue && !body->mentionsIndex(index)) ||
      (isFixed && high->constant() < low->constant()))
    return withoutValue;
  if (isFixed && (low == high || (op != TermOp::Sum && !filter->mentionsIndex(index) && !body->mentionsIndex(index)))) {
    Term counts = instantiate(filter, index, low), value = instantiate(body, index, low);
    return op == TermOp::Exists ? andOf({counts, value}) : ifThenElse(counts, value, withoutValue);
  }
  SmallVector<Term, 6> operands{index, low, high, filter, body};
  if (otherwise)
    operands.push_back(otherwise);
  return foldedBinder(unfolded(op, operands, body->sort()), *this);
}

Term TermContext::tabulate(Term index, uint64_t length, Term element) {
  assert(index->op() == TermOp::Index && element->sort().kind != SortKind::Array);
  if (!element->mentionsIndex(index))
    return fill(element, length);
  Sort sort = Sort::array(element->sort(), length);
  if (element->op() == TermOp::Select && element->operand(1) == index && element->operand(0)->sort() == sort &&
      !element->operand(0)->mentionsIndex(index))
    return element->operand(0);
  return unfolded(TermOp::Tabulate, {index, element}, sort);
}

Term TermContext::withIndexOtherThan(Term binder, ArrayRef<Term> taken) {
  Term old = binder->operand(0);
  uint32_t id = 0;
  for (ArrayRef<Term> others : {taken, binder->freeIndices()})
    for (Term other : others)
      id = std::max(id, other->variable() + 1);
  Term fresh = index(id, old->range().least, old->range().most);
  SmallVector<Term, 6> operands;
  for (auto [position, operand] : enumerate(binder->operands()))
    operands.push_back(bindsOperand(binder->op(), position) ? instantiate(operand, old, fresh) : operand);
  return unfolded(binder->op(), operands, binder->sort());
}

class TermContext::Instantiation {
public:
  Instantiation(TermContext &terms, Term index, Term value) : terms(terms), index(index), value(value) {}

  Term of(Term term) {
    if (term == index)
      return value;
    if (!term->mentionsIndex(index))
      return term;
    if (Term known = results.lookup(term))
      return known;
    Term result = rebuilt(term);
    return results[term] = result;
  }

private:
  Term rebuilt(Term term) {
    TermOp op = term->op();
    if (op == TermOp::IfThenElse && isConstant(of(term->operand(0))))
      return of(term->operand(isTrue(of(term->operand(0))->constant()) ? 1 : 2));
    if (isBinder(op) && value->mentionsIndex(term->operand(0)))
      term = terms.withIndexOtherThan(term, value->freeIndices());
    SmallVector<Term, 6> operands;
    for (auto [position, operand] : enumerate(term->operands()))
      operands.push_back(bindsOperand(op, position) && term->operand(0) == index ? operand : of(operand));
    // With this value, a store may put back what the array has.
    if (op == TermOp::Store && operands[2]->op() == TermOp::Select && operands[2]->operand(1) == operands[1] &&
        operands[2] == terms.select(operands[0], operands[1]))
      return operands[0];
    return terms.make(op, operands, term->sort());
  }

  TermContext &terms;
  Term index, value;
  SmallDenseMap<Term, Term, 32> results;
};

Term TermContext::instantiate(Term term, Term index, Term value) {
  assert(index->op() == TermOp::Index && value->sort() == Sort::integer());
  return index == value ? term : Instantiation(*this, index, value).of(term);
}

} // namespace tenon
