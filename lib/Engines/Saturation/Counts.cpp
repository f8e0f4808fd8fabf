//===- Counts.cpp - Exact numbers of states and transitions ---------------===//

#include "Reachable.h"

#include "llvm/ADT/MapVector.h"
#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringExtras.h"

#include <cmath>
#include <limits>

using namespace llvm;

namespace tenon::diagram {

namespace {

/// Counts the states of a set, and the transitions that start in the set. For each relation, it visits only the levels
/// that the relation spans.
class DiagramCounter {
public:
  /// No state may have more than 2^stepBits outgoing steps. If `isDistinct` is set, the relations must have
  /// Relations::Mode::ForwardUniquePaths. Otherwise each path through the levels of a relation counts as one step.
  DiagramCounter(Saturator &space, Node set, double stepBits, bool isDistinct);
  DiagramCounter(StateSpace &space, Node set);

  APInt stateCount() { return countStepsFromNode(space.levelCount(), set, IdentityRelation); }
  APInt transitionCount(ArrayRef<RelationId> relations);

private:
  APInt countStepsFromNode(uint32_t level, Node node, RelationId relation);
  void countPathsToNodes();
  bool spend(size_t operations) {
    return space.meter.spend(operations * (countBitWidth <= 64 ? 20 : 45 + countBitWidth / 32));
  }

  Saturator &space;
  Node set;
  bool hasDistinctPaths;
  unsigned countBitWidth;
  std::vector<std::vector<Node>> layers;
  DenseMap<Node, APInt> pathCountToNode; ///< The number of paths from the root to each node.
  DenseMap<std::pair<Node, RelationId>, APInt> stepCountCache;
};

} // namespace

static double log2OfMaxOutDegree(const StateSpace &space) {
  double choices = 0;
  for (const Event &event : space.encoding->events) {
    double bits = 0;
    for (const VariableEffect &part : event.nonErrorEffects.value_or(Conjunction())) {
      size_t most = 1;
      for (size_t i = 0; i + most < part.effect->size(); ++i)
        while (i + most < part.effect->size() && (*part.effect)[i + most].first == (*part.effect)[i].first)
          ++most;
      bits += std::log2(most);
    }
    choices = std::max(choices, bits);
  }
  return choices + std::log2(space.encoding->events.size() + 1);
}

DiagramCounter::DiagramCounter(Saturator &space, Node set, double stepBits, bool isDistinct)
    : space(space), set(set), hasDistinctPaths(isDistinct) {
  double bits = std::log2(std::max(space.forest.cardinality(set), 1.0));
  if (space.forest.cardinality(set) == std::numeric_limits<double>::max())
    for (uint32_t level = 1; level <= space.levelCount(); ++level)
      bits += std::log2(space.valueCount(level));
  countBitWidth = std::max(64u, static_cast<unsigned>(bits + stepBits) + 4);
}

DiagramCounter::DiagramCounter(StateSpace &space, Node set)
    : DiagramCounter(space, set, log2OfMaxOutDegree(space), /*isDistinct=*/true) {}

APInt DiagramCounter::countStepsFromNode(uint32_t level, Node node, RelationId relation) {
  if (relation == EmptyRelation || node == Empty || level == 0 || !spend(1))
    return {countBitWidth, relation != EmptyRelation && node != Empty};
  if (auto count = stepCountCache.find({node, relation}); count != stepCountCache.end())
    return count->second;
  const LevelMoves *rows =
      space.relationTable.topLevel(relation) == level ? &space.relationTable.topLevelMoves(relation) : nullptr;
  APInt sum(countBitWidth, 0);
  for (Edge edge : space.forest.edges(node)) {
    RelationId skip = rows ? rows->unchangedNext : relation;
    for (const Move &move : rows ? rows->movesFrom(edge.value) : ArrayRef<Move>()) {
      sum += countStepsFromNode(level - 1, edge.child, move.next);
      skip = hasDistinctPaths && move.to == edge.value ? EmptyRelation : skip;
    }
    if (skip != EmptyRelation)
      sum += countStepsFromNode(level - 1, edge.child, skip);
  }
  spend(3);
  return stepCountCache[{node, relation}] = sum;
}

void DiagramCounter::countPathsToNodes() {
  layers = space.forest.nodesByLevel(set);
  pathCountToNode = {{set, APInt(countBitWidth, 1)}};
  for (const std::vector<Node> &layer : reverse(layers))
    for (Node node : layer) {
      APInt here = pathCountToNode[node];
      for (Edge edge : space.forest.edges(node))
        pathCountToNode.try_emplace(edge.child, countBitWidth, 0).first->second += here;
      if (!spend(2 + space.forest.edges(node).size()))
        return;
    }
}

APInt DiagramCounter::transitionCount(ArrayRef<RelationId> relations) {
  APInt sum(countBitWidth, 0);
  if (set == Empty)
    return sum;
  if (layers.empty())
    countPathsToNodes();
  for (RelationId relation : relations) {
    uint32_t level = space.relationTable.topLevel(relation);
    for (Node node : relation == EmptyRelation || space.meter.isStopped() ? ArrayRef<Node>() : ArrayRef(layers[level]))
      if (APInt count = countStepsFromNode(level, node, relation); !count.isZero() && spend(1 + countBitWidth / 256))
        sum += count * pathCountToNode[node];
    if (stepCountCache.size() > 16 * pathCountToNode.size() + (1 << 16))
      stepCountCache.clear();
  }
  return sum;
}

/// Counts the steps to ordinary states, and those to ERROR. Steps with the same label, source and target count once.
static std::pair<APInt, APInt> countSteps(StateSpace &space, DiagramCounter &counter,
                                          function_ref<LabelId(const Event &)> labelOf) {
  // No state has steps of both high and low priority, so they can be counted separately.
  MapVector<std::pair<LabelId, unsigned>, std::array<std::vector<Relations::Disjunction>, 2>> kinds;
  for (const Event &event : space.encoding->events) {
    auto &[moves, failures] = kinds[{labelOf(event), event.isLowPriority}];
    if (event.nonErrorEffects)
      moves.push_back(space.relations.disjunctionOf(*event.nonErrorEffects));
    for (const Conjunction &failure : event.failureConditions)
      failures.push_back(space.relations.disjunctionOf(failure));
  }
  std::vector<RelationId> moves, failures;
  for (const auto &[kind, choices] : kinds) {
    moves.push_back(space.relationOf(choices[0], kind.second, Relations::Mode::ForwardUniquePaths));
    failures.push_back(space.relationOf(choices[1], kind.second, Relations::Mode::ForwardUniquePaths));
  }
  return {counter.transitionCount(moves), counter.transitionCount(failures)};
}

APInt countStates(StateSpace &space, Node set) {
  return DiagramCounter(space, set).stateCount();
}

static void setCount(const APInt &count, uint64_t &small, std::string &large) {
  small = count.getLimitedValue(INT64_MAX);
  if (count.getActiveBits() > 63)
    large = toString(count, 10, /*Signed=*/false);
}

static SearchStatistics makeStatistics(const Saturator &space, const APInt &states, const APInt &transitions) {
  SearchStatistics statistics;
  setCount(states, statistics.states, statistics.manyStates);
  setCount(transitions, statistics.transitions, statistics.manyTransitions);
  statistics.storageBytes = space.forest.bytes();
  return statistics;
}

SearchStatistics statisticsOf(const NetworkReachableSet &reachable) {
  DiagramCounter counter(*reachable.space, reachable.states);
  APInt states = counter.stateCount();
  auto [moves, failures] = countSteps(*reachable.space, counter, [](const Event &event) { return event.rule; });
  return makeStatistics(*reachable.space, states, moves + failures);
}

SearchStatistics statisticsOf(Saturator &space, Node states, ArrayRef<RelationId> conditions) {
  DiagramCounter counter(space, states, std::log2(conditions.size() + 1), /*isDistinct=*/false);
  APInt count = counter.stateCount();
  return makeStatistics(space, count, counter.transitionCount(conditions));
}

SearchStatistics statisticsOf(const Meter &meter) {
  return {.states = static_cast<uint64_t>(std::min(meter.reachableLowerBound, 0x1p62))};
}

} // namespace tenon::diagram

namespace tenon {

using namespace diagram;

Expected<CompositionSize> countComposition(const Network &network, const Budget &budget,
                                           const SaturationOptions &options) {
  Meter meter(budget, workLimitOf(options));
  CompositionSize size;
  if (NetworkReachableSet reachable = explore(network, /*stopsAtError=*/false, options, meter); reachable.space) {
    StateSpace &space = *reachable.space;
    Node dead = space.statesDisablingEvents(reachable.states, [](const Event &) { return true; });
    if (space.forest.cardinality(space.statesSatisfyingNone(dead, space.encoding->notTerminatedConditions)) > 1 &&
        !meter.isStopped())
      return createStringError("it can end in several ways, which only composing it makes one");
    size.deadlocks = countStates(
        space, space.forest.subtract(dead, space.statesSatisfyingNone(dead, space.encoding->deadlockConditions)));
    DiagramCounter counter(space, reachable.states);
    size.states = counter.stateCount();
    std::tie(size.transitions, size.errorTransitions) =
        countSteps(space, counter, [&](const Event &event) { return network.visibleLabelOf(event.rule); });
    size.transitions += size.errorTransitions;
  }
  meter.chargeRemainder();
  if (meter.isStopped())
    return createStringError(budget.describe(meter.limit()));
  return size;
}

} // namespace tenon
