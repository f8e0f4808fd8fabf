//===- RepairLog.h - The debug log of the search for repairs --------------===//
//
// These functions write the lines of TENON_LOG=repair. Worker processes do not log, but return notes with their
// results, so the log does not depend on the number of jobs. While logging is off, no text is built.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_REPAIR_SELECTION_REPAIRLOG_H
#define TENON_LIB_REPAIR_SELECTION_REPAIRLOG_H

#include "tenon/Repair/Selection/EditSearch.h"
#include "tenon/Support/Log.h"

namespace tenon {

inline bool isRepairLogged() {
  return isLogged(LogTopic::Repair);
}

/// Logs the result of `line`, which is called only if repair logging is on.
void logRepair(llvm::function_ref<std::string()> line);
/// Adds the result of `note` to the assessment's notes. `note` is called only if repair logging is on.
void noteForLog(Assessment &assessment, llvm::function_ref<std::string()> note);

/// Logs how many edits of each kind there are.
void logCandidates(llvm::ArrayRef<ModelEdit> edits);
/// Logs why these edits of `text` are not tried.
void logUntried(llvm::ArrayRef<ModelEdit> edits, llvm::StringRef text, llvm::StringRef why);
/// Calls `filter`, which erases some of the edits of `text` and leaves the others unchanged. Logs the erased edits with
/// the reason `why`.
void filterEdits(std::vector<ModelEdit> &edits, llvm::StringRef text, llvm::StringRef why,
                 llvm::function_ref<void()> filter);

/// Names the edits of a revision, as in `P, line 3, enter is put in before exit (insert)`.
std::string describeEdits(const Revision &revision);
/// Returns one line with a revision's edits, its outcome and the reason, and the known parts of its rank.
std::string describeRevision(const Revision &revision);
/// Returns a line that says that a goal is violated or undecided, with the run or the reason.
std::string describeFailure(const RepairQuestion &question, const Answer &answer);

} // namespace tenon

#endif // TENON_LIB_REPAIR_SELECTION_REPAIRLOG_H
