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

/// Counts the pairs of a state of a set and a state that a relation leads to. Only the levels that the relation spans
/// are visited for it.
class Counter {
public:
  Counter(StateSpace &space, Node set);

  APInt states() { return below(space.height(), set, Same); }
  /// Steps with the same label, source and target count once. Returns those to states and those to ERROR.
  std::pair<APInt, APInt> steps(function_ref<LabelId(const Event &)> labelOf);

private:
  APInt below(uint32_t level, Node node, RelationId relation);
  APInt pairs(RelationId relation);
  bool spend(size_t operations) { return space.meter.spend(operations * (width <= 64 ? 20 : 45 + width / 32)); }

  StateSpace &space;
  Node set;
  unsigned width;
  std::vector<std::vector<Node>> layers;
  DenseMap<Node, APInt> ways; ///< The number of paths from the root to a node.
  DenseMap<std::pair<Node, RelationId>, APInt> known;
};

} // namespace

/// No count exceeds the states times the steps that a state can have, or the square of the states for each event.
static unsigned bitsFor(const StateSpace &space, Node set) {
  double states = std::log2(std::max(space.forest.size(set), 1.0)), choices = 0;
  if (space.forest.size(set) == std::numeric_limits<double>::max())
    for (const Variable &variable : space.encoding->variables)
      states += std::log2(variable.lts->stateCount());
  for (const Event &event : space.encoding->events) {
    double bits = 0;
    for (const Part &part : event.moves.value_or(Conjunction())) {
      size_t most = 1;
      for (size_t i = 0; i + most < part.effect->size(); ++i)
        while (i + most < part.effect->size() && (*part.effect)[i + most].first == (*part.effect)[i].first)
          ++most;
      bits += std::log2(most);
    }
    choices = std::max(choices, bits);
  }
  return std::max(64u, static_cast<unsigned>(states + choices + std::log2(space.encoding->events.size() + 1)) + 4);
}

Counter::Counter(StateSpace &space, Node set) : space(space), set(set), width(bitsFor(space, set)) {}

APInt Counter::below(uint32_t level, Node node, RelationId relation) {
  if (relation == Never || node == Empty || level == 0 || !spend(1))
    return {width, relation != Never && node != Empty};
  if (auto count = known.find({node, relation}); count != known.end())
    return count->second;
  const Rows *rows = space.relations.top(relation) == level ? &space.relations.rows(relation) : nullptr;
  APInt sum(width, 0);
  for (Edge edge : space.forest.edges(node)) {
    RelationId skip = rows ? rows->skip : relation;
    for (const Move &move : rows ? rows->of(edge.value) : std::nullopt) {
      sum += below(level - 1, edge.child, move.next);
      skip = move.to == edge.value ? Never : skip;
    }
    if (skip != Never)
      sum += below(level - 1, edge.child, skip);
  }
  spend(3);
  return known[{node, relation}] = sum;
}

APInt Counter::pairs(RelationId relation) {
  APInt sum(width, 0);
  uint32_t level = space.relations.top(relation);
  for (Node node : relation == Never ? std::nullopt : ArrayRef(layers[level]))
    if (APInt count = below(level, node, relation); !count.isZero() && spend(1 + width / 256))
      sum += count * ways[node];
  return sum;
}

std::pair<APInt, APInt> Counter::steps(function_ref<LabelId(const Event &)> labelOf) {
  std::pair total(APInt(width, 0), APInt(width, 0));
  if (set == Empty)
    return total;
  layers = space.forest.layers(set);
  ways = {{set, APInt(width, 1)}};
  for (const std::vector<Node> &layer : reverse(layers))
    for (Node node : layer) {
      APInt here = ways[node];
      for (Edge edge : space.forest.edges(node))
        ways.try_emplace(edge.child, width, 0).first->second += here;
      if (!spend(2 + space.forest.edges(node).size()))
        return total;
    }
  // No state has both high and low steps, so they are counted apart.
  MapVector<std::pair<LabelId, unsigned>, std::array<std::vector<Relations::Choice>, 2>> kinds;
  for (const Event &event : space.encoding->events) {
    auto &[moves, failures] = kinds[{labelOf(event), event.isLow}];
    if (event.moves)
      moves.push_back(space.relations.choiceOf(*event.moves));
    for (const Conjunction &failure : event.failures)
      failures.push_back(space.relations.choiceOf(failure));
  }
  for (const auto &[kind, choices] : kinds) {
    total.first += pairs(space.relationOf(choices[0], kind.second, Relations::Mode::Distinct));
    total.second += pairs(space.relationOf(choices[1], kind.second, Relations::Mode::Distinct));
    if (known.size() > 16 * ways.size() + (1 << 16))
      known.clear();
  }
  return total;
}

APInt countStates(StateSpace &space, Node set) {
  return Counter(space, set).states();
}

static void setCount(const APInt &count, uint64_t &small, std::string &large) {
  small = count.getLimitedValue(INT64_MAX);
  if (count.getActiveBits() > 63)
    large = toString(count, 10, /*Signed=*/false);
}

SearchStatistics statisticsOf(const Reachable &reachable) {
  Counter counter(*reachable.space, reachable.states);
  SearchStatistics statistics;
  setCount(counter.states(), statistics.states, statistics.manyStates);
  auto [moves, failures] = counter.steps([](const Event &event) { return event.rule; });
  setCount(moves + failures, statistics.transitions, statistics.manyTransitions);
  statistics.storageBytes = reachable.space->forest.bytes();
  return statistics;
}

SearchStatistics statisticsOf(const Meter &meter) {
  return {.states = static_cast<uint64_t>(std::min(meter.reachable, 0x1p62))};
}

} // namespace tenon::diagram

namespace tenon {

using namespace diagram;

Expected<CompositionSize> countComposition(const Network &network, const Budget &budget,
                                           const SaturationOptions &options) {
  Meter meter(budget, mostWork(options));
  CompositionSize size;
  if (Reachable reachable = explore(network, /*stopsAtError=*/false, options, meter); reachable.space) {
    StateSpace &space = *reachable.space;
    Node dead = space.withoutSteps(reachable.states, [](const Event &) { return true; });
    if (space.forest.size(space.without(dead, space.encoding->unfinished)) > 1 && !meter.isStopped())
      return createStringError("it can end in several ways, which only composing it makes one");
    size.deadlocks = countStates(space, space.forest.subtract(dead, space.without(dead, space.encoding->restless)));
    Counter counter(space, reachable.states);
    size.states = counter.states();
    std::tie(size.transitions, size.errorTransitions) =
        counter.steps([&](const Event &event) { return network.visible(event.rule); });
    size.transitions += size.errorTransitions;
  }
  meter.settle();
  if (meter.isStopped())
    return createStringError(budget.describe(meter.limit()));
  return size;
}

} // namespace tenon
