//===- tenon/Core/Search/SimulationSearch.h - Simulation, on the fly ------===//

#ifndef TENON_CORE_SEARCH_SIMULATIONSEARCH_H
#define TENON_CORE_SEARCH_SIMULATIONSEARCH_H

#include "tenon/Core/Lts/Relations.h"
#include "tenon/Core/Search/Compose.h"

namespace tenon {

/// What a check for simulation has found.
struct SimulationSearch {
  bool simulated = true;
  /// If the simulation fails, this is a tree with short branches that the left can do and the right cannot.
  SpelledTree tree;
  Budget::Limit limit = Budget::Limit::None;
  /// States are pairs: a state of the left with one of the right that may have to simulate it.
  SearchStatistics statistics;
};

/// Whether the initial state of `right` simulates that of `left`, on the fly: the pairs that matter are explored
/// breadth first, with the states of the left as packed vectors, and those that fail are propagated backwards by sweeps
/// over all pairs, which recompute their successors, so that nothing is stored for a transition. Where a few sweeps do
/// not settle it, the moves of the undecided pairs count the answers that they have left.
///
/// The search takes O(m) time for m moves of pairs and their answers. A pair takes 8 bytes for each word of its vector,
/// 5 to 7 in the table and, once any pair has failed, 4 to record how it fails. The total is below 24 bytes for one
/// word and below 64 for up to six. Hard cases take 12 more bytes for each answer of an undecided pair. If that memory
/// is not available, the search sweeps more often instead, at worst once for each pair.
SimulationSearch searchSimulation(const Network &left, const Lts &right, const SimulationOptions &options,
                                  const Budget &budget);
SimulationSearch searchSimulation(const LtsRef &left, const Lts &right, const SimulationOptions &options,
                                  const Budget &budget);

} // namespace tenon

#endif // TENON_CORE_SEARCH_SIMULATIONSEARCH_H
