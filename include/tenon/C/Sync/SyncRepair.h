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
  bool allowsTrivial = false; ///< If all patches do less or do harm, the best is taken.
  bool allowsGuess = true;    ///< A patch need not be verified (Repair/Judge/FixJudge.h).
  bool hasTimeLimit = false;  ///< The user has set one, so a search without a result does not give up before it.
};

/// Says what is wrong with a program with threads, and searches for patches if the front end of the built-in reader is
/// given as `trees`. The report refers to the texts, and depends on the clock only through the budget.
MutationReport repairSynchronization(const Program &program, const llvm::SourceMgr &sources, const CFrontend *trees,
                                     const SyncOptions &options, const Budget &budget);
/// The same for the program that a front end has analyzed.
MutationReport repairSynchronization(const CFrontend &frontend, const SyncOptions &options, const Budget &budget);

/// The texts that a reader has loaded, each once and in that order.
std::vector<MutatedFile> sourceFilesIn(const llvm::SourceMgr &sources);

} // namespace tenon::seq

#endif // TENON_C_SYNC_SYNCREPAIR_H
