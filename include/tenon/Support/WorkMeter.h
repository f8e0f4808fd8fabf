//===- tenon/Support/WorkMeter.h - Batching the work of tight loops -------===//
//
// Budget::spend() reads a clock, and may yield to other engines. So a loop whose iterations take nanoseconds counts
// them with a meter, which charges the budget in batches, a few times per millisecond.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_SUPPORT_WORKMETER_H
#define TENON_SUPPORT_WORKMETER_H

#include "tenon/Support/Budget.h"

namespace tenon {

/// The options of a WorkMeter. `workPerUnit` converts the units that the caller counts to Work, and all other amounts
/// are in the caller's units.
struct MeterOptions {
  Work workPerUnit = 1;                        ///< The Work that is charged to the budget for each counted unit.
  uint64_t batchSize = WorkPerMillisecond / 4; ///< The batch size: the budget is polled after this many units.
  uint64_t firstBatch = batchSize;             ///< The size of the first batch.
  uint64_t maxUnits = UINT64_MAX;              ///< The meter stops with Limit::States after this many units.
  /// If true, the destructor charges the last batch unless the budget has run out. The budget must then outlive the
  /// meter.
  bool chargesRemainder = true;
};

/// Accumulates work, and charges it to a budget in batches. Once it sees that a limit is reached, it stays stopped. The
/// points at which it polls the budget depend only on the counted amounts, so they are deterministic. A meter belongs
/// to one thread.
class WorkMeter {
public:
  static constexpr uint64_t Unlimited = UINT64_MAX;

  explicit WorkMeter(const Budget &budget, const MeterOptions &options = {});
  WorkMeter(const WorkMeter &) = delete;
  WorkMeter &operator=(const WorkMeter &) = delete;
  virtual ~WorkMeter();

  /// Counts work, and returns whether the caller may continue. Within a batch, this costs an addition and a comparison.
  bool spend(uint64_t units) { return (total += units) < nextPoll || poll(); }
  /// Counts work without polling the budget. The next spend() polls if the batch is full.
  void count(uint64_t units) { total += units; }
  /// Counts work that has already been charged to the budget, and stops the meter if the budget has run out.
  void countAlreadyCharged(uint64_t units);
  /// Returns the total number of units counted.
  uint64_t spent() const { return total; }

  /// Charges the current batch even if it is not full, and returns whether the caller may continue.
  bool poll();
  /// Charges the remaining units to the budget when the work is done. This never stops the meter, so a finished result
  /// stays valid even if the budget runs out.
  void chargeRemainder() { chargeBatch(); }

  /// Whether the meter has stopped permanently or is paused.
  bool isStopped() const { return nextPoll == 0; }
  /// Returns the limit that stopped the meter permanently, or None during a pause.
  Budget::Limit limit() const { return reachedLimit; }
  /// Stops the meter permanently, and records `limit` as the reason. Does nothing if `limit` is None or a reason is
  /// already recorded.
  void stop(Budget::Limit limit);
  /// Resumes the meter, and pauses it again after `share` units.
  void resumeFor(uint64_t share);

  const Budget &budget;

protected:
  /// Called before each batch is charged, except by the destructor, so that a subclass can report its progress.
  virtual void showProgress() const {}

private:
  Budget::Limit chargeBatch();
  void scheduleNextPoll();

  uint64_t total = 0;
  uint64_t nextPoll; ///< The `total` at which to poll. 0 while stopped, so that spend() needs no second comparison.
  uint64_t chargedUnits = 0, pauseAtTotal = Unlimited;
  MeterOptions options;
  Budget::Limit reachedLimit = Budget::Limit::None;
};

} // namespace tenon

#endif // TENON_SUPPORT_WORKMETER_H
