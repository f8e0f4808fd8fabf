//===- GoodRuns.h - What a faulty model does right ------------------------===//

#ifndef TENON_LIB_REPAIR_SELECTION_GOODRUNS_H
#define TENON_LIB_REPAIR_SELECTION_GOODRUNS_H

#include "tenon/Check/Runs/StateSpace.h"

#include "llvm/ADT/BitVector.h"

namespace tenon {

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

} // namespace tenon

#endif // TENON_LIB_REPAIR_SELECTION_GOODRUNS_H
