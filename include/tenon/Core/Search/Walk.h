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
  /// If set, the walks also end with Budget::Limit::States if the system seems small and they have found no new state
  /// for a long time. If not set, once they have found one kind of fault, they look for the other only about as long
  /// again.
  bool stopsWhenStale = false;
};

struct WalkCounts {
  uint64_t walks = 0, steps = 0;
  uint64_t depth = 0; ///< The greatest distance of a walk from the initial state, in steps.

  /// Returns a text such as `12 walks with 3456 steps`.
  std::string text() const;
  /// Converts the counts to search statistics, in which a state or transition counts each time that it is visited.
  SearchStatistics statistics() const { return {.states = steps + 1, .transitions = steps, .depth = depth}; }
};

struct WalkSearch : SafetySearch {
  WalkCounts counts;
};

/// Takes random walks through a network until it has found ERROR or a deadlock, or both, as `wanted` asks. The other
/// members of `wanted` are ignored. It does not look for ERROR if no component has it. If the network has an observer,
/// which must be deterministic, only the observer's ERROR counts. The traces are not shortened.
///
/// Setting up takes O(size of the components). A step takes time in proportion to the transitions of the local states
/// that it leaves and enters, however many components there are.
WalkSearch searchByWalks(const Network &network, const SafetyOptions &wanted, const WalkOptions &options,
                         const Budget &budget);

/// Shortens the trace of `finding`. A deadlock stays a deadlock, and an ERROR stays an ERROR of the same component or
/// of the first component. It spends about `work`, besides setting up and replaying the trace a few times. The result
/// is deterministic, and is valid even if the budget ends early. A trace that cannot be shortened, or whose steps lack
/// targets, is returned as it is.
SafetySearch::Finding shortenTrace(const Network &network, const SafetySearch::Finding &finding, const Budget &budget,
                                   Work work = ShorteningWork);

} // namespace tenon

#endif // TENON_CORE_SEARCH_WALK_H
