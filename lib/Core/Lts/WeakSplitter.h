//===- WeakSplitter.h - Partition refinement by weak steps ----------------===//
//
// Refines a partition towards weak bisimilarity. A weak signature can have an entry for each block and action, so it is
// never built. Instead, each block that the last iteration has split off is a splitter: a backward search finds the
// nodes that have a weak step into it (Kanellakis and Smolka, "CCS expressions, finite state processes, and three
// problems of equivalence", 1990, with the weak steps computed on demand). The largest part of a split block is not a
// splitter. Only the nodes that reach one of the other parts are tested for reaching it too, which is the three-way
// split of Paige and Tarjan ("Three partition refinement algorithms", 1987).
//
// The memory is linear in the graph. There are fewer splitters than nodes, and each takes one search for each action
// that leads into it.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_CORE_LTS_WEAKSPLITTER_H
#define TENON_LIB_CORE_LTS_WEAKSPLITTER_H

#include "RoundPartition.h"
#include "SilentClosure.h"

namespace tenon {

class WeakSplitter {
public:
  /// The graph's silent cycles must be contracted, and the partition must have one block.
  WeakSplitter(const TauGraph &graph, RoundPartition &partition, WorkMeter &meter);

  /// Records the parts into which a block was split, with the largest last.
  void recordSplit(llvm::ArrayRef<uint32_t> parts) { pendingSplits.emplace_back(parts); }
  /// Finds the nodes that differ in having a weak step into some block, and reports them to the partition, whose next
  /// split() separates them. The reports are incomplete if the work meter stops.
  void reportDifferences();

private:
  /// Caches for each node whether it silently reaches a node with some property. Incrementing `epoch` clears the cache.
  struct ReachabilityCache {
    std::vector<uint64_t>
        stampedAnswers; ///< For each node, 2 * (the epoch in which it was tested) + (1 if the answer was yes).
    uint64_t epoch = 1;
  };
  using Visitor = llvm::function_ref<void(Action, llvm::ArrayRef<uint32_t> seeds)>;

  void forEachActionInto(llvm::ArrayRef<uint32_t> targets, Visitor visit);
  llvm::ArrayRef<uint32_t> silentPredecessorsOf(llvm::ArrayRef<uint32_t> seeds);
  void splitBy(llvm::ArrayRef<uint32_t> targets);
  void splitByLargest(llvm::ArrayRef<uint32_t> parts);
  template <typename Test> bool reachesSilently(uint32_t start, ReachabilityCache &known, Test isWanted);
  void splitClasses(llvm::ArrayRef<uint32_t> nodes);

  const TauGraph &graph;
  RoundPartition &partition;
  WorkMeter &meter;
  SilentClosure closure;
  std::vector<llvm::SmallVector<uint32_t, 2>> pendingSplits;
  /// For each action, the start nodes of the current and of the previous backward search.
  std::vector<std::vector<uint32_t>> seedsByAction, previousSeedsByAction;
  ReachabilityCache reachesBlockCache, stepToBlockCache;

  /// A set of nodes that this iteration has not distinguished so far. Untouched nodes are in class 0.
  struct Class {
    uint32_t size = 0, markedCount = 0, classOfMarked = 0;
  };
  std::vector<Class> classes;
  std::vector<uint32_t> classOf, touchedNodes;
};

} // namespace tenon

#endif // TENON_LIB_CORE_LTS_WEAKSPLITTER_H
