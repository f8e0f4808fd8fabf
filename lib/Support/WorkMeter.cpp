//===- WorkMeter.cpp - Batching the work of tight loops -------------------===//

#include "tenon/Support/WorkMeter.h"

#include <algorithm>
#include <cassert>
#include <utility>

namespace tenon {

WorkMeter::WorkMeter(const Budget &budget, const MeterOptions &options)
    : budget(budget), nextPoll(std::max<uint64_t>(std::min(options.firstBatch, options.most), 1)), options(options) {
  assert(options.batchSize != 0 && "a meter without a portion would count as stopped");
}

WorkMeter::~WorkMeter() {
  if (options.chargesRemainder && total != chargedUnits)
    budget.spend((total - chargedUnits) * options.unit);
}

void WorkMeter::note(uint64_t units) {
  total += units;
  chargedUnits += units;
  stop(budget.exceeded());
  scheduleNextPoll();
}

bool WorkMeter::poll() {
  if (reached == Budget::Limit::None) {
    reached = chargeBatch();
    options.chargesRemainder &= reached == Budget::Limit::None;
  }
  scheduleNextPoll();
  return !isStopped();
}

void WorkMeter::stop(Budget::Limit limit) {
  if (reached != Budget::Limit::None || limit == Budget::Limit::None)
    return;
  reached = limit;
  nextPoll = 0;
}

void WorkMeter::allow(uint64_t share) {
  pause = total + std::min(share, Endless - total);
  poll();
}

Budget::Limit WorkMeter::chargeBatch() {
  showProgress();
  uint64_t before = std::exchange(chargedUnits, total);
  return budget.spend((total - before) * options.unit);
}

void WorkMeter::scheduleNextPoll() {
  if (total >= options.most)
    stop(Budget::Limit::States);
  bool mayGoOn = reached == Budget::Limit::None && total < pause;
  nextPoll = mayGoOn ? std::min({chargedUnits + options.batchSize, pause, options.most}) : 0;
}

} // namespace tenon
