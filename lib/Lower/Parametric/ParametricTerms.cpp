//===- ParametricTerms.cpp - Terms over the symbols of a parametric system -===//

#include "ParametricTerms.h"

#include "llvm/Support/SaveAndRestore.h"

using namespace llvm;

namespace tenon {

ParametricSimplifier::ParametricSimplifier(TermContext &terms, const ir::ParametricContext &open,
                                           std::optional<MemberIndex> member)
    : terms(terms) {
  Term size = termOfSymbol(ir::sizeSymbol(), terms);
  indexBounds.push_back({size, terms.integer(open.minSize), nullptr});
  for (unsigned side : {0, 1})
    indexBounds.push_back({termOfSymbol(ir::partnerPositionSymbol(side), terms), terms.integer(0), nullptr});
  if (member)
    indexBounds.push_back({termOfSymbol(ir::positionSymbol(), terms), terms.integer(0),
                           terms.add(size, terms.integer(ir::sizeOffsetOf(member->range) - 1))});
}

/// A linear sum, as a map from each term to its coefficient. The constant part has the key null.
using ParametricSummands = SmallDenseMap<Term, DynamicAPInt, 8>;

static void addParametricSummands(Term term, const DynamicAPInt &factor, ParametricSummands &sum) {
  if (isConstant(term))
    sum[nullptr] += factor * term->constant().numerator;
  else if (term->op() == TermOp::Negate)
    addParametricSummands(term->operand(0), -factor, sum);
  else if (term->op() == TermOp::Multiply && isConstant(term->operand(0)))
    addParametricSummands(term->operand(1), factor * term->operand(0)->constant().numerator, sum);
  else if (term->op() != TermOp::Add)
    sum[term] += factor;
  else
    for (Term operand : term->operands())
      addParametricSummands(operand, factor, sum);
}

/// Returns true if `a + gap <= b` certainly holds. Replaces each index by its worst-case bound, innermost first.
bool ParametricSimplifier::isProvablyAtMost(Term a, Term b, int64_t gap) const {
  ParametricSummands excess;
  addParametricSummands(a, DynamicAPInt(1), excess);
  addParametricSummands(b, DynamicAPInt(-1), excess);
  for (const IndexBounds &one : reverse(indexBounds)) {
    DynamicAPInt factor = std::exchange(excess[one.index], DynamicAPInt(0));
    if (factor > 0 && !one.high)
      return false;
    if (factor != 0)
      addParametricSummands(factor > 0 ? one.high : one.low, factor, excess);
  }
  return excess[nullptr] + gap <= 0 &&
         all_of(excess, [](const auto &summand) { return !summand.first || summand.second == 0; });
}

/// Forgets all bounds that involve an index, because a binder or a loop shadows it.
void ParametricSimplifier::forgetBoundsOf(Term index) {
  auto mentions = [&](Term term) { return term && term->mentionsIndex(index); };
  erase_if(indexBounds,
           [&](const IndexBounds &one) { return one.index == index || mentions(one.low) || mentions(one.high); });
}

Term ParametricSimplifier::simplifyBinder(Term binder) {
  SmallVector<Term, 6> operands(binder->operands());
  Term index = operands.front();
  for (size_t i = 1; i < operands.size(); ++i)
    if (!bindsIndex(binder, i, index))
      operands[i] = (*this)(operands[i]);
  SaveAndRestore outer(indexBounds);
  DenseMap<Term, Term> outside = std::exchange(simplifiedTermCache, DenseMap<Term, Term>());
  forgetBoundsOf(index);
  if (binder->op() == TermOp::Tabulate)
    indexBounds.push_back({index, terms.integer(0), nullptr});
  else if (!operands[1]->mentionsIndex(index) && !operands[2]->mentionsIndex(index))
    indexBounds.push_back({index, operands[1], operands[2]});
  for (size_t i = 1; i < operands.size(); ++i)
    if (bindsIndex(binder, i, index))
      operands[i] = (*this)(operands[i]);
  simplifiedTermCache = std::move(outside);
  return terms.make(binder->op(), operands, binder->sort());
}

Term ParametricSimplifier::simplifyLoopResult(Term result) {
  LoopParts loop(result->operand(0));
  for (CarriedValue &value : loop.values)
    value.first = (*this)(value.first);
  SaveAndRestore outer(indexBounds);
  DenseMap<Term, Term> outside = std::exchange(simplifiedTermCache, DenseMap<Term, Term>());
  for (const CarriedValue &value : loop.values)
    forgetBoundsOf(value.index);
  for (CarriedValue &value : loop.values)
    value.next = (*this)(value.next);
  Term test = (*this)(loop.test);
  simplifiedTermCache = std::move(outside);
  return terms.loop(loop.rounds, test, loop.values)[positionOfResult(result)];
}

Term ParametricSimplifier::simplifyUncached(Term term) {
  if (term->op() == TermOp::Result)
    return simplifyLoopResult(term);
  if (isBinder(term->op()))
    return simplifyBinder(term);
  SmallVector<Term, 4> operands;
  for (Term operand : term->operands())
    operands.push_back((*this)(operand));
  Term a = operands.front(), b = operands.back();
  if (a->sort() == Sort::integer() && term->op() == TermOp::Equal &&
      (isProvablyAtMost(a, b, 1) || isProvablyAtMost(b, a, 1)))
    return terms.boolean(false);
  if (a->sort() == Sort::integer() && (term->op() == TermOp::Less || term->op() == TermOp::LessEqual)) {
    int64_t gap = term->op() == TermOp::Less ? 1 : 0;
    if (bool holds = isProvablyAtMost(a, b, gap); holds || isProvablyAtMost(b, a, 1 - gap))
      return terms.boolean(holds);
  }
  return terms.make(term->op(), operands, term->sort());
}

Term ParametricSimplifier::operator()(Term term) {
  if (!term || term->operands().empty())
    return term;
  if (Term known = simplifiedTermCache.lookup(term))
    return known;
  Term result = simplifyUncached(term);
  return simplifiedTermCache[term] = result;
}

} // namespace tenon
