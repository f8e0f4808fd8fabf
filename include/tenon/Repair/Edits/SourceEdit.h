//===- tenon/Repair/Edits/SourceEdit.h - Changes of a text, and their diff -===//

#ifndef TENON_REPAIR_EDITS_SOURCEEDIT_H
#define TENON_REPAIR_EDITS_SOURCEEDIT_H

#include "llvm/ADT/StringRef.h"

#include <string>
#include <vector>

namespace tenon {

/// Replaces the `length` bytes at `offset` with `text`.
struct SourceEdit {
  size_t offset = 0;
  size_t length = 0;
  std::string text;
};

/// Returns `source` with the edits applied. They must not overlap. Edits at the same offset are applied in order.
std::string applyEdits(llvm::StringRef source, std::vector<SourceEdit> edits);

/// Returns what `diff -u` prints, with three lines of context, so that `patch` applies it. The result is empty if the
/// texts are equal. Takes O(lines × different lines) time.
std::string unifiedDiff(llvm::StringRef before, llvm::StringRef after, llvm::StringRef file);

/// Returns the edits of whole lines that turn `before` into `after`, in source order.
std::vector<SourceEdit> lineEdits(llvm::StringRef before, llvm::StringRef after);

/// Returns `text` with CRLF line ends if all lines of `original` have them.
std::string withLineEndsOf(llvm::StringRef original, std::string text);

} // namespace tenon

#endif // TENON_REPAIR_EDITS_SOURCEEDIT_H
