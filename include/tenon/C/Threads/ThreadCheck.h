//===- tenon/C/Threads/ThreadCheck.h - Searching C programs ---------------===//
//
// This is the direct search for programs in C (docs/c-threads.md). It runs all interleavings of the threads under
// sequential consistency, on the values that they really compute. Time and memory are linear in the states that remain
// after the reductions that Step.h, Futures.h, IgnoredNumbers.h and ThreadSorter.h in lib/C/Threads explain.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_C_THREADS_THREADCHECK_H
#define TENON_C_THREADS_THREADCHECK_H

#include "tenon/C/Read/SequentialProgram.h"
#include "tenon/Check/Goals/Answer.h"
#include "tenon/Check/Goals/Coverage.h"

#include "llvm/Support/SourceMgr.h"

namespace tenon::seq {

struct ThreadOptions {
  bool checkUndefined = true, checkBounds = false;
  unsigned maxThreads = 128;  ///< Those that run or wait to be joined, with `main`. It is at most MostThreads.
  unsigned maxBlocks = 65536; ///< The living blocks of one type that one thread has allocated.
  bool hasSpurious = true;    ///< A wait may end without a signal, and a weak compare-exchange may fail for no reason.
  bool wantsCoverage = false;
  bool wantsStuck = false; ///< It is a goal that no thread gets stuck.
  /// Once a goal is violated or a run is cut off, the search goes on for at most so long. After a proof, it gets ten
  /// times that.
  std::optional<Work> workAfterFinding = 5000 * WorkPerMillisecond;
  std::vector<int64_t> samples = {}; ///< These are tried first for an input that has too many values.
  /// It is asked now and then whether somebody else has decided `safety`. The answer to that goal then means nothing.
  std::function<bool()> isSafetyDecided = {};
};

struct ProgramAnswers {
  std::vector<Answer> answers;
  std::optional<Coverage> coverage = {};
  std::optional<Run> stuck = {}; ///< After it, some threads can never go on. It is set only if that is no goal.
  bool alwaysAborts = false;     ///< Every run ends at `abort` or at a false assumption.
  llvm::SMRange weakOrder = {};  ///< The first access of a run whose memory order is not sequentially consistent.
};

/// Answers `safety`, `race` and `deadlock` in this order, and then `stuck` if that is wanted. A goal that is not
/// violated is Unknown if a limit has ended the search, or if some run could not be followed. The result depends on the
/// clock only through the budget.
ProgramAnswers searchThreads(const Program &program, const llvm::SourceMgr &sources, const ThreadOptions &options,
                             const Budget &budget);

} // namespace tenon::seq

#endif // TENON_C_THREADS_THREADCHECK_H
