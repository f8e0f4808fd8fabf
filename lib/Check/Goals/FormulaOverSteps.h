//===- FormulaOverSteps.h - A formula for steps that are not known yet ----===//

#ifndef TENON_LIB_CHECK_GOALS_FORMULAOVERSTEPS_H
#define TENON_LIB_CHECK_GOALS_FORMULAOVERSTEPS_H

#include "tenon/Lower/Finite/LivenessSteps.h"

namespace tenon {

/// A formula rewritten over abstract labels, one for each kind of step that it can distinguish in any system. Unlike
/// FormulaOverValues, it needs no state graph.
class FormulaOverSteps {
public:
  /// Each fluent with a condition gets one label that starts it and one that ends it. With `combines`, there is also a
  /// label for each kind of step with each valuation of the conditions, so there must be few of these.
  FormulaOverSteps(const Model &source, const TemporalFormula &written, bool combines = false);

  /// Returns the abstract label of a step, or tau if the formula does not name the step.
  LabelId labelOf(VisibleStepLabel step) const;
  /// Whether the formula is a safety formula, whichever steps occur.
  bool isSafety() const;

  Model model{std::make_shared<LabelTable>()};
  TemporalFormulaRef formula;
  std::vector<uint32_t> conditions; ///< The fluents that have a condition, in the order of fluentsOf().

private:
  LabelId addLabel(VisibleStepLabel step);
  void addStepKind(VisibleStepLabel step, bool combines);
  std::vector<LabelId> expand(llvm::ArrayRef<LabelId> labels) const;

  llvm::DenseMap<std::pair<LabelId, LabelId>, LabelId> labelOfStepKind;
  llvm::DenseMap<LabelId, std::vector<LabelId>> abstractLabels; ///< The abstract labels for each label in the source.
  unsigned labelCount = 0;
};

/// Whether the formula is invariant under steps that it does not name and that change none of its conditions.
/// Conservatively returns false if that cannot be decided quickly.
bool ignoresOtherSteps(const Model &model, const TemporalFormula &formula, const Budget &budget);

} // namespace tenon

#endif // TENON_LIB_CHECK_GOALS_FORMULAOVERSTEPS_H
