//===- tenon/C/Sync/SyncRepair.h - Repairing synchronization in C ---------===//
//
// Repairs the synchronization of a C program (docs/c-threads.md). Heuristics propose the edits, but no claim about a
// patch depends on them: the patched text is read and checked like any other program.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_C_SYNC_SYNCREPAIR_H
#define TENON_C_SYNC_SYNCREPAIR_H

#include "tenon/C/Read/CFrontend.h"
#include "tenon/C/Threads/ThreadCheck.h"
#include "tenon/Repair/Selection/MutationReport.h"

namespace tenon::seq {

struct SyncRepairOptions {
  ThreadOptions checkOptions = {};
  size_t maxAlternatives = 1;
  size_t maxEditsPerPatch = 0; ///< The maximum number of edits in a patch, or 0 for no limit.
  std::vector<std::string> protectedFunctions = {};
  std::vector<std::string> testFiles = {}; ///< No patch may change the files with these names.
  bool mayEditHeaders = true;
  bool allowsTrivialPatch =
      false; ///< If true, a patch that loses behavior or does harm is accepted when there is no better one.
  bool allowsUnverifiedPatch = true; ///< If true, a patch is accepted even if its runs are not verified against the
                                     ///< original's (Repair/Judge/FixJudge.h).
  bool hasTimeLimit =
      false; ///< True if the user set a timeout. The search then goes on until the timeout as long as it has no patch.
};

/// Finds the faults of a program with threads. If `trees` is not null, which requires that the built-in front end read
/// the program, it also searches for patches. The report refers to the source texts, and is deterministic unless the
/// budget runs out.
MutationReport repairSynchronization(const Program &program, const llvm::SourceMgr &sources, const CFrontend *trees,
                                     const SyncRepairOptions &options, const Budget &budget);
/// Diagnoses and repairs the program that a front end has analyzed.
MutationReport repairSynchronization(const CFrontend &frontend, const SyncRepairOptions &options, const Budget &budget);

/// Returns the files that a reader has loaded, in order and without duplicates.
std::vector<MutatedFile> sourceFilesIn(const llvm::SourceMgr &sources);

} // namespace tenon::seq

#endif // TENON_C_SYNC_SYNCREPAIR_H
