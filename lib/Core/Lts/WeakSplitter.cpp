//===- WeakSplitter.cpp - Partition refinement by weak steps --------------===//

#include "WeakSplitter.h"

using namespace llvm;

namespace tenon {

WeakSplitter::WeakSplitter(const TauGraph &graph, RoundPartition &partition, WorkMeter &meter)
    : graph(graph), partition(partition), meter(meter), closure(graph), seedsOf(graph.idleMark + 1),
      lastSeedsOf(graph.idleMark + 1), reachesBlock{std::vector<uint64_t>(graph.nodeCount())},
      hasStepToBlock(reachesBlock), classOf(graph.nodeCount()) {}

void WeakSplitter::reportDifferences() {
  classes.assign(1, {.size = None}); // No set of nodes is all of class 0, so a touched node always leaves it.
  if (partition.blockCount() == 1)
    splitBy(partition.members(0));
  for (ArrayRef<uint32_t> parts : std::exchange(splits, {})) {
    if (partition.blockCount() == graph.nodeCount() || meter.isStopped())
      break;
    for (uint32_t part : parts.drop_back())
      splitBy(partition.members(part));
    splitByLargest(parts);
  }
  for (uint32_t node : touched)
    partition.reportChange(node, std::exchange(classOf[node], 0));
  meter.count(6 * touched.size());
  touched.clear();
}

/// The nodes that have a weak step with the action into `targets` are those that reach one of its seeds silently.
void WeakSplitter::forEachActionInto(ArrayRef<uint32_t> targets, Visitor visit) {
  SmallVector<Action> actions;
  for (uint32_t node : sourcesOf(targets))
    for (const Transition &t : graph.incoming(node)) {
      if (t.action == TauAction)
        continue;
      if (seedsOf[t.action].empty())
        actions.push_back(t.action);
      seedsOf[t.action].push_back(t.target);
    }
  visit(TauAction, targets);
  for (Action action : actions) {
    if (meter.spend(seedsOf[action].size()))
      visit(action, seedsOf[action]);
    seedsOf[action].clear();
  }
}

ArrayRef<uint32_t> WeakSplitter::sourcesOf(ArrayRef<uint32_t> seeds) {
  ArrayRef<uint32_t> sources = closure.backwardFrom(seeds);
  meter.spend(closure.cost());
  return sources;
}

void WeakSplitter::splitBy(ArrayRef<uint32_t> targets) {
  forEachActionInto(targets, [&](Action action, ArrayRef<uint32_t> seeds) {
    // A rare action leads into many blocks from the same few nodes, and these need to be searched only once.
    if (equal(lastSeedsOf[action], seeds))
      return;
    lastSeedsOf[action] = seeds;
    separate(sourcesOf(seeds));
  });
}

/// Whether a node silently reaches one that passes the test. It searches depth first, and remembers all answers.
template <typename Test> bool WeakSplitter::reachesSilently(uint32_t start, Answers &known, Test isWanted) {
  SmallVector<std::pair<uint32_t, ArrayRef<Transition>>, 16> path;
  auto enter = [&](uint32_t node) {
    if (known.stamps[node] / 2 == known.epoch)
      return known.stamps[node] % 2 == 1;
    known.stamps[node] = 2 * known.epoch;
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
    known.stamps[node] = 2 * known.epoch + 1;
  return isFound;
}

/// The members of a block agree on whether they reach the union of the parts. So those that reach none of the smaller
/// parts also agree on the largest.
void WeakSplitter::splitByLargest(ArrayRef<uint32_t> parts) {
  std::vector<uint32_t> smaller, reaching;
  for (uint32_t part : parts.drop_back())
    append_range(smaller, partition.members(part));
  ++reachesBlock.epoch;
  auto reachesLargest = [&](uint32_t start) {
    return reachesSilently(start, reachesBlock, [&](uint32_t node) { return partition.of(node) == parts.back(); });
  };
  forEachActionInto(smaller, [&](Action action, ArrayRef<uint32_t> seeds) {
    auto hasStep = [&](uint32_t node) {
      ArrayRef<Transition> edges = graph.edges(node);
      return any_of(std::ranges::equal_range(edges, action, {}, &Transition::action),
                    [&](const Transition &t) { return reachesLargest(t.target); });
    };
    ++hasStepToBlock.epoch;
    reaching.clear();
    for (uint32_t node : sourcesOf(seeds))
      if (partition.members(partition.of(node)).size() > 1 &&
          (action == TauAction ? reachesLargest(node) : reachesSilently(node, hasStepToBlock, hasStep)))
        reaching.push_back(node);
    separate(reaching);
  });
}

/// Tells these nodes apart from all others.
void WeakSplitter::separate(ArrayRef<uint32_t> nodes) {
  SmallVector<uint32_t> hit;
  for (uint32_t node : nodes)
    if (classes[classOf[node]].hits++ == 0)
      hit.push_back(classOf[node]);
  for (uint32_t number : hit) {
    uint32_t hits = std::exchange(classes[number].hits, 0);
    classes[number].successor = hits == classes[number].size ? number : static_cast<uint32_t>(classes.size());
    if (hits != classes[number].size) {
      classes[number].size -= hits;
      classes.push_back({.size = hits});
    }
  }
  for (uint32_t node : nodes) {
    if (classOf[node] == 0)
      touched.push_back(node);
    classOf[node] = classes[classOf[node]].successor;
  }
}

} // namespace tenon
