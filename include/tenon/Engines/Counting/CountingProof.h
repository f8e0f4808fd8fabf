//===- tenon/Engines/Counting/CountingProof.h - Counting certificates -----===//

#ifndef TENON_ENGINES_COUNTING_COUNTINGPROOF_H
#define TENON_ENGINES_COUNTING_COUNTINGPROOF_H

#include "tenon/Core/Lts/Network.h"
#include "tenon/Support/Budget.h"

namespace tenon {

/// The kinds of fault that a proof has to rule out.
struct FaultKinds {
  bool error = false, deadlock = false;
};

/// A certificate: the data for linear equations that every reachable state satisfies, and no faulty state does.
struct CountingProof {
  struct ComponentProof {
    /// The equivalence class of each state, numbered from 0. The states of a class enable the same actions, reach ERROR
    /// by the same actions, and have the same status for the deadlock test (RestRule.h).
    std::vector<uint32_t> classOfState;
    /// The value of each counter in each state. All transitions with the same action change a counter by the same
    /// amount.
    std::vector<std::vector<int32_t>> counterValues;
    bool hasFlowEquations = false; ///< True if the proof also counts how often each state class is entered and left.
  };
  /// A set of (component, state class) pairs, such that in every reachable state at least one of these components is in
  /// its listed class.
  using Trap = std::vector<std::pair<uint32_t, uint32_t>>;

  std::vector<ComponentProof> components;
  std::vector<Trap> traps;
  bool needsIntegers = false; ///< False if the equations have no solution even over the rationals.
};

/// Returns true if the proof shows that none of `faults` is reachable in the network. Checks the proof's state classes,
/// counters and traps against the transitions, builds its own equations, and has a fresh solver refute them. So it
/// trusts the solver, but shares no code with proveByCounting(). Apart from the solver, it takes one pass over the
/// transitions per counter and at most one per trap. Returns nullopt if the budget runs out or the solver gives up.
std::optional<bool> certifyCounting(const Network &network, FaultKinds faults, const CountingProof &proof,
                                    const Budget &budget);

} // namespace tenon

#endif // TENON_ENGINES_COUNTING_COUNTINGPROOF_H
