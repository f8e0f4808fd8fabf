//===- tenon/Core/Search/Walk.h - Random walks, and shorter traces --------===//
//
// A random walk keeps one state, so it gets deep into systems of any size, but it can only refute. Its traces are long,
// and are shortened afterwards. Search/Walkable.h has the algorithms and their sources.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_CORE_SEARCH_WALK_H
#define TENON_CORE_SEARCH_WALK_H

#include "tenon/Core/Search/Compose.h"

namespace tenon {

constexpr uint64_t DefaultSeed = 1;
/// The default work for shortening a trace, which is too little for a user to notice.
constexpr Work ShorteningWork = 60 * WorkPerMillisecond;

struct WalkOptions {
  uint64_t seed = DefaultSeed; ///< The same seed gives the same walks on every machine.
  Work maxWork = UINT64_MAX;   ///< After this much work, the walks end with Budget::Limit::States.
  /// If set, the walks also end that way if the system seems small and they have long found no new state. Otherwise
  /// they look for a second kind of fault only about as long as the first one took.
  bool stopsWhenStale = false;
};

struct WalkCounts {
  uint64_t walks = 0, steps = 0;
  uint64_t depth = 0; ///< The greatest distance of a walk from the initial state, in steps.

  /// Returns a text such as `12 walks with 3456 steps`.
  std::string text() const;
  /// A state or transition counts each time that it is visited.
  SearchStatistics statistics() const { return {.states = steps + 1, .transitions = steps, .depth = depth}; }
};

struct WalkSearch : SafetySearch {
  WalkCounts counts;
};

/// Walks through a network until it has found the faults that `wanted` asks for, and ignores its other members. It does
/// not look for ERROR if no component has it. If the network has an observer, which must be deterministic, only the
/// observer's ERROR counts. The traces are not shortened.
///
/// Setting up takes O(size of the components). A step takes time in proportion to the transitions of the local states
/// that it leaves and enters, however many components there are.
WalkSearch searchByWalks(const Network &network, const SafetyOptions &wanted, const WalkOptions &options,
                         const Budget &budget);

/// Returns a trace that is no longer than that of `finding`, to a fault of the same kind: a deadlock if it has no
/// culprit, and else ERROR of the same culprit or of the first component. It spends about `work`, besides setting up
/// and a few runs along the trace. The result is deterministic, and is valid even if the budget ends early. A trace
/// that cannot be shortened, or whose steps lack targets, is returned as it is.
SafetySearch::Finding shortenTrace(const Network &network, const SafetySearch::Finding &finding, const Budget &budget,
                                   Work work = ShorteningWork);

} // namespace tenon

#endif // TENON_CORE_SEARCH_WALK_H
