//===- tenon/C/Threads/ThreadCheck.h - Explicit-state search of C ---------===//
//
// The explicit-state model checker for C (docs/c-threads.md). It explores all interleavings of the threads under
// sequential consistency, with concrete values. Time and memory are linear in the states that remain after the
// reductions that Step.h, StubbornSets.h, IgnoredNumbers.h and ThreadSorter.h in lib/C/Threads explain.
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
  unsigned maxThreads =
      128; ///< The limit on running and unjoined threads, including `main`. At most MaxLibraryThreads.
  unsigned maxBlocks = 65536; ///< The limit on live heap blocks of one type that one thread has allocated.
  bool allowsSpuriousSteps =
      true; ///< If true, waits may wake spuriously, and a weak compare-exchange may fail spuriously.
  /// If true, a `trylock` or similar call may fail although it could succeed. Such runs need not be real.
  bool tryLockMayFailSpuriously = false;
  bool wantsCoverage = false;
  /// True if the user asked whether a thread can get stuck, so the report always answers that.
  bool alwaysReportsStuckGoal = false;
  bool checksStuckThreads = true; ///< True if `stuck` is a goal.
  /// How much more work the search does once a goal is violated or a run is cut off. After a goal is proved instead, it
  /// does ten times as much.
  std::optional<Work> workAfterFinding = 5000 * WorkPerMillisecond;
  std::vector<int64_t> inputSamples = {}; ///< The values to try first for an input that has too many to enumerate.
  /// A callback that tells whether another method has decided `safety`. Once it returns true, this search's answer for
  /// `safety` is meaningless.
  std::function<bool()> isSafetyDecided = {};
};

struct ProgramAnswers {
  std::vector<Answer> answers;
  std::optional<Coverage> coverage = {};
  bool allRunsFailAssumption = false; ///< True if every run ends at a false assumption.
  llvm::SMRange firstWeakOrderAccess =
      {}; ///< The first executed atomic access whose memory order is not sequentially consistent.
  bool hasFailedTryLock = false;                     ///< True if a `trylock` or similar call fails in some run.
  Budget::Limit exceededLimit = Budget::Limit::None; ///< The limit that has ended the search.
};

/// Answers `safety`, `race` and `deadlock` in this order, and then `stuck` if that is wanted and no deadlock has
/// answered it. A goal that is not violated is Unknown if a limit has ended the search, or if some run could not be
/// explored. The result is deterministic, except for a time limit in the budget.
ProgramAnswers searchThreads(const Program &program, const llvm::SourceMgr &sources, const ThreadOptions &options,
                             const Budget &budget);

/// Returns the first loop that is not known to terminate, or an invalid range. Skips loops in which the user allows a
/// thread to get stuck. In a program without threads, it also skips loops with no exit, which are meant to run forever.
/// Takes about linear time.
llvm::SMRange findUnboundedLoop(const Program &program, const ThreadOptions &options);

} // namespace tenon::seq

#endif // TENON_C_THREADS_THREADCHECK_H
