//===- tenon/Lower/FormulaLabels.h - Other labels for a formula -----------===//

#ifndef TENON_LOWER_FORMULALABELS_H
#define TENON_LOWER_FORMULALABELS_H

#include "tenon/Lower/ChannelNames.h"

namespace tenon {

/// The labels, followed by those of their `values` that are not among them.
std::vector<LabelId> withValues(llvm::ArrayRef<LabelId> labels, const ChannelValues &values);

/// A copy of a formula, which may be null, with each set of labels changed.
TemporalFormulaRef withLabels(const TemporalFormula *formula, llvm::function_ref<void(std::vector<LabelId> &)> change);

/// A copy of a fluent whose actions are replaced by what `change` makes of each. If a label would then both start and
/// end it, the action with the longer path decides, so `<mode, mode[0]>` ends at `mode[0]`.
Fluent withLabels(const Fluent &fluent, const LabelTable &labels,
                  llvm::function_ref<void(std::vector<LabelId> &)> change);

} // namespace tenon

#endif // TENON_LOWER_FORMULALABELS_H
