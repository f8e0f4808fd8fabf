//===- FormulaOverValues.cpp - A formula for one system -------------------===//

#include "tenon/Check/Goals/FormulaOverValues.h"

#include "InitialChoice.h"

#include "tenon/Check/Certify/Lasso.h"

using namespace llvm;

namespace tenon {

FormulaOverValues::FormulaOverValues(const TemporalFormula &source, const Network &network, const SystemGraph *graph,
                                     const Lowering &lowering)
    : visibleLabels(network.visibleAlphabet()), model(lowering.theModel().labels),
      channels(lowering.channelsOf(network.name)),
      conditionChanges(graph ? ArrayRef(graph->conditionChanges) : ArrayRef<SystemGraph::ConditionChange>()) {
  auto replace = [this](std::vector<LabelId> &labels) { labels = toSystemLabels(labels); };
  size_t condition = 0;
  for (uint32_t number : fluentsOf(source)) {
    model.fluents.resize(std::max<size_t>(model.fluents.size(), number + 1));
    Fluent &fluent = model.fluents[number] =
        withLabelsReplaced(lowering.theModel().fluents[number], *model.labels, replace);
    for (const SystemGraph::ConditionChange &change :
         fluent.condition ? conditionChanges : ArrayRef<SystemGraph::ConditionChange>())
      if (change.becameTrue[condition] || change.becameFalse[condition])
        (change.becameTrue[condition] ? fluent.initiatingLabels : fluent.terminatingLabels).push_back(change.label);
    condition += fluent.condition != nullptr;
  }
  formula = withLabelsReplaced(&source, replace);
  if (graph && condition == 0 && dependsOnInitialChoice(source, network, lowering))
    formula = std::make_shared<const TemporalFormula>(afterInitialChoice(*formula));
}

std::vector<LabelId> FormulaOverValues::toSystemLabels(ArrayRef<LabelId> labels) const {
  std::vector<LabelId> all = channels.expandChannels(labels, visibleLabels);
  DenseSet<LabelId> plain(all.begin(), all.end());
  for (const SystemGraph::ConditionChange &change : conditionChanges)
    if (plain.contains(change.originalLabel))
      all.push_back(change.label);
  return all;
}

} // namespace tenon
