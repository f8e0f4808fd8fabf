//===- tenon/C/Sync/FixTrial.h - Judging a fix that the user provides -----===//
//
// A fix of a program with threads is rejected, is verified, or needs review (docs/c-threads.md). That does not depend
// on the reader, so it is the same for C and C++.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_C_SYNC_FIXTRIAL_H
#define TENON_C_SYNC_FIXTRIAL_H

#include "tenon/C/Check/ProgramCheck.h"
#include "tenon/C/Project/ProgramReader.h"
#include "tenon/Repair/Selection/MutationReport.h"

namespace tenon::seq {

struct FixTrialOptions {
  ProgramOptions checkOptions = {};
  std::vector<std::string> files = {}; ///< The source files that were given for both the faulty and the fixed version.
  std::vector<std::string> testFiles = {}; ///< A fix must not change the files with these names.
  MutatedFile changedFile = {};            ///< The name of the file that the fix changes, and its new text.
  bool allowsTrivialFix = false; ///< If true, any fix is accepted that makes the goals hold, even by weakening them.
  bool allowsUnverifiedFix =
      true; ///< If false, a fix is rejected if its goals hold but its behavior may differ from the original's.
};

/// Returns the program's own files, in the order in which they were read.
std::vector<MutatedFile> sourceFilesOf(ProgramReader &reader);

/// Returns options that make a reader use a copy of this text in place of the file.
ReaderOptions withFileOverlay(ReaderOptions options, const MutatedFile &file);

/// Judges a fix that the user provides. The verdict is Holds if the fix is verified, Violated if it is rejected, and
/// Unknown if it needs review or its goals are undecided. Costs one check of the fixed program, another if the fix
/// changes assertions, constants or assumptions, and a few seconds to compare the runs of both versions. The report
/// refers to the source texts of `faulty`.
MutationReport tryFix(ProgramReader &faulty, ProgramReader &fixed, const FixTrialOptions &options,
                      const Budget &budget);

} // namespace tenon::seq

#endif // TENON_C_SYNC_FIXTRIAL_H
