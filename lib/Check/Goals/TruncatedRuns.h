//===- TruncatedRuns.h - Formulas on runs that a bound cuts off -----------===//
//
// The continuation of a run beyond the bound is unknown, so the run satisfies a formula unless its prefix already
// violates it. That is the weak view of Eisner, Fisman, Havlicek, Lustig, McIsaac and Van Campenhout, "Reasoning with
// Temporal Logic on Truncated Paths", 2003: the run continues with a letter at which each literal is true. In a graph,
// that letter is the label of the steps that the bound cuts off. So only the formula changes, and the search stays the
// same.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_CHECK_GOALS_TRUNCATEDRUNS_H
#define TENON_LIB_CHECK_GOALS_TRUNCATEDRUNS_H

#include "tenon/Core/Search/Liveness.h"
#include "tenon/Front/Sema/Model.h"

#include <map>

namespace tenon {

class TruncatedFormula {
public:
  /// The time is linear in the shared nodes of the formula. The model must outlive this.
  TruncatedFormula(const Model &model, const TemporalFormula &written, LabelId boundExceededLabel,
                   const Alphabet &occurring);

  /// Returns the rewritten formula, which agrees with the original on each run without `boundExceededLabel`. An action
  /// that never occurs stays false beyond the bound, and a fluent that cannot change keeps its value.
  const TemporalFormula &formula() const { return *root; }
  /// Shortens a run that violates formula(). If the run exceeds the bound, returns its shortest violating prefix.
  /// Otherwise returns it unchanged.
  Lasso truncateAtBound(Lasso run) const;

private:
  TemporalFormulaRef rewriteForWeakView(const TemporalFormula &formula, bool isPositive, const Alphabet &occurring);
  TemporalFormulaRef rewriteAtomForWeakView(const TemporalFormula &atom, bool isPositive,
                                            const Alphabet &occurring) const;

  const Model &model;
  LabelId boundExceededLabel;
  std::map<std::pair<const TemporalFormula *, bool>, TemporalFormulaRef> rewriteCache;
  TemporalFormulaRef root;
};

} // namespace tenon

#endif // TENON_LIB_CHECK_GOALS_TRUNCATEDRUNS_H
