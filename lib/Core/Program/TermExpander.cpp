//===- TermExpander.cpp - Expanding the binders of terms ------------------===//

#include "TermExpander.h"

#include "tenon/Core/Program/ArrayTerms.h"
#include "tenon/Core/Program/DecisionNumbers.h"
#include "tenon/Support/Numbers.h"
#include "tenon/Support/Tuning.h"

using namespace llvm;

namespace tenon {

void TermExpander::fail(ExpansionFailure::Kind kind) {
  if (!failure)
    failure = {kind};
}

bool TermExpander::spendWork(Work work) {
  size_t made = terms.size() - chargedTermCount;
  chargedTermCount += made;
  if (!failure && !meter.spend(work + tuning::WorkOfExpandedTerm * made))
    failure = {ExpansionFailure::Kind::OutOfBudget, meter.limit()};
  return !failure;
}

SmallDomain TermExpander::valuesOf(Term index, Term low, Term high, uint64_t &allowance) {
  constexpr SmallDomain None{1, 0};
  constexpr int64_t MaxIndexMagnitude = int64_t(1) << 62;
  std::optional<Integer> least = index->range().least, most = index->range().most;
  if (std::optional<Rational> bound = ranges.bounds(low).low; bound && (!least || *least < bound->numerator))
    least = bound->numerator;
  if (std::optional<Rational> bound = ranges.bounds(high).high; bound && (!most || bound->numerator < *most))
    most = bound->numerator;
  if (!least || !most)
    fail(ExpansionFailure::Kind::Unbounded);
  else if (*most < *least)
    return None;
  else if (*least < -MaxIndexMagnitude || *most > MaxIndexMagnitude ||
           *most - *least >= static_cast<int64_t>(std::min<uint64_t>(allowance, MaxIndexMagnitude)))
    fail(ExpansionFailure::Kind::TooMany);
  if (failure)
    return None;
  SmallDomain values{static_cast<int64_t>(*least), static_cast<int64_t>(*most)};
  allowance -= values.size();
  return values;
}

std::vector<TermExpander::Instance> TermExpander::instancesOf(Term binder) {
  BinderParts parts(binder);
  // Expand the bounds first, because interval arithmetic may be able to bound the result of a loop only after
  // unrolling.
  parts.low = expanded(parts.low);
  parts.high = expanded(parts.high);
  SmallDomain values = valuesOf(parts.index, parts.low, parts.high, instancesLeft);
  std::vector<Instance> instances;
  for (int64_t number = values.low; number <= values.high && spendWork(tuning::WorkOfBinderInstance); ++number) {
    Term value = terms.integer(number);
    Term isInside =
        ranges.simplified(terms.andOf({terms.lessEqual(parts.low, value), terms.lessEqual(value, parts.high)}));
    Term counts = expanded(terms.andOf({isInside, terms.instantiate(parts.filter, parts.index, value)}));
    if (counts != terms.boolean(false))
      instances.push_back({counts, expanded(terms.instantiate(parts.body, parts.index, value))});
  }
  return instances;
}

/// Builds the term that picks among the instances of a Minimum, Maximum or First binder. It recurses on halves, which
/// keeps the term shallow.
TermExpander::Instance TermExpander::selectInstance(TermOp op, ArrayRef<Instance> instances) {
  if (instances.size() == 1 || !spendWork(tuning::WorkOfExpandedTerm * instances.size()))
    return instances.front();
  size_t half = instances.size() / 2;
  Instance a = selectInstance(op, instances.take_front(half)), b = selectInstance(op, instances.drop_front(half));
  Term wins = op == TermOp::First     ? terms.boolean(true)
              : op == TermOp::Minimum ? terms.lessEqual(a.value, b.value)
                                      : terms.lessEqual(b.value, a.value);
  return {terms.orOf({a.passesFilter, b.passesFilter}),
          terms.ifThenElse(terms.andOf({a.passesFilter, terms.implies(b.passesFilter, wins)}), a.value, b.value)};
}

/// Expands a binder, or with `isNegated` the negation of an Exists. The latter becomes a conjunction, because the
/// reductions examine the conjuncts of a guard one by one.
Term TermExpander::expandBinder(Term binder, bool isNegated) {
  std::vector<Instance> instances = instancesOf(binder);
  if (failure)
    return binder;
  std::vector<Term> parts;
  Term zero = terms.integer(0);
  if (binder->op() == TermOp::Exists) {
    for (auto [counts, value] : instances)
      parts.push_back(isNegated ? terms.implies(counts, terms.notOf(value)) : terms.andOf({counts, value}));
    return isNegated ? terms.andOf(parts) : terms.orOf(parts);
  }
  if (binder->op() == TermOp::Sum) {
    for (auto [counts, value] : instances)
      parts.push_back(terms.ifThenElse(counts, value, zero));
    return parts.empty() ? zero : terms.make(TermOp::Add, parts, Sort::integer());
  }
  Term otherwise = binder->op() == TermOp::First ? expanded(BinderParts(binder).otherwise) : zero;
  if (instances.empty())
    return otherwise;
  Instance best = selectInstance(binder->op(), instances);
  return terms.ifThenElse(best.passesFilter, best.value, otherwise);
}

bool TermExpander::reserveInstances(uint64_t count) {
  if (count > instancesLeft)
    fail(ExpansionFailure::Kind::TooMany);
  instancesLeft -= std::min(count, instancesLeft);
  return !failure;
}

Term TermExpander::expandTabulate(Term table) {
  uint64_t length = table->sort().length;
  reserveInstances(length);
  std::vector<Term> all;
  while (all.size() < length && spendWork(tuning::WorkOfBinderInstance))
    all.push_back(expanded(terms.select(table, terms.integer(std::ssize(all)))));
  return failure ? table : arrayOfElements(all, terms);
}

Term TermExpander::expandCopy(Term copy) {
  CopyParts parts(copy);
  for (Term *part : {&parts.array, &parts.at, &parts.count, &parts.source, &parts.shift})
    *part = expanded(*part);
  uint64_t length = copy->sort().length;
  reserveInstances(length);
  Term end = terms.add(parts.at, parts.count), sourceLength = terms.integer(int64_t(parts.source->sort().length));
  std::vector<Term> all;
  while (all.size() < length && spendWork(tuning::WorkOfBinderInstance)) {
    Term position = terms.integer(std::ssize(all)), from = terms.add(position, parts.shift);
    Term isCopied =
        ranges.simplified(terms.andOf({terms.lessEqual(parts.at, position), terms.less(position, end),
                                       terms.lessEqual(terms.integer(0), from), terms.less(from, sourceLength)}));
    Term old = elements.elementAt(parts.array, position);
    all.push_back(isCopied == terms.boolean(false)
                      ? old
                      : terms.ifThenElse(isCopied, elements.elementAt(parts.source, from), old));
  }
  return failure ? copy : arrayOfElements(all, terms);
}

std::vector<Term> TermExpander::unrolledResults(Term loop) {
  Work work = tuning::WorkOfBinderInstance * LoopParts(loop).values.size();
  auto plain = [&](Term term) { return spendWork(0) ? ranges.simplified(expanded(term)) : term; };
  return unrollLoop(loop, terms, plain, [&] { return reserveInstances(1) && spendWork(work); });
}

Term TermExpander::expandOperator(Term term) {
  if (term->op() == TermOp::Copy)
    return expandCopy(term);
  if (term->op() == TermOp::Result) {
    if (Term loop = term->operand(0); !unrolledLoopCache.contains(loop)) {
      std::vector<Term> values = unrolledResults(loop);
      unrolledLoopCache[loop] = std::move(values);
    }
    return unrolledLoopCache[term->operand(0)][positionOfResult(term)];
  }
  if (term->op() == TermOp::Tabulate)
    return expandTabulate(term);
  if (Term number = numberOfSuccessorMark(term))
    return expanded(number);
  if (isBinder(term->op()))
    return expandBinder(term, /*isNegated=*/false);
  if (term->op() == TermOp::Not && term->operand(0)->op() == TermOp::Exists)
    return expandBinder(term->operand(0), /*isNegated=*/true);
  SmallVector<Term, 4> operands;
  for (Term operand : term->operands())
    operands.push_back(expanded(operand));
  if (term->op() == TermOp::Select && term->operand(0)->hasBinders())
    return elements.elementAt(operands[0], operands[1]);
  Term result = terms.make(term->op(), operands, term->sort());
  if (failure || !options.expandsArithmetic || !result->hasWideArithmetic())
    return result;
  // Take the bounds from the unexpanded operands, for which interval arithmetic is more precise.
  Term plain =
      withoutWideArithmetic(result, ranges.bounds(term->operand(0)), ranges.bounds(term->operands().back()), terms);
  if (!plain)
    fail(ExpansionFailure::Kind::OperandsTooWide);
  return plain ? plain : result;
}

Term TermExpander::expanded(Term term) {
  if (failure || !isToBeExpanded(term, options))
    return term;
  if (Term known = expandedTermCache.lookup(term))
    return known;
  Term result = expandOperator(term);
  return expandedTermCache[term] = result;
}

} // namespace tenon
