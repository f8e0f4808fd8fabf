//===- SearchTurns.h - Alternating exact and abstract searches ------------===//
//
// Most numbers of a program, such as sums and loop counters, multiply its states but play no part in races or
// deadlocks. So a long exact search takes turns with two abstract searches that ignore them (see Precision), and that
// use symmetry reduction for as long as it pays. The abstract searches can only prove goals.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_C_THREADS_SEARCHTURNS_H
#define TENON_LIB_C_THREADS_SEARCHTURNS_H

#include "InterleavingSearch.h"

namespace tenon::seq::threads {

struct Proof {
  SearchStatistics statistics;
  bool isSymmetric = false;
  llvm::SMRange firstWeakOrderAccess = {}; ///< The first executed atomic access with a weak memory order.
  /// The IDs of the statements that the abstract search has reached. They include all that the program reaches, unless
  /// runs were cut off at a fault.
  llvm::BitVector reachedStatementIds = {};
  bool programMayEnd = true;
  bool hasFailedTryLock = false;
};
/// Returns the statements that a machine has run.
llvm::BitVector reachedStatements(const StepMachine &machine);
/// The goals that an abstract search has proved.
using Proofs = std::map<CheckKind, Proof>;

/// Alternates between the exact search and abstract searches of the same program, until all goals are decided or a
/// limit is reached. Returns the goals that the abstract searches have proved.
Proofs alternateSearches(InterleavingSearch &exact, const StepMachine &machine, const llvm::SourceMgr &sources,
                         const Budget &budget);

} // namespace tenon::seq::threads

#endif // TENON_LIB_C_THREADS_SEARCHTURNS_H
