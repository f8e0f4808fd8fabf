//===- tenon/Check/Runs/LazyGraph.h - Graphs that are built on demand -----===//
//
// Explanations, comparisons and games visit a part of a system repeatedly, and often cannot afford to build all of it.
// Each defines its own states and edges. LazyGraph caches the edges, limits the work, and tracks whether any edges were
// left out. The searches that decide goals do not use it, because they store no edges.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_CHECK_RUNS_LAZYGRAPH_H
#define TENON_CHECK_RUNS_LAZYGRAPH_H

#include "tenon/Core/Lts/Lts.h"

#include "llvm/ADT/STLFunctionalExtras.h"
#include "llvm/Support/Allocator.h"

#include <memory>
#include <random>

namespace tenon {

/// Whether the edges that a graph has for a state cover all steps that the system can take there.
enum class EdgeCoverage : uint8_t {
  /// Every step of the state has an edge.
  Complete,
  Sampled,   ///< Only some of the possible input values were tried.
  Truncated, ///< A limit was reached, so any step may be missing.
};

/// A graph that computes the edges of a state on first request, and caches them. States have small numbers, such as
/// those of StateNumbers, and state 0 is the initial one. An edge has a `target`, which is ErrorState for a violation.
/// ErrorState must not be queried.
template <typename EdgeType> class LazyGraph {
public:
  using Edge = EdgeType;

  LazyGraph() = default;
  LazyGraph(const LazyGraph &) = delete;
  LazyGraph &operator=(const LazyGraph &) = delete;
  virtual ~LazyGraph() {
    for (const CachedState &state : cachedStates)
      std::destroy_n(state.edges, state.edgeCount);
  }

  /// Returns the edges that leave a state, in constant time from the second call on. They stay valid as long as the
  /// graph lives. While `work` exceeds `maxWork`, a state that has not been expanded yet has no edges and
  /// EdgeCoverage::Truncated.
  llvm::ArrayRef<Edge> edges(StateId state) {
    const CachedState &own = lookUp(state);
    return {own.edges, own.edgeCount};
  }
  EdgeCoverage edgeCoverage(StateId state) { return lookUp(state).coverage; }
  /// Returns true if the system may legitimately stop in a state, so that a lack of edges is no deadlock. Also true for
  /// a state with EdgeCoverage::Truncated, since nothing is known about it.
  bool mayBeValidEndState(StateId state) {
    return edgeCoverage(state) == EdgeCoverage::Truncated || isValidEndState(state);
  }
  bool isDeadlock(StateId state) { return edges(state).empty() && !mayBeValidEndState(state); }

  /// Returns true if only a sample of the inputs was tried in some state queried so far.
  bool isSampled() const { return hasSampledState; }
  /// Returns true if all states queried so far have all their edges. Only then does a search of the graph prove
  /// anything.
  bool isExact() const { return !hasSampledState && !hasTruncatedState; }

  /// The edges of a run from state 0.
  using EdgePath = llvm::ArrayRef<const Edge *>;
  /// Passes random runs to `visit` until it returns false or `effort` more work is done, at one unit per step. The runs
  /// reach states that are too deep for a breadth-first search, and are the same in each call. A run ends after
  /// `maxSteps`, in ErrorState, in a state without edges, or before an edge that is not `allowed`.
  void sampleRuns(uint64_t effort, size_t maxSteps, llvm::function_ref<bool(const Edge &)> allowed,
                  llvm::function_ref<bool(EdgePath run, StateId last)> visit) {
    std::minstd_rand random;
    std::vector<const Edge *> run;
    for (uint64_t end = work + effort; work < end; run.clear()) {
      StateId state = 0;
      while (run.size() < maxSteps && state != ErrorState && ++work < end && !edges(state).empty()) {
        llvm::ArrayRef<Edge> choices = edges(state);
        const Edge &edge = choices[random() % choices.size()];
        if (!allowed(edge))
          break;
        run.push_back(&edge);
        state = edge.target;
      }
      if (!visit(run, state))
        return;
    }
  }

  /// The work so far, in a unit that the subclass defines. Searches of the graph may add their own work.
  uint64_t work = 0;
  uint64_t maxWork = UINT64_MAX; ///< The limit on `work`. It may be raised later.

private:
  /// Computes the edges of a state into `found`, which is empty, and adds the cost to `work`. An implementation must
  /// not call edges().
  virtual EdgeCoverage expand(StateId state, std::vector<Edge> &found) = 0;
  /// Returns true if the system may legitimately stop in this state. Called only for states that are expanded and not
  /// truncated.
  virtual bool isValidEndState(StateId state) = 0;

  struct CachedState {
    Edge *edges = nullptr;
    uint32_t edgeCount = 0;
    EdgeCoverage coverage = EdgeCoverage::Truncated;
    bool isExpanded = false;
  };

  const CachedState &lookUp(StateId state) {
    assert(state != ErrorState);
    return state < cachedStates.size() && cachedStates[state].isExpanded ? cachedStates[state] : expandAndCache(state);
  }

  const CachedState &expandAndCache(StateId state) {
    if (state >= cachedStates.size())
      cachedStates.resize(state + size_t(1));
    CachedState &own = cachedStates[state];
    if (work <= maxWork) {
      scratch.clear();
      own.coverage = expand(state, scratch);
      own.edges = arena.Allocate<Edge>(scratch.size());
      own.edgeCount = static_cast<uint32_t>(scratch.size());
      own.isExpanded = true;
      std::uninitialized_move(scratch.begin(), scratch.end(), own.edges);
    }
    hasSampledState |= own.coverage == EdgeCoverage::Sampled;
    hasTruncatedState |= own.coverage == EdgeCoverage::Truncated;
    return own;
  }

  std::vector<CachedState> cachedStates;
  std::vector<Edge> scratch;
  llvm::BumpPtrAllocator arena;
  bool hasSampledState = false, hasTruncatedState = false;
};

} // namespace tenon

#endif // TENON_CHECK_RUNS_LAZYGRAPH_H
