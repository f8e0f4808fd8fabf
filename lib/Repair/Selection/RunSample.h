//===- RunSample.h - How far a version is from some passing runs ----------===//

#ifndef TENON_LIB_REPAIR_SELECTION_RUNSAMPLE_H
#define TENON_LIB_REPAIR_SELECTION_RUNSAMPLE_H

#include "EffectSpace.h"
#include "ModelGraph.h"

#include "tenon/Repair/Selection/EditSearch.h"

namespace tenon {

/// Random passing runs of a faulty system. They are the same in each call, and only order repairs: no claim rests on
/// them.
class RunSample {
public:
  /// `faulty` is watched by the violated goal. If it is too large to tell which states are good,
  /// a run is taken if it does not fail within its length. With `isTooLarge`, that is known already.
  RunSample(const EffectSpace &faulty, PassingEnd ending, bool isTooLarge);

  bool empty() const { return calm.empty(); }
  /// Compares a version with runs that have few changes of thread and few crashes. The work is bounded, and is added to
  /// that of the version.
  Departure departureOf(const EffectSpace &version) const;
  /// Counts the runs with any changes of thread whose actions a version cannot do in the same order.
  size_t countLostOrders(const EffectSpace &version) const;

  /// An action or a store.
  struct Event {
    LabelId label;  ///< With its values.
    LabelId action; ///< Without them. It is tau for a store.
    uint64_t movers;

    auto operator<=>(const Event &) const = default;
  };
  using Events = std::vector<Event>;

private:
  std::vector<Events> calm, hectic;
  std::vector<std::string> threads;
  llvm::DenseMap<LabelId, uint64_t> doers; ///< These threads take part in each action of the runs.
};

} // namespace tenon

#endif // TENON_LIB_REPAIR_SELECTION_RUNSAMPLE_H
