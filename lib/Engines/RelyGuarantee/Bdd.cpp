//===- Bdd.cpp - Binary decision diagrams ---------------------------------===//

#include "Bdd.h"

#include "tenon/Support/ExpensiveChecks.h"
#include "tenon/Support/Tuning.h"

#include "llvm/ADT/BitVector.h"
#include "llvm/ADT/DenseMap.h"
#include "llvm/ADT/STLExtras.h"

#include <algorithm>
#include <utility>

using namespace llvm;

namespace tenon::rely {

constexpr Level LevelOfConstants = ~Level(0);
constexpr size_t MaxUniqueTableSlots = 1 << 28;
constexpr uint32_t IdMask = MaxUniqueTableSlots - 1;

static size_t hashPair(uint64_t a, uint64_t b) {
  uint64_t hash = (a ^ (a >> 29)) * 0x9E3779B97F4A7C15 + (b ^ (b >> 31)) * 0xC2B2AE3D27D4EB4F;
  return hash >> 32;
}

/// Returns the node count below which no garbage is collected, since dead nodes are often needed again. With expensive
/// checks the count is low, to expose nodes that are in use without a Bdd handle.
static size_t minCollectionThreshold() {
  return hasExpensiveChecks() ? 1 << 10 : 3 << 17;
}

BddTable::BddTable(const Budget &budget)
    : budget(budget), nodes{{LevelOfConstants, 0, 0}, {LevelOfConstants, 1, 1}}, handleCounts(2),
      collectionThreshold(minCollectionThreshold()), uniqueTable(tuning::InitialBddUniqueTableSlots),
      operationCache(tuning::InitialBddUniqueTableSlots / tuning::BddSlotsPerCacheEntry) {}

bool BddTable::spend(Work work) {
  unreportedWork += work;
  if (unreportedWork >= WorkPerMillisecond) {
    reportedWork += unreportedWork;
    stop(budget.spend(std::exchange(unreportedWork, 0)));
  }
  return !isOutOfBudget();
}

static uint32_t hashOf(Level level, uint32_t low, uint32_t high) {
  return hashPair(level, uint64_t(low) << 32 | high);
}

uint32_t &BddTable::uniqueTableSlotOf(const Node &node, uint32_t hash) {
  for (size_t position = hash;; ++position) {
    uint32_t &slot = uniqueTable[position & (uniqueTable.size() - 1)];
    if (slot == 0 || ((slot ^ hash) <= IdMask && nodes[slot & IdMask] == node))
      return slot;
  }
}

void BddTable::rebuildUniqueTable(size_t count) {
  uniqueTable.assign(count, 0);
  for (NodeId id = 2; id < nodes.size(); ++id)
    if (const Node &node = nodes[id]; node.low != node.high) {
      uint32_t hash = hashOf(node.level, node.low, node.high);
      uniqueTableSlotOf(node, hash) = (hash & ~IdMask) | id;
    }
}

void BddTable::collectGarbage() {
  BitVector isLive(nodes.size());
  isLive.set(0, 2);
  SmallVector<NodeId> pending;
  for (NodeId id = 2; id < nodes.size(); ++id)
    if (handleCounts[id] > 0)
      pending.push_back(id);
  while (!pending.empty())
    if (NodeId id = pending.pop_back_val(); !isLive[id]) {
      isLive.set(id);
      pending.append({nodes[id].low, nodes[id].high});
    }
  freeNodes.clear();
  for (NodeId id = nodes.size(); id-- > 0;)
    if (!isLive[id]) {
      nodes[id] = {};
      freeNodes.push_back(id);
    }
  rebuildUniqueTable(uniqueTable.size());
  for (CacheEntry &known : operationCache)
    if (!isLive[known.key.a] || !isLive[known.key.b] || !isLive[known.key.c] || !isLive[known.result])
      known = {};
  // A collection scans the whole table, so wait until a fixed fraction of it has filled up.
  collectionThreshold = std::max({minCollectionThreshold(), 2 * nodesInUse(), uniqueTable.size() / 8 * 3});
}

Bdd BddTable::wrapResult(NodeId result) {
  Bdd handle(this, result);
  if (nodesInUse() >= collectionThreshold)
    collectGarbage();
  return handle;
}

void BddTable::grow() {
  size_t count = 2 * uniqueTable.size();
  if (count > MaxUniqueTableSlots || !budget.allows(count * (sizeof(NodeId) + (sizeof(Node) + sizeof(uint32_t)) / 2 +
                                                             sizeof(CacheEntry) / tuning::BddSlotsPerCacheEntry)))
    return stop(Budget::Limit::Memory);
  rebuildUniqueTable(count);
  for (const CacheEntry &known :
       std::exchange(operationCache, std::vector<CacheEntry>(count / tuning::BddSlotsPerCacheEntry)))
    cacheEntryFor(known.key) = known;
}

BddTable::NodeId BddTable::makeNode(Level level, NodeId low, NodeId high) {
  if (low == high || isOutOfBudget())
    return low;
  if (2 * nodesInUse() >= uniqueTable.size())
    grow();
  uint32_t hash = hashOf(level, low, high), &slot = uniqueTableSlotOf({level, low, high}, hash);
  if (slot != 0)
    return slot & IdMask;
  if (freeNodes.empty()) {
    freeNodes.push_back(nodes.size());
    nodes.emplace_back();
    handleCounts.push_back(0);
  }
  NodeId id = freeNodes.back();
  freeNodes.pop_back();
  nodes[id] = {level, low, high};
  slot = (hash & ~IdMask) | id;
  return id;
}

BddTable::CacheEntry &BddTable::cacheEntryFor(const CacheKey &call) {
  size_t hash = hashPair(uint64_t(call.a) << 32 | call.b, uint64_t(call.operation) << 32 | call.c);
  return operationCache[hash & (operationCache.size() - 1)];
}

BddTable::NodeId BddTable::cacheResult(const CacheKey &call, NodeId node) {
  cacheEntryFor(call) = {call, node};
  return node;
}

BddTable::NodeId BddTable::cofactor(NodeId node, Level level, bool value) const {
  const Node &top = nodes[node];
  return top.level != level ? node : value ? top.high : top.low;
}

BddTable::NodeId BddTable::ifThenElse(NodeId condition, NodeId then, NodeId otherwise) {
  if (condition <= 1)
    return condition ? then : otherwise;
  then = then == condition ? 1 : then;
  otherwise = otherwise == condition ? 0 : otherwise;
  if (then == otherwise)
    return then;
  if (then == 1 && otherwise == 0)
    return condition;
  CacheKey call{Operation::IfThenElse, condition, then, otherwise};
  if (const CacheEntry &known = cacheEntryFor(call); known.key == call)
    return known.result;
  if (!spend(tuning::WorkPerBddOperationStep))
    return 0;
  Level top = std::min({nodes[condition].level, nodes[then].level, nodes[otherwise].level});
  NodeId low = ifThenElse(cofactor(condition, top, false), cofactor(then, top, false), cofactor(otherwise, top, false));
  NodeId high = ifThenElse(cofactor(condition, top, true), cofactor(then, top, true), cofactor(otherwise, top, true));
  return cacheResult(call, makeNode(top, low, high));
}

bool BddTable::intersects(NodeId a, NodeId b) {
  if (a <= 1 || b <= 1 || a == b)
    return a != 0 && b != 0;
  CacheKey call{Operation::Intersects, a, b, 0};
  if (const CacheEntry &known = cacheEntryFor(call); known.key == call)
    return known.result;
  if (!spend(tuning::WorkPerBddOperationStep))
    return false;
  Level top = std::min(nodes[a].level, nodes[b].level);
  return cacheResult(call, intersects(cofactor(a, top, false), cofactor(b, top, false)) ||
                               intersects(cofactor(a, top, true), cofactor(b, top, true)));
}

BddTable::NodeId BddTable::andExists(NodeId bits, NodeId a, NodeId b) {
  if (a == 0 || b == 0 || (a == 1 && b == 1))
    return a != 0 && b != 0;
  Level top = std::min(nodes[a].level, nodes[b].level);
  while (nodes[bits].level < top)
    bits = nodes[bits].high;
  if (bits <= 1)
    return ifThenElse(a, b, 0);
  CacheKey call{Operation::AndExists, bits, a, b};
  if (const CacheEntry &known = cacheEntryFor(call); known.key == call)
    return known.result;
  if (!spend(tuning::WorkPerBddOperationStep))
    return 0;
  bool isForgotten = nodes[bits].level == top;
  NodeId low = andExists(bits, cofactor(a, top, false), cofactor(b, top, false));
  if (isForgotten && low == 1)
    return cacheResult(call, 1);
  NodeId high = andExists(bits, cofactor(a, top, true), cofactor(b, top, true));
  return cacheResult(call, isForgotten ? ifThenElse(low, 1, high) : makeNode(top, low, high));
}

BddTable::NodeId BddTable::restrictTo(NodeId node, NodeId care) {
  if (node <= 1 || care <= 1)
    return node;
  if (node == care)
    return 1;
  CacheKey call{Operation::Restrict, node, care, 0};
  if (const CacheEntry &known = cacheEntryFor(call); known.key == call)
    return known.result;
  if (!spend(tuning::WorkPerBddOperationStep))
    return 0;
  Node top = nodes[node];
  if (nodes[care].level < top.level)
    return cacheResult(call, restrictTo(node, ifThenElse(nodes[care].low, 1, nodes[care].high)));
  NodeId lowCare = cofactor(care, top.level, false), highCare = cofactor(care, top.level, true);
  NodeId low = restrictTo(top.low, lowCare), high = restrictTo(top.high, highCare);
  return cacheResult(call, lowCare == 0 ? high : highCare == 0 ? low : makeNode(top.level, low, high));
}

BddTable::NodeId BddTable::moveToFrame(NodeId node, TimeFrame frame) {
  if (node <= 1)
    return node;
  CacheKey call{Operation::MoveToFrame, node, frame, 0};
  if (const CacheEntry &known = cacheEntryFor(call); known.key == call)
    return known.result;
  if (!spend(tuning::WorkPerBddOperationStep))
    return 0;
  Node top = nodes[node];
  NodeId low = moveToFrame(top.low, frame), high = moveToFrame(top.high, frame);
  assert(isOutOfBudget() || (top.level | After) < std::min(nodes[low].level, nodes[high].level));
  return cacheResult(call, makeNode((top.level & ~Level(After)) | frame, low, high));
}

Bdd::Bdd(BddTable *owner, uint32_t node) : table(node > 1 ? owner : nullptr), node(node) {
  if (table)
    ++table->handleCounts[node];
}

Bdd::~Bdd() {
  if (table)
    --table->handleCounts[node];
}

bool Bdd::intersects(const Bdd &other) const {
  return table ? table->intersects(node, other.node) : isTrue() && !other.isFalse();
}

Bdd Bdd::ifThenElse(const Bdd &then, const Bdd &otherwise) const {
  if (!table)
    return isTrue() ? then : otherwise;
  return table->wrapResult(table->ifThenElse(node, then.node, otherwise.node));
}

Bdd Bdd::andExists(const Bdd &bits, const Bdd &other) const {
  return bits.table ? bits.table->wrapResult(bits.table->andExists(bits.node, node, other.node)) : *this & other;
}

Bdd Bdd::restrictTo(const Bdd &care) const {
  return table ? table->wrapResult(table->restrictTo(node, care.node)) : *this;
}

Bdd Bdd::movedToFrame(TimeFrame frame) const {
  return table ? table->wrapResult(table->moveToFrame(node, frame)) : *this;
}

APInt Bdd::countSatisfying(unsigned bits) const {
  DenseMap<uint32_t, APInt> counts{{0, APInt::getZero(bits + 2)}, {1, APInt::getOneBitSet(bits + 2, bits)}};
  auto countOf = [&](uint32_t id, auto &self) -> APInt {
    if (auto known = counts.find(id); known != counts.end())
      return known->second;
    APInt sum = self(table->nodes[id].low, self) + self(table->nodes[id].high, self);
    return counts[id] = sum.lshr(1);
  };
  return countOf(node, countOf);
}

Bdd conjunctionOf(std::vector<Bdd> parts) {
  auto topOf = [](const Bdd &part) { return part.table ? part.table->nodes[part.node].level : LevelOfConstants; };
  llvm::erase_if(parts, std::mem_fn(&Bdd::isTrue));
  stable_sort(parts, [&](const Bdd &a, const Bdd &b) { return topOf(a) > topOf(b); });
  Bdd all = Bdd::constant(true);
  for (const Bdd &part : parts)
    all = part & all;
  return all;
}

} // namespace tenon::rely
