//===- tenon/C/Check/ProgramCheck.h - The goals of a C program ------------===//

#ifndef TENON_C_CHECK_PROGRAMCHECK_H
#define TENON_C_CHECK_PROGRAMCHECK_H

#include "tenon/C/Run/BoundedChecker.h"
#include "tenon/C/Threads/ThreadCheck.h"

namespace tenon::seq {

struct ProgramOptions {
  BoundedOptions bounded = {};
  ThreadOptions threads = {};
  bool hasTimeLimit = false; ///< True if the user set a time limit. No method then gives up before it.
};

/// Checks `safety`, and for a program with threads also `race`, `deadlock` and `stuck`. Without threads, `stuck` is
/// listed only if it does not hold. No goal holds while the program has a Doubt. The commands, the web page and the
/// editor all call this function.
ProgramAnswers checkGoals(const Program &program, const llvm::SourceMgr &sources, const ProgramOptions &options,
                          const Budget &budget);

} // namespace tenon::seq

#endif // TENON_C_CHECK_PROGRAMCHECK_H
