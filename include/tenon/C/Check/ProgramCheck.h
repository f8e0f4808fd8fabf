//===- tenon/C/Check/ProgramCheck.h - The goals of a C program ------------===//

#ifndef TENON_C_CHECK_PROGRAMCHECK_H
#define TENON_C_CHECK_PROGRAMCHECK_H

#include "tenon/C/Run/BoundedChecker.h"
#include "tenon/C/Threads/ThreadCheck.h"

namespace tenon::seq {

struct ProgramOptions {
  BoundedOptions bounded = {};
  ThreadOptions threads = {};
  bool hasTimeLimit = false; ///< True if the user set a time limit. No method then gives up before that limit.
};

/// Checks `safety`, and for a program with threads also `race`, `deadlock` and `stuck`. Without threads, `stuck` is
/// listed only if it does not hold. If Tenon may have read the program differently from the user's compiler (a Doubt),
/// goals that hold become unknown. The commands, the web page and the editor all call this function.
ProgramAnswers checkGoals(const Program &program, const llvm::SourceMgr &sources, const ProgramOptions &options,
                          const Budget &budget);

} // namespace tenon::seq

#endif // TENON_C_CHECK_PROGRAMCHECK_H
