//===- tenon/Support/LabelSets.h - Sets of labels in short form -----------===//

#ifndef TENON_SUPPORT_LABELSETS_H
#define TENON_SUPPORT_LABELSETS_H

#include "tenon/Support/LabelTable.h"

#include "llvm/ADT/ArrayRef.h"

#include <string>

namespace tenon {

/// Formats a set of labels as in `{get, put}.{[2..9], eos}`, with common parts factored out and consecutive indices as
/// ranges. The labels must be in label order.
std::string formatLabelSet(llvm::ArrayRef<LabelPath> labels);
/// Like the overload for paths, but takes dotted label texts, for a report that has outlived the label table.
std::string formatLabelSet(llvm::ArrayRef<std::string> labels);

/// Describes actions as in `p[1..2].enter`, shortened if it would fill more than a line.
std::string describeActions(llvm::ArrayRef<LabelId> actions, const LabelTable &labels);

} // namespace tenon

#endif // TENON_SUPPORT_LABELSETS_H
