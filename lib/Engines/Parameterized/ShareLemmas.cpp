//===- ShareLemmas.cpp - Comparing totals member by member ----------------===//

#include "ShareLemmas.h"

#include "tenon/Core/Program/LinearForm.h"

using namespace llvm;

namespace tenon {

namespace {

/// Builds the lemmas that compare one counter, thread by thread, with the sums and other counters in a rule's guard.
/// All shares of the counter must belong to one thread family.
class ShareLemmaBuilder {
public:
  ShareLemmaBuilder(const FamilySystem &system, const CounterDecomposition &decomposition, const FamilyRule &rule)
      : system(system), terms(system.terms()), decomposition(decomposition), rule(rule),
        family(system.fields[decomposition.shares.front()].family) {}

  /// Returns the lemma for the summand `part` of a comparison, or the constant true if the counter's shares say nothing
  /// about it.
  Term lemmaFor(Term part, const LinearForm &comparison) const {
    std::optional<SumOverThreads> total = asSumOverThreads(part);
    if (!total)
      return terms.boolean(true);
    Rational factor = comparison.parts.at(part->id()).second;
    if (auto counter = comparison.parts.find(system.scalar(decomposition.counter)->id());
        counter != comparison.parts.end()) {
      Rational ratio = -counter->second.second / factor;
      return ratio.denominator == 1 ? lemmaForBothDirections(*total, asSumOverThreads(decomposition, ratio))
                                    : terms.boolean(true);
    }
    // Skip bounds of at most 2: the views already show whether two threads contribute, and a lemma needs an extra
    // thread.
    if (comparison.parts.size() != 1 || !(integral(2) < -comparison.constant / factor))
      return terms.boolean(true);
    bool countsUp = system.fields[decomposition.counter].initial == terms.integer(0);
    SumOverThreads limit = asSumOverThreads(decomposition, integral(countsUp ? 1 : -1));
    return terms.orOf({exceedsForSomeThread(*total, limit), isAtMost(*total, limit)});
  }

private:
  /// A sum over all threads, and the summand of the thread at FamilySystem::elementIndex.
  struct SumOverThreads {
    Term value, threadSummand;
  };

  SumOverThreads asSumOverThreads(const CounterDecomposition &any, const Rational &factor) const {
    Term times = terms.number(Sort::integer(), factor);
    return {terms.multiply(times, terms.subtract(system.scalar(any.counter), system.scalar(any.base))),
            terms.multiply(times, system.element(any.shares.front(), system.elementIndex))};
  }

  /// Returns the term as a sum over all threads, if it is a Sum with one summand per thread or another counter of the
  /// same thread family.
  std::optional<SumOverThreads> asSumOverThreads(Term term) const {
    for (const CounterDecomposition &other : system.counterDecompositions)
      if (&other != &decomposition && term == system.scalar(other.counter) && other.shares.size() == 1 &&
          system.fields[other.shares.front()].family == family)
        return asSumOverThreads(other, integral(1));
    if (term->op() != TermOp::Sum || !term->freeIndices().empty())
      return std::nullopt;
    BinderParts sum(term);
    LinearForm excess = linearForm(terms.subtract(terms.subtract(sum.high, sum.low), system.lastThreadIndex(family)));
    if (!isConstant(sum.low) || !excess.isConstant() || !isZero(excess.constant))
      return std::nullopt;
    Term summand = terms.ifThenElse(sum.filter, sum.body, terms.integer(0));
    return SumOverThreads{term, terms.instantiate(summand, sum.index, terms.add(system.elementIndex, sum.low))};
  }

  Term exceedsForSomeThread(const SumOverThreads &a, const SumOverThreads &b) const {
    return terms.bind(TermOp::Exists, system.elementIndex, terms.integer(0), system.lastThreadIndex(family),
                      terms.boolean(true), terms.less(b.threadSummand, a.threadSummand));
  }

  /// Returns `a <= b`, with the summand of the rule's first participating thread removed from both sums. Those summands
  /// are known, so comparing only the others gives a stronger lemma.
  Term isAtMost(const SumOverThreads &a, const SumOverThreads &b) const {
    auto ofOthers = [&](const SumOverThreads &total) {
      if (rule.participantFamilies.empty() || rule.participantFamilies.front() != family)
        return total.value;
      return terms.subtract(
          total.value, terms.instantiate(total.threadSummand, system.elementIndex, system.participantThreadIndex(0)));
    };
    Term left = ofOthers(a);
    return terms.lessEqual(left, ofOthers(b));
  }

  /// Returns the conjunction of the lemmas for `a <= b` and for `b <= a`, in disjunctive normal form. The existential
  /// parts come first in each disjunct, because evaluating a sum uses up all remaining extra threads.
  Term lemmaForBothDirections(const SumOverThreads &a, const SumOverThreads &b) const {
    Term someAbove = exceedsForSomeThread(a, b), someBelow = exceedsForSomeThread(b, a);
    Term atMost = isAtMost(a, b), atLeast = isAtMost(b, a);
    return terms.orOf({terms.andOf({someAbove, someBelow}), terms.andOf({someAbove, atLeast}),
                       terms.andOf({someBelow, atMost}), terms.andOf({atMost, atLeast})});
  }

  const FamilySystem &system;
  TermContext &terms;
  const CounterDecomposition &decomposition;
  const FamilyRule &rule;
  const FamilyId family;
};

} // namespace

/// Returns the guard conjoined with its lemmas. A lemma about a sum precedes the guard, so that it can still request
/// extra threads. The other lemmas follow the guard, since they matter only where it holds.
static Term guardWithLemmas(const FamilyRule &rule, const FamilySystem &system) {
  std::vector<Term> conditions{rule.guard};
  for (Term comparison : subtermsOf(rule.guard)) {
    std::optional<LinearConstraint> linear = linearConstraint(comparison);
    for (const CounterDecomposition &decomposition : system.counterDecompositions) {
      if (!linear || decomposition.shares.size() != 1)
        continue;
      for (const auto &[part, factor] : make_second_range(linear->form.parts))
        conditions.insert(part->hasBinders() ? conditions.begin() : conditions.end(),
                          ShareLemmaBuilder(system, decomposition, rule).lemmaFor(part, linear->form));
    }
  }
  return system.terms().andOf(conditions);
}

void addShareLemmas(FamilySystem &system) {
  for (FamilyRule &rule : system.rules)
    if (rule.fails)
      rule.guard = guardWithLemmas(rule, system);
}

} // namespace tenon
