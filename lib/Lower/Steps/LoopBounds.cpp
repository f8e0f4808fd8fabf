//===- LoopBounds.cpp - Interval analysis of a loop within a step ---------===//

#include "LoopBounds.h"

#include "tenon/Support/Tuning.h"

using namespace llvm;

namespace tenon {

Term maximumTerm(Term a, Term b, TermContext &terms) {
  return terms.ifThenElse(terms.less(a, b), b, a);
}

Term minimumTerm(Term a, Term b, TermContext &terms) {
  return terms.ifThenElse(terms.less(a, b), a, b);
}

LoopBounds::LoopBounds(Term test, ArrayRef<ProgramVariable> variables, TermContext &terms)
    : loopCondition(test), terms(terms), rangesBeforeLoop(variables, terms), rangesInBody(variables, terms),
      isBodyUnreachable(!rangesInBody.assume(test)) {}

IndexRange LoopBounds::invariantRange(const CarriedValue &value) {
  IndexRange range = value.index->range();
  auto widenFor = [&](const TermBounds &bounds) {
    if (range.least && !(bounds.low && bounds.low->numerator >= *range.least))
      range.least.reset();
    if (range.most && !(bounds.high && bounds.high->numerator <= *range.most))
      range.most.reset();
  };
  widenFor(rangesBeforeLoop.bounds(value.first));
  if (!isBodyUnreachable)
    widenFor(rangesInBody.bounds(value.next));
  return range;
}

void LoopBounds::assume(Term number, const TermBounds &limits) {
  rangesBeforeLoop.assume(number, limits);
  rangesInBody.assume(number, limits);
  rangesInBody.assume(loopCondition);
}

std::optional<DynamicAPInt> LoopBounds::maxIterationsByCounters(ArrayRef<CarriedValue> values) {
  std::optional<DynamicAPInt> least;
  for (const CarriedValue &value : values)
    if (std::optional<DynamicAPInt> own = iterationsByCounter(value); own && (!least || *own < *least))
      least = own;
  return least;
}

std::optional<DynamicAPInt> LoopBounds::iterationsByCounter(const CarriedValue &value) {
  if (value.index->sort() != Sort::integer() || value.next->op() != TermOp::Add ||
      count(value.next->operands(), value.index) != 1)
    return std::nullopt;
  if (isBodyUnreachable)
    return DynamicAPInt(0);
  SmallVector<Term, 2> others(value.next->operands());
  erase(others, value.index);
  TermBounds stride = rangesInBody.bounds(terms.make(TermOp::Add, others, Sort::integer()));
  TermBounds start = rangesBeforeLoop.bounds(value.first), tested = rangesInBody.bounds(value.index);
  auto iterationsFor = [](const DynamicAPInt &distance, const DynamicAPInt &leastStride) {
    return distance < 0 ? DynamicAPInt(0) : distance / leastStride + 1;
  };
  if (stride.low && stride.low->numerator > 0 && start.low && tested.high)
    return iterationsFor(tested.high->numerator - start.low->numerator, stride.low->numerator);
  if (stride.high && stride.high->numerator < 0 && start.high && tested.low)
    return iterationsFor(start.high->numerator - tested.low->numerator, -stride.high->numerator);
  return std::nullopt;
}

//===----------------------------------------------------------------------===//
// Bounds that depend on the state
//===----------------------------------------------------------------------===//

/// Returns true if the sum is at most `limit` wherever the loop condition holds. Splits cases on at most `cases`
/// conditions.
bool LoopBounds::isAtMost(const LinearForm &sum, int64_t limit, unsigned cases) {
  std::optional<Rational> most = sum.constant;
  Term condition = nullptr;
  for (const auto &[term, factor] : make_second_range(sum.parts)) {
    TermBounds bounds = rangesInBody.bounds(term);
    std::optional<Rational> end = factor.numerator > 0 ? bounds.high : bounds.low;
    most = most && end ? std::optional(*most + factor * *end) : std::nullopt;
    if (!condition && term->op() == TermOp::IfThenElse)
      condition = term->operand(0);
  }
  if (most && most->numerator <= limit)
    return true;
  auto isAtMostInBranch = [&](unsigned branch) {
    // A condition can occur again within a branch, and then has the same value.
    auto [known, isNew] = branchOfCondition.try_emplace(condition, branch);
    if (known->second != branch)
      return true;
    LinearForm inCase{{}, sum.constant};
    for (const auto &[term, factor] : make_second_range(sum.parts))
      inCase.add(
          linearForm(term->op() == TermOp::IfThenElse && term->operand(0) == condition ? term->operand(branch) : term),
          factor);
    bool holds = isAtMost(inCase, limit, cases - 1);
    if (isNew)
      branchOfCondition.erase(condition);
    return holds;
  };
  return condition && cases > 0 && isAtMostInBranch(1) && isAtMostInBranch(2);
}

/// Returns `number` with each placeholder replaced by its initial or its next value, as `which` selects.
static Term substituteCarriedValues(Term number, ArrayRef<CarriedValue> values, Term CarriedValue::*which,
                                    TermContext &terms) {
  terms.instantiate(number, to_vector(map_range(values, std::mem_fn(&CarriedValue::index))),
                    to_vector(map_range(values, std::mem_fn(which))));
  return number;
}

/// Returns true if each iteration that passes the test decreases a number by at least `amount`.
bool LoopBounds::decreasesBy(Term number, int64_t amount, ArrayRef<CarriedValue> values) {
  Term next = rangesInBody.simplified(substituteCarriedValues(number, values, &CarriedValue::next, terms));
  LinearForm change = linearForm(terms.subtract(next, rangesInBody.simplified(number)));
  return isBodyUnreachable || isAtMost(change, -amount, tuning::MaxLoopBoundCaseSplits);
}

/// Returns a term that is positive in each iteration in which the comparison holds, such as `n - i` for `i < n`, or
/// null.
Term LoopBounds::rankingTermOf(Term comparison, ArrayRef<CarriedValue> values) {
  bool isUnequal = comparison->op() == TermOp::Not && comparison->operand(0)->op() == TermOp::Equal;
  if (!isUnequal && comparison->op() != TermOp::Less && comparison->op() != TermOp::LessEqual)
    return nullptr;
  ArrayRef<Term> sides = (isUnequal ? comparison->operand(0) : comparison)->operands();
  if (sides[0]->sort() != Sort::integer())
    return nullptr;
  if (!isUnequal) {
    Term distance = terms.subtract(sides[1], sides[0]);
    return comparison->op() == TermOp::LessEqual ? terms.add(distance, terms.integer(1)) : distance;
  }
  for (auto [low, high] : {std::pair(sides[0], sides[1]), std::pair(sides[1], sides[0])}) {
    Term distance = terms.subtract(high, low);
    if (isNotNegative(distance)) {
      rangesInBody.assume(terms.less(low, high));
      return distance;
    }
    // For `!=`, a distance that decreases by at most 1 cannot skip 0, where the loop ends.
    if (decreasesBy(terms.subtract(low, high), -1, values) &&
        isNotNegative(substituteCarriedValues(distance, values, &CarriedValue::first, terms)))
      return distance;
  }
  return nullptr;
}

namespace {

/// Splits a condition into conjuncts, and simplifies each by the earlier ones. For example, `any(bool) && i < #q` reads
/// `q` only after the decision, so its comparison contains a conditional that the first conjunct resolves.
class Conjuncts {
public:
  Conjuncts(Term condition, TermContext &terms) : terms(terms) { add(condition); }

  SmallVector<Term, 4> conjuncts;

private:
  void add(Term condition) {
    bool isNegated = condition->op() == TermOp::Not;
    Term whole = isNegated ? condition->operand(0) : condition;
    auto addPart = [&](Term part) { add(isNegated ? terms.notOf(part) : part); };
    auto excludes = [&](unsigned branch) {
      return whole->op() == TermOp::IfThenElse && whole->operand(branch) == terms.boolean(isNegated);
    };
    if (whole->op() == (isNegated ? TermOp::Or : TermOp::And)) {
      for_each(whole->operands(), addPart);
    } else if (excludes(2)) {
      add(whole->operand(0));
      addPart(whole->operand(1));
    } else if (excludes(1)) {
      add(terms.notOf(whole->operand(0)));
      addPart(whole->operand(2));
    } else {
      conjuncts.push_back(simplified(condition));
    }
    simplifiedTermCache[whole] = terms.boolean(!isNegated);
    simplifiedTermCache[terms.notOf(whole)] = terms.boolean(isNegated);
  }

  Term simplified(Term term) {
    if (Term value = simplifiedTermCache.lookup(term))
      return value;
    // Do not descend into binders, which may shadow an index.
    if (term->operands().empty() || isBinder(term->op()) || term->op() == TermOp::Result)
      return term;
    auto operands = to_vector<4>(map_range(term->operands(), [&](Term operand) { return simplified(operand); }));
    Term value = terms.make(term->op(), operands, term->sort());
    return simplifiedTermCache[term] = value;
  }

  TermContext &terms;
  DenseMap<Term, Term> simplifiedTermCache; ///< Maps each term to an equal one, given that the condition holds.
};

} // namespace

Term LoopBounds::iterationBoundForReaching(ArrayRef<CarriedValue> values, Term reached) {
  Term least = nullptr;
  Conjuncts ofTest(loopCondition, terms), ofReached(reached, terms);
  for (Term comparison : ofTest.conjuncts) {
    Term distance = rankingTermOf(comparison, values);
    if (!distance || !decreasesBy(distance, 1, values))
      continue;
    Term iterationBound =
        maximumTerm(substituteCarriedValues(distance, values, &CarriedValue::first, terms), terms.integer(0), terms);
    if (!is_contained(ofReached.conjuncts, comparison))
      iterationBound = terms.add(iterationBound, terms.integer(1));
    least = least ? minimumTerm(least, iterationBound, terms) : iterationBound;
  }
  return least;
}

std::optional<DynamicAPInt> LoopBounds::maxIterationsByDistance(ArrayRef<CarriedValue> values) {
  Term iterationBound = symbolicIterationBound(values);
  std::optional<Rational> most = iterationBound ? rangesBeforeLoop.bounds(iterationBound).high : std::nullopt;
  return most ? std::optional(most->numerator) : std::nullopt;
}

/// Returns true if a number is known to be nonnegative. Recurses into products and powers too large for intervals.
bool LoopBounds::isNotNegative(Term number) {
  if (std::optional<Rational> low = rangesBeforeLoop.bounds(number).low; low && low->numerator >= 0)
    return true;
  if (!is_contained({TermOp::IfThenElse, TermOp::Multiply, TermOp::Power}, number->op()))
    return false;
  return all_of(number->operands().take_back(2), [&](Term operand) { return isNotNegative(operand); });
}

/// Returns an upper or lower bound on a number over all iterations, including the one that fails the test, or null.
Term LoopBounds::boundOverIterations(Term number, bool isGreatest, ArrayRef<CarriedValue> values) {
  if (none_of(values, [&](const CarriedValue &value) { return number->mentionsIndex(value.index); }))
    return number;
  if (decreasesBy(isGreatest ? number : terms.make(TermOp::Negate, number, Sort::integer()), 0, values))
    return substituteCarriedValues(number, values, &CarriedValue::first, terms);

  if (Term iterationBound = isGreatest && decreasesBy(number, -1, values) ? symbolicIterationBound(values) : nullptr)
    return terms.add(substituteCarriedValues(number, values, &CarriedValue::first, terms), iterationBound);

  TermOp op = number->op();
  bool isProduct = isGreatest && (op == TermOp::Multiply || op == TermOp::Power) &&
                   all_of(number->operands(), [&](Term operand) { return isNotNegative(operand); });
  SmallVector<Term, 2> parts;
  if (isProduct || op == TermOp::Add || op == TermOp::Negate || op == TermOp::IfThenElse)
    for (Term operand : number->operands().drop_front(op == TermOp::IfThenElse ? 1 : 0))
      parts.push_back(boundOverIterations(operand, isGreatest != (op == TermOp::Negate), values));
  if (parts.empty() || is_contained(parts, nullptr)) {
    TermBounds bounds = rangesBeforeLoop.bounds(number);
    std::optional<Rational> end = isGreatest ? bounds.high : bounds.low;
    return end ? terms.number(Sort::integer(), *end) : nullptr;
  }
  if (op == TermOp::IfThenElse)
    return isGreatest ? maximumTerm(parts[0], parts[1], terms) : minimumTerm(parts[0], parts[1], terms);
  if (op == TermOp::Power)
    parts[0] = maximumTerm(parts[0], terms.integer(1), terms);
  return terms.make(op, parts, Sort::integer());
}

} // namespace tenon
