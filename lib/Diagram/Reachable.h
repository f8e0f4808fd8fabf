//===- Reachable.h - The reachable states, under the order that wins ------===//

#ifndef TENON_LIB_DIAGRAM_REACHABLE_H
#define TENON_LIB_DIAGRAM_REACHABLE_H

#include "StateSpace.h"

#include "tenon/Diagram/Saturation.h"

namespace tenon::diagram {

struct Reachable {
  std::unique_ptr<StateSpace> space; ///< It is null if the meter has stopped.
  Node states = Empty;               ///< They are kept.
};

/// The work after which a search with these options gives up.
Work mostWork(const SaturationOptions &options);

/// Lets orders of the variables take turns until one has all reachable states or, if that is asked for, has seen ERROR.
Reachable explore(const Network &network, bool stopsAtError, const SaturationOptions &options, Meter &meter);

/// The counts that the direct search has for these states.
SearchStatistics statisticsOf(const Reachable &reachable);
/// What is known after the meter has stopped.
SearchStatistics statisticsOf(const Meter &meter);
llvm::APInt countStates(StateSpace &space, Node set);

StateDiagram diagramOf(const Reachable &reachable);

} // namespace tenon::diagram

#endif // TENON_LIB_DIAGRAM_REACHABLE_H
