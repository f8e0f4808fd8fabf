//===- tenon/Repair/Selection/TriedRepair.h - Judging a fix that the user supplies -===//

#ifndef TENON_REPAIR_SELECTION_TRIEDREPAIR_H
#define TENON_REPAIR_SELECTION_TRIEDREPAIR_H

#include "tenon/Repair/Selection/RepairGoals.h"

namespace tenon {

/// A whole new version of a model. It is read as if it stood in the model's place, so it includes the same files.
struct TriedText {
  llvm::StringRef text;
  llvm::StringRef name; ///< The file name under which errors in the text are reported.
};

/// Judges a new version, and answers as repairSource() does. The verdict is Violated if the version is rejected, and
/// Holds if it is verified (Judge/FixJudge.h). If it needs review, the verdict is Unknown and the outcome Repaired, and
/// the notes say how its behavior differs. A version that is not rejected is the one alternative. The call fails if
/// either text or the question is wrong. `earlier` may be the answer for another goal of the same system, which then
/// holds for this one too if the version meets it.
llvm::Expected<Answer> tryRepair(llvm::StringRef text, llvm::StringRef file, const TriedText &tried,
                                 const RepairQuestion &question, const RepairSettings &settings, const Budget &budget,
                                 const Answer *earlier = nullptr);

} // namespace tenon

#endif // TENON_REPAIR_SELECTION_TRIEDREPAIR_H
