//===- Reachable.h - Reachable states, by racing variable orders ----------===//

#ifndef TENON_LIB_ENGINES_SATURATION_REACHABLE_H
#define TENON_LIB_ENGINES_SATURATION_REACHABLE_H

#include "StateSpace.h"

#include "tenon/Engines/Saturation/Saturation.h"

namespace tenon::diagram {

template <typename Space> struct ReachableIn {
  std::unique_ptr<Space> space; ///< Null if the meter has stopped.
  Node states = Empty;          ///< The reachable states, protected from garbage collection.
};
using Reachable = ReachableIn<StateSpace>;

/// Returns the work after which a search with these options gives up.
Work workLimitOf(const SaturationOptions &options);

/// A callback that creates a state space with the order of a recipe, or returns null if it has created that one before.
/// With `isMerged`, related variables stay together.
using SpaceMaker = llvm::function_ref<std::unique_ptr<Saturator>(OrderRecipe recipe, bool isMerged)>;

/// Lets variable orders take turns until one has all reachable states or, with `stopsAtError`, has seen ERROR.
ReachableIn<Saturator> raceOrders(SpaceMaker make, bool stopsAtError, const SaturationOptions &options, Meter &meter);
template <typename Space>
ReachableIn<Space> explore(SpaceMaker make, bool stopsAtError, const SaturationOptions &options, Meter &meter) {
  ReachableIn<Saturator> winner = raceOrders(make, stopsAtError, options, meter);
  return {std::unique_ptr<Space>(static_cast<Space *>(winner.space.release())), winner.states};
}
Reachable explore(const Network &network, bool stopsAtError, const SaturationOptions &options, Meter &meter);

/// Returns the counts that the direct search would report for these states.
SearchStatistics statisticsOf(const Reachable &reachable);
/// Returns the counts, with one transition for each condition that holds in a state. No state may have two paths
/// through a condition.
SearchStatistics statisticsOf(Saturator &space, Node states, llvm::ArrayRef<RelationId> conditions);
/// Returns the counts that are known after the meter has stopped.
SearchStatistics statisticsOf(const Meter &meter);
llvm::APInt countStates(StateSpace &space, Node set);

/// Exports a set of states as a StateDiagram whose levels have only their nodes filled in.
StateDiagram diagramOf(Saturator &space, Node states);
StateDiagram diagramOf(const Reachable &reachable);

} // namespace tenon::diagram

#endif // TENON_LIB_ENGINES_SATURATION_REACHABLE_H
