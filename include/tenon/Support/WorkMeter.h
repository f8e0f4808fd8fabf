//===- tenon/Support/WorkMeter.h - Work in small pieces -------------------===//
//
// Budget::spend() reads a clock, and other engines may take their turns in it. A loop whose steps take nanoseconds
// therefore counts them with a meter, which spends them from the budget a few times in a millisecond.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_SUPPORT_WORKMETER_H
#define TENON_SUPPORT_WORKMETER_H

#include "tenon/Support/Budget.h"

namespace tenon {

/// How a WorkMeter counts. All amounts but `unit` are in the meter's units.
struct MeterOptions {
  Work unit = 1;                             ///< The work that one unit stands for.
  uint64_t portion = WorkPerMillisecond / 4; ///< The budget is asked whenever so much has come together.
  uint64_t firstPortion = portion;           ///< It is asked for the first time after so much.
  uint64_t most = UINT64_MAX;                ///< The meter stops with Limit::States when it has counted so much.
  /// The destructor spends what is left, unless the budget has ended. The budget must then outlive the meter.
  bool spendsRest = true;
};

/// Adds up work, and spends it from a budget in portions. The first limit that it learns of stops it for good. The
/// moments at which it asks the budget depend on the amounts alone. It belongs to one thread.
class WorkMeter {
public:
  static constexpr uint64_t Endless = UINT64_MAX;

  explicit WorkMeter(const Budget &budget, const MeterOptions &options = {});
  WorkMeter(const WorkMeter &) = delete;
  WorkMeter &operator=(const WorkMeter &) = delete;
  virtual ~WorkMeter();

  /// Counts work, and returns whether it may go on. Within a portion this costs an addition and a comparison.
  bool spend(uint64_t units) { return (total += units) < nextPoll || poll(); }
  /// Counts work without asking the budget, which the next spend() does if a portion is full.
  void count(uint64_t units) { total += units; }
  /// Counts work that has been spent from the budget already, and stops if the budget has ended.
  void note(uint64_t units);
  /// All units that have been counted.
  uint64_t spent() const { return total; }

  /// Spends the present portion although it is not full, and returns whether the work may go on.
  bool poll();
  /// Spends the present portion when the work is done. A limit does not stop the meter then, so the result stays valid.
  void settle() { passOn(); }

  /// Whether it has stopped for good, or pauses.
  bool isStopped() const { return nextPoll == 0; }
  /// Why it has stopped for good. It is None during a pause.
  Budget::Limit limit() const { return reached; }
  /// Stops for good with this limit, unless it is None or the meter has one already.
  void stop(Budget::Limit limit);
  /// Ends a pause, and pauses again after so many units.
  void allow(uint64_t share);

  const Budget &budget;

protected:
  /// Is called before each portion is spent, except by the destructor, so that a subclass can report its progress.
  virtual void showProgress() const {}

private:
  Budget::Limit passOn();
  void planPoll();

  uint64_t total = 0;
  uint64_t nextPoll; ///< It is 0 while the meter is stopped, so that spend() needs no second comparison.
  uint64_t passedOn = 0, pause = Endless;
  MeterOptions options;
  Budget::Limit reached = Budget::Limit::None;
};

} // namespace tenon

#endif // TENON_SUPPORT_WORKMETER_H
