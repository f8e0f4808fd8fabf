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
  /// A `trylock` or the like may fail although it could succeed. The runs of such a search need not be real.
  bool attemptsMayFail = false;
  bool wantsCoverage = false;
  bool listsStuck = false; ///< The user has asked whether a thread can get stuck, so the report always says it.
  bool wantsStuck = true;  ///< That is a goal.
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
  bool hasNoRun = false;         ///< Every run meets a false assumption.
  llvm::SMRange weakOrder = {};  ///< The first access of a run whose memory order is not sequentially consistent.
  bool hasFailedAttempt = false; ///< A `trylock` or the like fails in some run.
  Budget::Limit limit = Budget::Limit::None; ///< The limit that has ended the search.
};

/// Answers `safety`, `race` and `deadlock` in this order, and then `stuck` if that is wanted and no deadlock has
/// answered it. A goal that is not violated is Unknown if a limit has ended the search, or if some run could not be
/// followed. The result depends on the clock only through the budget.
ProgramAnswers searchThreads(const Program &program, const llvm::SourceMgr &sources, const ThreadOptions &options,
                             const Budget &budget);

/// The first loop of the program that no counter bounds, and in which the user does not allow a thread to get stuck.
/// Without threads, a loop that has no exit is left out, since it is meant to run for ever. The range is invalid if
/// there is none. The time is about linear in the program.
llvm::SMRange findUnboundedLoop(const Program &program, const ThreadOptions &options);

} // namespace tenon::seq

#endif // TENON_C_THREADS_THREADCHECK_H
