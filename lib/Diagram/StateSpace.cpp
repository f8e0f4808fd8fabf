//===- StateSpace.cpp - Sets of states under one order of variables -------===//
//
// A node is saturated if no event that lies wholly at or below its level leads out of its set. fire() returns the
// saturated image of a node, and saturates each node that it builds before anybody sees it. Backward it stays within a
// second node, as in Zhao and Ciardo, "Symbolic CTL Model Checking of Asynchronous Systems Using Constrained
// Saturation", 2009.
//
//===----------------------------------------------------------------------===//

#include "StateSpace.h"

#include "llvm/ADT/STLExtras.h"

using namespace llvm;

namespace tenon::diagram {

enum StateSpaceTag : uint32_t { WithoutTag = Forest::FirstFreeTag, MeetsTag };

static std::vector<uint32_t> levelsOf(const Order &order) {
  std::vector<uint32_t> levels(order.size());
  for (auto [position, variable] : enumerate(order))
    levels[variable] = position + 1;
  return levels;
}

static std::vector<uint32_t> sizesOf(const Encoding &encoding, const Order &order) {
  std::vector<uint32_t> sizes{0};
  for (uint32_t variable : order)
    sizes.push_back(encoding.variables[variable].lts->stateCount());
  return sizes;
}

StateSpace::StateSpace(std::shared_ptr<const Encoding> source, Order given, Meter &meter, size_t firstCollection)
    : encoding(std::move(source)), order(std::move(given)), meter(meter), forest(meter, firstCollection),
      relations(levelsOf(order), sizesOf(*encoding, order), meter), levelOf(levelsOf(order)), frames(height() + 1) {
  for (uint32_t level = 1; level <= height(); ++level) {
    frames[level].children.resize(variableAt(level).lts->stateCount());
    frames[level].isQueued.resize(frames[level].children.size());
    meter.spend(500 + 2 * frames[level].children.size());
  }
  if (any_of(encoding->events, [](const Event &event) { return event.isLow; })) {
    std::vector<Relations::Choice> high;
    for (const Event &event : encoding->events)
      if (!event.isLow)
        high.push_back(relations.choiceOf(event.enabled));
    someHighEvent = relations.unite(high);
  }
  addEvents(Relations::Mode::Forward);
}

RelationId StateSpace::relationOf(ArrayRef<Relations::Choice> singles, bool isLow, Relations::Mode mode) {
  return relations.relation(relations.unite(singles), isLow ? someHighEvent : Never, mode);
}

void StateSpace::addEvents(Relations::Mode mode) {
  bool isForward = mode == Relations::Mode::Forward;
  for (bool isLow : {false, true}) {
    std::vector<std::vector<Relations::Choice>> moves(frames.size()), failures(frames.size());
    auto file = [&](auto &byLevel, const Conjunction &conjunction) {
      Relations::Choice choice = relations.choiceOf(conjunction);
      byLevel[std::max(relations.topOfChoice(choice), relations.topOfChoice(isLow ? someHighEvent : Never))].push_back(
          choice);
    };
    for (const Event &event : encoding->events) {
      if (event.isLow == isLow && event.changesState)
        file(moves, *event.moves);
      if (event.isLow == isLow && isForward)
        for (const Conjunction &failure : event.failures)
          file(failures, failure);
    }
    for (auto [level, frame] : enumerate(frames)) {
      if (RelationId relation = relationOf(moves[level], isLow, mode); relation != Never)
        (isForward ? frame.forward : frame.backward).push_back(relation);
      if (RelationId relation = relationOf(failures[level], isLow); relation != Never)
        frame.failing.push_back(relation);
    }
  }
}

//===----------------------------------------------------------------------===//
// Saturation
//===----------------------------------------------------------------------===//

// `within` is Empty in the forward direction. The relation Never asks to saturate a node that may not be saturated yet.

inline Node StateSpace::fire(uint32_t level, Node node, RelationId relation, Node within) {
  if (level == 0 || (relation == Same && within == Empty) || (relation <= Same && node == within))
    return node;
  CacheEntry key{node, relation == Same ? Never : relation, within};
  if (!forest.spend(1))
    return Empty;
  if (forest.lookUp(key))
    return key.result;
  if (auto known = unfinished.find({node, key.operand}); known != unfinished.end()) {
    hasSeenError = true;
    return known->second;
  }
  Node image = build(level, node, key.operand, within);
  return hasSeenError ? unfinished[{node, key.operand}] = image : forest.store(key, image);
}

inline void StateSpace::apply(uint32_t level, Move move, Node source, Node within, bool isOwn) {
  if (hasSeenError || (within != Empty && (within = forest.child(within, move.to)) == Empty))
    return;
  Frame &frame = frames[level];
  if (within != Empty && frame.children[move.to] == within)
    return;
  Node image = fire(level - 1, source, move.next, within), old = frame.children[move.to];
  Node both = forest.unite(old, image);
  if (both == old || both == Empty)
    return;
  if (old == Empty)
    frame.used.push_back(move.to);
  frame.children[move.to] = both;
  if (!frame.isQueued[move.to]) {
    frame.isQueued[move.to] = true;
    frame.queue.push_back(move.to);
  }
  if (frame.log)
    frame.log->push_back({move, source, image, isOwn});
}

void StateSpace::saturate(uint32_t level, Node within) {
  Frame &frame = frames[level];
  for (size_t next = 0; next < frame.queue.size() && !hasSeenError && !meter.isStopped(); ++next) {
    uint32_t value = frame.queue[next];
    frame.isQueued[value] = false;
    for (RelationId failing : isWatching ? ArrayRef(frame.failing) : std::nullopt)
      for (const Move &move : relations.rows(failing).of(value))
        hasSeenError = hasSeenError || meets(level - 1, frame.children[value], move.next);
    for (RelationId relation : within == Empty ? frame.forward : frame.backward) {
      ArrayRef<Move> moves = relations.rows(relation).of(value);
      for (const Move &move : moves)
        apply(level, move, frame.children[value], within, true);
      meter.spend(10 + 5 * moves.size());
    }
  }
}

Node StateSpace::build(uint32_t level, Node node, RelationId relation, Node within) {
  if (forest.isCollectionDue())
    collect();
  Frame &frame = frames[level];
  const Rows *rows = relations.top(relation) == level ? &relations.rows(relation) : nullptr;
  RelationId skip = rows ? rows->skip : relation;
  size_t count = forest.edges(node).size();
  for (size_t i = 0; i < count; ++i) {
    Edge edge = forest.edges(node)[i]; // A collection moves the edges.
    if (!rows || skip != Never)
      apply(level, {edge.value, edge.value, skip}, edge.child, within, false);
    if (rows)
      for (const Move &move : rows->of(edge.value))
        apply(level, move, edge.child, within, false);
  }
  forest.spend(2);
  saturate(level, within);

  if (!is_sorted(frame.used))
    sort(frame.used);
  size_t start = forest.begin();
  for (uint32_t value : frame.used) {
    forest.push(value, std::exchange(frame.children[value], Empty));
    frame.isQueued[value] = false;
  }
  meter.spend(20 + 6 * count + 10 * frame.used.size());
  frame.used.clear();
  frame.queue.clear();
  Node result = forest.finish(start);
  // Each node of the forward direction is a part of the reachable states, and so is each backward one.
  meter.reachable = std::max(meter.reachable, forest.greatestSize());
  return result;
}

/// The operands of the calls that are under way are parts of those of the first call, or of the frames.
void StateSpace::collect() {
  std::vector<Node> roots = kept;
  for (const Frame &frame : frames) {
    for (uint32_t value : frame.used)
      roots.push_back(frame.children[value]);
    for (const Firing &firing : frame.log ? ArrayRef(*frame.log) : std::nullopt)
      roots.insert(roots.end(), {firing.source, firing.image});
  }
  for (const auto &[key, image] : unfinished)
    roots.insert(roots.end(), {key.first, image});
  forest.collect(roots);
}

Node StateSpace::reach(const Point &from) {
  hasSeenError = false;
  unfinished.clear();
  kept.push_back(forest.singleton(from));
  Node states = fire(height(), kept.back(), Never, Empty);
  kept.pop_back();
  return states;
}

Node StateSpace::reachBack(Node targets, Node within) {
  if (targets == Empty || within == Empty)
    return Empty;
  if (!std::exchange(hasBackward, true))
    addEvents(Relations::Mode::Backward);
  kept.insert(kept.end(), {targets, within});
  Node states = fire(height(), targets, Never, within);
  kept.resize(kept.size() - 2);
  return states;
}

//===----------------------------------------------------------------------===//
// Conditions
//===----------------------------------------------------------------------===//

bool StateSpace::meets(uint32_t level, Node node, RelationId relation) {
  if (relation <= Same)
    return relation == Same;
  CacheEntry key{node, relation, MeetsTag};
  if (!forest.spend(1))
    return false;
  if (forest.recall(key))
    return key.result == Unit;
  const Rows *rows = relations.top(relation) == level ? &relations.rows(relation) : nullptr;
  bool isMet = any_of(forest.edges(node), [&](Edge edge) {
    meter.spend(6);
    return meets(level - 1, edge.child, rows ? rows->skip : relation) ||
           (rows &&
            any_of(rows->of(edge.value), [&](const Move &move) { return meets(level - 1, edge.child, move.next); }));
  });
  forest.spend(2);
  return forest.remember(key, isMet ? Unit : Empty) == Unit;
}

/// The events that lie lowest come first, because they often leave nothing for the others to look at.
Node StateSpace::without(uint32_t level, Node node, RelationId relation) {
  if (relation == Never || node == Empty)
    return node;
  CacheEntry key{node, relation, WithoutTag};
  if (relation == Same || !forest.spend(1))
    return Empty;
  if (forest.recall(key))
    return key.result;
  const Rows *rows = relations.top(relation) == level ? &relations.rows(relation) : nullptr;
  size_t start = forest.begin();
  for (Edge edge : forest.edges(node)) {
    Node rest = without(level - 1, edge.child, rows ? rows->skip : relation);
    for (const Move &move : rows ? rows->of(edge.value) : std::nullopt)
      rest = without(level - 1, rest, move.next);
    forest.push(edge.value, rest);
    meter.spend(10);
  }
  forest.spend(2);
  return forest.remember(key, forest.finish(start));
}

Node StateSpace::withoutSteps(Node set, function_ref<bool(const Event &)> isMeant) {
  // Where a low event must yield, another one is possible.
  bool isGuarded = any_of(encoding->events, [&](const Event &event) { return !event.isLow && !isMeant(event); });
  std::array<std::vector<Relations::Choice>, 2> enabled;
  for (const Event &event : encoding->events)
    if (meter.spend(20) && isMeant(event))
      enabled[event.isLow && isGuarded].push_back(relations.choiceOf(event.enabled));
  for (bool isLow : {false, true})
    set = without(height(), set, relationOf(enabled[isLow], isLow));
  return set;
}

Node StateSpace::withoutFailures(Node set) {
  std::array<std::vector<Relations::Choice>, 2> failures;
  for (const Event &event : encoding->events)
    for (const Conjunction &failure : event.failures)
      failures[event.isLow].push_back(relations.choiceOf(failure));
  for (bool isLow : {false, true})
    set = without(height(), set, relationOf(failures[isLow], isLow));
  return set;
}

Node StateSpace::without(Node set, ArrayRef<Conjunction> conditions) {
  std::vector<Relations::Choice> singles;
  for (const Conjunction &condition : conditions)
    singles.push_back(relations.choiceOf(condition));
  return without(height(), set, relationOf(singles, false));
}

} // namespace tenon::diagram
