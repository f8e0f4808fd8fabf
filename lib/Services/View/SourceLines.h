//===- SourceLines.h - Source lines of a page's transitions ---------------===//

#ifndef TENON_LIB_SERVICES_VIEW_SOURCELINES_H
#define TENON_LIB_SERVICES_VIEW_SOURCELINES_H

#include "tenon/Lower/Processes/StateNames.h"

#include "llvm/Support/JSON.h"
#include "llvm/Support/SourceMgr.h"

namespace tenon {

/// Returns the source range of the action of `state` whose label, after prefixing by a composition, is `label`. If the
/// label was also relabeled, falls back to the range of the state's first action.
llvm::SMRange rangeOfAction(const SourceState &state, LabelPath label, const LabelTable &labels);

/// Writes the JSON members `files` and `lines`, as packed arrays with the source file ID and the line of each range.
/// Both are 0 for a range that is in no source file.
void writeLines(llvm::ArrayRef<llvm::SMRange> ranges, const llvm::SourceMgr &sources, llvm::json::OStream &json);

/// Splits ranges at line ends. Each piece is an array of a source file ID, a line, and two byte offsets in that line.
llvm::json::Array spansOf(llvm::ArrayRef<llvm::SMRange> ranges, const llvm::SourceMgr &sources);

/// Returns the span of `text`, which must be part of one line of a source. Its columns count the bytes of the line as
/// the page holds it, in UTF-8, whatever the encoding of the file.
llvm::json::Array spanOf(llvm::StringRef text, const llvm::SourceMgr &sources);

} // namespace tenon

#endif // TENON_LIB_SERVICES_VIEW_SOURCELINES_H
