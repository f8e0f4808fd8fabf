//===- tenon/Engines/Counting/Counting.h - Proofs by counting -------------===//
//
// The number of times that each action has occurred fixes the value of every counter, and restricts the states of the
// other leaves (the LTSs of the network). If no solution of these linear state equations is a fault (ERROR or
// deadlock), then no reachable state is one (Corbett and Avrunin, "Using integer programming to verify general safety
// and liveness properties", 1995). Traps exclude further solutions (Esparza and Melzer, "Verification of safety
// properties using integer programming: beyond the state equation", 2000).
//
//===----------------------------------------------------------------------===//

#ifndef TENON_ENGINES_COUNTING_COUNTING_H
#define TENON_ENGINES_COUNTING_COUNTING_H

#include "tenon/Engines/Counting/CountingProof.h"

namespace tenon {

struct CountingResult {
  enum class Outcome {
    Proved,
    HasFaultySolution, ///< A solution has a fault, and no trap excludes it. It may be unreachable.
    TooLarge,          ///< The leaves have too many states that no counter summarizes.
    Inconclusive,      ///< The budget ran out, or the solver answered unknown.
  };
  Outcome outcome = Outcome::Inconclusive;
  CountingProof proof = {}; ///< Set only if the outcome is Proved.
};

/// Tries to prove that a network without an observer has none of the faults. Ignores priority, which only removes runs
/// and never the last enabled step of a state. The equations are at most linear in the size of the leaves, and do not
/// grow with the range of a counter. Solving them is NP-hard, so the budget should have a limit. The solver's work is
/// counted if the budget has a Budget::onWork.
CountingResult proveByCounting(const Network &network, CountedFaults faults, const Budget &budget);

} // namespace tenon

#endif // TENON_ENGINES_COUNTING_COUNTING_H
