//===- Reachable.h - Reachable states, by racing variable orders ----------===//

#ifndef TENON_LIB_ENGINES_SATURATION_REACHABLE_H
#define TENON_LIB_ENGINES_SATURATION_REACHABLE_H

#include "StateSpace.h"

#include "tenon/Engines/Saturation/Saturation.h"

namespace tenon::diagram {

template <typename Space> struct ReachableSet {
  std::unique_ptr<Space> space; ///< Null if the meter has stopped.
  Node states = Empty;          ///< The reachable states, protected from garbage collection.
};
using NetworkReachableSet = ReachableSet<StateSpace>;

/// Returns the work after which a search with these options gives up.
Work workLimitOf(const SaturationOptions &options);

/// A callback that creates a state space with the variable order that `recipe` gives, or returns null if it has already
/// created one with that order. With `isMerged`, closely related variables share a level or are kept adjacent.
using StateSpaceFactory = llvm::function_ref<std::unique_ptr<Saturator>(OrderHeuristic recipe, bool isMerged)>;

/// Runs saturation under several variable orders in turns, until one run has all reachable states or, with
/// `stopsAtError`, has seen ERROR.
ReachableSet<Saturator> raceOrders(StateSpaceFactory make, bool stopsAtError, const SaturationOptions &options,
                                   Meter &meter);
template <typename Space>
ReachableSet<Space> explore(StateSpaceFactory make, bool stopsAtError, const SaturationOptions &options, Meter &meter) {
  ReachableSet<Saturator> winner = raceOrders(make, stopsAtError, options, meter);
  return {std::unique_ptr<Space>(static_cast<Space *>(winner.space.release())), winner.states};
}
NetworkReachableSet explore(const Network &network, bool stopsAtError, const SaturationOptions &options, Meter &meter);

/// Returns the numbers of states and transitions that an explicit search would report for these states.
SearchStatistics statisticsOf(const NetworkReachableSet &reachable);
/// Counts the states, and counts one transition for each pair of a state and one of `conditions` that holds in it. No
/// state may match two different paths through the same condition's relation.
SearchStatistics statisticsOf(Saturator &space, Node states, llvm::ArrayRef<RelationId> conditions);
/// Returns what is known after the meter has stopped the search: a lower bound on the number of states.
SearchStatistics statisticsOf(const Meter &meter);
llvm::APInt countStates(StateSpace &space, Node set);

/// Exports a set of states as a StateDiagram. Only the `nodes` of each level are filled in, and not its components or
/// values.
StateDiagram diagramOf(Saturator &space, Node states);
StateDiagram diagramOf(const NetworkReachableSet &reachable);

} // namespace tenon::diagram

#endif // TENON_LIB_ENGINES_SATURATION_REACHABLE_H
