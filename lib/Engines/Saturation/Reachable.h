//===- Reachable.h - The reachable states, under the order that wins ------===//

#ifndef TENON_LIB_ENGINES_SATURATION_REACHABLE_H
#define TENON_LIB_ENGINES_SATURATION_REACHABLE_H

#include "StateSpace.h"

#include "tenon/Engines/Saturation/Saturation.h"

namespace tenon::diagram {

template <typename Space> struct ReachableIn {
  std::unique_ptr<Space> space; ///< It is null if the meter has stopped.
  Node states = Empty;          ///< They are kept.
};
using Reachable = ReachableIn<StateSpace>;

/// The work after which a search with these options gives up.
Work mostWork(const SaturationOptions &options);

/// Makes a space with the order of a recipe, or null if it has made that one before. With `isMerged`, variables that
/// belong together stay together.
using SpaceMaker = llvm::function_ref<std::unique_ptr<Saturator>(OrderRecipe recipe, bool isMerged)>;

/// Lets orders of the variables take turns until one has all reachable states or, if that is asked for, has seen ERROR.
ReachableIn<Saturator> raceOrders(SpaceMaker make, bool stopsAtError, const SaturationOptions &options, Meter &meter);
template <typename Space>
ReachableIn<Space> explore(SpaceMaker make, bool stopsAtError, const SaturationOptions &options, Meter &meter) {
  ReachableIn<Saturator> winner = raceOrders(make, stopsAtError, options, meter);
  return {std::unique_ptr<Space>(static_cast<Space *>(winner.space.release())), winner.states};
}
Reachable explore(const Network &network, bool stopsAtError, const SaturationOptions &options, Meter &meter);

/// The counts that the direct search has for these states.
SearchStatistics statisticsOf(const Reachable &reachable);
/// The same where each condition that holds in a state is one step. No state may have two paths through a condition.
SearchStatistics statisticsOf(Saturator &space, Node states, llvm::ArrayRef<RelationId> conditions);
/// What is known after the meter has stopped.
SearchStatistics statisticsOf(const Meter &meter);
llvm::APInt countStates(StateSpace &space, Node set);

/// The levels of the result have only their nodes.
StateDiagram diagramOf(Saturator &space, Node states);
StateDiagram diagramOf(const Reachable &reachable);

} // namespace tenon::diagram

#endif // TENON_LIB_ENGINES_SATURATION_REACHABLE_H
