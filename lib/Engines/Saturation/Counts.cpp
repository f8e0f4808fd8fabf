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

/// Counts the states of a set, and the transitions that start in the set. For each relation, it visits only the levels that the relation spans.
class Counter {
public:
  /// No state may have more than 2^stepBits outgoing steps. If `isDistinct` is set, the relations must have Relations::Mode::ForwardUniquePaths. Otherwise each path through the levels of a relation counts as one step.
  Counter(Saturator &space, Node set, double stepBits, bool isDistinct);
  Counter(StateSpace &space, Node set);

  APInt states() { return below(space.height(), set, Same); }
  APInt pairs(ArrayRef<RelationId> relations);

private:
  APInt below(uint32_t level, Node node, RelationId relation);
  void countPathsToNodes();
  bool spend(size_t operations) { return space.meter.spend(operations * (width <= 64 ? 20 : 45 + width / 32)); }

  Saturator &space;
  Node set;
  bool isDistinct;
  unsigned width;
  std::vector<std::vector<Node>> layers;
  DenseMap<Node, APInt> ways; ///< The number of paths from the root to each node.
  DenseMap<std::pair<Node, RelationId>, APInt> known;
};

} // namespace

static double stepBitsOf(const StateSpace &space) {
  double choices = 0;
  for (const Event &event : space.encoding->events) {
    double bits = 0;
    for (const VariableEffect &part : event.moves.value_or(Conjunction())) {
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

Counter::Counter(Saturator &space, Node set, double stepBits, bool isDistinct)
    : space(space), set(set), isDistinct(isDistinct) {
  double bits = std::log2(std::max(space.forest.size(set), 1.0));
  if (space.forest.size(set) == std::numeric_limits<double>::max())
    for (uint32_t level = 1; level <= space.height(); ++level)
      bits += std::log2(space.valueCount(level));
  width = std::max(64u, static_cast<unsigned>(bits + stepBits) + 4);
}

Counter::Counter(StateSpace &space, Node set) : Counter(space, set, stepBitsOf(space), /*isDistinct=*/true) {}

APInt Counter::below(uint32_t level, Node node, RelationId relation) {
  if (relation == Never || node == Empty || level == 0 || !spend(1))
    return {width, relation != Never && node != Empty};
  if (auto count = known.find({node, relation}); count != known.end())
    return count->second;
  const Rows *rows = space.table.top(relation) == level ? &space.table.rows(relation) : nullptr;
  APInt sum(width, 0);
  for (Edge edge : space.forest.edges(node)) {
    RelationId skip = rows ? rows->skip : relation;
    for (const Move &move : rows ? rows->of(edge.value) : ArrayRef<Move>()) {
      sum += below(level - 1, edge.child, move.next);
      skip = isDistinct && move.to == edge.value ? Never : skip;
    }
    if (skip != Never)
      sum += below(level - 1, edge.child, skip);
  }
  spend(3);
  return known[{node, relation}] = sum;
}

void Counter::countPathsToNodes() {
  layers = space.forest.layers(set);
  ways = {{set, APInt(width, 1)}};
  for (const std::vector<Node> &layer : reverse(layers))
    for (Node node : layer) {
      APInt here = ways[node];
      for (Edge edge : space.forest.edges(node))
        ways.try_emplace(edge.child, width, 0).first->second += here;
      if (!spend(2 + space.forest.edges(node).size()))
        return;
    }
}

APInt Counter::pairs(ArrayRef<RelationId> relations) {
  APInt sum(width, 0);
  if (set == Empty)
    return sum;
  if (layers.empty())
    countPathsToNodes();
  for (RelationId relation : relations) {
    uint32_t level = space.table.top(relation);
    for (Node node : relation == Never || space.meter.isStopped() ? ArrayRef<Node>() : ArrayRef(layers[level]))
      if (APInt count = below(level, node, relation); !count.isZero() && spend(1 + width / 256))
        sum += count * ways[node];
    if (known.size() > 16 * ways.size() + (1 << 16))
      known.clear();
  }
  return sum;
}

/// Counts the steps to ordinary states, and those to ERROR. Steps with the same label, source and target count once.
static std::pair<APInt, APInt> countSteps(StateSpace &space, Counter &counter,
                                          function_ref<LabelId(const Event &)> labelOf) {
  // No state has steps of both high and low priority, so they can be counted separately.
  MapVector<std::pair<LabelId, unsigned>, std::array<std::vector<Relations::Choice>, 2>> kinds;
  for (const Event &event : space.encoding->events) {
    auto &[moves, failures] = kinds[{labelOf(event), event.isLow}];
    if (event.moves)
      moves.push_back(space.relations.choiceOf(*event.moves));
    for (const Conjunction &failure : event.failures)
      failures.push_back(space.relations.choiceOf(failure));
  }
  std::vector<RelationId> moves, failures;
  for (const auto &[kind, choices] : kinds) {
    moves.push_back(space.relationOf(choices[0], kind.second, Relations::Mode::Distinct));
    failures.push_back(space.relationOf(choices[1], kind.second, Relations::Mode::Distinct));
  }
  return {counter.pairs(moves), counter.pairs(failures)};
}

APInt countStates(StateSpace &space, Node set) {
  return Counter(space, set).states();
}

static void setCount(const APInt &count, uint64_t &small, std::string &large) {
  small = count.getLimitedValue(INT64_MAX);
  if (count.getActiveBits() > 63)
    large = toString(count, 10, /*Signed=*/false);
}

static SearchStatistics statisticsWith(const Saturator &space, const APInt &states, const APInt &transitions) {
  SearchStatistics statistics;
  setCount(states, statistics.states, statistics.manyStates);
  setCount(transitions, statistics.transitions, statistics.manyTransitions);
  statistics.storageBytes = space.forest.bytes();
  return statistics;
}

SearchStatistics statisticsOf(const Reachable &reachable) {
  Counter counter(*reachable.space, reachable.states);
  APInt states = counter.states();
  auto [moves, failures] = countSteps(*reachable.space, counter, [](const Event &event) { return event.rule; });
  return statisticsWith(*reachable.space, states, moves + failures);
}

SearchStatistics statisticsOf(Saturator &space, Node states, ArrayRef<RelationId> conditions) {
  Counter counter(space, states, std::log2(conditions.size() + 1), /*isDistinct=*/false);
  APInt count = counter.states();
  return statisticsWith(space, count, counter.pairs(conditions));
}

SearchStatistics statisticsOf(const Meter &meter) {
  return {.states = static_cast<uint64_t>(std::min(meter.reachable, 0x1p62))};
}

} // namespace tenon::diagram

namespace tenon {

using namespace diagram;

Expected<CompositionSize> countComposition(const Network &network, const Budget &budget,
                                           const SaturationOptions &options) {
  Meter meter(budget, workLimitOf(options));
  CompositionSize size;
  if (Reachable reachable = explore(network, /*stopsAtError=*/false, options, meter); reachable.space) {
    StateSpace &space = *reachable.space;
    Node dead = space.withoutSteps(reachable.states, [](const Event &) { return true; });
    if (space.forest.size(space.withoutConditions(dead, space.encoding->unfinishedConditions)) > 1 &&
        !meter.isStopped())
      return createStringError("it can end in several ways, which only composing it makes one");
    size.deadlocks = countStates(
        space, space.forest.subtract(dead, space.withoutConditions(dead, space.encoding->deadlockConditions)));
    Counter counter(space, reachable.states);
    size.states = counter.states();
    std::tie(size.transitions, size.errorTransitions) =
        countSteps(space, counter, [&](const Event &event) { return network.visible(event.rule); });
    size.transitions += size.errorTransitions;
  }
  meter.settle();
  if (meter.isStopped())
    return createStringError(budget.describe(meter.limit()));
  return size;
}

} // namespace tenon
