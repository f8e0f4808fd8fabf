//===- FormulaLabels.cpp - Replacing the labels in formulas and fluents ---===//

#include "tenon/Lower/Processes/FormulaLabels.h"

#include "llvm/ADT/SetVector.h"

#include <map>

using namespace llvm;

namespace tenon {

std::vector<LabelId> withValues(ArrayRef<LabelId> labels, const MessagesByChannel &values) {
  SetVector<LabelId, std::vector<LabelId>> all(labels.begin(), labels.end());
  for (LabelId label : labels)
    for (LabelId value : values.lookup(label))
      all.insert(value);
  return all.takeVector();
}

TemporalFormulaRef withLabelsReplaced(const TemporalFormula *formula,
                                      function_ref<void(std::vector<LabelId> &)> change) {
  if (!formula)
    return nullptr;
  auto copy = std::make_shared<TemporalFormula>(*formula);
  change(copy->labels);
  copy->lhs = withLabelsReplaced(formula->lhs.get(), change);
  copy->rhs = withLabelsReplaced(formula->rhs.get(), change);
  return copy;
}

Fluent withLabelsReplaced(const Fluent &fluent, const LabelTable &labels,
                          function_ref<void(std::vector<LabelId> &)> change) {
  std::map<std::pair<size_t, bool>, std::vector<LabelId>, std::greater<>> longestFirst;
  for (bool starts : {true, false})
    for (LabelId action : starts ? fluent.initiatingLabels : fluent.terminatingLabels)
      longestFirst[{labels.path(action).size(), starts}].push_back(action);
  Fluent copy = fluent;
  copy.initiatingLabels.clear();
  copy.terminatingLabels.clear();
  DenseSet<LabelId> taken;
  for (auto &[key, actions] : longestFirst) {
    change(actions);
    copy_if(actions, std::back_inserter(key.second ? copy.initiatingLabels : copy.terminatingLabels),
            [&](LabelId label) { return taken.insert(label).second; });
  }
  return copy;
}

} // namespace tenon
