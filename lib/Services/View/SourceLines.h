//===- SourceLines.h - Where the transitions of a page are written --------===//

#ifndef TENON_LIB_SERVICES_VIEW_SOURCELINES_H
#define TENON_LIB_SERVICES_VIEW_SOURCELINES_H

#include "tenon/Lower/StateNames.h"

#include "llvm/Support/JSON.h"
#include "llvm/Support/SourceMgr.h"

namespace tenon {

/// Finds the action of a state that has become `label` in a system. If it has got more than prefixes there, the result
/// is the first action of the state.
llvm::SMRange rangeOfAction(const WrittenState &state, LabelPath label, const LabelTable &labels);

/// Writes the members `files` and `lines`, both packed, with the id of a source and a line for each range. Both are 0
/// for a range that is in no source.
void writeLines(llvm::ArrayRef<llvm::SMRange> ranges, const llvm::SourceMgr &sources, llvm::json::OStream &json);

/// Cuts ranges at the ends of lines, into spans as sourceOf() has them.
llvm::json::Array spansOf(llvm::ArrayRef<llvm::SMRange> ranges, const llvm::SourceMgr &sources);

} // namespace tenon

#endif // TENON_LIB_SERVICES_VIEW_SOURCELINES_H
