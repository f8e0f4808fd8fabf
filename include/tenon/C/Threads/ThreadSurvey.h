//===- tenon/C/Threads/ThreadSurvey.h - All that goes wrong ---------------===//
//
// A check shows one run for each goal. A repair needs every place at which something goes wrong, and has to know what
// the other runs do. A survey collects both during the same search.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_C_THREADS_THREADSURVEY_H
#define TENON_C_THREADS_THREADSURVEY_H

#include "tenon/C/Read/ThreadPrimitives.h"
#include "tenon/C/Threads/ThreadCheck.h"

#include "llvm/ADT/BitVector.h"

#include <set>

namespace tenon::seq {

/// A thread fails here, races with another, waits in a deadlock, or is stuck.
struct Symptom {
  CheckKind goal = CheckKind::Safety;
  std::vector<llvm::SMRange> calls = {}; ///< The place itself, and then the calls around it from the inside out.
  bool isWrite = false;
  VarId variable = None; ///< A race is for this variable,
  TypeId block = None;   ///< or for a block of the heap with this type.
};

/// A thread waits when the program ends, and would do so for ever if the others went on.
struct AbandonedThread {
  std::string routine;              ///< The function with which it has been started.
  std::vector<llvm::SMRange> calls; ///< As in a Symptom.
  Obstacle obstacle;
};

/// A thread calls through a pointer here, polls in a loop, or waits for something other than a lock.
struct Exposure {
  enum class Kind { Callback, Wait };
  Kind kind = Kind::Callback;
  std::vector<llvm::SMRange> calls = {}; ///< As in a Symptom.
  unsigned locks = 0; ///< It holds at most so many mutexes and read-write locks, apart from one that the wait releases.
};

/// A simple statement or a condition of the user's text.
struct ProgramStatement {
  llvm::SMRange range;
  std::string code;                      ///< Its tokens, which are the same in each version that has it.
  llvm::SmallVector<StmtId, 1> ids = {}; ///< A macro or a template makes several statements of one text.
  // It does these things itself, and not in a function that it calls.
  bool asserts = false, prints = false, stores = false;
  bool reads = false; ///< It uses a variable or the result of a function, as `assert(0)` does not.
};

struct ThreadSurvey {
  std::vector<Symptom> symptoms;
  /// Where a thread waits or spins for ever, if the search is complete and there is no deadlock.
  std::vector<Symptom> stuck;
  std::vector<AbandonedThread> abandoned; ///< Only a complete search finds these.
  std::set<std::string> joinedInVain;     ///< The routines of threads that hang while another waits for their end.
  std::vector<Exposure> exposures;
  std::set<CheckKind> proved; ///< The goals that hold.
  std::string fault;          ///< Why `safety` is violated, if it is.
  bool isComplete = false;    ///< All runs have been followed.
  bool canEnd = false;
  bool canSpin = false;    ///< A complete search has a state after which all runs are endless.
  bool mayPoll = false;    ///< In such runs a thread may only wait, although it is not known to be stuck.
  llvm::BitVector reached; ///< By the id of a statement.
  std::vector<ProgramStatement> statements;
  std::set<VarId> varying; ///< These globals hold different numbers at the ends of different runs.
  struct Reach {
    llvm::BitVector reached;
    bool canEnd;
  };
  /// If a coarser search has proved `safety`, no run of the program gets further than this.
  std::optional<Reach> widest;

  bool provesAll() const { return proved.size() == 3; }
  bool violates(CheckKind goal) const {
    return llvm::any_of(symptoms, [&](const Symptom &symptom) { return symptom.goal == goal; });
  }
};

/// The tokens of a text with single blanks between them, so that layout and comments make no difference.
std::string codeAt(llvm::SMRange range);

/// Searches as searchThreads() does.
ThreadSurvey surveyThreads(const Program &program, const llvm::SourceMgr &sources, ThreadOptions options,
                           const Budget &budget);

} // namespace tenon::seq

#endif // TENON_C_THREADS_THREADSURVEY_H
