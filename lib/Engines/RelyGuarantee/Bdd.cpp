//===- Bdd.cpp - Binary decision diagrams ---------------------------------===//

#include "Bdd.h"

#include "tenon/Support/ExpensiveChecks.h"

#include "llvm/ADT/BitVector.h"
#include "llvm/ADT/DenseMap.h"
#include "llvm/ADT/STLExtras.h"

#include <algorithm>
#include <utility>

using namespace llvm;

namespace tenon::rely {

constexpr Level LevelOfConstants = ~Level(0);
constexpr Work WorkOfCall = 40;
constexpr size_t FirstSlots = 1 << 12, MostSlots = 1 << 28, SlotsPerResult = 4;
constexpr uint32_t IdMask = MostSlots - 1;

static size_t mixed(uint64_t a, uint64_t b) {
  uint64_t hash = (a ^ (a >> 29)) * 0x9E3779B97F4A7C15 + (b ^ (b >> 31)) * 0xC2B2AE3D27D4EB4F;
  return hash >> 32;
}

/// Returns the node count below which no garbage is collected, since dead nodes are often needed again. With expensive checks the count is low, to expose nodes that are in use without a Bdd handle.
static size_t fewestNodesToCollect() {
  return hasExpensiveChecks() ? 1 << 10 : 3 << 17;
}

BddTable::BddTable(const Budget &budget)
    : budget(budget), nodes{{LevelOfConstants, 0, 0}, {LevelOfConstants, 1, 1}}, handleCounts(2),
      nextCollection(fewestNodesToCollect()), slots(FirstSlots), operationCache(FirstSlots / SlotsPerResult) {}

bool BddTable::spend(Work work) {
  unreportedWork += work;
  if (unreportedWork >= WorkPerMillisecond) {
    reportedWork += unreportedWork;
    stop(budget.spend(std::exchange(unreportedWork, 0)));
  }
  return !isOutOfBudget();
}

static uint32_t hashOf(Level level, uint32_t low, uint32_t high) {
  return mixed(level, uint64_t(low) << 32 | high);
}

uint32_t &BddTable::slotOf(const Node &node, uint32_t hash) {
  for (size_t position = hash;; ++position) {
    uint32_t &slot = slots[position & (slots.size() - 1)];
    if (slot == 0 || ((slot ^ hash) <= IdMask && nodes[slot & IdMask] == node))
      return slot;
  }
}

void BddTable::fillSlots(size_t count) {
  slots.assign(count, 0);
  for (Id id = 2; id < nodes.size(); ++id)
    if (const Node &node = nodes[id]; node.low != node.high) {
      uint32_t hash = hashOf(node.level, node.low, node.high);
      slotOf(node, hash) = (hash & ~IdMask) | id;
    }
}

void BddTable::collectGarbage() {
  BitVector isLive(nodes.size());
  isLive.set(0, 2);
  SmallVector<Id> pending;
  for (Id id = 2; id < nodes.size(); ++id)
    if (handleCounts[id] > 0)
      pending.push_back(id);
  while (!pending.empty())
    if (Id id = pending.pop_back_val(); !isLive[id]) {
      isLive.set(id);
      pending.append({nodes[id].low, nodes[id].high});
    }
  freeNodes.clear();
  for (Id id = nodes.size(); id-- > 0;)
    if (!isLive[id]) {
      nodes[id] = {};
      freeNodes.push_back(id);
    }
  fillSlots(slots.size());
  for (Result &known : operationCache)
    if (!isLive[known.call.a] || !isLive[known.call.b] || !isLive[known.call.c] || !isLive[known.node])
      known = {};
  // A collection scans the whole table, so wait until a fixed fraction of it has filled up.
  nextCollection = std::max({fewestNodesToCollect(), 2 * nodesInUse(), slots.size() / 8 * 3});
}

Bdd BddTable::finish(Id result) {
  Bdd handle(this, result);
  if (nodesInUse() >= nextCollection)
    collectGarbage();
  return handle;
}

void BddTable::grow() {
  size_t count = 2 * slots.size();
  if (count > MostSlots ||
      !budget.allows(count * (sizeof(Id) + (sizeof(Node) + sizeof(uint32_t)) / 2 + sizeof(Result) / SlotsPerResult)))
    return stop(Budget::Limit::Memory);
  fillSlots(count);
  for (const Result &known : std::exchange(operationCache, std::vector<Result>(count / SlotsPerResult)))
    resultOf(known.call) = known;
}

BddTable::Id BddTable::make(Level level, Id low, Id high) {
  if (low == high || isOutOfBudget())
    return low;
  if (2 * nodesInUse() >= slots.size())
    grow();
  uint32_t hash = hashOf(level, low, high), &slot = slotOf({level, low, high}, hash);
  if (slot != 0)
    return slot & IdMask;
  if (freeNodes.empty()) {
    freeNodes.push_back(nodes.size());
    nodes.emplace_back();
    handleCounts.push_back(0);
  }
  Id id = freeNodes.back();
  freeNodes.pop_back();
  nodes[id] = {level, low, high};
  slot = (hash & ~IdMask) | id;
  return id;
}

BddTable::Result &BddTable::resultOf(const Call &call) {
  size_t hash = mixed(uint64_t(call.a) << 32 | call.b, uint64_t(call.operation) << 32 | call.c);
  return operationCache[hash & (operationCache.size() - 1)];
}

BddTable::Id BddTable::remember(const Call &call, Id node) {
  resultOf(call) = {call, node};
  return node;
}

BddTable::Id BddTable::branch(Id node, Level level, bool value) const {
  const Node &top = nodes[node];
  return top.level != level ? node : value ? top.high : top.low;
}

BddTable::Id BddTable::ifThenElse(Id condition, Id then, Id otherwise) {
  if (condition <= 1)
    return condition ? then : otherwise;
  then = then == condition ? 1 : then;
  otherwise = otherwise == condition ? 0 : otherwise;
  if (then == otherwise)
    return then;
  if (then == 1 && otherwise == 0)
    return condition;
  Call call{Operation::Choose, condition, then, otherwise};
  if (const Result &known = resultOf(call); known.call == call)
    return known.node;
  if (!spend(WorkOfCall))
    return 0;
  Level top = std::min({nodes[condition].level, nodes[then].level, nodes[otherwise].level});
  Id low = ifThenElse(branch(condition, top, false), branch(then, top, false), branch(otherwise, top, false));
  Id high = ifThenElse(branch(condition, top, true), branch(then, top, true), branch(otherwise, top, true));
  return remember(call, make(top, low, high));
}

bool BddTable::intersects(Id a, Id b) {
  if (a <= 1 || b <= 1 || a == b)
    return a != 0 && b != 0;
  Call call{Operation::Meets, a, b, 0};
  if (const Result &known = resultOf(call); known.call == call)
    return known.node;
  if (!spend(WorkOfCall))
    return false;
  Level top = std::min(nodes[a].level, nodes[b].level);
  return remember(call, intersects(branch(a, top, false), branch(b, top, false)) ||
                            intersects(branch(a, top, true), branch(b, top, true)));
}

BddTable::Id BddTable::andExists(Id bits, Id a, Id b) {
  if (a == 0 || b == 0 || (a == 1 && b == 1))
    return a != 0 && b != 0;
  Level top = std::min(nodes[a].level, nodes[b].level);
  while (nodes[bits].level < top)
    bits = nodes[bits].high;
  if (bits <= 1)
    return ifThenElse(a, b, 0);
  Call call{Operation::AndExists, bits, a, b};
  if (const Result &known = resultOf(call); known.call == call)
    return known.node;
  if (!spend(WorkOfCall))
    return 0;
  bool isForgotten = nodes[bits].level == top;
  Id low = andExists(bits, branch(a, top, false), branch(b, top, false));
  if (isForgotten && low == 1)
    return remember(call, 1);
  Id high = andExists(bits, branch(a, top, true), branch(b, top, true));
  return remember(call, isForgotten ? ifThenElse(low, 1, high) : make(top, low, high));
}

BddTable::Id BddTable::simplify(Id node, Id care) {
  if (node <= 1 || care <= 1)
    return node;
  if (node == care)
    return 1;
  Call call{Operation::Simplify, node, care, 0};
  if (const Result &known = resultOf(call); known.call == call)
    return known.node;
  if (!spend(WorkOfCall))
    return 0;
  Node top = nodes[node];
  if (nodes[care].level < top.level)
    return remember(call, simplify(node, ifThenElse(nodes[care].low, 1, nodes[care].high)));
  Id lowCare = branch(care, top.level, false), highCare = branch(care, top.level, true);
  Id low = simplify(top.low, lowCare), high = simplify(top.high, highCare);
  return remember(call, lowCare == 0 ? high : highCare == 0 ? low : make(top.level, low, high));
}

BddTable::Id BddTable::shift(Id node, Row row) {
  if (node <= 1)
    return node;
  Call call{Operation::Shift, node, row, 0};
  if (const Result &known = resultOf(call); known.call == call)
    return known.node;
  if (!spend(WorkOfCall))
    return 0;
  Node top = nodes[node];
  Id low = shift(top.low, row), high = shift(top.high, row);
  assert(isOutOfBudget() || (top.level | After) < std::min(nodes[low].level, nodes[high].level));
  return remember(call, make((top.level & ~Level(After)) | row, low, high));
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
  return table->finish(table->ifThenElse(node, then.node, otherwise.node));
}

Bdd Bdd::andExists(const Bdd &bits, const Bdd &other) const {
  return bits.table ? bits.table->finish(bits.table->andExists(bits.node, node, other.node)) : *this & other;
}

Bdd Bdd::restrictTo(const Bdd &care) const {
  return table ? table->finish(table->simplify(node, care.node)) : *this;
}

Bdd Bdd::movedToRow(Row row) const {
  return table ? table->finish(table->shift(node, row)) : *this;
}

APInt Bdd::count(unsigned bits) const {
  DenseMap<uint32_t, APInt> counts{{0, APInt::getZero(bits + 2)}, {1, APInt::getOneBitSet(bits + 2, bits)}};
  auto countOf = [&](uint32_t id, auto &self) -> APInt {
    if (auto known = counts.find(id); known != counts.end())
      return known->second;
    APInt sum = self(table->nodes[id].low, self) + self(table->nodes[id].high, self);
    return counts[id] = sum.lshr(1);
  };
  return countOf(node, countOf);
}

Bdd allOf(std::vector<Bdd> parts) {
  auto topOf = [](const Bdd &part) { return part.table ? part.table->nodes[part.node].level : LevelOfConstants; };
  llvm::erase_if(parts, std::mem_fn(&Bdd::isTrue));
  stable_sort(parts, [&](const Bdd &a, const Bdd &b) { return topOf(a) > topOf(b); });
  Bdd all = Bdd::of(true);
  for (const Bdd &part : parts)
    all = part & all;
  return all;
}

} // namespace tenon::rely
