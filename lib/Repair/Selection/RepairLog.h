//===- RepairLog.h - How repairs are ranked and rejected ------------------===//
//
// These are the lines of TENON_LOG=repair. Workers write none, but send their notes with their answers, so the lines
// and their order do not depend on the jobs. While the log is off, no text is put together.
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

/// Writes the line that the function returns. It is called only if repairs are logged.
void logRepair(llvm::function_ref<std::string()> line);
/// Adds to the notes of an assessment what the function returns. It is called only if repairs are logged.
void noteForLog(Assessment &assessment, llvm::function_ref<std::string()> note);

/// Logs how many edits of each kind there are.
void logCandidates(llvm::ArrayRef<ModelEdit> edits);
/// Logs why these edits of `text` are not tried.
void logUntried(llvm::ArrayRef<ModelEdit> edits, llvm::StringRef text, llvm::StringRef why);
/// Calls `filter`, which erases some of the edits of `text` and leaves the others as they are, and logs why these are
/// not tried.
void filterEdits(std::vector<ModelEdit> &edits, llvm::StringRef text, llvm::StringRef why,
                 llvm::function_ref<void()> filter);

/// Names the edits of a revision, as in `P, line 3, enter is put in before exit (insert)`.
std::string describeEdits(const Revision &revision);
/// Says on one line what a revision changes, what has become of it and why, and which keys of its rank are known.
std::string describeRevision(const Revision &revision);
/// Says that a goal is violated or undecided, and by which run or for which reason.
std::string describeFailure(const RepairQuestion &question, const Answer &answer);

} // namespace tenon

#endif // TENON_LIB_REPAIR_SELECTION_REPAIRLOG_H
