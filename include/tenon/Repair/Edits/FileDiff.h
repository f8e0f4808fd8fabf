//===- tenon/Repair/Edits/FileDiff.h - Diffs that apply to files on disk --===//

#ifndef TENON_REPAIR_EDITS_FILEDIFF_H
#define TENON_REPAIR_EDITS_FILEDIFF_H

#include "tenon/Support/FileEncoding.h"

#include "llvm/ADT/ArrayRef.h"
#include "llvm/ADT/StringRef.h"

#include <string>

namespace tenon {

/// Two versions of a file's text, in the form that readInput() gives it.
struct FileChange {
  llvm::StringRef path, before, after;
  std::optional<FileEncoding> encoding = {}; ///< Defaults to the encoding that readInput() detected.
};

/// Returns the unifiedDiff() of each file in a form that `patch -p0` and `git apply -p0` accept. Those tools reject
/// symbolic links, `..` and absolute paths, so each file is named by its real path relative to the current folder. If a
/// changed file lies outside that folder, paths are relative to the nearest common ancestor, which the diff headers
/// name.
std::string diffOfFiles(llvm::ArrayRef<FileChange> files);

} // namespace tenon

#endif // TENON_REPAIR_EDITS_FILEDIFF_H
