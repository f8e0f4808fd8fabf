//===- tenon/C/Threads/ProgramGraph.h - All runs of a program, as events --===//
//
// Builds the event graphs that FixJudge compares (Repair/Judge/FixJudge.h) for C and C++. Unlike a check, the
// exploration uses no reductions, and a thread can be preempted after each observable event, so the graph has these
// events in all orders. When a thread ends the program, the others still do all that they could have done before.
//
// The sets in this file name memory by its variable or heap type, with members but without indices, as in
// `queue.items`.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_C_THREADS_PROGRAMGRAPH_H
#define TENON_C_THREADS_PROGRAMGRAPH_H

#include "tenon/C/Threads/ThreadCheck.h"
#include "tenon/Repair/Judge/EventGraph.h"

#include "llvm/ADT/StringSet.h"

#include <set>

namespace tenon::seq {

/// The data that the event graphs of a faulty program and of its candidate repairs share. The faulty version is
/// explored first, and determines for which variables accesses are recorded as events.
struct ProgramEvents {
  /// The events of all versions, so that equal events have equal IDs.
  RunEvents table;
  llvm::StringSet<> originalNames;       ///< The names of the faulty version's variables, types and members.
  llvm::StringSet<> sharedVariableNames; ///< The names, without indices, of the stack variables and heap members that
                                         ///< several threads use.
  bool isFaultyVersion = true;
};

struct ProgramGraph {
  /// The graph of all runs. The name of each Read event in it has the form `PLACE = VALUE`.
  EventGraph runs;
  std::set<std::string>
      namesReadByAssertions; ///< The names, without indices, of the variables and members that assertions read.
  std::set<std::string> namesReadByStatements; ///< The names, without indices, of the variables and members that a
                                               ///< statement other than an assertion reads without also writing them.
  std::set<uint32_t> constantConditions; ///< The indices of the conditions that have the same outcome in all runs.
};

/// A C program passes if it cannot deadlock, and all its threads make progress.
constexpr PassingCriteria ProgramPassingCriteria{.mayDeadlock = false, .allThreadsMustProgress = true};

/// Explores all interleavings of a program, which Clang or the built-in front end may have read. Time and memory are
/// linear in the number of states, which is exponential in the number of threads. Returns nothing if the budget runs
/// out, a run is cut off, or the program stores or prints a number that depends on an input.
std::optional<ProgramGraph> exploreProgram(const Program &program, const llvm::SourceMgr &sources,
                                           const ThreadOptions &options, ProgramEvents &events, const Budget &budget);

} // namespace tenon::seq

#endif // TENON_C_THREADS_PROGRAMGRAPH_H
