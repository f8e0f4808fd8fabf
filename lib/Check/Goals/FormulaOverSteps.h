//===- FormulaOverSteps.h - A formula over abstract step labels -----------===//

#ifndef TENON_LIB_CHECK_GOALS_FORMULAOVERSTEPS_H
#define TENON_LIB_CHECK_GOALS_FORMULAOVERSTEPS_H

#include "tenon/Lower/Finite/LivenessSteps.h"

namespace tenon {

/// A formula rewritten over abstract labels: one for each class of steps that the formula can distinguish, such as
/// `c.1` and any other value of `c`. Unlike FormulaOverValues, it needs no state graph.
class FormulaOverSteps {
public:
  /// Each fluent that is defined by a state predicate gets one label that starts it and one that ends it. With
  /// `combines`, each class of steps also gets a label for each valuation of the predicates, so there must be few
  /// predicates.
  FormulaOverSteps(const Model &source, const TemporalFormula &written, bool combines = false);

  /// Returns the abstract label of a step, or tau if the formula does not name the step.
  LabelId abstractLabelOf(VisibleStepLabel step) const;
  /// Whether the formula is a safety formula, whichever steps occur.
  bool isSafety() const;

  Model model{std::make_shared<LabelTable>()};
  TemporalFormulaRef formula;
  std::vector<uint32_t>
      conditionFluents; ///< The fluents that are defined by a state predicate, in the order of fluentsOf().

private:
  LabelId addLabel(VisibleStepLabel step);
  void addStepKind(VisibleStepLabel step, bool combines);
  std::vector<LabelId> toAbstractLabels(llvm::ArrayRef<LabelId> labels) const;

  llvm::DenseMap<std::pair<LabelId, LabelId>, LabelId> labelOfStepKind;
  llvm::DenseMap<LabelId, std::vector<LabelId>> abstractLabels; ///< The abstract labels for each label in the source.
  unsigned labelCount = 0;
};

/// Whether the formula's truth is unaffected by steps that it does not name and that change none of its state
/// predicates. Conservatively returns false if that cannot be decided quickly.
bool ignoresUnnamedSteps(const Model &model, const TemporalFormula &formula, const Budget &budget);

} // namespace tenon

#endif // TENON_LIB_CHECK_GOALS_FORMULAOVERSTEPS_H
