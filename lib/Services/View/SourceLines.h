//===- SourceLines.h - Source lines of a page's transitions ---------------===//

#ifndef TENON_LIB_SERVICES_VIEW_SOURCELINES_H
#define TENON_LIB_SERVICES_VIEW_SOURCELINES_H

#include "tenon/Lower/Processes/StateNames.h"

#include "llvm/Support/JSON.h"
#include "llvm/Support/SourceMgr.h"

namespace tenon {

/// Returns the source range of the action of a state that has become `label` in a system. If the label was changed by
/// more than prefixes, returns that of the state's first action.
llvm::SMRange rangeOfAction(const SourceState &state, LabelPath label, const LabelTable &labels);

/// Writes the members `files` and `lines`, both packed, with the id of a source and a line for each range. Both are 0
/// for a range that is in no source.
void writeLines(llvm::ArrayRef<llvm::SMRange> ranges, const llvm::SourceMgr &sources, llvm::json::OStream &json);

/// Splits ranges at line ends, into spans in the format of sourceOf().
llvm::json::Array spansOf(llvm::ArrayRef<llvm::SMRange> ranges, const llvm::SourceMgr &sources);

/// Returns the span of `text`, which must be part of one line of a source. Its columns count the bytes of the line as
/// the page holds it, in UTF-8, whatever the encoding of the file.
llvm::json::Array spanOf(llvm::StringRef text, const llvm::SourceMgr &sources);

} // namespace tenon

#endif // TENON_LIB_SERVICES_VIEW_SOURCELINES_H
