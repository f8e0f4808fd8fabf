//===- tenon/Check/Goals/FormulaOverValues.h - A formula for one system ---===//

#ifndef TENON_CHECK_GOALS_FORMULAOVERVALUES_H
#define TENON_CHECK_GOALS_FORMULAOVERVALUES_H

#include "tenon/Lower/FormulaLabels.h"
#include "tenon/Lower/Lower.h"
#include "tenon/Lower/SystemGraph.h"

namespace tenon {

/// A formula and its fluents over the labels that a system really has: those with the values of channels, and those
/// that say which conditions a step changes.
class FormulaOverValues {
public:
  /// `graph` is null unless the network is that of a graph. The fluents with conditions come in the order of those of
  /// the graph.
  FormulaOverValues(const TemporalFormula &source, const Network &network, const SystemGraph *graph,
                    const Lowering &lowering);

  /// The labels of the system that stand for these actions.
  std::vector<LabelId> expand(llvm::ArrayRef<LabelId> labels) const;

  Alphabet occurring;
  Model model;
  TemporalFormulaRef formula;

private:
  const ChannelNames &channels;
  llvm::ArrayRef<SystemGraph::Change> changes;
};

} // namespace tenon

#endif // TENON_CHECK_GOALS_FORMULAOVERVALUES_H
