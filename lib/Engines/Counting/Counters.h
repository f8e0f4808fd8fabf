//===- Counters.h - The counters of a leaf --------------------------------===//

#ifndef TENON_LIB_ENGINES_COUNTING_COUNTERS_H
#define TENON_LIB_ENGINES_COUNTING_COUNTERS_H

#include "tenon/Core/Lts/Lts.h"
#include "tenon/Support/WorkMeter.h"

namespace tenon::counting {

/// Each transition that does not lead to ERROR changes the value by the effect of its action.
struct Counter {
  std::vector<int32_t> values;  ///< For each state. That of the initial state is 0.
  std::vector<int32_t> effects; ///< For each action, including tau.
};

/// The counters of an LTS form a vector space. This finds a basis of it, or of a subspace if there are very many or
/// their values are huge. With k counters, it takes O(k (transitions + actions (states + actions))) time. It returns
/// none if the meter stops.
std::vector<Counter> findCounters(const Lts &lts, WorkMeter &meter);

} // namespace tenon::counting

#endif // TENON_LIB_ENGINES_COUNTING_COUNTERS_H
