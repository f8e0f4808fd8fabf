//===- tenon/C/Threads/ProgramGraph.h - All runs of a program, as events --===//
//
// The judge of fixes compares graphs of events (Repair/Judge/FixJudge.h). This makes them for C and C++. Unlike a
// check, it reduces nothing and lets a thread pause after each piece of work that others can notice, so that the graph
// has that work in all its orders. When a thread ends the program, the others still do all that they could have done
// before.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_C_THREADS_PROGRAMGRAPH_H
#define TENON_C_THREADS_PROGRAMGRAPH_H

#include "tenon/C/Threads/ThreadCheck.h"
#include "tenon/Repair/Judge/EventGraph.h"

#include "llvm/ADT/StringSet.h"

#include <set>

namespace tenon::seq {

/// What the graphs of all versions of a program have in common. The first version to be explored is the faulty one, and
/// it decides which variables have events.
struct ProgramEvents {
  RunEvents table;
  llvm::StringSet<> declared; ///< The names of its variables, types and members.
  llvm::StringSet<> shared;   ///< Several of its threads use these topics on the stack or the heap.
  bool isOfFaulty = true;
};

struct ProgramGraph {
  /// The name of a Read has the form `PLACE = VALUE`.
  EventGraph runs;
  std::set<std::string> asserted; ///< Assertions read these topics.
  std::set<std::string> used;     ///< Some other statement reads these, and does not store to them.
  std::set<uint32_t> oneSided;    ///< The statements at these positions are conditions that never change.
};

/// How the runs of a program have to end in order to pass.
constexpr PassingEnd EndOfPassingProgram{.mayDeadlock = false, .needsAllThreads = true};

/// Explores all interleavings of a program that either reader has read. Time and memory are linear in their states,
/// which are exponential in the threads. There is no result if the budget ends, if a run cannot be followed, or if the
/// program stores or prints a number that depends on an input.
std::optional<ProgramGraph> exploreProgram(const Program &program, const llvm::SourceMgr &sources,
                                           const ThreadOptions &options, ProgramEvents &events, const Budget &budget);

} // namespace tenon::seq

#endif // TENON_C_THREADS_PROGRAMGRAPH_H
