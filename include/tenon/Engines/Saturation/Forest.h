//===- tenon/Engines/Saturation/Forest.h - Multi-valued decision diagrams -===//
//
// A node of level k represents a set of vectors of k numbers. For each first number, an edge leads to the node of level
// k - 1 with the rest of the vectors. The diagrams are quasi-reduced: no edge skips a level, and no two nodes have the
// same edges, so equal sets are equal nodes. Edges to the empty set are left out, because a level may have thousands of
// values.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_ENGINES_SATURATION_FOREST_H
#define TENON_ENGINES_SATURATION_FOREST_H

#include "tenon/Engines/Saturation/Meter.h"
#include "tenon/Support/LargeTable.h"

#include "llvm/ADT/ArrayRef.h"

#include <tuple>
#include <vector>

namespace tenon::diagram {

using Node = uint32_t;
constexpr Node Empty = 0; ///< The empty set, at any level.
constexpr Node TrueTerminal =
    1; ///< The set that contains just the empty vector. It is the only node of level 0 besides Empty.

struct Edge {
  uint32_t value;
  Node child;
  friend bool operator==(const Edge &, const Edge &) = default;
};

/// One element of a set, such as a state. Entry k - 1 is the value at level k.
using StateVector = std::vector<uint32_t>;

inline uint32_t mixHash(uint64_t a, uint64_t b) {
  uint64_t mixed = (a + b * 0xD6E8FEB86659FD93) * 0x9E3779B97F4A7C15;
  return static_cast<uint32_t>((mixed ^ mixed >> 32) * 0xD6E8FEB86659FD93 >> 32);
}

/// The operands of an operation and its result, in a cache. An entry whose `node` is Empty is free.
struct CacheEntry {
  Node node = Empty;
  uint32_t operand = 0, tag = 0;
  Node result = Empty;

  bool hasKey(const CacheEntry &key) const { return node == key.node && operand == key.operand && tag == key.tag; }
  uint32_t hash() const { return mixHash(uint64_t(node) << 32 | operand, tag); }
};

/// A cache entry for the image of `node` under `relation`, united with `base` and restricted to `within`.
struct ImageEntry {
  Node node = Empty;
  uint32_t relation = 0;
  Node base = Empty, within = Empty, result = Empty;

  auto key() const { return std::tuple(node, relation, base, within); }
  uint32_t hash() const { return mixHash(uint64_t(node) << 32 | relation, uint64_t(within) << 32 | base); }
};

/// Owns the nodes and the operation caches. All work is charged to the meter, which is stopped with Limit::Memory if a
/// table may not grow, or if the nodes exceed the budget's state limit. An operation on two sets takes time
/// proportional to the pairs of nodes that it visits, and recurses once for each level.
class Forest {
public:
  static constexpr size_t DefaultCollectionBytes = size_t(128) << 20;

  /// `firstCollectionBytes` is the size in bytes that triggers the first garbage collection.
  explicit Forest(Meter &meter, size_t firstCollectionBytes = DefaultCollectionBytes);

  /// Returns the edges of a node, sorted by value. They stay valid until the next collection.
  llvm::ArrayRef<Edge> edges(Node node) const { return {records[node].edges, records[node].edgeCount}; }
  Node child(Node node, uint32_t value) const;
  /// Returns the number of vectors in a node's set, rounded, and capped at the greatest double.
  double cardinality(Node node) const { return cardinalities[node]; }
  /// Returns the greatest cardinality() of any node so far.
  double maxCardinality() const { return greatestSetSize; }
  bool contains(Node node, llvm::ArrayRef<uint32_t> point) const;
  /// Returns the nodes of a nonempty set for each level, starting at level 0.
  std::vector<std::vector<Node>> nodesByLevel(Node root);

  /// Starts a node. Call pushEdge() in ascending order of the values, and then finishNode() with the result of this
  /// call. Other nodes may be built in between.
  size_t beginNode() const { return pendingEdges.size(); }
  void pushEdge(uint32_t value, Node child) {
    if (child != Empty)
      pendingEdges.push_back({value, child});
  }
  Node finishNode(size_t start);

  Node singleton(llvm::ArrayRef<uint32_t> point);
  Node unite(Node a, Node b) {
    return a == b || b == Empty ? a : a == Empty ? b : uniteNonTrivial(std::min(a, b), std::max(a, b));
  }
  Node subtract(Node a, Node b);

  /// The first CacheEntry::tag that callers may use for their own operations in lookUpLossy() and storeLossy().
  static constexpr uint32_t FirstFreeTag = 2;
  bool lookUpLossy(CacheEntry &key) const {
    const CacheEntry &entry = lossyCache[key.hash() & (lossyCache.size() - 1)];
    key.result = entry.result;
    return entry.hasKey(key);
  }
  Node storeLossy(CacheEntry key, Node result);
  /// Looks up the cached result of an image computation, and sets `key.result` if there is one. Unlike the lossy cache,
  /// this one drops an entry only when its nodes are garbage collected.
  bool lookUpImage(ImageEntry &key) const;
  Node storeImage(ImageEntry key, Node result);

  /// Charges the work of this many table accesses, which cost more in a large forest.
  bool chargeAccesses(size_t accesses) { return meter.spend(accesses * accessCost); }
  size_t bytes() const;
  size_t nodeCount() const { return records.size() - freeNodes.size(); }

  bool isCollectionDue() const { return bytesInUse() > nextCollectionBytes; }
  /// Frees the nodes that the roots do not reach. The others keep their numbers. No node may be under construction.
  void collectGarbage(llvm::ArrayRef<Node> roots);

private:
  struct NodeRecord {
    const Edge *edges = nullptr;
    uint32_t edgeCount = 0, hash = 0;
  };
  struct UniqueTableSlot {
    uint32_t hash = 0;
    Node node = Empty;
  };
  enum OperationTag : uint32_t { Union, Difference };

  size_t bytesInUse() const { return edgeCount * sizeof(Edge) + nodeCount() * 40 + imageEntryCount * 48; }
  Node uniteNonTrivial(Node a, Node b);
  Node intern(llvm::ArrayRef<Edge> edges);
  const Edge *allocateEdges(llvm::ArrayRef<Edge> edges);
  bool mayAllocateBytes(size_t more);
  void rehashUniqueTable(size_t slots);
  void rehashImageCache(size_t slots);
  void markReachable(Node root, std::vector<bool> &isAlive) const;

  Meter &meter;
  std::vector<LargeTable<Edge>> arena; ///< The edge storage. No chunk grows beyond its initial capacity.
  LargeTable<NodeRecord> records;
  LargeTable<double> cardinalities;
  std::vector<Node> freeNodes;
  LargeTable<UniqueTableSlot> uniqueTable;
  LargeTable<CacheEntry> lossyCache;
  LargeTable<ImageEntry> imageCache;
  std::vector<Edge> pendingEdges;
  size_t edgeCount = 0, lossyStoreCount = 0, imageEntryCount = 0, nextCollectionBytes;
  Work accessCost = 0;
  double greatestSetSize = 1;
};

} // namespace tenon::diagram

#endif // TENON_ENGINES_SATURATION_FOREST_H
