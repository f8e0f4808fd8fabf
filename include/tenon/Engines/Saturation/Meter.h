//===- tenon/Engines/Saturation/Meter.h - Work and progress of diagrams ---===//

#ifndef TENON_ENGINES_SATURATION_METER_H
#define TENON_ENGINES_SATURATION_METER_H

#include "tenon/Support/WorkMeter.h"

namespace tenon::diagram {

/// A WorkMeter that also reports the search's progress to the budget. Once the meter has stopped, all operations on
/// diagrams return at once, with meaningless results that are not cached. The owner must call chargeRemainder() last.
class Meter final : public WorkMeter {
public:
  /// Creates a meter that stops with Limit::States after `most` work.
  explicit Meter(const Budget &budget, Work most = Unlimited);

  double reachableLowerBound = 0; ///< A lower bound on the number of reachable states, which is reported as progress.
  const char *progressText = nullptr; ///< If set, this text is reported instead of `reachableLowerBound`.

private:
  void showProgress() const override;
};

} // namespace tenon::diagram

#endif // TENON_ENGINES_SATURATION_METER_H
