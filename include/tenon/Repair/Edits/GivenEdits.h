//===- tenon/Repair/Edits/GivenEdits.h - The edits that a person has made -===//
//
// Layout and comments make no difference to any of these functions.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_REPAIR_EDITS_GIVENEDITS_H
#define TENON_REPAIR_EDITS_GIVENEDITS_H

#include "tenon/Repair/Edits/ModelEdits.h"

namespace tenon {

/// Some neighboring lines whose code has changed.
struct ChangedLines {
  llvm::StringRef before, after; ///< They point into the two texts, even if they are empty.
  std::string description;
};
std::vector<ChangedLines> changedLinesOf(llvm::StringRef before, llvm::StringRef after);

/// Returns the tokens of a text without its layout and its comments, so that equal code compares equal.
std::string codeOf(llvm::StringRef text);
/// Returns some code in backquotes, on one line and shortened.
std::string quotedCode(llvm::StringRef text);

} // namespace tenon

#endif // TENON_REPAIR_EDITS_GIVENEDITS_H
