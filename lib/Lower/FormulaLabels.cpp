//===- FormulaLabels.cpp - Other labels for a formula ---------------------===//

#include "tenon/Lower/FormulaLabels.h"

#include "llvm/ADT/SetVector.h"

using namespace llvm;

namespace tenon {

std::vector<LabelId> withValues(ArrayRef<LabelId> labels, const ChannelValues &values) {
  SetVector<LabelId, std::vector<LabelId>> all(labels.begin(), labels.end());
  for (LabelId label : labels)
    for (LabelId value : values.lookup(label))
      all.insert(value);
  return all.takeVector();
}

TemporalFormulaRef withLabels(const TemporalFormula *formula, function_ref<void(std::vector<LabelId> &)> change) {
  if (!formula)
    return nullptr;
  auto copy = std::make_shared<TemporalFormula>(*formula);
  change(copy->labels);
  copy->lhs = withLabels(formula->lhs.get(), change);
  copy->rhs = withLabels(formula->rhs.get(), change);
  return copy;
}

} // namespace tenon
