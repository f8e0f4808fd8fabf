//===- WeakSplitter.cpp - Partition refinement by weak steps --------------===//

#include "WeakSplitter.h"

using namespace llvm;

namespace tenon {

WeakSplitter::WeakSplitter(const TauGraph &graph, RoundPartition &partition, WorkMeter &meter)
    : graph(graph), partition(partition), meter(meter), closure(graph), seedsByAction(graph.idleMark + 1),
      previousSeedsByAction(graph.idleMark + 1), reachesBlockCache{std::vector<uint64_t>(graph.nodeCount())},
      stepToBlockCache(reachesBlockCache), classOf(graph.nodeCount()) {}

void WeakSplitter::reportDifferences() {
  // Class 0 gets an impossible size, so that splitClasses() always moves a node out of it.
  classes.assign(1, {.size = None});
  if (partition.blockCount() == 1)
    splitBy(partition.members(0));
  for (ArrayRef<uint32_t> parts : std::exchange(pendingSplits, {})) {
    if (partition.blockCount() == graph.nodeCount() || meter.isStopped())
      break;
    for (uint32_t part : parts.drop_back())
      splitBy(partition.members(part));
    splitByLargest(parts);
  }
  for (uint32_t node : touchedNodes)
    partition.reportChange(node, std::exchange(classOf[node], 0));
  meter.count(6 * touchedNodes.size());
  touchedNodes.clear();
}

/// Calls `visit(action, seeds)` for tau and for each action with a weak step into `targets`. A node has such a weak
/// step exactly if it silently reaches one of the nodes in `seeds`.
void WeakSplitter::forEachActionInto(ArrayRef<uint32_t> targets, Visitor visit) {
  SmallVector<Action> actions;
  for (uint32_t node : silentPredecessorsOf(targets))
    for (const Transition &t : graph.incoming(node)) {
      if (t.action == TauAction)
        continue;
      if (seedsByAction[t.action].empty())
        actions.push_back(t.action);
      seedsByAction[t.action].push_back(t.target);
    }
  visit(TauAction, targets);
  for (Action action : actions) {
    if (meter.spend(seedsByAction[action].size()))
      visit(action, seedsByAction[action]);
    seedsByAction[action].clear();
  }
}

ArrayRef<uint32_t> WeakSplitter::silentPredecessorsOf(ArrayRef<uint32_t> seeds) {
  ArrayRef<uint32_t> sources = closure.backwardFrom(seeds);
  meter.spend(closure.cost());
  return sources;
}

void WeakSplitter::splitBy(ArrayRef<uint32_t> targets) {
  forEachActionInto(targets, [&](Action action, ArrayRef<uint32_t> seeds) {
    // Skip the backward search if the last one for this action began at the same nodes. That is common for a rare
    // action, which leads from the same few nodes into many blocks.
    if (equal(previousSeedsByAction[action], seeds))
      return;
    previousSeedsByAction[action] = seeds;
    splitClasses(silentPredecessorsOf(seeds));
  });
}

/// Returns true if `start` silently reaches a node that satisfies `isWanted`. The search is depth-first, and caches all
/// answers in `known`.
template <typename Test> bool WeakSplitter::reachesSilently(uint32_t start, ReachabilityCache &known, Test isWanted) {
  SmallVector<std::pair<uint32_t, ArrayRef<Transition>>, 16> path;
  auto enter = [&](uint32_t node) {
    if (known.stampedAnswers[node] / 2 == known.epoch)
      return known.stampedAnswers[node] % 2 == 1;
    known.stampedAnswers[node] = 2 * known.epoch;
    meter.count(1 + path.emplace_back(node, graph.silentEdges(node)).second.size());
    return isWanted(node);
  };
  bool isFound = enter(start);
  while (!isFound && !path.empty()) {
    ArrayRef<Transition> left = path.back().second;
    if (left.empty()) {
      path.pop_back();
    } else {
      path.back().second = left.drop_front();
      isFound = enter(left.front().target);
    }
  }
  for (uint32_t node : make_first_range(path))
    known.stampedAnswers[node] = 2 * known.epoch + 1;
  return isFound;
}

/// Uses the largest part of a split block as a splitter: separates the nodes with a weak step into that part from those
/// without. Only nodes that also reach a smaller part are tested. The remaining nodes need no test, because all members
/// of a block agree on whether they reach the union of the parts.
void WeakSplitter::splitByLargest(ArrayRef<uint32_t> parts) {
  std::vector<uint32_t> smaller, reaching;
  for (uint32_t part : parts.drop_back())
    append_range(smaller, partition.members(part));
  ++reachesBlockCache.epoch;
  auto reachesLargest = [&](uint32_t start) {
    return reachesSilently(start, reachesBlockCache, [&](uint32_t node) { return partition.of(node) == parts.back(); });
  };
  forEachActionInto(smaller, [&](Action action, ArrayRef<uint32_t> seeds) {
    auto hasStep = [&](uint32_t node) {
      ArrayRef<Transition> edges = graph.edges(node);
      return any_of(std::ranges::equal_range(edges, action, {}, &Transition::action),
                    [&](const Transition &t) { return reachesLargest(t.target); });
    };
    ++stepToBlockCache.epoch;
    reaching.clear();
    for (uint32_t node : silentPredecessorsOf(seeds))
      if (partition.members(partition.of(node)).size() > 1 &&
          (action == TauAction ? reachesLargest(node) : reachesSilently(node, stepToBlockCache, hasStep)))
        reaching.push_back(node);
    splitClasses(reaching);
  });
}

/// Splits each class into its members that are in `nodes` and the rest.
void WeakSplitter::splitClasses(ArrayRef<uint32_t> nodes) {
  SmallVector<uint32_t> hit;
  for (uint32_t node : nodes)
    if (classes[classOf[node]].markedCount++ == 0)
      hit.push_back(classOf[node]);
  for (uint32_t number : hit) {
    uint32_t hits = std::exchange(classes[number].markedCount, 0);
    classes[number].classOfMarked = hits == classes[number].size ? number : static_cast<uint32_t>(classes.size());
    if (hits != classes[number].size) {
      classes[number].size -= hits;
      classes.push_back({.size = hits});
    }
  }
  for (uint32_t node : nodes) {
    if (classOf[node] == 0)
      touchedNodes.push_back(node);
    classOf[node] = classes[classOf[node]].classOfMarked;
  }
}

} // namespace tenon
