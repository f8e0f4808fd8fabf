//===- tenon/Check/Goals/FormulaOverValues.h - A formula for one system ---===//

#ifndef TENON_CHECK_GOALS_FORMULAOVERVALUES_H
#define TENON_CHECK_GOALS_FORMULAOVERVALUES_H

#include "tenon/Lower/Finite/SystemGraph.h"
#include "tenon/Lower/Lower.h"
#include "tenon/Lower/Processes/FormulaLabels.h"

namespace tenon {

/// A formula and its fluents, rewritten over the labels of one lowered system. Those labels include the values of
/// messages, and record which state predicates a step changes.
class FormulaOverValues {
public:
  /// `graph` is null unless the network was built from a state graph. The graph's conditions (state predicates) must be
  /// in the same order as the fluents that they define.
  FormulaOverValues(const TemporalFormula &source, const Network &network, const SystemGraph *graph,
                    const Lowering &lowering);

  /// Returns the system's labels that match these actions of the formula, such as `c.0` and `c.1` for the channel `c`.
  std::vector<LabelId> toSystemLabels(llvm::ArrayRef<LabelId> labels) const;

  Alphabet visibleLabels;
  Model model;
  TemporalFormulaRef formula;

private:
  const ChannelNames &channels;
  llvm::ArrayRef<SystemGraph::ConditionChange> conditionChanges;
};

} // namespace tenon

#endif // TENON_CHECK_GOALS_FORMULAOVERVALUES_H
