//===- GoodRuns.h - What a faulty model does right ------------------------===//

#ifndef TENON_LIB_REPAIR_SELECTION_GOODRUNS_H
#define TENON_LIB_REPAIR_SELECTION_GOODRUNS_H

#include "tenon/Check/Runs/StateSpace.h"

#include "llvm/ADT/BitVector.h"

namespace tenon {

/// Says which label a step has in a comparison. It is tau for a step that does not count.
using StepView = llvm::function_ref<LabelId(const StateSpace::Edge &)>;

/// Expands all states of a space, and returns one more than their greatest number. Returns nothing if the space's work
/// would exceed `maxWork`, or if some values are only sampled.
std::optional<StateId> exploreWhole(StateSpace &space, uint64_t maxWork);

/// What a good run needs besides staying out of ERROR.
struct GoodEnding {
  bool mayDeadlock = false;
  bool needsAllThreads = false; ///< On a cycle, each thread has to move or rest, even if it is never able to move.
};

/// Returns the states from which a run can end properly, or go on for ever without starving a thread. The space has
/// been explored whole, and has `count` states. The time is linear in its edges.
llvm::BitVector goodStatesOf(StateSpace &space, StateId count, GoodEnding ending);

/// Returns the runs of an explored space that stay within some states, without the steps into ERROR. If they are
/// `uninterrupted`, a thread that has moved goes on until it has to wait, rests, or all threads are between two rounds.
Lts runsOf(StateSpace &space, const llvm::BitVector &within, StepView view, bool uninterrupted);

struct RunInclusion {
  bool isDecided = true;
  std::optional<std::vector<LabelId>> lost; ///< It is a shortest one.

  bool holds() const { return isDecided && !lost; }
};

/// Looks for a run that all of `before` have, and that `after` lacks. The subset construction may take exponential
/// time, so it adds to `work` and ends undecided beyond `maxWork`.
RunInclusion findLostRun(llvm::ArrayRef<Lts> before, const Lts &after, uint64_t &work, uint64_t maxWork);

} // namespace tenon

#endif // TENON_LIB_REPAIR_SELECTION_GOODRUNS_H
