//===- ModelGraph.h - The event graph of a model --------------------------===//

#ifndef TENON_LIB_REPAIR_SELECTION_MODELGRAPH_H
#define TENON_LIB_REPAIR_SELECTION_MODELGRAPH_H

#include "EventRecorder.h"

#include "tenon/Lower/LoadedModel.h"
#include "tenon/Repair/Judge/EventGraph.h"

namespace tenon {

/// Expands all states of a space, and returns one more than their greatest number. Returns nothing if the space's work
/// would exceed `maxWork`, or if some values are only sampled.
std::optional<StateId> exploreWhole(StateSpace &space, uint64_t maxWork);

/// The graph of a space that has been explored whole, with the same numbers of states, but without events.
EventGraph graphOfMoves(StateSpace &space, StateId count);

struct GraphRequest {
  llvm::StringRef system;
  SpaceOptions space;
  bool hasRaces = false; ///< A goal forbids data races, and the system has some.
  uint64_t maxWork = 0;
};

/// Returns nothing if the system has too many states or values. It adds to `work` in any case.
std::optional<EventGraph> eventGraphOf(LoadedModel &loaded, GraphRequest request, ModelEvents &events, uint64_t &work);

} // namespace tenon

#endif // TENON_LIB_REPAIR_SELECTION_MODELGRAPH_H
