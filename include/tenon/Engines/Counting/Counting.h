//===- tenon/Engines/Counting/Counting.h - Proofs by counting -------------===//
//
// In a network of LTSs, the number of times that each action has occurred fixes the state of each component that acts
// as a counter, and restricts the states of the other components. If no solution of these linear state equations is a
// fault (ERROR or deadlock), then no reachable state is one (Corbett and Avrunin, "Using integer programming to verify
// general safety and liveness properties", 1995). Traps exclude further solutions (Esparza and Melzer, "Verification of
// safety properties using integer programming: beyond the state equation", 2000).
//
//===----------------------------------------------------------------------===//

#ifndef TENON_ENGINES_COUNTING_COUNTING_H
#define TENON_ENGINES_COUNTING_COUNTING_H

#include "tenon/Engines/Counting/CountingProof.h"

namespace tenon {

struct CountingResult {
  enum class Outcome {
    Proved,
    HasFaultySolution, ///< The equations have a solution with ERROR or a deadlock, which no trap excludes. That state
                       ///< may be unreachable.
    TooLarge,          ///< The components have too many states that no counter summarizes.
    Inconclusive,      ///< The budget ran out, or the solver answered unknown.
  };
  Outcome outcome = Outcome::Inconclusive;
  CountingProof proof = {}; ///< Set only if the outcome is Proved.
};

/// Tries to prove by state equations that none of `faults` is reachable in a network, which must have no observer.
/// Action priority is ignored, since it only removes runs and never disables the last enabled step of a state. The size
/// of the equations is at most linear in that of the components, and does not grow with the range of a counter. Solving
/// them is NP-hard, so the budget should have a limit. The solver's work is counted if the budget has a Budget::onWork.
CountingResult proveByCounting(const Network &network, FaultKinds faults, const Budget &budget);

} // namespace tenon

#endif // TENON_ENGINES_COUNTING_COUNTING_H
