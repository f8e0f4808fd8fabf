//===- Meter.cpp - Work and progress of diagrams --------------------------===//

#include "tenon/Engines/Saturation/Meter.h"

#include <algorithm>
#include <cstdio>

namespace tenon::diagram {

Meter::Meter(const Budget &budget, Work most)
    : WorkMeter(budget,
                {.batchSize = WorkPerMillisecond / 2, .firstBatch = 1, .maxUnits = most, .chargesRemainder = false}) {}

void Meter::showProgress() const {
  char text[64];
  std::snprintf(text, sizeof text,
                reachableLowerBound < 1e6 ? "at least %.0f states found" : "at least %.1e states found",
                std::min(reachableLowerBound, 1e300));
  budget.progress({.reachable = reachableLowerBound,
                   .text = progressText              ? progressText
                           : reachableLowerBound > 1 ? text
                                                     : "ordering the components"});
}

} // namespace tenon::diagram
