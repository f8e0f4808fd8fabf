//===- tenon/Core/Search/SimulationSearch.h - Simulation, on the fly ------===//

#ifndef TENON_CORE_SEARCH_SIMULATIONSEARCH_H
#define TENON_CORE_SEARCH_SIMULATIONSEARCH_H

#include "tenon/Core/Lts/Relations.h"
#include "tenon/Core/Search/Compose.h"

namespace tenon {

/// The result of a simulation check.
struct SimulationSearch {
  bool simulated = true;
  /// If the simulation fails, a tree with short branches that the left side can do and the right side cannot.
  SpelledTree tree;
  Budget::Limit limit = Budget::Limit::None;
  /// Counts pairs of a left state and a right state that may have to simulate it.
  SearchStatistics statistics;
};

/// Checks on the fly whether the initial state of `right` simulates that of `left`. Pairs of states are explored
/// breadth first, with the left states as packed vectors. Failures are propagated backward by passes over all pairs,
/// which recompute successors, so no transitions are stored. If a few passes do not reach the fixpoint, each left move
/// of an undecided pair gets a counter of the moves of `right` that still match it.
///
/// The search takes O(m) time for m left moves and matching right moves. A pair takes 8 bytes for each word of its
/// vector, 5 to 7 in the table and, once any pair has failed, 4 to record how it fails. The total is below 24 bytes for
/// one word and below 64 for up to six. The counters take 12 more bytes for each matching move of an undecided pair. If
/// that memory is not available, the search makes more passes instead, at worst one for each pair.
SimulationSearch searchSimulation(const Network &left, const Lts &right, const SimulationOptions &options,
                                  const Budget &budget);
SimulationSearch searchSimulation(const LtsRef &left, const Lts &right, const SimulationOptions &options,
                                  const Budget &budget);

} // namespace tenon

#endif // TENON_CORE_SEARCH_SIMULATIONSEARCH_H
