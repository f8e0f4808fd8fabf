//===- tenon/Engines/Saturation/Meter.h - Work and progress of diagrams ---===//

#ifndef TENON_ENGINES_SATURATION_METER_H
#define TENON_ENGINES_SATURATION_METER_H

#include "tenon/Support/WorkMeter.h"

namespace tenon::diagram {

/// A WorkMeter that also tells the budget how far the search has got. Once it has stopped, all operations on diagrams
/// return at once, with results that mean nothing and that no cache keeps. Its owner calls settle() at the end.
class Meter final : public WorkMeter {
public:
  /// It stops with Limit::States after `most`.
  explicit Meter(const Budget &budget, Work most = Endless);

  double reachable = 0;       ///< The system has at least so many states. The budget is told as the work goes on.
  const char *news = nullptr; ///< If it is set, the budget is told this in place of that number.

private:
  void showProgress() const override;
};

} // namespace tenon::diagram

#endif // TENON_ENGINES_SATURATION_METER_H
