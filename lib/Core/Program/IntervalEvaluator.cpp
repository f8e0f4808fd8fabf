//===- IntervalEvaluator.cpp - Evaluating terms on intervals --------------===//

#include "IntervalEvaluator.h"

#include "tenon/Core/Program/Expansion.h"

using namespace llvm;

namespace tenon {

bool IntervalEvaluator::assume(Term number, const TermBounds &bounds) {
  return simplifier.assume(folded(number), bounds);
}

bool IntervalEvaluator::assume(Term condition) {
  condition = simplifier.simplified(folded(condition));
  return condition != terms.boolean(false) && simplifier.assume(condition);
}

//===----------------------------------------------------------------------===//
// Folding
//===----------------------------------------------------------------------===//

/// Returns the term with constants for the variables and elements that have only one value.
Term IntervalEvaluator::folded(Term term) {
  if (!term->hasVariables() && !term->hasBinders())
    return term;
  if (Term known = foldedTerms.lookup(term))
    return known;
  Term result = term->op() == TermOp::Variable ? foldedVariable(term) : foldedOperator(term);
  foldedTerms[result] = result;
  return foldedTerms[term] = result;
}

Term IntervalEvaluator::foldedVariable(Term variable) {
  const ElementIntervals *elements = readVariable(variable->variable());
  if (!elements)
    return variable;
  ValueInterval values = elements->hull();
  TermBounds bounds = values.bounds();
  variables[variable->variable()].low = bounds.low;
  variables[variable->variable()].high = bounds.high;
  if (!values.isSingleton())
    return variable;
  const Sort &sort = variable->sort();
  return sort.kind == SortKind::Array ? terms.fill(terms.number(sort.elementSort(), *bounds.low), sort.length)
                                      : terms.number(sort, *bounds.low);
}

/// Stores the current interval of each variable of `term` in `variables`, where the RangeSimplifier reads it. This is
/// for terms that are not constant-folded.
void IntervalEvaluator::recordRanges(Term term) {
  if (!term->hasVariables() || !termsWithRecordedRanges.insert(term).second)
    return;
  if (term->op() == TermOp::Variable)
    folded(term);
  for (Term operand : term->operands())
    recordRanges(operand);
}

Term IntervalEvaluator::foldedOperator(Term term) {
  TermOp op = term->op();
  if (!unrolling && (isBinder(op) || op == TermOp::Loop)) {
    // Do not substitute constants into a binder or loop, because rebuilding the term would then execute all its
    // iterations.
    recordRanges(term);
    return term;
  }
  SmallVector<Term, 4> operands;
  for (Term operand : term->operands())
    operands.push_back(folded(operand));
  // Fold a rebuilt term again, because rebuilding may create new subterms, for example by replacing a quantifier over
  // one value by its body.
  if (term->operands() != ArrayRef<Term>(operands))
    return folded(terms.make(op, operands, term->sort()));

  if (op == TermOp::Equal && term->operand(0)->sort().kind == SortKind::Array) {
    ElementIntervals both = valuesOf(term->operand(0));
    both.join(valuesOf(term->operand(1)));
    return both.hasOnlySingletons() ? terms.boolean(true) : term;
  }
  bool unrolls = unrolling && (isBinder(op) || op == TermOp::Result) && term->freeIndices().empty();
  if (op != TermOp::Select && !unrolls)
    return term;
  if (Term simpler = simplifier.simplified(term); simpler != term)
    return folded(simpler);
  return unrolls ? unrolled(term) : foldedElement(term);
}

/// Evaluates `array[index]` to the hull of the elements that the index can select. Returns a constant if that is one
/// value, and otherwise makes the simplifier assume the interval. Does nothing if the index may be out of bounds.
Term IntervalEvaluator::foldedElement(Term select) {
  Term array = select->operand(0);
  ValueInterval positions = intervalOf(select->operand(1));
  if (!array->hasVariables() || positions.isEmpty() || positions.low < 0 ||
      std::cmp_greater_equal(positions.high, array->sort().length))
    return select;
  ValueInterval values = elementsOf(array).hull(positions);
  if (values.isSingleton())
    return terms.number(select->sort(), DynamicAPInt(values.low));
  simplifier.assume(select, values.bounds());
  return select;
}

Term IntervalEvaluator::unrolled(Term term) {
  Term instances = term;
  if (expandBinders(instances, variables, terms, unrolling->budget, {.maxInstances = unrolling->maxInstances}))
    return term;
  return instances == term ? term : folded(instances);
}

//===----------------------------------------------------------------------===//
// Intervals
//===----------------------------------------------------------------------===//

/// Returns the interval of a scalar, or one for all elements of an array.
ValueInterval IntervalEvaluator::intervalOf(Term term) {
  // The interval arithmetic is valid only for integers.
  const Sort &sort = term->sort();
  bool isReal = (sort.kind == SortKind::Array ? sort.element : sort.kind) == SortKind::Real;
  return isReal && !isConstant(term) ? ValueInterval() : ValueInterval::fromBounds(simplifier.bounds(term));
}

ElementIntervals IntervalEvaluator::elementsOf(Term term) {
  if (term->sort().kind != SortKind::Array)
    return ElementIntervals(intervalOf(term));
  if (auto known = arrayIntervalCache.find(term); known != arrayIntervalCache.end())
    return known->second;
  ElementIntervals elements = elementsOfArray(term);
  arrayIntervalCache.try_emplace(term, elements);
  return elements;
}

ElementIntervals IntervalEvaluator::elementsOfArray(Term array) {
  auto length = static_cast<int64_t>(array->sort().length);
  if (const ElementIntervals *elements = array->op() == TermOp::Variable ? readVariable(array->variable()) : nullptr)
    return elements->resized(length);
  switch (array->op()) {
  case TermOp::Store:
    return elementsOfStores(array);
  case TermOp::Copy:
    return elementsOfCopy(CopyParts(array));
  case TermOp::IfThenElse: {
    ElementIntervals either = elementsOf(array->operand(1));
    either.join(elementsOf(array->operand(2)));
    return either;
  }
  default:
    return ElementIntervals(intervalOf(array), length);
  }
}

/// Evaluates a chain of stores, which may be too long for recursion.
ElementIntervals IntervalEvaluator::elementsOfStores(Term array) {
  SmallVector<Term, 4> stores;
  for (; array->op() == TermOp::Store && !arrayIntervalCache.contains(array); array = array->operand(0))
    stores.push_back(array);
  ElementIntervals elements = elementsOf(array);
  for (Term store : reverse(stores)) {
    ValueInterval positions = intervalOf(store->operand(1)), values = intervalOf(store->operand(2));
    if (positions.isSingleton())
      elements.replace(positions.low, values);
    else
      elements.joinAt(positions, values);
  }
  return elements;
}

ElementIntervals IntervalEvaluator::elementsOfCopy(const CopyParts &copy) {
  ElementIntervals elements = elementsOf(copy.array), source = elementsOf(copy.source);
  auto positionsFrom = [&](Term first) {
    Term last = terms.add(terms.add(first, copy.count), terms.integer(-1));
    return ValueInterval{intervalOf(first).low, intervalOf(last).high};
  };
  ValueInterval to = positionsFrom(copy.at), from = positionsFrom(terms.add(copy.at, copy.shift));
  bool isExact = all_of(ArrayRef{copy.at, copy.count, copy.shift}, [&](Term n) { return intervalOf(n).isSingleton(); });
  int64_t count = intervalOf(copy.count).high;
  if (isExact && unrolling && std::cmp_less_equal(count, unrolling->maxInstances)) {
    for (int64_t i = 0; i < count; ++i)
      elements.replace(to.low + i, source.hull({from.low + i, from.low + i}));
  } else {
    elements.joinAt(to, source.hull(from));
  }
  return elements;
}

} // namespace tenon
