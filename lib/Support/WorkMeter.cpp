//===- WorkMeter.cpp - Batching the work of tight loops -------------------===//

#include "tenon/Support/WorkMeter.h"

#include <algorithm>
#include <cassert>
#include <utility>

namespace tenon {

WorkMeter::WorkMeter(const Budget &budget, const MeterOptions &options)
    : budget(budget), nextPoll(std::max<uint64_t>(std::min(options.firstBatch, options.most), 1)), options(options) {
  assert(options.portion != 0 && "a meter without a portion would count as stopped");
}

WorkMeter::~WorkMeter() {
  if (options.chargesRemainder && total != passedOn)
    budget.spend((total - passedOn) * options.unit);
}

void WorkMeter::note(uint64_t units) {
  total += units;
  passedOn += units;
  stop(budget.exceeded());
  planPoll();
}

bool WorkMeter::poll() {
  if (reached == Budget::Limit::None) {
    reached = passOn();
    options.chargesRemainder &= reached == Budget::Limit::None;
  }
  planPoll();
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

Budget::Limit WorkMeter::passOn() {
  showProgress();
  uint64_t before = std::exchange(passedOn, total);
  return budget.spend((total - before) * options.unit);
}

void WorkMeter::planPoll() {
  if (total >= options.most)
    stop(Budget::Limit::States);
  bool mayGoOn = reached == Budget::Limit::None && total < pause;
  nextPoll = mayGoOn ? std::min({passedOn + options.portion, pause, options.most}) : 0;
}

} // namespace tenon
