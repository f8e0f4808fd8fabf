//===- Meter.cpp - Work and progress of diagrams --------------------------===//

#include "tenon/Engines/Saturation/Meter.h"

#include <algorithm>
#include <cstdio>

namespace tenon::diagram {

Meter::Meter(const Budget &budget, Work most)
    : WorkMeter(budget,
                {.batchSize = WorkPerMillisecond / 2, .firstBatch = 1, .most = most, .chargesRemainder = false}) {}

void Meter::showProgress() const {
  char text[64];
  std::snprintf(text, sizeof text, reachable < 1e6 ? "at least %.0f states found" : "at least %.1e states found",
                std::min(reachable, 1e300));
  budget.progress({.reachable = reachable,
                   .text = progressText    ? progressText
                           : reachable > 1 ? text
                                           : "ordering the components"});
}

} // namespace tenon::diagram
