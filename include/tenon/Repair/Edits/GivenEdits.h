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

/// Returns the edit, if the only difference between two versions is one condition that has changed or is new.
std::optional<ModelEdit> changedConditionOf(const EditWords &before, const EditWords &after);

/// Returns an edit, if the only difference is that the second text has more locks. It has no changes.
std::optional<ModelEdit> addedLocksOf(llvm::StringRef before, llvm::StringRef after);

/// Returns the one edit or the two synchronizations that make one text into the other, if there are any.
std::vector<ModelEdit> editsThatGive(llvm::StringRef before, llvm::StringRef after, llvm::ArrayRef<ModelEdit> edits);

} // namespace tenon

#endif // TENON_REPAIR_EDITS_GIVENEDITS_H
