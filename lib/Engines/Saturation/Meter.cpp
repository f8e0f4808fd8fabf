//===- Meter.cpp - Work in small pieces -----------------------------------===//

#include "tenon/Engines/Saturation/Meter.h"

#include <cstdio>
#include <utility>

namespace tenon::diagram {

Budget::Limit Meter::passOn() {
  char text[64];
  std::snprintf(text, sizeof text, reachable < 1e6 ? "at least %.0f states found" : "at least %.1e states found",
                std::min(reachable, 1e300));
  budget.progress({.reachable = reachable, .text = news ? news : reachable > 1 ? text : "ordering the components"});
  return budget.spend(total - std::exchange(passedOn, total));
}

bool Meter::poll() {
  constexpr Work Interval = WorkPerMillisecond / 2;
  if (reached == Budget::Limit::None)
    reached = passOn();
  if (total >= most)
    stop(Budget::Limit::States);
  nextPoll = reached != Budget::Limit::None || total >= pause ? 0 : std::min({total + Interval, pause, most});
  return !isStopped();
}

} // namespace tenon::diagram
