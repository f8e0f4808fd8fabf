//===- tenon/Engines/Counting/Counting.h - Proofs by counting -------------===//
//
// How often each action has happened fixes the value of every counter, and restricts where the other leaves can be. If
// no solution of these linear equations has a fault, then no reachable state has one (Corbett and Avrunin, "Using
// integer programming to verify general safety and liveness properties", 1995). Traps exclude further solutions
// (Esparza and Melzer, "Verification of safety properties using integer programming: beyond the state equation", 2000).
//
//===----------------------------------------------------------------------===//

#ifndef TENON_ENGINES_COUNTING_COUNTING_H
#define TENON_ENGINES_COUNTING_COUNTING_H

#include "tenon/Engines/Counting/CountingProof.h"

namespace tenon {

struct CountingResult {
  enum class Outcome {
    Proved,
    Solvable, ///< A solution has a fault, and no trap excludes it. It need not be reachable.
    TooLarge, ///< The leaves have too many states that no counter sums up.
    GivenUp,  ///< The budget has ended, or the solver does not know.
  };
  Outcome outcome = Outcome::GivenUp;
  CountingProof proof = {}; ///< For Proved.
};

/// Tries to prove that a network without an observer has none of the faults. It ignores priority, which only removes
/// runs and never the last step of a state. The equations are at most linear in the size of the leaves, and do not grow
/// with the range of a counter. To solve them is NP-hard, so the budget should have a limit. The work of the solver is
/// counted if the budget has a Budget::onWork.
CountingResult proveByCounting(const Network &network, CountedFaults faults, const Budget &budget);

} // namespace tenon

#endif // TENON_ENGINES_COUNTING_COUNTING_H
