//===- Forest.cpp - Multi-valued decision diagrams ------------------------===//

#include "tenon/Engines/Saturation/Forest.h"

#include "tenon/Support/Host/SystemLimits.h"
#include "tenon/Support/Tuning.h"

#include "llvm/ADT/DenseSet.h"
#include "llvm/ADT/STLExtras.h"

#include <bit>
#include <limits>

using namespace llvm;

namespace tenon::diagram {

Forest::Forest(Meter &meter, size_t firstCollectionBytes)
    : meter(meter), records(2), cardinalities{0, 1}, lossyCache(tuning::InitialDiagramTableSize),
      imageCache(tuning::InitialDiagramTableSize), nextCollectionBytes(firstCollectionBytes) {
  rehashUniqueTable(tuning::InitialDiagramTableSize);
}

size_t Forest::bytes() const {
  return edgeCount * sizeof(Edge) + records.size() * (sizeof(NodeRecord) + sizeof(double)) +
         uniqueTable.size() * sizeof(UniqueTableSlot) + lossyCache.size() * sizeof(CacheEntry) +
         imageCache.size() * sizeof(ImageEntry);
}

bool Forest::mayAllocateBytes(size_t more) {
  // Limit a table's size, because hashes and node numbers have only 32 bits.
  constexpr size_t MaxUncheckedBytes = 1 << 20, MaxTableBytes = std::min<uint64_t>(uint64_t(1) << 34, SIZE_MAX / 2);
  if (more > MaxUncheckedBytes && (more > MaxTableBytes || !meter.budget.allows(more)))
    meter.stop(Budget::Limit::Memory);
  meter.spend(more / 2);
  // Accesses get more expensive as the tables outgrow the processor's caches.
  accessCost = 16 + 10 * std::bit_width((bytes() + more) >> 20);
  return meter.limit() == Budget::Limit::None;
}

//===----------------------------------------------------------------------===//
// Nodes
//===----------------------------------------------------------------------===//

void Forest::rehashUniqueTable(size_t slots) {
  if (!mayAllocateBytes(slots * sizeof(UniqueTableSlot)) && !uniqueTable.empty())
    return;
  uniqueTable.assign(slots, {});
  for (Node node = TrueTerminal + 1; node < records.size(); ++node) {
    if (records[node].edgeCount == 0)
      continue;
    size_t at = records[node].hash & (slots - 1);
    while (uniqueTable[at].node != Empty)
      at = (at + 1) & (slots - 1);
    uniqueTable[at] = {records[node].hash, node};
  }
}

const Edge *Forest::allocateEdges(ArrayRef<Edge> wanted) {
  if (arena.empty() || arena.back().size() + wanted.size() > arena.back().capacity())
    arena.emplace_back().reserve(
        std::max(wanted.size(), std::min(edgeCount + tuning::InitialDiagramTableSize, 2 * LargePage / sizeof(Edge))));
  edgeCount += wanted.size();
  return &*arena.back().insert(arena.back().end(), wanted.begin(), wanted.end());
}

Node Forest::intern(ArrayRef<Edge> wanted) {
  uint64_t mixed = 0;
  for (Edge edge : wanted)
    mixed = (std::rotl(mixed, 29) ^ std::bit_cast<uint64_t>(edge)) * 0x9E3779B97F4A7C15;
  uint32_t hash = mixHash(mixed, 0);
  size_t mask = uniqueTable.size() - 1, at = hash & mask;
  chargeAccesses(2);
  for (; uniqueTable[at].node != Empty; at = (at + 1) & mask)
    if (uniqueTable[at].hash == hash && edges(uniqueTable[at].node) == wanted)
      return uniqueTable[at].node;

  if (freeNodes.empty()) {
    if (records.size() == records.capacity() &&
        !mayAllocateBytes(records.size() * (sizeof(NodeRecord) + sizeof(double))))
      return Empty;
    freeNodes.push_back(static_cast<Node>(records.size()));
    records.emplace_back();
    cardinalities.emplace_back();
  }
  Node node = freeNodes.back();
  freeNodes.pop_back();
  double total = 0;
  for (Edge edge : wanted)
    total += cardinalities[edge.child];
  records[node] = {allocateEdges(wanted), static_cast<uint32_t>(wanted.size()), hash};
  cardinalities[node] = std::min(total, std::numeric_limits<double>::max());
  greatestSetSize = std::max(greatestSetSize, cardinalities[node]);
  uniqueTable[at] = {hash, node};
  meter.spend(20 + 6 * wanted.size());
  if (!meter.budget.allowsStates(nodeCount()))
    meter.stop(Budget::Limit::Memory);
  if (2 * nodeCount() > uniqueTable.size())
    rehashUniqueTable(2 * uniqueTable.size());
  return node;
}

Node Forest::finishNode(size_t start) {
  Node node =
      start == pendingEdges.size() || meter.isStopped() ? Empty : intern(ArrayRef(pendingEdges).drop_front(start));
  pendingEdges.resize(start);
  return node;
}

Node Forest::singleton(ArrayRef<uint32_t> point) {
  Node node = TrueTerminal;
  for (uint32_t value : point) {
    size_t start = beginNode();
    pushEdge(value, node);
    node = finishNode(start);
  }
  return node;
}

Node Forest::child(Node node, uint32_t value) const {
  ArrayRef<Edge> all = edges(node);
  if (value < all.size() && all[value].value == value)
    return all[value].child;
  const Edge *edge = partition_point(all, [&](Edge other) { return other.value < value; });
  return edge != all.end() && edge->value == value ? edge->child : Empty;
}

bool Forest::contains(Node node, ArrayRef<uint32_t> point) const {
  size_t level = point.size();
  while (level != 0 && node != Empty)
    node = child(node, point[--level]);
  meter.spend((point.size() - level) * accessCost);
  return node != Empty;
}

std::vector<std::vector<Node>> Forest::nodesByLevel(Node root) {
  std::vector<std::vector<Node>> all{{root}};
  while (all.back().front() > TrueTerminal) {
    DenseSet<Node> isListed;
    std::vector<Node> next;
    for (Node node : all.back()) {
      for (Edge edge : edges(node))
        if (isListed.insert(edge.child).second)
          next.push_back(edge.child);
      chargeAccesses(2 + edges(node).size());
    }
    all.push_back(std::move(next));
  }
  std::reverse(all.begin(), all.end());
  return all;
}

//===----------------------------------------------------------------------===//
// Operations
//===----------------------------------------------------------------------===//

Node Forest::uniteNonTrivial(Node a, Node b) {
  CacheEntry key{a, b, Union};
  if (!chargeAccesses(1))
    return Empty;
  if (lookUpLossy(key))
    return key.result;
  ArrayRef<Edge> left = edges(a), right = edges(b);
  size_t start = beginNode();
  const Edge *l = left.begin(), *r = right.begin();
  while (l != left.end() && r != right.end()) {
    if (l->value != r->value) {
      pendingEdges.push_back(l->value < r->value ? *l++ : *r++);
      continue;
    }
    pushEdge(l->value, unite(l->child, r->child));
    ++l, ++r;
  }
  for (const Edge &edge : l != left.end() ? ArrayRef(l, left.end()) : ArrayRef(r, right.end()))
    pendingEdges.push_back(edge);
  meter.spend(2 * accessCost + 3 * (left.size() + right.size()));
  ArrayRef<Edge> both = ArrayRef(pendingEdges).drop_front(start);
  Node same = both == left ? a : both == right ? b : Empty;
  if (same == Empty)
    return storeLossy(key, finishNode(start));
  pendingEdges.resize(start);
  return storeLossy(key, same);
}

Node Forest::subtract(Node a, Node b) {
  if (a == Empty || b == Empty)
    return a;
  CacheEntry key{a, b, Difference};
  if (a == b || !chargeAccesses(1))
    return Empty;
  if (lookUpLossy(key))
    return key.result;
  size_t start = beginNode();
  for (Edge edge : edges(a))
    pushEdge(edge.value, subtract(edge.child, child(b, edge.value)));
  meter.spend(2 * accessCost + 8 * edges(a).size());
  return storeLossy(key, finishNode(start));
}

//===----------------------------------------------------------------------===//
// Caches
//===----------------------------------------------------------------------===//

Node Forest::storeLossy(CacheEntry key, Node result) {
  if (meter.isStopped())
    return Empty;
  key.result = result;
  lossyCache[key.hash() & (lossyCache.size() - 1)] = key;
  if (++lossyStoreCount > 2 * lossyCache.size() && lossyCache.size() < 4 * uniqueTable.size() &&
      mayAllocateBytes(2 * lossyCache.size() * sizeof(CacheEntry))) {
    for (const CacheEntry &entry : std::exchange(lossyCache, LargeTable<CacheEntry>(2 * lossyCache.size())))
      if (entry.node != Empty)
        lossyCache[entry.hash() & (lossyCache.size() - 1)] = entry;
    lossyStoreCount = 0;
  }
  return result;
}

static void insertEntry(LargeTable<ImageEntry> &table, const ImageEntry &entry) {
  size_t mask = table.size() - 1, at = entry.hash() & mask;
  while (table[at].node != Empty)
    at = (at + 1) & mask;
  table[at] = entry;
}

bool Forest::lookUpImage(ImageEntry &key) const {
  size_t mask = imageCache.size() - 1, at = key.hash() & mask;
  while (imageCache[at].node != Empty && imageCache[at].key() != key.key())
    at = (at + 1) & mask;
  key.result = imageCache[at].result;
  return imageCache[at].node != Empty;
}

void Forest::rehashImageCache(size_t slots) {
  if (mayAllocateBytes(slots * sizeof(ImageEntry)))
    for (const ImageEntry &entry : std::exchange(imageCache, LargeTable<ImageEntry>(slots)))
      if (entry.node != Empty)
        insertEntry(imageCache, entry);
}

Node Forest::storeImage(ImageEntry key, Node result) {
  if (meter.isStopped())
    return Empty;
  key.result = result;
  insertEntry(imageCache, key);
  if (5 * ++imageEntryCount > 3 * imageCache.size())
    rehashImageCache(2 * imageCache.size());
  return result;
}

//===----------------------------------------------------------------------===//
// Garbage collection
//===----------------------------------------------------------------------===//

void Forest::markReachable(Node root, std::vector<bool> &isAlive) const {
  if (isAlive[root])
    return;
  isAlive[root] = true;
  for (Edge edge : edges(root))
    markReachable(edge.child, isAlive);
}

void Forest::collectGarbage(ArrayRef<Node> roots) {
  if (!mayAllocateBytes(imageCache.size() * sizeof(ImageEntry) + edgeCount * sizeof(Edge)))
    return;
  chargeAccesses(nodeCount() + imageEntryCount);
  std::vector<bool> isAlive(records.size());
  isAlive[Empty] = isAlive[TrueTerminal] = true;
  for (Node root : roots)
    markReachable(root, isAlive);
  auto isAboutLiving = [&](const ImageEntry &entry) {
    return isAlive[entry.node] && isAlive[entry.base] && isAlive[entry.within];
  };
  // Keep the cached results for live nodes. They are likely to be needed again, and may have been very expensive.
  for (const ImageEntry &entry : imageCache)
    if (isAboutLiving(entry))
      markReachable(entry.result, isAlive);
  imageEntryCount = 0;
  for (const ImageEntry &entry : std::exchange(imageCache, LargeTable<ImageEntry>(imageCache.size())))
    if (entry.node != Empty && isAboutLiving(entry) && isAlive[entry.result]) {
      insertEntry(imageCache, entry);
      ++imageEntryCount;
    }
  std::fill(lossyCache.begin(), lossyCache.end(), CacheEntry());

  std::vector<LargeTable<Edge>> old = std::exchange(arena, {});
  freeNodes.clear();
  edgeCount = 0;
  for (Node node = static_cast<Node>(records.size()) - 1; node > TrueTerminal; --node) {
    if (isAlive[node]) {
      records[node].edges = allocateEdges(edges(node));
    } else {
      records[node] = {};
      freeNodes.push_back(node);
    }
  }
  old.clear();
  rehashUniqueTable(uniqueTable.size());
  // Raise the threshold even if little survives, so that a search cannot keep losing the results that it needs next.
  nextCollectionBytes = std::max(nextCollectionBytes + nextCollectionBytes / 8, 3 * bytesInUse());
}

} // namespace tenon::diagram
