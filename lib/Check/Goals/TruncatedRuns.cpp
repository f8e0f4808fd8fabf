//===- TruncatedRuns.cpp - Formulas on runs that a bound cuts off ---------===//

#include "TruncatedRuns.h"

#include "tenon/Check/Certify/Lasso.h"

#include "llvm/ADT/Sequence.h"

using namespace llvm;

namespace tenon {

static TemporalFormulaRef makeFormula(TemporalFormula::Op op, TemporalFormulaRef lhs,
                                      TemporalFormulaRef rhs = nullptr) {
  return std::make_shared<const TemporalFormula>(TemporalFormula{op, {}, 0, std::move(lhs), std::move(rhs)});
}

TruncatedFormula::TruncatedFormula(const Model &model, const TemporalFormula &written, LabelId boundExceededLabel,
                                   const Alphabet &occurring)
    : model(model), boundExceededLabel(boundExceededLabel),
      root(rewriteForWeakView(written, /*isPositive=*/true, occurring)) {}

TemporalFormulaRef TruncatedFormula::rewriteAtomForWeakView(const TemporalFormula &atom, bool isPositive,
                                                            const Alphabet &occurring) const {
  using Op = TemporalFormula::Op;
  auto occurs = [&](LabelId label) { return occurring.contains(label); };
  auto same = std::make_shared<TemporalFormula>(atom);
  if (isPositive && any_of(atom.labels, occurs) && !is_contained(atom.labels, boundExceededLabel))
    same->labels.push_back(boundExceededLabel);
  if (atom.op != Op::Fluent)
    return same;
  const Fluent &fluent = model.fluents[atom.fluent];
  if (none_of(fluent.initially ? fluent.terminatingLabels : fluent.initiatingLabels, occurs))
    return same;
  auto isBeyond =
      std::make_shared<const TemporalFormula>(TemporalFormula{Op::Action, {boundExceededLabel}, 0, nullptr, nullptr});
  return isPositive ? makeFormula(Op::Or, same, isBeyond) : makeFormula(Op::And, same, makeFormula(Op::Not, isBeyond));
}

/// Rewrites a subformula so that the unknown part of a run beyond the bound cannot violate the whole formula.
/// `isPositive` is true under an even number of negations.
TemporalFormulaRef TruncatedFormula::rewriteForWeakView(const TemporalFormula &formula, bool isPositive,
                                                        const Alphabet &occurring) {
  using Op = TemporalFormula::Op;
  TemporalFormulaRef &result = rewriteCache[{&formula, isPositive}];
  if (result)
    return result;
  auto part = [&](const TemporalFormulaRef &operand, bool isNegated) {
    return operand ? rewriteForWeakView(*operand, isPositive != isNegated, occurring) : nullptr;
  };
  if (!formula.lhs)
    return result = rewriteAtomForWeakView(formula, isPositive, occurring);
  if (formula.op == Op::Iff)
    return result = makeFormula(Op::And, makeFormula(Op::Implies, part(formula.lhs, true), part(formula.rhs, false)),
                                makeFormula(Op::Implies, part(formula.rhs, true), part(formula.lhs, false)));
  bool negatesLeft = formula.op == Op::Not || formula.op == Op::Implies;
  return result = makeFormula(formula.op, part(formula.lhs, negatesLeft), part(formula.rhs, false));
}

Lasso TruncatedFormula::truncateAtBound(Lasso run) const {
  std::vector<LabelId> labels;
  append_range(labels, map_range(run.prefix.steps, std::mem_fn(&Step::label)));
  auto cut = static_cast<size_t>(find(labels, boundExceededLabel) - labels.begin());
  if (cut == labels.size())
    return run;
  SmallVector<size_t> lengths = to_vector(seq_inclusive<size_t>(0, cut));
  size_t length = *partition_point(lengths, [&](size_t steps) {
    return steps < cut && satisfies(model, *root, ArrayRef(labels).take_front(steps), boundExceededLabel);
  });
  run.prefix.steps.resize(length);
  return {std::move(run.prefix), {}};
}

} // namespace tenon
