//===- tenon/Engines/Saturation/Meter.h - Work in small pieces ------------===//

#ifndef TENON_ENGINES_SATURATION_METER_H
#define TENON_ENGINES_SATURATION_METER_H

#include "tenon/Support/Budget.h"

#include <algorithm>

namespace tenon::diagram {

/// Adds up the work of steps that take nanoseconds, and passes it on to a budget a few times in a millisecond. Once it
/// has stopped, all operations on diagrams return at once, with results that mean nothing and that no cache keeps.
class Meter {
public:
  static constexpr Work Endless = UINT64_MAX;

  /// It stops with Limit::States after `most`.
  explicit Meter(const Budget &budget, Work most = Endless) : budget(budget), most(most) {}
  Meter(const Meter &) = delete;
  Meter &operator=(const Meter &) = delete;

  /// Returns whether the work may go on.
  bool spend(Work work) { return (total += work) < nextPoll || poll(); }
  bool isStopped() const { return nextPoll == 0; }
  Work spent() const { return total; }
  /// Why it has stopped for good. It is None during a pause.
  Budget::Limit limit() const { return reached; }
  void stop(Budget::Limit limit) {
    reached = reached == Budget::Limit::None ? limit : reached;
    nextPoll = 0;
  }
  /// Ends a pause, and pauses again after so much work.
  void allow(Work share) {
    pause = total + std::min(share, Endless - total);
    poll();
  }
  /// Passes on what is left, when the work is done.
  void settle() { passOn(); }

  const Budget &budget;
  double reachable = 0;       ///< The system has at least so many states. The budget is told as the work goes on.
  const char *news = nullptr; ///< If it is set, the budget is told this in place of that number.

private:
  bool poll();
  Budget::Limit passOn();

  Work most, total = 0, passedOn = 0, pause = Endless, nextPoll = 1;
  Budget::Limit reached = Budget::Limit::None;
};

} // namespace tenon::diagram

#endif // TENON_ENGINES_SATURATION_METER_H
