//===- tenon/Lower/Processes/FormulaLabels.h - Replacing the labels in formulas and fluents -===//

#ifndef TENON_LOWER_PROCESSES_FORMULALABELS_H
#define TENON_LOWER_PROCESSES_FORMULALABELS_H

#include "tenon/Lower/Channels/ChannelNames.h"

namespace tenon {

/// Returns the labels, followed by the messages that `values` lists for them, without repeating a label.
std::vector<LabelId> withValues(llvm::ArrayRef<LabelId> labels, const MessagesByChannel &values);

/// Returns a copy of a formula, which may be null, with `change` applied to each set of labels.
TemporalFormulaRef withLabelsReplaced(const TemporalFormula *formula,
                                      llvm::function_ref<void(std::vector<LabelId> &)> change);

/// Returns a copy of a fluent with `change` applied to each of its actions. If a label would then both start and end
/// the fluent, the more specific action wins: `<mode, mode[0]>` ends at `mode[0]`.
Fluent withLabelsReplaced(const Fluent &fluent, const LabelTable &labels,
                          llvm::function_ref<void(std::vector<LabelId> &)> change);

} // namespace tenon

#endif // TENON_LOWER_PROCESSES_FORMULALABELS_H
