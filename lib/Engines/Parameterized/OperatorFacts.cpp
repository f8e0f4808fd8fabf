//===- OperatorFacts.cpp - Lazy refinement of nonlinear arithmetic --------===//

#include "OperatorFacts.h"

using namespace llvm;

namespace tenon {

Term OperatorFacts::linearized(Term term) {
  bool isInteger = term->sort().kind == SortKind::Int;
  bool isProduct = isInteger && term->op() == TermOp::Multiply && none_of(term->operands(), isConstant);
  bool isDivision =
      isInteger && (term->op() == TermOp::Divide || term->op() == TermOp::Remainder) && !isConstant(term->operand(1));
  if (!isProduct && !isDivision && !term->hasWideArithmetic())
    return term;
  if (Term known = symbolOfOperation.lookup(term))
    return known;
  Term result = state.boundedSymbolFor(term), zero = terms.integer(0);
  if (isDivision)
    boundDivision(term, result);
  if (term->op() == TermOp::BitAnd)
    for (Term mask : term->operands())
      state.assume(terms.orOf(
          {terms.less(mask, zero), terms.andOf({terms.lessEqual(zero, result), terms.lessEqual(result, mask)})}));
  return symbolOfOperation[term] = result;
}

/// Constrains a quotient or remainder of natural numbers: exactly if the quotient is below 2, and otherwise by bounds.
void OperatorFacts::boundDivision(Term term, Term result) {
  Term a = term->operand(0), b = term->operand(1), excess = terms.subtract(a, b);
  Term zero = terms.integer(0), one = terms.integer(1);
  bool isQuotient = term->op() == TermOp::Divide;
  Term isBounded = isQuotient ? terms.andOf({terms.less(one, result), terms.lessEqual(result, terms.add(excess, one))})
                              : terms.andOf({terms.lessEqual(zero, result), terms.less(result, b)});
  Term fitsNever = terms.equal(result, isQuotient ? zero : a),
       fitsOnce = terms.equal(result, isQuotient ? one : excess);
  Term fits = terms.ifThenElse(terms.less(excess, b), fitsOnce, isBounded);
  state.assume(
      terms.orOf({terms.less(a, zero), terms.less(b, one), terms.ifThenElse(terms.less(a, b), fitsNever, fits)}));
}

/// Asserts that `result` equals `term` whenever the `count` operands from index `first` on have the values of the
/// solver's current solution.
void OperatorFacts::assumeResultAtSolution(Term term, Term result, size_t first, size_t count) {
  SmallVector<Term, 3> operands(term->operands()), cases;
  for (Term &operand : MutableArrayRef(operands).slice(first, count)) {
    Term value = terms.number(operand->sort(), state.valueInSolution(operand));
    cases.push_back(terms.notEqual(operand, value));
    operand = value;
  }
  cases.push_back(terms.equal(result, terms.make(term->op(), operands, term->sort())));
  // Also assert a fact whose numbers are too large to evaluate, which makes the solver answer unknown.
  if (Term fact = terms.orOf(cases); fact->hasWideArithmetic() || !state.isTrueInSolution(fact))
    state.assume(fact);
}

void OperatorFacts::refine() {
  for (auto [term, result] : symbolOfOperation) {
    if (term->hasWideArithmetic()) {
      assumeResultAtSolution(term, result, 0, term->operands().size());
      continue;
    }
    assumeResultAtSolution(term, result, 1, 1);
    if (term->op() == TermOp::Multiply)
      assumeResultAtSolution(term, result, 0, 1);
  }
}

} // namespace tenon
