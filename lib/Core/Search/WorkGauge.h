//===- WorkGauge.h - What a generator spends on a state -------------------===//
//
// What a generator does for a state depends on what it remembers, and so on how threads have shared the states. But the
// work that a search pays must not depend on that. So one thread expands the first levels alone, and the later states
// are taken to cost what the last of these did.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_CORE_SEARCH_WORKGAUGE_H
#define TENON_LIB_CORE_SEARCH_WORKGAUGE_H

#include "tenon/Support/Budget.h"

namespace tenon::detail {

class WorkGauge {
public:
  explicit WorkGauge(bool isNeeded) : measures(isNeeded) {}

  /// For so long, only one thread may work.
  bool isMeasuring() const { return measures; }
  /// Notes between two levels that the generator has counted `work` for so many states. The search has done `other`
  /// work besides.
  void note(uint64_t states, Work work, Work other) {
    constexpr Work Warming = 20 * WorkPerMillisecond;
    if (!measures)
      return;
    if (total < Warming || earlier.states == 0) // The initial values are made only once.
      earlier = latest;
    latest = {states, work};
    total = work + other;
    measures = total < 2 * Warming || latest.states < earlier.states + FewStates;
  }
  /// The work of the generator for the first so many states, which include those that were noted.
  Work workOf(uint64_t states) const {
    if (latest.states < earlier.states + FewStates)
      return latest.work;
    return latest.work + (latest.work - earlier.work) / (latest.states - earlier.states) * (states - latest.states);
  }

private:
  static constexpr uint64_t FewStates = 64; ///< So few say little about the others.
  struct Reading {
    uint64_t states = 0;
    Work work = 0;
  };
  Reading earlier, latest;
  Work total = 0;
  bool measures;
};

} // namespace tenon::detail

#endif // TENON_LIB_CORE_SEARCH_WORKGAUGE_H
