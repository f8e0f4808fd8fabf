//===- Counters.h - Finds the counters of an LTS --------------------------===//

#ifndef TENON_LIB_ENGINES_COUNTING_COUNTERS_H
#define TENON_LIB_ENGINES_COUNTING_COUNTERS_H

#include "tenon/Core/Lts/Lts.h"
#include "tenon/Support/WorkMeter.h"

namespace tenon::counting {

/// An integer for each state of an LTS, such that all transitions with the same action change it by the same amount.
/// Transitions to ERROR are exempt.
struct Counter {
  std::vector<int32_t> valueInState;   ///< The value in each state; 0 in the initial state.
  std::vector<int32_t> effectOfAction; ///< How much each action, including tau, changes the counter.
};

/// Returns a basis of the vector space of an LTS's counters, or of a subspace if there are very many or their values
/// are huge. For k counters, takes O(k (transitions + actions (states + actions))) time. Returns no counters if the
/// meter stops.
std::vector<Counter> findCounters(const Lts &lts, WorkMeter &meter);

} // namespace tenon::counting

#endif // TENON_LIB_ENGINES_COUNTING_COUNTERS_H
