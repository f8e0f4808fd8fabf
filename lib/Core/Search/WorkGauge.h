//===- WorkGauge.h - Deterministic work estimates -------------------------===//
//
// The work that a successor generator does for a state depends on its caches, and so on how the threads have divided the states. But the work that a search charges to the budget must be deterministic. So one thread expands the first breadth-first levels alone, and all later states are charged the average cost of the last states in that sample.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_CORE_SEARCH_WORKGAUGE_H
#define TENON_LIB_CORE_SEARCH_WORKGAUGE_H

#include "tenon/Support/Budget.h"

namespace tenon::detail {

class WorkGauge {
public:
  explicit WorkGauge(bool isNeeded) : isSampling(isNeeded) {}

  /// Returns true while the gauge measures, during which only one thread may work.
  bool isMeasuring() const { return isSampling; }
  /// Records, between two breadth-first levels, that the successor generator has spent `work` on `states` states so far. `other` is the rest of the search's work.
  void note(uint64_t states, Work work, Work other) {
    constexpr Work Warming = 20 * WorkPerMillisecond;
    if (!isSampling)
      return;
    if (total < Warming || earlier.states == 0) // Exclude one-time setup from the sample.
      earlier = latest;
    latest = {states, work};
    total = work + other;
    isSampling = total < 2 * Warming || latest.states < earlier.states + MinSampleStates;
  }
  /// Estimates the successor generator's work for the first `states` states, which include those passed to recordSample().
  Work workOf(uint64_t states) const {
    if (latest.states < earlier.states + MinSampleStates)
      return latest.work;
    return latest.work + (latest.work - earlier.work) / (latest.states - earlier.states) * (states - latest.states);
  }

private:
  static constexpr uint64_t MinSampleStates = 64; ///< Fewer states than this are too small a sample.
  struct WorkSample {
    uint64_t states = 0;
    Work work = 0;
  };
  WorkSample earlier, latest;
  Work total = 0;
  bool isSampling;
};

} // namespace tenon::detail

#endif // TENON_LIB_CORE_SEARCH_WORKGAUGE_H
