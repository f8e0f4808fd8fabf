//===- Watch.h - Invariants and properties along a log --------------------===//

#ifndef TENON_LIB_SERVICES_LOGS_WATCH_H
#define TENON_LIB_SERVICES_LOGS_WATCH_H

#include "Stepper.h"

namespace tenon::logs {

/// Does on rows what a Watcher does on concrete states. The slot of a watcher has the number of the set of locations
/// that it can be in. Once one is violated, all slots have the complement of its position.
class Watch {
public:
  Watch(Stepper &machine, llvm::ArrayRef<Watcher> all)
      : stepper(machine), watchers(all), first(machine.rules.slots.size()) {}

  bool hasBegun(const Row &row) const { return watchers.empty() || row[first] != Open; }
  /// No slot that is watched may be Open.
  void begin(Row &row);
  void follow(const Row &before, const Move &move);
  /// The watcher that the way to this state has violated, or null.
  const Watcher *broken(const Row &row) const {
    return !watchers.empty() && row[first] < 0 && row[first] != Open ? &watchers[~row[first]] : nullptr;
  }

private:
  bool isBreach(const Program &monitor, const Row &before, const Row &after);
  void settle(size_t watcher, Place locations, Row &row);

  Stepper &stepper;
  llvm::ArrayRef<Watcher> watchers;
  unsigned first;
  std::vector<Place> sets;
  std::map<Place, int64_t> numbers;
  std::vector<ProgramVariable> twoRows;
  std::unique_ptr<RowEvaluator> overSteps; ///< It reads `twoRows`, and is made for the first invariant with `old`.
};

} // namespace tenon::logs

#endif // TENON_LIB_SERVICES_LOGS_WATCH_H
