//===- tenon/C/Threads/ProgramGraph.h - All runs of a program, as events --===//
//
// Builds the event graphs that FixJudge compares (Repair/Judge/FixJudge.h) for C and C++. Unlike a check, the
// exploration uses no reductions, and a thread can be preempted after each observable event, so the graph has these
// events in all orders. When a thread ends the program, the others still do all that they could have done before.
//
// A *topic* is a variable or heap type with its members but without indices, such as `queue.items`.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_C_THREADS_PROGRAMGRAPH_H
#define TENON_C_THREADS_PROGRAMGRAPH_H

#include "tenon/C/Threads/ThreadCheck.h"
#include "tenon/Repair/Judge/EventGraph.h"

#include "llvm/ADT/StringSet.h"

#include <set>

namespace tenon::seq {

/// The data that the graphs of all versions of a program share. The faulty version is explored first, and determines
/// which variables have events.
struct ProgramEvents {
  /// The events of all versions, so that equal events have equal IDs.
  RunEvents table;
  llvm::StringSet<> declared; ///< The names of the faulty version's variables, types and members.
  llvm::StringSet<> shared;   ///< The topics on the stack or the heap that several threads use.
  bool isFaultyVersion = true;
};

struct ProgramGraph {
  /// The graph. The name of a Read event has the form `PLACE = VALUE`.
  EventGraph runs;
  std::set<std::string> asserted;        ///< The topics that assertions read.
  std::set<std::string> used;            ///< The topics that some other statement reads without also writing them.
  std::set<uint32_t> constantConditions; ///< The indices of the conditions that have the same outcome in all runs.
};

/// How the runs of a program have to end in order to pass.
constexpr PassingCriteria EndOfPassingProgram{.mayDeadlock = false, .allThreadsMustProgress = true};

/// Explores all interleavings of a program from either reader. Time and memory are linear in the number of states,
/// which is exponential in the number of threads. Returns nothing if the budget runs out, a run is cut off, or the
/// program stores or prints a number that depends on an input.
std::optional<ProgramGraph> exploreProgram(const Program &program, const llvm::SourceMgr &sources,
                                           const ThreadOptions &options, ProgramEvents &events, const Budget &budget);

} // namespace tenon::seq

#endif // TENON_C_THREADS_PROGRAMGRAPH_H
