//===- tenon/Check/Goals/FormulaOverValues.h - A formula for one system ---===//

#ifndef TENON_CHECK_GOALS_FORMULAOVERVALUES_H
#define TENON_CHECK_GOALS_FORMULAOVERVALUES_H

#include "tenon/Lower/Finite/SystemGraph.h"
#include "tenon/Lower/Lower.h"
#include "tenon/Lower/Processes/FormulaLabels.h"

namespace tenon {

/// A formula and its fluents, rewritten over a system's actual labels. These include the values of messages, and say
/// which conditions a step changes.
class FormulaOverValues {
public:
  /// `graph` is null unless the network was built from a state graph. The fluents with conditions are in the same order
  /// as the graph's conditions.
  FormulaOverValues(const TemporalFormula &source, const Network &network, const SystemGraph *graph,
                    const Lowering &lowering);

  /// Returns the labels of the system that stand for these actions.
  std::vector<LabelId> expand(llvm::ArrayRef<LabelId> labels) const;

  /// The visible labels of the network.
  Alphabet occurring;
  Model model;
  TemporalFormulaRef formula;

private:
  const ChannelNames &channels;
  llvm::ArrayRef<SystemGraph::Change> changes;
};

} // namespace tenon

#endif // TENON_CHECK_GOALS_FORMULAOVERVALUES_H
