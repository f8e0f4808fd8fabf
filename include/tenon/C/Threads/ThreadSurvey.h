//===- tenon/C/Threads/ThreadSurvey.h - Collecting all faults -------------===//
//
// A check shows one counterexample for each goal. A repair needs every source location at which something goes wrong,
// and has to know what the other runs do. A *survey* collects both during one search.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_C_THREADS_THREADSURVEY_H
#define TENON_C_THREADS_THREADSURVEY_H

#include "tenon/C/Read/ThreadPrimitives.h"
#include "tenon/C/Threads/ThreadCheck.h"

#include "llvm/ADT/BitVector.h"

#include <set>

namespace tenon::seq {

/// A location at which a thread fails, races with another, waits in a deadlock, or is stuck.
struct Symptom {
  CheckKind goal = CheckKind::Safety;
  std::vector<llvm::SMRange> callStack =
      {}; ///< The call stack: the location itself, then its callers from the inside out.
  bool isWrite = false;
  VarId variable = None;       ///< The variable that a race is on, if any.
  TypeId heapBlockType = None; ///< The type of the heap block that a race is on, if any.
};

/// A thread that is waiting when the program ends, and would wait forever if the others continued.
struct AbandonedThread {
  std::string routine;                  ///< The thread's start routine.
  std::vector<llvm::SMRange> callStack; ///< The call stack at the wait, innermost first.
  WaitReason waitReason;
};

/// A location where holding a lock is risky: a call through a pointer, a polling loop, or a wait for anything but a
/// lock.
struct LockRisk {
  enum class Kind { Callback, Wait };
  Kind kind = Kind::Callback;
  std::vector<llvm::SMRange> callStack = {}; ///< The call stack at the risky location, innermost first.
  unsigned maxHeldLocks =
      0; ///< The most mutexes and read-write locks held here, apart from one that the wait releases.
};

/// A simple statement, or the condition of an `if` or a loop, in the user's source code.
struct ProgramStatement {
  llvm::SMRange range;
  std::string tokenText; ///< The statement's tokens, which identify it across versions of the program.
  llvm::SmallVector<StmtId, 1> ids =
      {}; ///< The IDs of the statements with this source range. There are several if a macro or a template is expanded.
  // These flags describe the statement itself, not the functions that it calls.
  bool asserts = false, prints = false, stores = false;
  bool reads = false; ///< True if the statement uses a variable or a function's result, unlike `assert(0)`.
};

struct ThreadSurvey {
  std::vector<Symptom> symptoms;
  /// Where a thread waits or spins for ever, if the search is complete and there is no deadlock.
  std::vector<Symptom> stuckLocations;
  std::vector<AbandonedThread>
      abandonedThreads; ///< The threads that are left waiting when the program ends. Only a complete search finds them.
  /// The start routines of threads that hang while another thread waits to join them.
  std::set<std::string> routinesHungInJoin;
  std::vector<LockRisk> lockRisks;
  std::set<CheckKind> provedGoals; ///< The goals that hold.
  std::string faultDescription;    ///< Why `safety` is violated, if it is.
  bool isComplete = false;         ///< True if all runs have been explored.
  bool canEnd = false;
  bool hasEndlessRuns = false; ///< True if a complete search found a state from which all runs are infinite.
  bool mayPoll = false; ///< True if a thread never leaves some loop, and may be merely polling there, although it is
                        ///< not known to be stuck.
  llvm::BitVector reachedStatementIds; ///< The statements that some run reaches, by ID.
  std::vector<ProgramStatement> statements;
  std::set<VarId> varyingGlobals; ///< The globals whose final value differs between runs.
  struct ReachableCode {
    llvm::BitVector reachedStatementIds;
    bool canEnd;
  };
  /// An over-approximation of the code that the runs reach. Set if an abstract search has proved `safety`.
  std::optional<ReachableCode> possiblyReachableCode;

  bool provesAllGoals() const { return provedGoals.size() == 3; }
  bool violates(CheckKind goal) const {
    return llvm::any_of(symptoms, [&](const Symptom &symptom) { return symptom.goal == goal; });
  }
};

/// Returns the tokens of a range with single blanks between them, so that layout and comments make no difference.
std::string tokenTextOf(llvm::SMRange range);

/// Runs the search of searchThreads(), and collects all source locations at which a goal is violated.
ThreadSurvey surveyThreads(const Program &program, const llvm::SourceMgr &sources, ThreadOptions options,
                           const Budget &budget);

} // namespace tenon::seq

#endif // TENON_C_THREADS_THREADSURVEY_H
