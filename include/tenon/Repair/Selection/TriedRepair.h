//===- tenon/Repair/Selection/TriedRepair.h - Judging a fix that the user supplies -===//

#ifndef TENON_REPAIR_SELECTION_TRIEDREPAIR_H
#define TENON_REPAIR_SELECTION_TRIEDREPAIR_H

#include "tenon/Repair/Selection/RepairGoals.h"

namespace tenon {

/// A complete new version of a model, supplied by the user. Its includes are resolved relative to the original file.
struct TriedText {
  llvm::StringRef text;
  llvm::StringRef fileName; ///< The file name under which errors in the text are reported.
};

/// Judges a fix that the user supplies, and returns an answer in the form of repairSource(). The verdict is Violated if
/// the fix is rejected, and Holds if it is verified (Judge/FixJudge.h). If it needs review, the verdict is Unknown, the
/// outcome is Repaired, and the notes say how its behavior differs. Unless rejected, the fix is the report's only
/// alternative. Fails if either text or the question is invalid. `earlier` may be the answer for another goal of the
/// same system, which is reused if the fix meets this goal too.
llvm::Expected<Answer> tryRepair(llvm::StringRef text, llvm::StringRef file, const TriedText &tried,
                                 const RepairQuestion &question, const RepairSettings &settings, const Budget &budget,
                                 const Answer *earlier = nullptr);

} // namespace tenon

#endif // TENON_REPAIR_SELECTION_TRIEDREPAIR_H
