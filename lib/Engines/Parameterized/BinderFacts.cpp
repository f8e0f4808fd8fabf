//===- BinderFacts.cpp - Lazy instantiation of quantifiers and sums -------===//

#include "BinderFacts.h"

#include "tenon/Core/Program/LinearForm.h"

using namespace llvm;

namespace tenon {

BinderFacts::BinderFacts(Term binder, FamilyState &state, Grounding grounding)
    : resultSymbol(state.freshSymbol(binder->sort())), state(state), terms(state.terms), ground(std::move(grounding)),
      binder(binder), parts(binder), low(ground(parts.low)), high(ground(parts.high)) {}

/// Instantiates the binder at each index where it reads an array element of one of the threads in `members`. If the
/// binder does not use its index, one instance at the lower bound suffices.
void BinderFacts::addInstances(const SymbolicThreads &members) {
  if (!parts.filter->mentionsIndex(parts.index) && !parts.body->mentionsIndex(parts.index))
    return addInstance(low);
  for (Term read : subtermsOf(binder)) {
    if (read->op() != TermOp::Select || !read->mentionsIndex(parts.index))
      continue;
    const Field &column = state.system.fields[read->operand(0)->variable()];
    Term shift =
        terms.number(Sort::integer(), integral(column.threadIndexOffset) - linearForm(read->operand(1)).constant);
    for (const SymbolicThread *member : members)
      if (member->family == column.family)
        addInstance(state.normalized(terms.add(member->position, shift)));
  }
}

namespace {

/// The constraints for an Exists, First, Minimum or Maximum term. The value of such a binder comes from a single index
/// that passes its filter, if there is any.
class SelectionFacts final : public BinderFacts {
public:
  SelectionFacts(Term term, FamilyState &within, Grounding grounding)
      : BinderFacts(term, within, std::move(grounding)) {
    Term otherwise = parts.otherwise ? ground(parts.otherwise) : terms.number(resultSymbol->sort(), {});
    state.assume(terms.orOf({hasCandidate, terms.equal(resultSymbol, otherwise)}));
  }

  void addWitness() override {
    if (!state.isTrueInSolution(hasCandidate) || std::exchange(hasWitness, true))
      return;
    state.assume(terms.implies(hasCandidate,
                               terms.andOf({isCandidateIndex(selectedIndex),
                                            terms.equal(resultSymbol, instantiatedAt(parts.body, selectedIndex))})));
  }

private:
  void addInstance(Term index) override {
    if (is_contained(instantiatedIndices, index) || (isExists && state.isTrueInSolution(hasCandidate)))
      return;
    instantiatedIndices.push_back(index);
    Term outcome = terms.andOf({hasCandidate, isNoBetterThanSelected(index)});
    state.assume(terms.implies(isCandidateIndex(index), outcome));
  }

  Term isCandidateIndex(Term index) const {
    return terms.andOf({isInRange(index), instantiatedAt(parts.filter, index),
                        isExists ? instantiatedAt(parts.body, index) : terms.boolean(true)});
  }

  Term isNoBetterThanSelected(Term index) const {
    switch (binder->op()) {
    case TermOp::First:
      return terms.lessEqual(selectedIndex, index);
    case TermOp::Minimum:
      return terms.lessEqual(resultSymbol, instantiatedAt(parts.body, index));
    case TermOp::Maximum:
      return terms.lessEqual(instantiatedAt(parts.body, index), resultSymbol);
    default:
      return terms.boolean(true);
    }
  }

  const bool isExists = binder->op() == TermOp::Exists;
  const Term hasCandidate = isExists ? resultSymbol : state.freshSymbol(Sort::boolean());
  const Term selectedIndex = state.freshSymbol();
  bool hasWitness = false;
  std::vector<Term> instantiatedIndices;
};

/// The constraints for a Sum, which is split into the summands at the instantiated indices and a bounded remainder.
class SumFacts final : public BinderFacts {
public:
  SumFacts(Term term, FamilyState &within, Grounding grounding, unsigned maxWitnesses)
      : BinderFacts(term, within, std::move(grounding)), maxWitnesses(maxWitnesses) {
    widenSummandBounds(parts.body);
    boundUninstantiatedSum();
  }

  /// Adds a case split: either all summands that are not yet instantiated equal a default value, or a fresh witness is
  /// the first index where one differs. The default alternates between 0 and 1 from call to call.
  void addWitness() override {
    if (deviatingSummands.size() == 2 * maxWitnesses)
      return;
    DeviatingSummand next{terms.integer(std::ssize(deviatingSummands) % 2), state.freshSymbol(Sort::boolean()),
                          state.freshSymbol()};
    Term isException = terms.andOf({isInRange(next.index), instantiatedSum.differsFromAll(next.index),
                                    terms.notEqual(summandAt(next.index), next.defaultValue)});
    Term usualRest = terms.multiply(next.defaultValue, uninstantiatedCount());
    Term isUsual = terms.andOf({terms.equal(uninstantiatedSum(), usualRest), terms.less(high, next.index)});
    state.assume(terms.ifThenElse(next.exists, isException, isUsual));
    addInstance(next.index);
    deviatingSummands.push_back(next);
  }

private:
  /// The first index whose summand differs from `defaultValue`. If none exists, `index` is greater than the sum's upper
  /// bound.
  struct DeviatingSummand {
    Term defaultValue, exists, index;
  };

  void addInstance(Term index) override {
    if (is_contained(instantiatedSum.indices, index))
      return;
    Term summand = summandAt(index);
    Term counts = instantiatedSum.add(index, isInRange(index), summand);
    for (const DeviatingSummand &first : deviatingSummands)
      state.assume(
          terms.orOf({terms.notOf(counts), terms.less(first.index, index), terms.equal(summand, first.defaultValue)}));
    boundUninstantiatedSum();
  }

  Term summandAt(Term index) const {
    return instantiatedAt(terms.ifThenElse(parts.filter, parts.body, terms.integer(0)), index);
  }
  Term uninstantiatedSum() const { return terms.subtract(resultSymbol, instantiatedSum.total); }
  Term uninstantiatedCount() const {
    Term length = terms.subtract(terms.add(high, terms.integer(1)), low);
    return terms.subtract(terms.ifThenElse(terms.less(high, low), terms.integer(0), length), instantiatedSum.count);
  }
  void boundUninstantiatedSum() {
    state.assume(
        instantiatedSum.isPossibleRemainder(uninstantiatedSum(), uninstantiatedCount(), minSummand, maxSummand));
  }

  void widenSummandBounds(Term value) {
    if (value->op() == TermOp::IfThenElse) {
      widenSummandBounds(value->operand(1));
      return widenSummandBounds(value->operand(2));
    }
    std::optional<int64_t> from, to;
    if (isConstant(value)) {
      from = to = toInt64IfTracked(value->constant());
    } else if (value->op() == TermOp::Select) {
      const Field &column = state.system.fields[value->operand(0)->variable()];
      from = column.low;
      to = column.high;
    }
    minSummand = minSummand && from ? std::min(minSummand, from) : std::nullopt;
    maxSummand = maxSummand && to ? std::max(maxSummand, to) : std::nullopt;
  }

  const unsigned maxWitnesses;
  std::optional<int64_t> minSummand = 0, maxSummand = 0; ///< The bounds of each summand.
  DistinctSum instantiatedSum{state};
  std::vector<DeviatingSummand> deviatingSummands;
};

} // namespace

std::unique_ptr<BinderFacts> BinderFacts::make(Term binder, FamilyState &state, Grounding ground,
                                               unsigned maxWitnesses) {
  if (binder->op() == TermOp::Sum)
    return std::make_unique<SumFacts>(binder, state, std::move(ground), maxWitnesses);
  return std::make_unique<SelectionFacts>(binder, state, std::move(ground));
}

} // namespace tenon
