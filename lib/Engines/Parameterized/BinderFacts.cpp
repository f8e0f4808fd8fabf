//===- BinderFacts.cpp - Lazy instantiation of quantifiers and sums -------===//

#include "BinderFacts.h"

#include "tenon/Core/Program/LinearForm.h"

using namespace llvm;

namespace tenon {

BinderFacts::BinderFacts(Term binder, FamilyState &state, Grounding grounding)
    : result(state.symbol(binder->sort())), state(state), terms(state.terms), ground(std::move(grounding)),
      binder(binder), parts(binder), low(ground(parts.low)), high(ground(parts.high)) {}

/// Instantiates the binder at each index where it reads an array element of one of the threads in `members`. If the binder does not use its index, one instance at the lower bound suffices.
void BinderFacts::addInstances(const StatePoints &members) {
  if (!parts.filter->mentionsIndex(parts.index) && !parts.body->mentionsIndex(parts.index))
    return addInstance(low);
  for (Term read : subtermsOf(binder)) {
    if (read->op() != TermOp::Select || !read->mentionsIndex(parts.index))
      continue;
    const Field &column = state.system.fields[read->operand(0)->variable()];
    Term shift = terms.number(Sort::integer(), integral(column.offset) - linearForm(read->operand(1)).constant);
    for (const StatePoint *member : members)
      if (member->family == column.family)
        addInstance(state.normalized(terms.add(member->position, shift)));
  }
}

namespace {

/// The constraints for an Exists, First, Minimum or Maximum term. The value of such a binder comes from a single index that passes its filter, if there is any.
class PickFacts final : public BinderFacts {
public:
  PickFacts(Term term, FamilyState &within, Grounding grounding) : BinderFacts(term, within, std::move(grounding)) {
    Term otherwise = parts.otherwise ? ground(parts.otherwise) : terms.number(result->sort(), {});
    state.assume(terms.orOf({hasAny, terms.equal(result, otherwise)}));
  }

  void addWitness() override {
    if (!state.isTrueInSolution(hasAny) || std::exchange(hasWitness, true))
      return;
    state.assume(terms.implies(
        hasAny, terms.andOf({qualifies(picked), terms.equal(result, instantiatedAt(parts.body, picked))})));
  }

private:
  void addInstance(Term index) override {
    if (is_contained(instances, index) || (isExists && state.isTrueInSolution(hasAny)))
      return;
    instances.push_back(index);
    Term outcome = terms.andOf({hasAny, isNoBetter(index)});
    state.assume(terms.implies(qualifies(index), outcome));
  }

  Term qualifies(Term index) const {
    return terms.andOf({isInRange(index), instantiatedAt(parts.filter, index),
                        isExists ? instantiatedAt(parts.body, index) : terms.boolean(true)});
  }

  Term isNoBetter(Term index) const {
    switch (binder->op()) {
    case TermOp::First:
      return terms.lessEqual(picked, index);
    case TermOp::Minimum:
      return terms.lessEqual(result, instantiatedAt(parts.body, index));
    case TermOp::Maximum:
      return terms.lessEqual(instantiatedAt(parts.body, index), result);
    default:
      return terms.boolean(true);
    }
  }

  const bool isExists = binder->op() == TermOp::Exists;
  const Term hasAny = isExists ? result : state.symbol(Sort::boolean());
  const Term picked = state.symbol();
  bool hasWitness = false;
  std::vector<Term> instances;
};

/// The constraints for a Sum, which is split into the summands at the instantiated indices and a bounded remainder.
class SumFacts final : public BinderFacts {
public:
  SumFacts(Term term, FamilyState &within, Grounding grounding, unsigned maxWitnesses)
      : BinderFacts(term, within, std::move(grounding)), maxWitnesses(maxWitnesses) {
    widenBy(parts.body);
    boundRest();
  }

  /// Adds a case split: either all summands that are not yet instantiated equal a default value, or a fresh witness is the first index where one differs. The default alternates between 0 and 1 from call to call.
  void addWitness() override {
    if (exceptions.size() == 2 * maxWitnesses)
      return;
    Exception next{terms.integer(std::ssize(exceptions) % 2), state.symbol(Sort::boolean()), state.symbol()};
    Term isException = terms.andOf(
        {isInRange(next.index), named.differsFromAll(next.index), terms.notEqual(summandAt(next.index), next.usual)});
    Term usualRest = terms.multiply(next.usual, unnamed());
    Term isUsual = terms.andOf({terms.equal(rest(), usualRest), terms.less(high, next.index)});
    state.assume(terms.ifThenElse(next.exists, isException, isUsual));
    addInstance(next.index);
    exceptions.push_back(next);
  }

private:
  /// The first index whose summand differs from `defaultValue`. If none exists, `index` is greater than the sum's upper bound.
  struct Exception {
    Term usual, exists, index;
  };

  void addInstance(Term index) override {
    if (is_contained(named.indices, index))
      return;
    Term summand = summandAt(index);
    Term counts = named.add(index, isInRange(index), summand);
    for (const Exception &first : exceptions)
      state.assume(
          terms.orOf({terms.notOf(counts), terms.less(first.index, index), terms.equal(summand, first.usual)}));
    boundRest();
  }

  Term summandAt(Term index) const {
    return instantiatedAt(terms.ifThenElse(parts.filter, parts.body, terms.integer(0)), index);
  }
  Term rest() const { return terms.subtract(result, named.total); }
  Term unnamed() const {
    Term length = terms.subtract(terms.add(high, terms.integer(1)), low);
    return terms.subtract(terms.ifThenElse(terms.less(high, low), terms.integer(0), length), named.count);
  }
  void boundRest() { state.assume(named.isPossibleRemainder(rest(), unnamed(), least, most)); }

  void widenBy(Term value) {
    if (value->op() == TermOp::IfThenElse) {
      widenBy(value->operand(1));
      return widenBy(value->operand(2));
    }
    std::optional<int64_t> from, to;
    if (isConstant(value)) {
      from = to = trackedNumber(value->constant());
    } else if (value->op() == TermOp::Select) {
      const Field &column = state.system.fields[value->operand(0)->variable()];
      from = column.low;
      to = column.high;
    }
    least = least && from ? std::min(least, from) : std::nullopt;
    most = most && to ? std::max(most, to) : std::nullopt;
  }

  const unsigned maxWitnesses;
  std::optional<int64_t> least = 0, most = 0; ///< The bounds of each summand.
  DistinctSum named{state};
  std::vector<Exception> exceptions;
};

} // namespace

std::unique_ptr<BinderFacts> BinderFacts::make(Term binder, FamilyState &state, Grounding ground,
                                               unsigned maxWitnesses) {
  if (binder->op() == TermOp::Sum)
    return std::make_unique<SumFacts>(binder, state, std::move(ground), maxWitnesses);
  return std::make_unique<PickFacts>(binder, state, std::move(ground));
}

} // namespace tenon
