//===- ModelGraph.h - The event graph of a model --------------------------===//

#ifndef TENON_LIB_REPAIR_SELECTION_MODELGRAPH_H
#define TENON_LIB_REPAIR_SELECTION_MODELGRAPH_H

#include "EventRecorder.h"

#include "tenon/Lower/LoadedModel.h"
#include "tenon/Repair/Judge/EventGraph.h"

namespace tenon {

/// Expands all states of a space, and returns their greatest ID plus one. Returns nullopt if the space's work would
/// exceed `maxWork`, or if some values are only sampled.
std::optional<StateId> exploreAllStates(StateSpace &space, uint64_t maxWork);

/// Returns the graph of a fully explored space, with the same state IDs, but without events.
EventGraph graphWithoutEvents(StateSpace &space, StateId count);

struct GraphRequest {
  llvm::StringRef system;
  SpaceOptions spaceOptions;
  bool hasRaces = false; ///< True if a goal forbids data races, and the system has some.
  uint64_t maxWork = 0;
};

/// Builds the event graph of a system, or returns nullopt if it has too many states or values. Always adds to `work`.
std::optional<EventGraph> eventGraphOf(LoadedModel &loaded, GraphRequest request, ModelEvents &events, uint64_t &work);

} // namespace tenon

#endif // TENON_LIB_REPAIR_SELECTION_MODELGRAPH_H
