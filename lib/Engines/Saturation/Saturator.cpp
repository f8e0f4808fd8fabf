//===- Saturator.cpp - Sets of states under one order of variables --------===//
//
// A node is saturated if no event that lies wholly at or below its level leads out of its set. Each node is saturated
// as it is built, before it is used. Backward saturation is constrained to a second node, as in Zhao and Ciardo,
// "Symbolic CTL Model Checking of Asynchronous Systems Using Constrained Saturation", 2009.
//
// The published algorithm saturates an image separately and then unites it with the known states. Here an image is
// added to the known set during the descent. So events are fired again only from values with new states, and the
// intermediate nodes stay close to the final ones.
//
//===----------------------------------------------------------------------===//

#include "Saturator.h"

#include "llvm/ADT/STLExtras.h"

using namespace llvm;

namespace tenon::diagram {

enum SaturatorTag : uint32_t { LackingTag = Forest::FirstFreeTag, MeetsTag };

static std::vector<uint32_t> levelsOf(const Order &order) {
  std::vector<uint32_t> levels(order.size());
  for (auto [position, variable] : enumerate(order))
    levels[variable] = position + 1;
  return levels;
}

Saturator::Saturator(Order given, RelationTable &table, Meter &meter, size_t firstCollectionBytes)
    : order(std::move(given)), levelOf(levelsOf(order)), meter(meter), forest(meter, firstCollectionBytes),
      table(table), frames(height() + 1) {}

//===----------------------------------------------------------------------===//
// Saturation
//===----------------------------------------------------------------------===//

inline Node Saturator::fire(uint32_t level, Request request) {
  if (level == 0)
    return Unit;
  if (request.relation == Same && request.within == Empty)
    return forest.unite(request.node, request.base);
  if (request.relation <= Same && (request.node == request.base || request.node == request.within))
    return request.node;
  ImageEntry entry = request.key();
  if (!forest.spend(1))
    return Empty;
  if (forest.lookUpImage(entry))
    return entry.result;
  if (auto known = interruptedImages.find(entry.key()); known != interruptedImages.end()) {
    hasSeenError = true;
    return known->second;
  }
  Node result = build(level, request);
  return hasSeenError ? interruptedImages[entry.key()] = result : forest.storeImage(entry, result);
}

inline void Saturator::apply(uint32_t level, const Move &move, Node source, Node within, bool isLevelEvent) {
  Frame &frame = frames[level];
  if (move.to >= frame.slots.size())
    frame.slots.resize(move.to + 1);
  Frame::Slot &slot = frame.slots[move.to];
  if (hasSeenError || (within != Empty && ((within = forest.child(within, move.to)) == Empty || within == slot.child)))
    return;
  Node grown = fire(level - 1, {source, move.next, slot.child, within});
  if (grown == slot.child || grown == Empty)
    return;
  if (frame.log)
    frame.log->push_back({move, source, slot.child, grown, isLevelEvent});
  if (slot.child == Empty) {
    frame.used.push_back(move.to);
    table.noteValue(level, move.to);
  } else {
    frame.formerChildren.push_back(slot.child);
  }
  slot.child = grown;
  if (!std::exchange(slot.isQueued, true))
    frame.queue.push_back(move.to);
}

void Saturator::saturate(uint32_t level, Node within) {
  Frame &frame = frames[level];
  for (size_t next = 0; next < frame.queue.size() && !hasSeenError && !meter.isStopped(); ++next) {
    uint32_t value = frame.queue[next];
    frame.slots[value].isQueued = false;
    for (RelationId failing : stopsOnError ? ArrayRef(frame.failing) : ArrayRef<RelationId>())
      for (const Move &move : table.rows(failing).of(value))
        hasSeenError = hasSeenError || hasStepFrom(level - 1, frame.slots[value].child, move.next);
    for (RelationId relation : within == Empty ? frame.forward : frame.backward) {
      ArrayRef<Move> moves = table.rows(relation).of(value);
      for (const Move &move : moves)
        apply(level, move, frame.slots[value].child, within, true);
      meter.spend(10 + 5 * moves.size());
    }
  }
}

Node Saturator::build(uint32_t level, const Request &request) {
  if (forest.isCollectionDue())
    collect();
  Frame &frame = frames[level];
  for (Edge edge : forest.edges(request.base)) {
    frame.slots[edge.value].child = edge.child;
    frame.used.push_back(edge.value);
  }
  const Rows *rows = table.top(request.relation) == level ? &table.rows(request.relation) : nullptr;
  size_t count = forest.edges(request.node).size();
  for (size_t i = 0; i < count; ++i) {
    Edge edge = forest.edges(request.node)[i]; // Look up again, since a collection moves the edges.
    if (!rows || rows->skip != Never)
      apply(level, {edge.value, edge.value, rows ? rows->skip : request.relation}, edge.child, request.within, false);
    for (const Move &move : rows ? rows->of(edge.value) : ArrayRef<Move>())
      apply(level, move, edge.child, request.within, false);
  }
  saturate(level, request.within);

  bool hasGrown = !frame.queue.empty();
  if (hasGrown && !is_sorted(frame.used))
    sort(frame.used);
  size_t start = forest.begin();
  for (uint32_t value : frame.used)
    if (Node child = std::exchange(frame.slots[value], {}).child; hasGrown)
      forest.push(value, child);
  forest.spend(4);
  meter.spend(30 + 6 * count + 8 * frame.used.size());
  frame.used.clear();
  frame.queue.clear();
  frame.formerChildren.clear();
  Node result = hasGrown ? forest.finish(start) : request.base;
  // Every node is part of the reachable states, even in a backward search, so its cardinality is a lower bound on their number.
  meter.reachable = std::max(meter.reachable, forest.greatestSize());
  return result;
}

/// Collects garbage. The operands of the active calls need no roots, since they are reachable from the first call's
/// operands or from the frames.
void Saturator::collect() {
  std::vector<Node> roots = gcRoots;
  for (const Frame &frame : frames) {
    append_range(roots, frame.formerChildren);
    for (uint32_t value : frame.used)
      roots.push_back(frame.slots[value].child);
  }
  for (const auto &[key, result] : interruptedImages)
    roots.insert(roots.end(), {std::get<0>(key), std::get<2>(key), result});
  forest.collect(roots);
}

Node Saturator::closure(Node from, Node within) {
  if (within == Empty) {
    hasSeenError = false;
    interruptedImages.clear();
  }
  gcRoots.insert(gcRoots.end(), {from, within});
  Node states = fire(height(), {from, Never, Empty, within});
  gcRoots.resize(gcRoots.size() - 2);
  return states;
}

//===----------------------------------------------------------------------===//
// Conditions
//===----------------------------------------------------------------------===//

bool Saturator::hasStepFrom(uint32_t level, Node node, RelationId relation) {
  if (relation <= Same)
    return relation == Same;
  CacheEntry key{node, relation, MeetsTag};
  if (!forest.spend(1))
    return false;
  if (forest.lookUpRecent(key))
    return key.result == Unit;
  const Rows *rows = table.top(relation) == level ? &table.rows(relation) : nullptr;
  bool isMet = any_of(forest.edges(node), [&](Edge edge) {
    meter.spend(6);
    return hasStepFrom(level - 1, edge.child, rows ? rows->skip : relation) ||
           (rows && any_of(rows->of(edge.value),
                           [&](const Move &move) { return hasStepFrom(level - 1, edge.child, move.next); }));
  });
  forest.spend(2);
  return forest.storeRecent(key, isMet ? Unit : Empty) == Unit;
}

/// Applies the lowest events first, because they often leave no states for the others to examine.
Node Saturator::withoutStepIn(uint32_t level, Node node, RelationId relation) {
  if (relation == Never || node == Empty)
    return node;
  CacheEntry key{node, relation, LackingTag};
  if (relation == Same || !forest.spend(1))
    return Empty;
  if (forest.lookUpRecent(key))
    return key.result;
  const Rows *rows = table.top(relation) == level ? &table.rows(relation) : nullptr;
  size_t start = forest.begin();
  for (Edge edge : forest.edges(node)) {
    Node rest = withoutStepIn(level - 1, edge.child, rows ? rows->skip : relation);
    for (const Move &move : rows ? rows->of(edge.value) : ArrayRef<Move>())
      rest = withoutStepIn(level - 1, rest, move.next);
    forest.push(edge.value, rest);
    meter.spend(10);
  }
  forest.spend(2);
  return forest.storeRecent(key, forest.finish(start));
}

} // namespace tenon::diagram
