//===- TurningPoint.cpp - Where a failure becomes certain -----------------===//

#include "TurningPoint.h"

#include "tenon/Support/StrongComponents.h"
#include "tenon/Support/Tuning.h"

#include "llvm/ADT/Sequence.h"
#include "llvm/ADT/SetVector.h"

#include <deque>
#include <random>

using namespace llvm;

namespace tenon {

namespace {

/// Searches the product of a state graph and a formula's Büchi automaton for a run that meets the SuccessCriteria. A
/// final state gets a silent self-loop.
class SuccessfulRunSearch {
public:
  SuccessfulRunSearch(RunSpace &graph, const SuccessCriteria &success, const Budget &budget)
      : graph(graph), successCriteria(success), budget(budget), workAtStart(graph.work) {}

  std::optional<TurningPoint> run(const RunSpace::Path &counterexample, size_t stemLength) {
    std::vector<std::vector<uint32_t>> after{{nodeOf(0, Lts::initial())}};
    for (uint32_t move : counterexample) {
      SetVector<uint32_t> next;
      for (uint32_t node : after.back())
        for (const ProductEdge &link : productEdgesOf(node))
          if (link.move == move)
            next.insert(link.target);
      after.emplace_back(next.begin(), next.end());
    }
    for (size_t steps = after.size(); steps-- > 0;) {
      std::optional<TurningPoint::SuccessfulRun> successfulRun = searchFrom(after[steps]);
      if (successfulRun && !result.inevitableAfterSteps && steps != stemLength)
        successfulRun = searchFrom(after[steps = stemLength]);
      if (successfulRun) {
        successfulRun->path.insert(successfulRun->path.begin(), counterexample.begin(),
                                   counterexample.begin() + static_cast<ptrdiff_t>(steps));
        successfulRun->commonPrefixLength = steps;
        successfulRun->cycleStart += steps;
        result.successfulRun = std::move(successfulRun);
        break;
      }
      if (!result.isEarliest)
        break;
      result.inevitableAfterSteps = steps;
    }
    return result.inevitableAfterSteps || result.successfulRun ? std::optional(result) : std::nullopt;
  }

private:
  static constexpr uint32_t NoMove = UINT32_MAX;

  struct ProductEdge {
    uint32_t target, move;
    /// The fairness obligations that this edge meets: one bit for each thread, and a last bit for Büchi acceptance or
    /// the recurring actions.
    SmallBitVector metObligations;
    bool isCrash;
  };
  struct Node {
    StateId state, automatonState;
    std::optional<std::vector<ProductEdge>> outgoingEdges = {};
    SmallBitVector requiredObligations = {}; ///< The fairness obligations that a cycle through this node must meet,
                                             ///< indexed like ProductEdge::metObligations.
    bool hasNoSuccessfulRun = false;
  };
  /// A list of product edges, each with the index of its target in `reachedNodes`.
  using IndexedEdges = SmallVector<std::pair<uint32_t, const ProductEdge *>, 4>;

  uint32_t nodeOf(StateId state, StateId automaton) {
    auto [entry, isNew] = nodeIndexByStatePair.try_emplace({state, automaton}, nodes.size());
    if (isNew)
      nodes.push_back({state, automaton});
    return entry->second;
  }

  void addProductEdges(Node &node, const SmallBitVector &resting, const ThreadMove &move, uint32_t position) {
    SmallBitVector serves = successCriteria.allThreadsMustProgress ? move.actingThreads | resting : move.threads;
    serves.push_back(successCriteria.formula ? successCriteria.formula->accepting[node.automatonState]
                                             : successCriteria.recurringActions.empty() ||
                                                   successCriteria.recurringActions.contains(move.label));
    graph.work += tuning::WorkPerDiagnosisProductMove;
    if (!successCriteria.formula)
      return node.outgoingEdges->push_back({nodeOf(move.target, node.automatonState), position, serves, move.isCrash});
    const Lts &lts = successCriteria.formula->lts;
    for (const Transition &t : lts.successors(node.automatonState, lts.alphabet().find(move.label).value_or(TauAction)))
      node.outgoingEdges->push_back({nodeOf(move.target, t.target), position, serves, move.isCrash});
  }

  ArrayRef<ProductEdge> productEdgesOf(uint32_t number) {
    Node &node = nodes[number];
    if (node.outgoingEdges)
      return *node.outgoingEdges;
    node.outgoingEdges.emplace();
    SmallBitVector resting =
        successCriteria.allThreadsMustProgress ? graph.restingThreadsIn(node.state) : SmallBitVector();
    node.requiredObligations.resize(graph.threadCount, successCriteria.allThreadsMustProgress);
    for (auto [position, move] : enumerate(graph.edges(node.state))) {
      if (!move.isCrash)
        node.requiredObligations |= move.threads;
      if (move.target != ErrorState)
        addProductEdges(node, resting, move, position);
    }
    node.requiredObligations.push_back(true);
    if (SmallBitVector nobody(graph.threadCount);
        hasOnlyCrashMoves(node.state) && (successCriteria.mayDeadlock || graph.mayBeValidEndState(node.state)))
      addProductEdges(node, resting, {node.state, LabelTable::Tau, nobody, nobody}, NoMove);
    return *node.outgoingEdges;
  }

  bool hasOnlyCrashMoves(StateId state) { return all_of(graph.edges(state), std::mem_fn(&ThreadMove::isCrash)); }
  bool mayLeadToSuccess(const ProductEdge &link) const {
    return !link.isCrash && !nodes[link.target].hasNoSuccessfulRun;
  }
  bool hasWorkLeft() const { return graph.work - workAtStart < tuning::MaxTurningPointWork; }

  void addSuccessors(uint32_t node) {
    for (const ProductEdge &link : productEdgesOf(node))
      if (mayLeadToSuccess(link))
        reachedNodes.insert(link.target);
  }

  /// Extends `reachedNodes` by a random walk in which the threads take turns. In a large system, this reaches final
  /// states and cycles that are too deep for a breadth-first search.
  void randomWalkFrom(uint32_t root, size_t steps) {
    std::vector<size_t> lastTurn(graph.threadCount + 1);

    for (uint32_t step = 1, node = root; step <= steps && hasWorkLeft(); ++step) {
      addSuccessors(node);
      const ProductEdge *next = nullptr;
      std::pair<size_t, uint64_t> least;
      for (const ProductEdge &link : productEdgesOf(node))
        if (std::pair<size_t, uint64_t> key(lastTurn[std::max(link.metObligations.find_first(), 0)], random());
            mayLeadToSuccess(link) && (!next || key < least))
          std::tie(next, least) = std::pair(&link, key);
      for (unsigned thread : next ? next->metObligations.set_bits() : nodes[node].requiredObligations.set_bits())
        lastTurn[thread] = step;
      node = next ? next->target : root;
    }
  }

  /// Searches for a successful run from one of the `roots`. If it returns nothing, either all reachable nodes now have
  /// `hasNoSuccessfulRun` set, or the work ran out and `result.isEarliest` is false.
  std::optional<TurningPoint::SuccessfulRun> searchFrom(ArrayRef<uint32_t> roots) {
    reachedNodes.clear();
    for (uint32_t root : roots)
      if (!nodes[root].hasNoSuccessfulRun)
        reachedNodes.insert(root);
    size_t rootCount = reachedNodes.size();
    for (size_t next = 0, end = tuning::FirstSuccessSearchNodes;; end *= 2) {
      for (; next < std::min(reachedNodes.size(), end) && hasWorkLeft(); ++next)
        addSuccessors(reachedNodes[next]);
      if (next < reachedNodes.size())
        randomWalkFrom(reachedNodes[random() % rootCount], end / 2);
      bool starves = false;
      if (std::optional<TurningPoint::SuccessfulRun> successfulRun = findRunInReachedNodes(rootCount, starves))
        return successfulRun;
      if (next == reachedNodes.size()) {
        result.escapesByStarvation |= starves;
        for_each(reachedNodes, [&](uint32_t node) { markUnsuccessful(nodes[node]); });
        return std::nullopt;
      }
      if (!hasWorkLeft() || budget.exceeded() != Budget::Limit::None) {
        result.isEarliest = false;
        return std::nullopt;
      }
    }
  }

  void markUnsuccessful(Node &node) {
    node.hasNoSuccessfulRun = true;
    result.isSampled |= graph.edgeCoverage(node.state) != EdgeCoverage::Complete;
    result.escapesByDeadlock |=
        hasOnlyCrashMoves(node.state) && !graph.mayBeValidEndState(node.state) && !successCriteria.mayDeadlock;
    for (const ThreadMove &move : graph.edges(node.state)) {
      result.escapesByError |= move.target == ErrorState;
      result.escapesByCrash |= move.isCrash;
    }
  }

  std::vector<IndexedEdges> edgesAmongReachedNodes() {
    DenseMap<uint32_t, uint32_t> positions;
    for (auto [position, node] : enumerate(reachedNodes))
      positions[node] = position;
    std::vector<IndexedEdges> arcs(reachedNodes.size());
    for (auto [own, node] : zip(arcs, reachedNodes))
      for (const ProductEdge &link :
           nodes[node].outgoingEdges ? ArrayRef(*nodes[node].outgoingEdges) : ArrayRef<ProductEdge>())
        if (mayLeadToSuccess(link) && positions.contains(link.target))
          own.emplace_back(positions[link.target], &link);
    return arcs;
  }

  /// Keeps only the edges within strongly connected components that meet all fairness obligations of their nodes. Sets
  /// `starves` if a component that satisfies the formula or progress test is removed as unfair.
  void keepFairCycles(std::vector<IndexedEdges> &arcs, bool &starves) {
    for (bool hasChanged = true; std::exchange(hasChanged, false);) {
      Components parts = findComponents(arcs.size(), [&](uint32_t node, size_t i) {
        graph.work += tuning::WorkPerFairCycleEdge;
        return i < arcs[node].size() ? std::optional(arcs[node][i].first) : std::nullopt;
      });
      std::vector<SmallBitVector> served(parts.count(), SmallBitVector(graph.threadCount + 1));
      for (auto [own, part] : zip(arcs, parts.componentOfNode)) {
        erase_if(own, [&, home = part](const auto &arc) { return parts.componentOfNode[arc.first] != home; });
        for (const ProductEdge *link : make_second_range(own))
          served[part] |= link->metObligations;
      }
      for (auto [own, part, node] : zip(arcs, parts.componentOfNode, reachedNodes))
        if (!own.empty() && nodes[node].requiredObligations.test(served[part])) {
          starves |= served[part][graph.threadCount];
          own.clear();
          hasChanged = true;
        }
    }
  }

  /// Returns a shortest path that starts at one of the `sources` and whose last edge satisfies `isWanted`, or an empty
  /// path if there is none.
  static IndexedEdges shortestPath(ArrayRef<IndexedEdges> arcs, ArrayRef<uint32_t> sources,
                                   function_ref<bool(uint32_t target, const ProductEdge &)> isWanted) {
    DenseMap<uint32_t, std::pair<uint32_t, const ProductEdge *>> parents;
    std::vector<uint32_t> queue = sources.vec();
    for (uint32_t source : sources)
      parents[source] = {source, nullptr};
    for (size_t next = 0; next < queue.size(); ++next)
      for (auto [target, link] : arcs[queue[next]]) {
        if (isWanted(target, *link)) {
          IndexedEdges path{{target, link}};
          for (uint32_t node = queue[next]; parents[node].second; node = parents[node].first)
            path.emplace_back(node, parents[node].second);
          std::ranges::reverse(path);
          return path;
        }
        if (parents.try_emplace(target, queue[next], link).second)
          queue.push_back(target);
      }
    return {};
  }

  std::optional<TurningPoint::SuccessfulRun> findRunInReachedNodes(size_t rootCount, bool &starves) {
    std::vector<IndexedEdges> arcs = edgesAmongReachedNodes(), fair = arcs;
    keepFairCycles(fair, starves);
    TurningPoint::SuccessfulRun successfulRun;
    auto roots = to_vector(seq<uint32_t>(rootCount));
    const uint32_t *onCycle = find_if(roots, [&](uint32_t root) { return !fair[root].empty(); });
    uint32_t at = onCycle == roots.end() ? 0 : *onCycle;
    auto take = [&](const IndexedEdges &path) {
      for (auto [target, link] : path) {
        if (link->move != NoMove)
          successfulRun.path.push_back(link->move);
        at = target;
      }
      return !path.empty();
    };
    if (onCycle == roots.end() &&
        !take(shortestPath(arcs, roots, [&](uint32_t target, const ProductEdge &) { return !fair[target].empty(); })))
      return std::nullopt;
    successfulRun.cycleStart = successfulRun.path.size();
    successfulRun.endsInDeadlock = !graph.mayBeValidEndState(nodes[reachedNodes[at]].state);

    // Build the cycle greedily: go to the nearest edge that meets an outstanding fairness obligation, and return to the
    // start once all are met.
    uint32_t home = at;
    SmallBitVector open = nodes[reachedNodes[home]].requiredObligations, served(open.size());
    while (open.any() || at != home) {
      IndexedEdges path = shortestPath(fair, at, [&](uint32_t target, const ProductEdge &link) {
        return open.any() ? link.metObligations.anyCommon(open) : target == home;
      });
      assert(!path.empty() && "the component serves the demands of all its nodes");
      for (auto [target, link] : path) {
        open |= nodes[reachedNodes[target]].requiredObligations;
        served |= link->metObligations;
      }
      open.reset(served);
      take(path);
    }
    return successfulRun;
  }

  RunSpace &graph;
  const SuccessCriteria &successCriteria;
  const Budget &budget;
  const Work workAtStart;
  std::deque<Node> nodes;
  DenseMap<std::pair<StateId, StateId>, uint32_t> nodeIndexByStatePair;
  /// The nodes that the current search has reached, starting with its roots.
  SetVector<uint32_t, std::vector<uint32_t>> reachedNodes;
  std::minstd_rand random;
  TurningPoint result;
};

} // namespace

std::optional<TurningPoint> findTurningPoint(RunSpace &graph, const RunSpace::Path &counterexample, size_t stemLength,
                                             const SuccessCriteria &success, const Budget &budget) {
  return SuccessfulRunSearch(graph, success, budget).run(counterexample, stemLength);
}

} // namespace tenon
