//===- RunSample.h - How far a version is from some passing runs ----------===//

#ifndef TENON_LIB_REPAIR_SELECTION_RUNSAMPLE_H
#define TENON_LIB_REPAIR_SELECTION_RUNSAMPLE_H

#include "EffectSpace.h"
#include "ModelGraph.h"

#include "tenon/Repair/Selection/EditSearch.h"

namespace tenon {

/// A reproducible random sample of the passing runs of a faulty system. It is used only to rank repairs, never to
/// verify them.
class RunSample {
public:
  /// `faulty` must be monitored by the violated goal. If it is too large to compute the passing states, a random run
  /// counts as passing if it does not fail within its length. Set `isTooLarge` if that is already known.
  RunSample(const EffectSpace &faulty, PassingCriteria ending, bool isTooLarge);

  bool empty() const { return fewSwitchRuns.empty(); }
  /// Measures how far `version` deviates from the sampled runs with few context switches and few crashes. The bounded
  /// cost is added to the work counter of the version's state space.
  RunDistance runDistanceOf(const EffectSpace &version) const;
  /// Counts the sampled runs with arbitrary context switches whose actions the version cannot do in the same order.
  size_t countLostInterleavings(const EffectSpace &version) const;

  /// An action or a store.
  struct Event {
    LabelId label;  ///< The event with its values.
    LabelId action; ///< The action without values, or tau for a store.
    uint64_t threadMask;

    auto operator<=>(const Event &) const = default;
  };
  using Events = std::vector<Event>;

private:
  /// The runs with few context switches, and those with any number.
  std::vector<Events> fewSwitchRuns, anySwitchRuns;
  std::vector<std::string> threads;
  llvm::DenseMap<LabelId, uint64_t> threadsOfAction; ///< The threads that take part in each action of the runs.
};

} // namespace tenon

#endif // TENON_LIB_REPAIR_SELECTION_RUNSAMPLE_H
