//===- tenon/C/Sync/FixTrial.h - Judging a fix that a person has made -----===//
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

struct TrialOptions {
  ProgramOptions check = {};
  std::vector<std::string> files = {};     ///< Both readers have been given these.
  std::vector<std::string> testFiles = {}; ///< A fix must not change the files with these names.
  MutatedFile changed = {};                ///< The name of the file that the fix changes, and its new text.
  bool allowsTrivial = false;              ///< Any text is taken whose goals hold.
  bool allowsGuess = true;                 ///< Otherwise a text that needs review is rejected.
};

/// The own files of a program that has been read, in the order in which they were.
std::vector<MutatedFile> sourceFilesOf(ProgramReader &reader);

/// Returns options with which a reader finds a copy of this text in the place of the file.
ReaderOptions withText(ReaderOptions options, const MutatedFile &file);

/// Judges the program that `fixed` has read with the new text. The verdict is Holds if the fix is verified, Violated if
/// it is rejected, and Unknown if it needs review or its goals are undecided. It costs a check of the new text, one
/// more if the question has changed, and a few seconds for the comparison. The report refers to the texts of `faulty`.
MutationReport tryFix(ProgramReader &faulty, ProgramReader &fixed, const TrialOptions &options, const Budget &budget);

} // namespace tenon::seq

#endif // TENON_C_SYNC_FIXTRIAL_H
