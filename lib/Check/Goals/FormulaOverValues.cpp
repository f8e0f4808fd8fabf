//===- FormulaOverValues.cpp - A formula for one system -------------------===//

#include "tenon/Check/Goals/FormulaOverValues.h"

#include "InitialChoice.h"

#include "tenon/Check/Certify/Lasso.h"

using namespace llvm;

namespace tenon {

FormulaOverValues::FormulaOverValues(const TemporalFormula &source, const Network &network, const SystemGraph *graph,
                                     const Lowering &lowering)
    : occurring(network.visibleAlphabet()), model(lowering.theModel().labels),
      channels(lowering.channelsOf(network.name)),
      changes(graph ? ArrayRef(graph->changes) : ArrayRef<SystemGraph::Change>()) {
  auto replace = [this](std::vector<LabelId> &labels) { labels = expand(labels); };
  size_t condition = 0;
  for (uint32_t number : fluentsOf(source)) {
    model.fluents.resize(std::max<size_t>(model.fluents.size(), number + 1));
    Fluent &fluent = model.fluents[number] = withLabels(lowering.theModel().fluents[number], *model.labels, replace);
    for (const SystemGraph::Change &change : fluent.condition ? changes : ArrayRef<SystemGraph::Change>())
      if (change.started[condition] || change.ended[condition])
        (change.started[condition] ? fluent.starting : fluent.ending).push_back(change.label);
    condition += fluent.condition != nullptr;
  }
  formula = withLabels(&source, replace);
  if (graph && condition == 0 && noticesInitialChoice(source, network, lowering))
    formula = std::make_shared<const TemporalFormula>(afterInitialChoice(*formula));
}

std::vector<LabelId> FormulaOverValues::expand(ArrayRef<LabelId> labels) const {
  std::vector<LabelId> all = channels.expandChannels(labels, occurring);
  DenseSet<LabelId> plain(all.begin(), all.end());
  for (const SystemGraph::Change &change : changes)
    if (plain.contains(change.plain))
      all.push_back(change.label);
  return all;
}

} // namespace tenon
