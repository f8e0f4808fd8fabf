//===- BenefitOfDoubt.cpp - Formulas on runs that exceed a bound ----------===//

#include "BenefitOfDoubt.h"

#include "llvm/ADT/STLExtras.h"

#include <map>

namespace tenon {

namespace {

struct BeyondBoundRewriter {
  using Op = TemporalFormula::Op;
  /// Two rewritings of a formula. An atom whose value is unknown beyond the bound is resolved in the formula's favor in
  /// `optimistic`, and against the formula in `pessimistic`.
  struct Rewritings {
    TemporalFormulaRef optimistic, pessimistic;
  };

  static TemporalFormulaRef makeFormula(Op op, TemporalFormulaRef lhs, TemporalFormulaRef rhs = nullptr) {
    return std::make_shared<const TemporalFormula>(TemporalFormula{op, {}, 0, std::move(lhs), std::move(rhs)});
  }
  static Rewritings implication(const Rewritings &premise, const Rewritings &conclusion) {
    return {makeFormula(Op::Implies, premise.pessimistic, conclusion.optimistic),
            makeFormula(Op::Implies, premise.optimistic, conclusion.pessimistic)};
  }

  Rewritings rewriteAtom(const TemporalFormula &atom) const {
    auto same = std::make_shared<const TemporalFormula>(atom);
    llvm::ArrayRef<LabelId> changes = atom.labels;
    if (atom.op == Op::Fluent)
      changes = fluents.fluent(atom.fluent).initially ? fluents.fluent(atom.fluent).terminatingLabels
                                                      : fluents.fluent(atom.fluent).initiatingLabels;
    if (llvm::none_of(changes, [&](LabelId label) { return occurringLabels.contains(label); }))
      return {same, same};
    return {makeFormula(Op::Or, same, beyondBoundAtom),
            makeFormula(Op::And, same, makeFormula(Op::Not, beyondBoundAtom))};
  }

  Rewritings rewriteOperator(const TemporalFormula &formula) {
    Rewritings a = rewrite(*formula.lhs), b = formula.rhs ? rewrite(*formula.rhs) : Rewritings();
    if (formula.op == Op::Not)
      return {makeFormula(Op::Not, a.pessimistic), makeFormula(Op::Not, a.optimistic)};
    if (formula.op == Op::Implies)
      return implication(a, b);
    if (formula.op != Op::Iff)
      return {makeFormula(formula.op, a.optimistic, b.optimistic),
              makeFormula(formula.op, a.pessimistic, b.pessimistic)};
    Rewritings forth = implication(a, b), back = implication(b, a);
    return {makeFormula(Op::And, forth.optimistic, back.optimistic),
            makeFormula(Op::And, forth.pessimistic, back.pessimistic)};
  }

  Rewritings rewrite(const TemporalFormula &formula) {
    if (auto found = rewriteCache.find(&formula); found != rewriteCache.end())
      return found->second;
    return rewriteCache[&formula] = formula.lhs ? rewriteOperator(formula) : rewriteAtom(formula);
  }

  const FluentTable &fluents;
  const std::set<LabelId> &occurringLabels;
  TemporalFormulaRef beyondBoundAtom;
  std::map<const TemporalFormula *, Rewritings> rewriteCache = {};
};

} // namespace

TemporalFormulaRef optimisticBeyondBound(const TemporalFormula &formula, const FluentTable &fluents, LabelId beyond,
                                         const std::set<LabelId> &occurring) {
  TemporalFormula isBeyond{TemporalFormula::Op::Action, {beyond}, 0, nullptr, nullptr};
  return BeyondBoundRewriter{fluents, occurring, std::make_shared<const TemporalFormula>(isBeyond)}
      .rewrite(formula)
      .optimistic;
}

} // namespace tenon
