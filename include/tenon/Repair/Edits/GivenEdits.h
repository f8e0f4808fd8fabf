//===- tenon/Repair/Edits/GivenEdits.h - The edits in a fix that the user supplies -===//
//
// All these functions ignore layout and comments.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_REPAIR_EDITS_GIVENEDITS_H
#define TENON_REPAIR_EDITS_GIVENEDITS_H

#include "tenon/Repair/Edits/ModelEdits.h"

namespace tenon {

/// A group of adjacent lines whose code has changed.
struct ChangedLines {
  llvm::StringRef before, after; ///< Slices of the old and the new text. Even an empty slice points into its text.
  std::string description;
};
std::vector<ChangedLines> changedLinesOf(llvm::StringRef before, llvm::StringRef after);

/// Returns the tokens of a text without its layout and its comments, so that equal code compares equal.
std::string codeWithoutLayout(llvm::StringRef text);
/// Returns some code in backquotes, on one line and shortened.
std::string quotedCode(llvm::StringRef text);

} // namespace tenon

#endif // TENON_REPAIR_EDITS_GIVENEDITS_H
