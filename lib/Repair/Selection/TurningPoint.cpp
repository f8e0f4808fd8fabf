//===- TurningPoint.cpp - Where a failure becomes certain -----------------===//

#include "TurningPoint.h"

#include "tenon/Support/StrongComponents.h"

#include "llvm/ADT/Sequence.h"
#include "llvm/ADT/SetVector.h"

#include <deque>
#include <random>

using namespace llvm;

namespace tenon {

namespace {

/// Searches the product of a state graph and a formula's Büchi automaton for a run that meets the SuccessCriteria. A final state gets a silent self-loop.
class RescueSearch {
public:
  RescueSearch(RunSpace &graph, const SuccessCriteria &success, const Budget &budget)
      : graph(graph), success(success), budget(budget), start(graph.work) {}

  std::optional<TurningPoint> run(const RunSpace::Path &counterexample, size_t stemLength) {
    std::vector<std::vector<uint32_t>> after{{nodeOf(0, Lts::initial())}};
    for (uint32_t move : counterexample) {
      SetVector<uint32_t> next;
      for (uint32_t node : after.back())
        for (const Link &link : linksOf(node))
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
        successfulRun->shared = steps;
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
  static constexpr Work ArcWork = 100, LinkWork = 2000, MaxWork = 1000 * WorkPerMillisecond;

  struct Link {
    uint32_t target, move;
    /// The fairness obligations that this edge meets: one bit for each thread, and a last bit for Büchi acceptance or the recurring actions.
    SmallBitVector serves;
    bool isCrash;
  };
  struct Node {
    StateId state, automaton;
    std::optional<std::vector<Link>> links = {};
    SmallBitVector demands = {}; ///< The fairness obligations that a cycle through this node must meet, indexed like ProductEdge::metObligations.
    bool isDoomed = false;
  };
  /// A list of product edges, each with the index of its target in `reachedNodes`.
  using Arcs = SmallVector<std::pair<uint32_t, const Link *>, 4>;

  uint32_t nodeOf(StateId state, StateId automaton) {
    auto [entry, isNew] = numbers.try_emplace({state, automaton}, nodes.size());
    if (isNew)
      nodes.push_back({state, automaton});
    return entry->second;
  }

  void addLinks(Node &node, const SmallBitVector &resting, const ThreadMove &move, uint32_t position) {
    SmallBitVector serves = success.allThreadsMustProgress ? move.actingThreads | resting : move.threads;
    serves.push_back(success.formula
                         ? success.formula->accepting[node.automaton]
                         : success.recurringActions.empty() || success.recurringActions.contains(move.label));
    graph.work += LinkWork;
    if (!success.formula)
      return node.links->push_back({nodeOf(move.target, node.automaton), position, serves, move.isCrash});
    const Lts &lts = success.formula->lts;
    for (const Transition &t : lts.successors(node.automaton, lts.alphabet().find(move.label).value_or(TauAction)))
      node.links->push_back({nodeOf(move.target, t.target), position, serves, move.isCrash});
  }

  ArrayRef<Link> linksOf(uint32_t number) {
    Node &node = nodes[number];
    if (node.links)
      return *node.links;
    node.links.emplace();
    SmallBitVector resting = success.allThreadsMustProgress ? graph.resting(node.state) : SmallBitVector();
    node.demands.resize(graph.threadCount, success.allThreadsMustProgress);
    for (auto [position, move] : enumerate(graph.edges(node.state))) {
      if (!move.isCrash)
        node.demands |= move.threads;
      if (move.target != ErrorState)
        addLinks(node, resting, move, position);
    }
    node.demands.push_back(true);
    if (SmallBitVector nobody(graph.threadCount);
        standsStill(node.state) && (success.mayDeadlock || graph.mayRest(node.state)))
      addLinks(node, resting, {node.state, LabelTable::Tau, nobody, nobody}, NoMove);
    return *node.links;
  }

  bool standsStill(StateId state) { return all_of(graph.edges(state), std::mem_fn(&ThreadMove::isCrash)); }
  bool isOpen(const Link &link) const { return !link.isCrash && !nodes[link.target].isDoomed; }
  bool hasWorkLeft() const { return graph.work - start < MaxWork; }

  void addSuccessors(uint32_t node) {
    for (const Link &link : linksOf(node))
      if (isOpen(link))
        region.insert(link.target);
  }

  /// Extends `reachedNodes` by a random walk in which the threads take turns. In a large system, this reaches final states and cycles that are too deep for a breadth-first search.
  void walkFrom(uint32_t root, size_t steps) {
    std::vector<size_t> lastTurn(graph.threadCount + 1);

    for (uint32_t step = 1, node = root; step <= steps && hasWorkLeft(); ++step) {
      addSuccessors(node);
      const Link *next = nullptr;
      std::pair<size_t, uint64_t> least;
      for (const Link &link : linksOf(node))
        if (std::pair<size_t, uint64_t> key(lastTurn[std::max(link.serves.find_first(), 0)], random());
            isOpen(link) && (!next || key < least))
          std::tie(next, least) = std::pair(&link, key);
      for (unsigned thread : next ? next->serves.set_bits() : nodes[node].demands.set_bits())
        lastTurn[thread] = step;
      node = next ? next->target : root;
    }
  }

  /// Searches for a successful run from one of the `roots`. If it returns nothing, either all reachable nodes now have `hasNoSuccessfulRun` set, or the work ran out and `result.isEarliest` is false.
  std::optional<TurningPoint::SuccessfulRun> searchFrom(ArrayRef<uint32_t> roots) {
    constexpr size_t FirstRound = 4096;
    region.clear();
    for (uint32_t root : roots)
      if (!nodes[root].isDoomed)
        region.insert(root);
    size_t rootCount = region.size();
    for (size_t next = 0, end = FirstRound;; end *= 2) {
      for (; next < std::min(region.size(), end) && hasWorkLeft(); ++next)
        addSuccessors(region[next]);
      if (next < region.size())
        walkFrom(region[random() % rootCount], end / 2);
      bool starves = false;
      if (std::optional<TurningPoint::SuccessfulRun> successfulRun = rescueInRegion(rootCount, starves))
        return successfulRun;
      if (next == region.size()) {
        result.escapesByStarvation |= starves;
        for_each(region, [&](uint32_t node) { doom(nodes[node]); });
        return std::nullopt;
      }
      if (!hasWorkLeft() || budget.exceeded() != Budget::Limit::None) {
        result.isEarliest = false;
        return std::nullopt;
      }
    }
  }

  void doom(Node &node) {
    node.isDoomed = true;
    result.isSampled |= graph.extent(node.state) != Extent::Whole;
    result.escapesByDeadlock |= standsStill(node.state) && !graph.mayRest(node.state) && !success.mayDeadlock;
    for (const ThreadMove &move : graph.edges(node.state)) {
      result.escapesByError |= move.target == ErrorState;
      result.escapesByCrash |= move.isCrash;
    }
  }

  std::vector<Arcs> arcsOfRegion() {
    DenseMap<uint32_t, uint32_t> positions;
    for (auto [position, node] : enumerate(region))
      positions[node] = position;
    std::vector<Arcs> arcs(region.size());
    for (auto [own, node] : zip(arcs, region))
      for (const Link &link : nodes[node].links ? ArrayRef(*nodes[node].links) : ArrayRef<Link>())
        if (isOpen(link) && positions.contains(link.target))
          own.emplace_back(positions[link.target], &link);
    return arcs;
  }

  /// Keeps only the edges within strongly connected components that meet all fairness obligations of their nodes. Sets `starves` if a component that satisfies the formula or progress test is removed as unfair.
  void keepFairCycles(std::vector<Arcs> &arcs, bool &starves) {
    for (bool hasChanged = true; std::exchange(hasChanged, false);) {
      Components parts = findComponents(arcs.size(), [&](uint32_t node, size_t i) {
        graph.work += ArcWork;
        return i < arcs[node].size() ? std::optional(arcs[node][i].first) : std::nullopt;
      });
      std::vector<SmallBitVector> served(parts.count(), SmallBitVector(graph.threadCount + 1));
      for (auto [own, part] : zip(arcs, parts.of)) {
        erase_if(own, [&, home = part](const auto &arc) { return parts.of[arc.first] != home; });
        for (const Link *link : make_second_range(own))
          served[part] |= link->serves;
      }
      for (auto [own, part, node] : zip(arcs, parts.of, region))
        if (!own.empty() && nodes[node].demands.test(served[part])) {
          starves |= served[part][graph.threadCount];
          own.clear();
          hasChanged = true;
        }
    }
  }

  /// Returns a shortest path that starts at one of the `sources` and whose last edge satisfies `isWanted`, or an empty path if there is none.
  static Arcs shortestWay(ArrayRef<Arcs> arcs, ArrayRef<uint32_t> sources,
                          function_ref<bool(uint32_t target, const Link &)> isWanted) {
    DenseMap<uint32_t, std::pair<uint32_t, const Link *>> parents;
    std::vector<uint32_t> queue = sources.vec();
    for (uint32_t source : sources)
      parents[source] = {source, nullptr};
    for (size_t next = 0; next < queue.size(); ++next)
      for (auto [target, link] : arcs[queue[next]]) {
        if (isWanted(target, *link)) {
          Arcs way{{target, link}};
          for (uint32_t node = queue[next]; parents[node].second; node = parents[node].first)
            way.emplace_back(node, parents[node].second);
          std::ranges::reverse(way);
          return way;
        }
        if (parents.try_emplace(target, queue[next], link).second)
          queue.push_back(target);
      }
    return {};
  }

  std::optional<TurningPoint::SuccessfulRun> rescueInRegion(size_t rootCount, bool &starves) {
    std::vector<Arcs> arcs = arcsOfRegion(), fair = arcs;
    keepFairCycles(fair, starves);
    TurningPoint::SuccessfulRun successfulRun;
    auto roots = to_vector(seq<uint32_t>(rootCount));
    const uint32_t *onCycle = find_if(roots, [&](uint32_t root) { return !fair[root].empty(); });
    uint32_t at = onCycle == roots.end() ? 0 : *onCycle;
    auto take = [&](const Arcs &way) {
      for (auto [target, link] : way) {
        if (link->move != NoMove)
          successfulRun.path.push_back(link->move);
        at = target;
      }
      return !way.empty();
    };
    if (onCycle == roots.end() &&
        !take(shortestWay(arcs, roots, [&](uint32_t target, const Link &) { return !fair[target].empty(); })))
      return std::nullopt;
    successfulRun.cycleStart = successfulRun.path.size();
    successfulRun.deadlocks = !graph.mayRest(nodes[region[at]].state);

    // Build the cycle greedily: go to the nearest edge that meets an outstanding fairness obligation, and return to the start once all are met.
    uint32_t home = at;
    SmallBitVector open = nodes[region[home]].demands, served(open.size());
    while (open.any() || at != home) {
      Arcs way = shortestWay(fair, at, [&](uint32_t target, const Link &link) {
        return open.any() ? link.serves.anyCommon(open) : target == home;
      });
      assert(!way.empty() && "the component serves the demands of all its nodes");
      for (auto [target, link] : way) {
        open |= nodes[region[target]].demands;
        served |= link->serves;
      }
      open.reset(served);
      take(way);
    }
    return successfulRun;
  }

  RunSpace &graph;
  const SuccessCriteria &success;
  const Budget &budget;
  const Work start;
  std::deque<Node> nodes;
  DenseMap<std::pair<StateId, StateId>, uint32_t> numbers;
  /// The nodes that the current search has reached, starting with its roots.
  SetVector<uint32_t, std::vector<uint32_t>> region;
  std::minstd_rand random;
  TurningPoint result;
};

} // namespace

std::optional<TurningPoint> findTurningPoint(RunSpace &graph, const RunSpace::Path &counterexample, size_t stemLength,
                                             const SuccessCriteria &success, const Budget &budget) {
  return RescueSearch(graph, success, budget).run(counterexample, stemLength);
}

} // namespace tenon
