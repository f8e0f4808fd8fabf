//===- SearchTurns.h - The exact search, and two with fewer numbers -------===//
//
// Most numbers of a program, such as its sums and the rounds of its loops, multiply its states and have no part in
// races or deadlocks. So a long search takes turns with two that ignore them (see Precision), and that take
// equal threads as one for as long as that pays. These can only prove goals.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_C_THREADS_SEARCHTURNS_H
#define TENON_LIB_C_THREADS_SEARCHTURNS_H

#include "InterleavingSearch.h"

namespace tenon::seq::threads {

struct Proof {
  SearchStatistics statistics;
  bool isSymmetric = false;
  llvm::SMRange weakOrder = {}; ///< As StepMachine::firstWeakOrder.
  /// The search has at least the runs of the program, unless it has cut some off at a fault. These are by statement.
  llvm::BitVector reached = {};
  bool mayEnd = true;
  bool hasFailedAttempt = false;
};
/// The statements that a machine has run.
llvm::BitVector reachedStatements(const StepMachine &machine);
/// The goals that a search with fewer numbers has proved.
using Proofs = std::map<CheckKind, Proof>;

/// Advances an exact search until its goals are decided in one way or the other, or a limit is reached.
Proofs searchInTurns(InterleavingSearch &exact, const StepMachine &machine, const llvm::SourceMgr &sources,
                     const Budget &budget);

} // namespace tenon::seq::threads

#endif // TENON_LIB_C_THREADS_SEARCHTURNS_H
