//===- WorkMeter.cpp - Batching the work of tight loops -------------------===//

#include "tenon/Support/WorkMeter.h"

#include <algorithm>
#include <cassert>
#include <utility>

namespace tenon {

WorkMeter::WorkMeter(const Budget &budget, const MeterOptions &options)
    : budget(budget), nextPoll(std::max<uint64_t>(std::min(options.firstBatch, options.maxUnits), 1)),
      options(options) {
  assert(options.batchSize != 0 && "a meter without a portion would count as stopped");
}

WorkMeter::~WorkMeter() {
  if (options.chargesRemainder && total != chargedUnits)
    budget.spend((total - chargedUnits) * options.workPerUnit);
}

void WorkMeter::countAlreadyCharged(uint64_t units) {
  total += units;
  chargedUnits += units;
  stop(budget.exceeded());
  scheduleNextPoll();
}

bool WorkMeter::poll() {
  if (reachedLimit == Budget::Limit::None) {
    reachedLimit = chargeBatch();
    options.chargesRemainder &= reachedLimit == Budget::Limit::None;
  }
  scheduleNextPoll();
  return !isStopped();
}

void WorkMeter::stop(Budget::Limit limit) {
  if (reachedLimit != Budget::Limit::None || limit == Budget::Limit::None)
    return;
  reachedLimit = limit;
  nextPoll = 0;
}

void WorkMeter::resumeFor(uint64_t share) {
  pauseAtTotal = total + std::min(share, Unlimited - total);
  poll();
}

Budget::Limit WorkMeter::chargeBatch() {
  showProgress();
  uint64_t before = std::exchange(chargedUnits, total);
  return budget.spend((total - before) * options.workPerUnit);
}

void WorkMeter::scheduleNextPoll() {
  if (total >= options.maxUnits)
    stop(Budget::Limit::States);
  bool mayGoOn = reachedLimit == Budget::Limit::None && total < pauseAtTotal;
  nextPoll = mayGoOn ? std::min({chargedUnits + options.batchSize, pauseAtTotal, options.maxUnits}) : 0;
}

} // namespace tenon
