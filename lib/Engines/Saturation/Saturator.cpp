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

enum SaturatorTag : uint32_t { StatesWithoutStepTag = Forest::FirstFreeTag, HasStepTag };

static std::vector<uint32_t> levelsOf(const VariableOrder &order) {
  std::vector<uint32_t> levels(order.size());
  for (auto [position, variable] : enumerate(order))
    levels[variable] = position + 1;
  return levels;
}

Saturator::Saturator(VariableOrder given, RelationTable &table, Meter &meter, size_t firstCollectionBytes)
    : order(std::move(given)), levelOf(levelsOf(order)), meter(meter), forest(meter, firstCollectionBytes),
      relationTable(table), frames(levelCount() + 1) {}

//===----------------------------------------------------------------------===//
// Saturation
//===----------------------------------------------------------------------===//

inline Node Saturator::computeImage(uint32_t level, ImageRequest request) {
  if (level == 0)
    return TrueTerminal;
  if (request.relation == IdentityRelation && request.within == Empty)
    return forest.unite(request.node, request.base);
  if (request.relation <= IdentityRelation && (request.node == request.base || request.node == request.within))
    return request.node;
  ImageEntry entry = request.key();
  if (!forest.chargeAccesses(1))
    return Empty;
  if (forest.lookUpImage(entry))
    return entry.result;
  if (auto known = interruptedImages.find(entry.key()); known != interruptedImages.end()) {
    hasSeenError = true;
    return known->second;
  }
  Node result = computeImageUncached(level, request);
  return hasSeenError ? interruptedImages[entry.key()] = result : forest.storeImage(entry, result);
}

inline void Saturator::applyMove(uint32_t level, const Move &move, Node source, Node within, bool isLevelEvent) {
  LevelFrame &frame = frames[level];
  if (move.to >= frame.slots.size())
    frame.slots.resize(move.to + 1);
  LevelFrame::Slot &slot = frame.slots[move.to];
  if (hasSeenError || (within != Empty && ((within = forest.child(within, move.to)) == Empty || within == slot.child)))
    return;
  Node grown = computeImage(level - 1, {source, move.next, slot.child, within});
  if (grown == slot.child || grown == Empty)
    return;
  if (frame.firingLog)
    frame.firingLog->push_back({move, source, slot.child, grown, isLevelEvent});
  if (slot.child == Empty) {
    frame.usedValues.push_back(move.to);
    relationTable.registerValue(level, move.to);
  } else {
    frame.formerChildren.push_back(slot.child);
  }
  slot.child = grown;
  if (!std::exchange(slot.isQueued, true))
    frame.worklist.push_back(move.to);
}

void Saturator::saturate(uint32_t level, Node within) {
  LevelFrame &frame = frames[level];
  for (size_t next = 0; next < frame.worklist.size() && !hasSeenError && !meter.isStopped(); ++next) {
    uint32_t value = frame.worklist[next];
    frame.slots[value].isQueued = false;
    for (RelationId failing : stopsOnError ? ArrayRef(frame.failureRelations) : ArrayRef<RelationId>())
      for (const Move &move : relationTable.topLevelMoves(failing).movesFrom(value))
        hasSeenError = hasSeenError || hasStepFrom(level - 1, frame.slots[value].child, move.next);
    for (RelationId relation : within == Empty ? frame.forwardRelations : frame.backwardRelations) {
      ArrayRef<Move> moves = relationTable.topLevelMoves(relation).movesFrom(value);
      for (const Move &move : moves)
        applyMove(level, move, frame.slots[value].child, within, true);
      meter.spend(10 + 5 * moves.size());
    }
  }
}

Node Saturator::computeImageUncached(uint32_t level, const ImageRequest &request) {
  if (forest.isCollectionDue())
    collectGarbage();
  LevelFrame &frame = frames[level];
  for (Edge edge : forest.edges(request.base)) {
    frame.slots[edge.value].child = edge.child;
    frame.usedValues.push_back(edge.value);
  }
  const LevelMoves *rows =
      relationTable.topLevel(request.relation) == level ? &relationTable.topLevelMoves(request.relation) : nullptr;
  size_t count = forest.edges(request.node).size();
  for (size_t i = 0; i < count; ++i) {
    Edge edge = forest.edges(request.node)[i]; // Look up again, since a collection moves the edges.
    if (!rows || rows->unchangedNext != EmptyRelation)
      applyMove(level, {edge.value, edge.value, rows ? rows->unchangedNext : request.relation}, edge.child,
                request.within, false);
    for (const Move &move : rows ? rows->movesFrom(edge.value) : ArrayRef<Move>())
      applyMove(level, move, edge.child, request.within, false);
  }
  saturate(level, request.within);

  bool hasGrown = !frame.worklist.empty();
  if (hasGrown && !is_sorted(frame.usedValues))
    sort(frame.usedValues);
  size_t start = forest.beginNode();
  for (uint32_t value : frame.usedValues)
    if (Node child = std::exchange(frame.slots[value], {}).child; hasGrown)
      forest.pushEdge(value, child);
  forest.chargeAccesses(4);
  meter.spend(30 + 6 * count + 8 * frame.usedValues.size());
  frame.usedValues.clear();
  frame.worklist.clear();
  frame.formerChildren.clear();
  Node result = hasGrown ? forest.finishNode(start) : request.base;
  // Every node is part of the reachable states, even in a backward search, so its cardinality is a lower bound on their
  // number.
  meter.reachableLowerBound = std::max(meter.reachableLowerBound, forest.maxCardinality());
  return result;
}

/// Collects garbage. The operands of the active calls need no roots, since they are reachable from the first call's
/// operands or from the frames.
void Saturator::collectGarbage() {
  std::vector<Node> roots = gcRoots;
  for (const LevelFrame &frame : frames) {
    append_range(roots, frame.formerChildren);
    for (uint32_t value : frame.usedValues)
      roots.push_back(frame.slots[value].child);
  }
  for (const auto &[key, result] : interruptedImages)
    roots.insert(roots.end(), {std::get<0>(key), std::get<2>(key), result});
  forest.collectGarbage(roots);
}

Node Saturator::closure(Node from, Node within) {
  if (within == Empty) {
    hasSeenError = false;
    interruptedImages.clear();
  }
  gcRoots.insert(gcRoots.end(), {from, within});
  Node states = computeImage(levelCount(), {from, EmptyRelation, Empty, within});
  gcRoots.resize(gcRoots.size() - 2);
  return states;
}

//===----------------------------------------------------------------------===//
// Conditions
//===----------------------------------------------------------------------===//

bool Saturator::hasStepFrom(uint32_t level, Node node, RelationId relation) {
  if (relation <= IdentityRelation)
    return relation == IdentityRelation;
  CacheEntry key{node, relation, HasStepTag};
  if (!forest.chargeAccesses(1))
    return false;
  if (forest.lookUpLossy(key))
    return key.result == TrueTerminal;
  const LevelMoves *rows = relationTable.topLevel(relation) == level ? &relationTable.topLevelMoves(relation) : nullptr;
  bool isMet = any_of(forest.edges(node), [&](Edge edge) {
    meter.spend(6);
    return hasStepFrom(level - 1, edge.child, rows ? rows->unchangedNext : relation) ||
           (rows && any_of(rows->movesFrom(edge.value),
                           [&](const Move &move) { return hasStepFrom(level - 1, edge.child, move.next); }));
  });
  forest.chargeAccesses(2);
  return forest.storeLossy(key, isMet ? TrueTerminal : Empty) == TrueTerminal;
}

/// Applies the lowest events first, because they often leave no states for the others to examine.
Node Saturator::statesWithoutStep(uint32_t level, Node node, RelationId relation) {
  if (relation == EmptyRelation || node == Empty)
    return node;
  CacheEntry key{node, relation, StatesWithoutStepTag};
  if (relation == IdentityRelation || !forest.chargeAccesses(1))
    return Empty;
  if (forest.lookUpLossy(key))
    return key.result;
  const LevelMoves *rows = relationTable.topLevel(relation) == level ? &relationTable.topLevelMoves(relation) : nullptr;
  size_t start = forest.beginNode();
  for (Edge edge : forest.edges(node)) {
    Node rest = statesWithoutStep(level - 1, edge.child, rows ? rows->unchangedNext : relation);
    for (const Move &move : rows ? rows->movesFrom(edge.value) : ArrayRef<Move>())
      rest = statesWithoutStep(level - 1, rest, move.next);
    forest.pushEdge(edge.value, rest);
    meter.spend(10);
  }
  forest.chargeAccesses(2);
  return forest.storeLossy(key, forest.finishNode(start));
}

} // namespace tenon::diagram
