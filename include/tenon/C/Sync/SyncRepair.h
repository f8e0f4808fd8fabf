//===- tenon/C/Sync/SyncRepair.h - Patches for threads --------------------===//
//
// This repairs the synchronization of a C program (docs/c-threads.md). Edits are proposed by rules of thumb, but
// nothing that is said of a patch rests on them: its text is read and searched like any other program.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_C_SYNC_SYNCREPAIR_H
#define TENON_C_SYNC_SYNCREPAIR_H

#include "tenon/C/Read/CFrontend.h"
#include "tenon/C/Threads/ThreadCheck.h"
#include "tenon/Repair/Selection/MutationReport.h"

namespace tenon::seq {

struct SyncOptions {
  ThreadOptions check = {};
  size_t alternatives = 1;
  size_t maxSize = 0; ///< The most edits in one patch. 0 means any number.
  std::vector<std::string> fixedFunctions = {};
  std::vector<std::string> testFiles = {}; ///< No patch may change the files with these names.
  bool editsHeaders = true;
  bool allowsTrivial = false; ///< If all patches do less, do harm or change the question, the best is taken.
  bool hasTimeLimit = false;  ///< The user has set one, so a search without a result does not give up before it.
  std::optional<llvm::StringRef> tried = {}; ///< This new text of a file is judged, and nothing is searched.
  std::string changedFile = {};              ///< The name of that file.
};

/// The front end must have analyzed a program with threads. The report refers to its texts, and depends on the clock
/// only through the budget.
MutationReport repairSynchronization(const CFrontend &frontend, const SyncOptions &options, const Budget &budget);

/// A program that Clang has read, with its own files.
struct TranslatedVersion {
  const Program &program;
  const llvm::SourceMgr &sources;
};

/// Says what is wrong with such a program, and judges a new version of it if there is one. No patch is searched, since
/// that needs the trees of the built-in reader. For the same reason, the versions are compared only by their runs and
/// by the texts of their statements. The versions differ in `options.changedFile`, and `options.tried` is not used.
MutationReport judgeTranslated(TranslatedVersion old, std::optional<TranslatedVersion> tried,
                               const SyncOptions &options, const Budget &budget);

/// Takes the repair out of a report again, unless the goals also hold as the other reader has read its text.
void confirmRepair(const Program &repaired, const llvm::SourceMgr &sources, const SyncOptions &options,
                   const Budget &budget, MutationReport &report);

} // namespace tenon::seq

#endif // TENON_C_SYNC_SYNCREPAIR_H
