//===- tenon/Repair/Edits/SourceEdit.h - Changes of a text, and their diff -===//

#ifndef TENON_REPAIR_EDITS_SOURCEEDIT_H
#define TENON_REPAIR_EDITS_SOURCEEDIT_H

#include "llvm/ADT/StringRef.h"

#include <string>
#include <vector>

namespace tenon {

/// `length` bytes of a text from `offset` on become `text`.
struct SourceEdit {
  size_t offset = 0;
  size_t length = 0;
  std::string text;
};

/// Edits must not overlap. Those at the same offset are done in their order.
std::string applyEdits(llvm::StringRef source, std::vector<SourceEdit> edits);

/// What `diff -u` prints, with three lines of context, so that `patch` applies it; empty if the texts are equal.
/// O(lines × different lines).
std::string unifiedDiff(llvm::StringRef before, llvm::StringRef after, llvm::StringRef file);

/// Edits of whole lines that make `before` into `after`, in the order of the text.
std::vector<SourceEdit> lineEdits(llvm::StringRef before, llvm::StringRef after);

/// The text with line ends as the original has them: CR and LF, if all of its lines end so.
std::string withLineEndsOf(llvm::StringRef original, std::string text);

} // namespace tenon

#endif // TENON_REPAIR_EDITS_SOURCEEDIT_H
