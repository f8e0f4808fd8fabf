//===- BenefitOfDoubt.cpp - Formulas on runs that exceed a bound ----------===//

#include "BenefitOfDoubt.h"

#include "llvm/ADT/STLExtras.h"

#include <map>

namespace tenon {

namespace {

struct DoubtfulAtoms {
  using Op = TemporalFormula::Op;
  /// Two rewritings of a formula. An atom whose value is unknown beyond the bound is resolved in the formula's favor in
  /// `optimistic`, and against the formula in `pessimistic`.
  struct Readings {
    TemporalFormulaRef best, worst;
  };

  static TemporalFormulaRef make(Op op, TemporalFormulaRef lhs, TemporalFormulaRef rhs = nullptr) {
    return std::make_shared<const TemporalFormula>(TemporalFormula{op, {}, 0, std::move(lhs), std::move(rhs)});
  }
  static Readings implication(const Readings &premise, const Readings &conclusion) {
    return {make(Op::Implies, premise.worst, conclusion.best), make(Op::Implies, premise.best, conclusion.worst)};
  }

  Readings ofAtom(const TemporalFormula &atom) const {
    auto same = std::make_shared<const TemporalFormula>(atom);
    llvm::ArrayRef<LabelId> changes = atom.labels;
    if (atom.op == Op::Fluent)
      changes = fluents.fluent(atom.fluent).initially ? fluents.fluent(atom.fluent).ending
                                                      : fluents.fluent(atom.fluent).starting;
    if (llvm::none_of(changes, [&](LabelId label) { return occurring.contains(label); }))
      return {same, same};
    return {make(Op::Or, same, isBeyond), make(Op::And, same, make(Op::Not, isBeyond))};
  }

  Readings ofOperator(const TemporalFormula &formula) {
    Readings a = of(*formula.lhs), b = formula.rhs ? of(*formula.rhs) : Readings();
    if (formula.op == Op::Not)
      return {make(Op::Not, a.worst), make(Op::Not, a.best)};
    if (formula.op == Op::Implies)
      return implication(a, b);
    if (formula.op != Op::Iff)
      return {make(formula.op, a.best, b.best), make(formula.op, a.worst, b.worst)};
    Readings forth = implication(a, b), back = implication(b, a);
    return {make(Op::And, forth.best, back.best), make(Op::And, forth.worst, back.worst)};
  }

  Readings of(const TemporalFormula &formula) {
    if (auto found = known.find(&formula); found != known.end())
      return found->second;
    return known[&formula] = formula.lhs ? ofOperator(formula) : ofAtom(formula);
  }

  const FluentTable &fluents;
  const std::set<LabelId> &occurring;
  TemporalFormulaRef isBeyond;
  std::map<const TemporalFormula *, Readings> known = {};
};

} // namespace

TemporalFormulaRef optimisticBeyondBound(const TemporalFormula &formula, const FluentTable &fluents, LabelId beyond,
                                         const std::set<LabelId> &occurring) {
  TemporalFormula isBeyond{TemporalFormula::Op::Action, {beyond}, 0, nullptr, nullptr};
  return DoubtfulAtoms{fluents, occurring, std::make_shared<const TemporalFormula>(isBeyond)}.of(formula).best;
}

} // namespace tenon
