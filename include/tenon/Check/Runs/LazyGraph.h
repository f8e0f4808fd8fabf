//===- tenon/Check/Runs/LazyGraph.h - Graphs that are built on demand -----===//
//
// Explanations, comparisons and games look at a part of a system again and again, and often cannot afford all of it.
// Each says what a state and an edge are. This file keeps what has been found, limits the work, and knows how much of
// the system a result rests on. The searches that decide goals do not use it, because they keep no edges.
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

/// Tells how many of the steps that a state has in the system are edges of a graph.
enum class Extent : uint8_t {
  Whole,
  Sampled, ///< Only some of the possible values were tried.
  Cut,     ///< A limit was reached, so any step may be missing.
};

/// A graph that finds the edges of a state when they are first asked for, and keeps them. States have small numbers,
/// such as those of StateNumbers. State 0 is the initial one. An edge has a `target`, which is ErrorState for a
/// violation. That is no state to ask about.
template <typename EdgeType> class LazyGraph {
public:
  using Edge = EdgeType;

  LazyGraph() = default;
  LazyGraph(const LazyGraph &) = delete;
  LazyGraph &operator=(const LazyGraph &) = delete;
  virtual ~LazyGraph() {
    for (const Known &state : known)
      std::destroy_n(state.edges, state.count);
  }

  /// Returns the edges that leave a state, in constant time from the second call on. They stay valid as long as the
  /// graph lives. While `work` exceeds `maxWork`, a state that has not been expanded is cut and has none.
  llvm::ArrayRef<Edge> edges(StateId state) {
    const Known &own = lookUp(state);
    return {own.edges, own.count};
  }
  Extent extent(StateId state) { return lookUp(state).extent; }
  /// Whether standing still in a state is no deadlock. That holds of a state that is cut, since nothing is known of it.
  bool mayRest(StateId state) { return extent(state) == Extent::Cut || isAtRest(state); }
  bool isDeadlock(StateId state) { return edges(state).empty() && !mayRest(state); }

  /// Whether some state that has been asked about was sampled.
  bool isSampled() const { return hasSampled; }
  /// Whether every state that has been asked about was whole. Only then does a search of the graph prove anything.
  bool isExact() const { return !hasSampled && !hasCut; }

  /// The edges of a run from state 0.
  using Walk = llvm::ArrayRef<const Edge *>;
  /// Shows random runs to `visit` until it returns false or `effort` further work is done, of which each step takes one
  /// unit. They reach states that are too deep for a breadth-first search, and are the same in each call. A run ends
  /// after `maxSteps`, in ErrorState, where there is no edge, or before an edge that is not `allowed`.
  void sampleRuns(uint64_t effort, size_t maxSteps, llvm::function_ref<bool(const Edge &)> allowed,
                  llvm::function_ref<bool(Walk run, StateId last)> visit) {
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

  /// The work so far, in a unit that each kind of graph names. Those who search the graph may add their own.
  uint64_t work = 0;
  uint64_t maxWork = UINT64_MAX; ///< It may be raised again.

private:
  /// Puts the edges of a state into `found`, which is empty, and adds to `work`. It must not ask for edges.
  virtual Extent expand(StateId state, std::vector<Edge> &found) = 0;
  /// Answers mayRest() for a state that has been expanded and is not cut.
  virtual bool isAtRest(StateId state) = 0;

  struct Known {
    Edge *edges = nullptr;
    uint32_t count = 0;
    Extent extent = Extent::Cut;
    bool isExpanded = false;
  };

  const Known &lookUp(StateId state) {
    assert(state != ErrorState);
    return state < known.size() && known[state].isExpanded ? known[state] : add(state);
  }

  const Known &add(StateId state) {
    if (state >= known.size())
      known.resize(state + size_t(1));
    Known &own = known[state];
    if (work <= maxWork) {
      scratch.clear();
      own.extent = expand(state, scratch);
      own.edges = arena.Allocate<Edge>(scratch.size());
      own.count = static_cast<uint32_t>(scratch.size());
      own.isExpanded = true;
      std::uninitialized_move(scratch.begin(), scratch.end(), own.edges);
    }
    hasSampled |= own.extent == Extent::Sampled;
    hasCut |= own.extent == Extent::Cut;
    return own;
  }

  std::vector<Known> known;
  std::vector<Edge> scratch;
  llvm::BumpPtrAllocator arena;
  bool hasSampled = false, hasCut = false;
};

} // namespace tenon

#endif // TENON_CHECK_RUNS_LAZYGRAPH_H
