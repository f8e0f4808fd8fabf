//===- WorkGauge.h - Deterministic work estimates -------------------------===//
//
// The work that a successor generator does for a state depends on its caches, and so on how the threads have divided
// the states. But the work that a search charges to the budget must be deterministic. So one thread expands the first
// breadth-first levels alone, and all later states are charged the average cost of the last states in that sample.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_CORE_SEARCH_WORKGAUGE_H
#define TENON_LIB_CORE_SEARCH_WORKGAUGE_H

#include "tenon/Support/Budget.h"
#include "tenon/Support/Tuning.h"

namespace tenon::detail {

class WorkGauge {
public:
  explicit WorkGauge(bool isNeeded) : isSampling(isNeeded) {}

  /// Returns true while the gauge measures, during which only one thread may work.
  bool isMeasuring() const { return isSampling; }
  /// Records, between two breadth-first levels, that the successor generator has spent `work` on `states` states so
  /// far. `other` is the rest of the search's work.
  void recordSample(uint64_t states, Work work, Work other) {
    if (!isSampling)
      return;
    if (totalWork < tuning::WorkGaugeWarmUpWork || sampleStart.states == 0) // Exclude one-time setup from the sample.
      sampleStart = sampleEnd;
    sampleEnd = {states, work};
    totalWork = work + other;
    isSampling = totalWork < 2 * tuning::WorkGaugeWarmUpWork ||
                 sampleEnd.states < sampleStart.states + tuning::MinWorkGaugeSampleStates;
  }
  /// Estimates the successor generator's work for the first `states` states, which include those passed to
  /// recordSample().
  Work workOf(uint64_t states) const {
    if (sampleEnd.states < sampleStart.states + tuning::MinWorkGaugeSampleStates)
      return sampleEnd.work;
    return sampleEnd.work +
           (sampleEnd.work - sampleStart.work) / (sampleEnd.states - sampleStart.states) * (states - sampleEnd.states);
  }

private:
  struct WorkSample {
    uint64_t states = 0;
    Work work = 0;
  };
  WorkSample sampleStart, sampleEnd;
  Work totalWork = 0;
  bool isSampling;
};

} // namespace tenon::detail

#endif // TENON_LIB_CORE_SEARCH_WORKGAUGE_H
