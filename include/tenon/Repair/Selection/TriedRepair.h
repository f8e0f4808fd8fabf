//===- tenon/Repair/Selection/TriedRepair.h - Judging a fix that a person has made -===//

#ifndef TENON_REPAIR_SELECTION_TRIEDREPAIR_H
#define TENON_REPAIR_SELECTION_TRIEDREPAIR_H

#include "tenon/Repair/Selection/RepairGoals.h"

namespace tenon {

/// A whole new version of a model. It is read as if it stood in the model's place, so it includes the same files.
struct TriedText {
  llvm::StringRef text;
  llvm::StringRef name; ///< Its errors are reported under this name.
};

/// Judges a new version like an edit that the search has found, and answers as repairSource() does. A version that is
/// taken is the one alternative. For any other, the notes say what speaks against it. The call fails if either text or
/// the question is wrong.
llvm::Expected<Answer> tryRepair(llvm::StringRef text, llvm::StringRef file, const TriedText &tried,
                                 const RepairQuestion &question, const RepairSettings &settings, const Budget &budget);

} // namespace tenon

#endif // TENON_REPAIR_SELECTION_TRIEDREPAIR_H
