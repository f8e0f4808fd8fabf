//===- PartialBinders.cpp - Quantifiers and sums over all threads ---------===//

#include "PartialEvaluator.h"

#include "tenon/Core/Program/LinearForm.h"

#include "llvm/Support/SaveAndRestore.h"

using namespace llvm;

namespace tenon {

/// The state of one evaluation of a binder (a quantifier, sum, minimum or similar).
class PartialEvaluator::BinderEvaluation {
public:
  BinderEvaluation(PartialEvaluator &owner, Term binder)
      : owner(owner), cases(owner.cases), parts(binder), indexMappings(owner.indexMappingsOf(binder)),
        low(owner.valueOf(parts.low)), high(owner.valueOf(parts.high)) {}

  /// Returns a fresh symbolic index within the binder's bounds.
  LinearValue freshWitnessIndex() {
    LinearValue index = cases.freshSymbol();
    cases.assumeAtMost(low, index);
    cases.assumeAtMost(index, high);
    return index;
  }

  /// Returns the indices within the binder's bounds that belong to threads of the current configuration. With
  /// `onlyMet`, skips the extra threads that this case has not requested yet.
  SmallVector<LinearValue, 4> indicesOfKnownThreads(bool onlyMet) {
    SmallVector<LinearValue, 4> found;
    for (auto [family, offset] : indexMappings)
      for (unsigned member = 0; member < owner.state.knownThreadCount(); ++member) {
        if (owner.state.familyOf(member) != family || (onlyMet && !owner.state.isInViewOrRequested(member)))
          continue;
        LinearValue index = owner.state.threadIndexOf(member).plus(offset);
        if (cases.isAtMost(low, index) && cases.isAtMost(index, high))
          found.push_back(index);
      }
    return found;
  }

  /// Instantiates a universal claim: calls `assumeAt` with the index of each thread of the current configuration, and
  /// requests no further threads.
  void forEachKnownThread(function_ref<void(const LinearValue &)> assumeAt) {
    SaveAndRestore quiet(owner.mayRequestExtraThread, false);
    for (const LinearValue &index : indicesOfKnownThreads(/*onlyMet=*/false))
      assumeAt(index);
  }

  void assume(Term condition, const LinearValue &index, bool outcome) {
    owner.boundIndexValues.emplace_back(parts.index, index);
    owner.assume(condition, outcome);
    owner.boundIndexValues.pop_back();
  }

  bool passesFilter(const LinearValue &index) {
    return cases.isAtMost({1}, owner.valueAt(parts.filter, parts.index, index));
  }
  LinearValue bodyAt(const LinearValue &index) { return owner.valueAt(parts.body, parts.index, index); }
  LinearValue summandAt(const LinearValue &index) { return passesFilter(index) ? bodyAt(index) : LinearValue(); }

  PartialEvaluator &owner;
  CaseSplitter &cases;
  const BinderParts parts;
  const ArrayRef<IndexMapping> indexMappings;
  const LinearValue low, high;
};

/// Returns how a binder's index maps to threads, judging by the per-thread arrays that the binder reads with that
/// index.
ArrayRef<PartialEvaluator::IndexMapping> PartialEvaluator::indexMappingsOf(Term binder) {
  auto [entry, isNew] = indexMappingCache.try_emplace(binder->id());
  for (Term part : isNew ? subtermsOf(binder) : std::vector<Term>()) {
    if (part->op() != TermOp::Select || !part->operand(1)->mentionsIndex(binder->operand(0)))
      continue;
    const Field &column = system.fields[part->operand(0)->variable()];
    IndexMapping anchor{column.family,
                        column.threadIndexOffset - toInt64IfTracked(linearForm(part->operand(1)).constant).value_or(0)};
    if (!is_contained(entry->second, anchor))
      entry->second.push_back(anchor);
  }
  return entry->second;
}

void PartialEvaluator::findSumsComparedWithN() {
  Term size = system.scalar(FamilySystem::SizeField);
  auto lookInto = [&](Term whole) {
    for (Term part : whole->hasBinders() ? subtermsOf(whole) : std::vector<Term>()) {
      if (!is_contained({TermOp::Equal, TermOp::Less, TermOp::LessEqual}, part->op()))
        continue;
      LinearForm form = linearForm(part->operand(0));
      form.add(linearForm(part->operand(1)), integral(-1));
      for (const auto &[id, multiple] : form.parts)
        if (multiple.first->op() == TermOp::Sum && form.parts.contains(size->id()))
          sumsComparedWithN.insert(id);
    }
  };
  for (const FamilyRule &rule : system.rules) {
    lookInto(rule.guard);
    for (const FamilyRule::Update &update : rule.updates)
      lookInto(update.value);
  }
}

LinearValue PartialEvaluator::evaluateBinder(Term term) {
  if (term->op() != TermOp::Exists)
    return term->op() == TermOp::Sum ? evaluateSum(term) : evaluateExtremum(term);
  bool outcome = cases.chooseBranch(2);
  assumeExists(term, outcome);
  return {outcome};
}

void PartialEvaluator::assumeExists(Term term, bool outcome) {
  BinderEvaluation all(*this, term);
  if (outcome) {
    LinearValue index = all.freshWitnessIndex();
    all.assume(all.parts.filter, index, true);
    return all.assume(all.parts.body, index, true);
  }
  all.forEachKnownThread([&](const LinearValue &index) {
    if (all.passesFilter(index))
      all.assume(all.parts.body, index, false);
  });
}

/// Evaluates a Minimum, Maximum or First.
LinearValue PartialEvaluator::evaluateExtremum(Term term) {
  BinderEvaluation all(*this, term);
  if (cases.chooseBranch(2) == 0) {
    if (isConstant(all.parts.filter)) // The filter is true, or the term would have been folded.
      cases.assumeAtMost(all.high.plus(1), all.low);
    all.forEachKnownThread([&](const LinearValue &index) { all.assume(all.parts.filter, index, false); });
    return all.parts.otherwise ? valueOf(all.parts.otherwise) : LinearValue();
  }
  LinearValue best = all.freshWitnessIndex();
  all.assume(all.parts.filter, best, true);
  LinearValue value = all.bodyAt(best);
  all.forEachKnownThread([&](const LinearValue &index) {
    if (!all.passesFilter(index))
      return;
    if (term->op() == TermOp::First)
      cases.assumeAtMost(best, index);
    else if (term->op() == TermOp::Minimum)
      cases.assumeAtMost(value, all.bodyAt(index));
    else
      cases.assumeAtMost(all.bodyAt(index), value);
  });
  return value;
}

/// Returns bounds that hold for a summand in every state, and that include 0.
static ValueBounds boundsOfSummand(Term term, const FamilySystem &system) {
  if (term->op() == TermOp::IfThenElse) {
    ValueBounds a = boundsOfSummand(term->operand(1), system), b = boundsOfSummand(term->operand(2), system);
    return {std::min(a.low, b.low), std::max(a.high, b.high)};
  }
  std::optional<int64_t> low, high;
  if (isConstant(term)) {
    low = high = toInt64IfTracked(term->constant());
  } else if (term->op() == TermOp::Select) {
    low = system.fields[term->operand(0)->variable()].low;
    high = system.fields[term->operand(0)->variable()].high;
  }
  return low ? ValueBounds{std::min<int64_t>(*low, 0), std::max<int64_t>(*high, 0)} : ValueBounds();
}

/// Evaluates a Sum. Adds the summands of the threads known so far, and then splits into two cases: either all other
/// summands equal a default value, or one that differs is added and the split repeats. The default is 0. If the sum is
/// compared with N, it alternates between 1 and 0.
LinearValue PartialEvaluator::evaluateSum(Term term) {
  BinderEvaluation all(*this, term);
  if (!cases.isAtMost(all.low, all.high))
    return {};
  LinearValue total, others = cases.addScaled(all.high, all.low, -1).plus(1);
  SmallVector<LinearValue, 8> counted;
  auto isCounted = [&](const LinearValue &index) {
    return any_of(counted, [&](const LinearValue &earlier) { return cases.isEqual(index, earlier); });
  };
  auto count = [&](const LinearValue &index) {
    LinearValue summand = all.summandAt(index);
    counted.push_back(index);
    total = cases.addScaled(total, summand, 1);
    others = others.plus(-1);
    return summand;
  };
  for (const LinearValue &index : all.indicesOfKnownThreads(/*onlyMet=*/mayRequestExtraThread))
    if (!isCounted(index))
      count(index);

  for (unsigned iteration = 0, iterations = mayRequestExtraThread ? state.remainingExtraThreads() : 0;
       iteration < iterations; ++iteration) {
    int64_t defaultValue = sumsComparedWithN.contains(term->id()) && iteration % 2 == 0;
    if (cases.chooseBranch(2) == 0) {
      all.forEachKnownThread([&](const LinearValue &index) {
        if (!isCounted(index))
          cases.assumeEqual(all.summandAt(index), {defaultValue});
      });
      return cases.addScaled(total, others, defaultValue);
    }
    LinearValue index = all.freshWitnessIndex();
    if (isCounted(index) || cases.isEqual(count(index), {defaultValue}))
      cases.dropCase();
  }

  auto [low, high] = boundsOfSummand(all.parts.body, system);
  LinearValue rest = cases.freshSymbol();
  if (low != -Zone::Unbounded)
    cases.assumeAtMost(cases.addScaled({}, others, low), rest);
  if (high != Zone::Unbounded)
    cases.assumeAtMost(rest, cases.addScaled({}, others, high));
  return cases.addScaled(total, rest, 1);
}

} // namespace tenon
