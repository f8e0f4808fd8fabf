//===- tenon/Engines/Counting/CountingProof.h - A proof, and its check ----===//

#ifndef TENON_ENGINES_COUNTING_COUNTINGPROOF_H
#define TENON_ENGINES_COUNTING_COUNTINGPROOF_H

#include "tenon/Core/Lts/Network.h"
#include "tenon/Support/Budget.h"

namespace tenon {

/// The faults that a network is to be free of.
struct CountedFaults {
  bool error = false, deadlock = false;
};

/// What is needed to set up equations that all reachable states satisfy, and no state with a fault.
struct CountingProof {
  struct Leaf {
    /// The zone of each state, numbered from 0. The states of a zone offer the same actions, fail by the same actions,
    /// and stand alike in the rule of rest.
    std::vector<uint32_t> zoneOf;
    /// A counter has a value for each state. All transitions with the same action change it by the same amount.
    std::vector<std::vector<int32_t>> counters;
    bool hasFlow = false; ///< The proof also counts how often each zone is entered and left.
  };
  /// Pairs of a leaf and one of its zones. At the start, and after every step, some leaf is in such a zone.
  using Trap = std::vector<std::pair<uint32_t, uint32_t>>;

  std::vector<Leaf> leaves;
  std::vector<Trap> traps;
  bool needsIntegers = false; ///< Otherwise the equations have no solution even in fractions.
};

/// Whether the proof shows that the network has none of the faults. It checks the zones, counters and traps against
/// the transitions, sets up equations of its own, and has a new solver refute them. So it trusts the solver, but shares
/// no code with proveByCounting(). Beside the solver, it takes one pass over the transitions for each counter and at
/// most one for each trap. Returns nullopt if the budget ends or the solver gives up.
std::optional<bool> certifyCounting(const Network &network, CountedFaults faults, const CountingProof &proof,
                                    const Budget &budget);

} // namespace tenon

#endif // TENON_ENGINES_COUNTING_COUNTINGPROOF_H
