//===- tenon/Core/Search/StateGraph.h - The explicit state graph of a system -===//

#ifndef TENON_CORE_SEARCH_STATEGRAPH_H
#define TENON_CORE_SEARCH_STATEGRAPH_H

#include "tenon/Core/Search/NextState.h"

namespace tenon {

/// The reachable states of a NextState, numbered breadth first from the zero vector.
struct StateGraph {
  size_t wordsPerState = 1;
  std::vector<uint64_t> vectors;
  std::vector<size_t> rowStart{0};     ///< The transitions of state s begin here, and end where those of s + 1 begin.
  std::vector<Transition> transitions; ///< The transitions, with the actions that the NextState has given them.
  Budget::Limit limit = Budget::Limit::None; ///< If this is not None, the other members must not be used.
  /// True if the graph has only some of the reachable states. Each has all its transitions, and those to omitted states
  /// lead to ErrorState.
  bool isPartial = false;

  StateId size() const { return static_cast<StateId>(rowStart.size() - 1); }
  const uint64_t *vector(StateId s) const { return vectors.data() + s * wordsPerState; }
};

/// Builds the whole state graph of `source` in O(transitions) time, and gives up with Budget::Limit::States beyond
/// `maxStates`. The state numbers do not depend on the number of threads, and the actions of a state may come in any
/// fixed order. It keeps 8 bytes for each transition, and the vector and 8 bytes for each state.
///
/// `isEnough` is called with partial graphs of growing size, the first with about `firstPart` states. If it returns
/// true, the search stops.
StateGraph exploreAll(const NextState &source, uint64_t maxStates, unsigned jobs, const Budget &budget,
                      uint64_t firstPart = UINT64_MAX, llvm::function_ref<bool(StateGraph)> isEnough = {});

} // namespace tenon

#endif // TENON_CORE_SEARCH_STATEGRAPH_H
