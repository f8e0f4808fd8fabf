//===- Reachable.cpp - Reachable states, by racing variable orders --------===//

#include "Reachable.h"

#include "Orders.h"

#include "tenon/Check/Goals/Engine.h"
#include "llvm/ADT/STLExtras.h"

#include <set>

using namespace llvm;

namespace tenon::diagram {

Work workLimitOf(const SaturationOptions &options) {
  return options.maxStates == 0 ? Meter::Unlimited : SaturatingMultiply(options.maxStates, WorkPerAllowedState);
}

namespace {

/// Runs saturation under several variable orders in turns, because orders that look equally good can differ tenfold in
/// cost. Two more orders join in each iteration, and the one that has found the most states gets most of the work.
class OrderRace {
public:
  OrderRace(StateSpaceFactory make, bool stopsAtError, const SaturationOptions &options, Meter &meter)
      : createStateSpace(make), stopsAtError(stopsAtError), options(options), meter(meter) {}

  ReachableSet<Saturator> run();

private:
  struct CandidateOrder {
    std::unique_ptr<Saturator> space;
    Work unspentWork = 0;
  };
  bool addNextOrder();
  Node advance(CandidateOrder &runner, Work share);

  StateSpaceFactory createStateSpace;
  bool stopsAtError;
  const SaturationOptions &options;
  Meter &meter;
  size_t triedHeuristicCount = 0;
  std::vector<CandidateOrder> candidates;
};

} // namespace

/// Adds the next order that differs from all earlier ones. Returns false if there is none.
bool OrderRace::addNextOrder() {
  using enum OrderHeuristic::InitialOrder;
  using enum OrderHeuristic::CostFunction;
  static constexpr std::pair<OrderHeuristic, bool /*isMerged*/> Entries[] = {
      {{Clustered, PairAffinities}, false},
      {{ForceHeuristic, SumOfSpansAndTops}, false},
      {{ForceHeuristic, PairAffinities}, false},
      {{Clustered, PairAffinities, true}, false},
      {{ForceHeuristic, SumOfSpansAndTops, true}, true},
      {{Clustered, SumOfSpans}, true},
      {{Clustered, PairAffinities}, true},
      {{Declared, SumOfSpans}, false},
      {{ForceHeuristic, PairAffinities, true}, true},
      {{Clustered, SumOfSpans, true}, true},
      {{Declared, SumOfSpans, true}, false},
      {{ForceHeuristic, SumOfSpans}, true},
      {{ForceHeuristic, SumOfSpans, true}, false},
      {{Clustered, SumOfSpans}, false},
      {{Clustered, SumOfSpansAndTops}, true}};
  while (triedHeuristicCount < std::size(Entries) && !meter.isStopped()) {
    auto [recipe, isMerged] = Entries[(options.firstOrderHeuristic + triedHeuristicCount++) % std::size(Entries)];
    std::unique_ptr<Saturator> space = createStateSpace(recipe, isMerged);
    if (!space)
      continue;
    candidates.push_back({std::move(space)});
    if (stopsAtError)
      candidates.back().space->enableStopOnError();
    return true;
  }
  return false;
}

/// Continues the saturation under one order with `share` more work. Returns the reachable states, or Empty if it has
/// not finished.
Node OrderRace::advance(CandidateOrder &runner, Work share) {
  // Resuming saturation has a cost, so save up small amounts of work until a turn is worthwhile.
  if ((runner.unspentWork += share) < options.firstTurnWork / 4)
    return Empty;
  meter.resumeFor(std::exchange(runner.unspentWork, 0));
  Node states = runner.space->computeReachableStates();
  bool isDone = !meter.isStopped();
  meter.resumeFor(Meter::Unlimited);
  return isDone ? states : Empty;
}

ReachableSet<Saturator> OrderRace::run() {
  // If computing the first order took long, give it about as long to run.
  Work before = meter.spent();
  addNextOrder();
  for (Work share = options.firstTurnWork * (1 + (meter.spent() - before) / SaturationOptions().firstTurnWork);
       !meter.isStopped(); share += share / 3) {
    size_t known = candidates.size();
    for (size_t rank = 0; rank < candidates.size() || (rank < known + 2 && addNextOrder()); ++rank) {
      CandidateOrder &runner = candidates[rank];
      if (Node states = advance(runner, rank < known ? share / ((rank + 1) * (rank + 1)) : share / 2);
          states != Empty) {
        runner.space->gcRoots.push_back(states);
        return {std::move(runner.space), states};
      }
      if (meter.isStopped())
        return {};
    }
    stable_sort(candidates, [](const CandidateOrder &a, const CandidateOrder &b) {
      return a.space->forest.maxCardinality() > b.space->forest.maxCardinality();
    });
  }
  return {};
}

ReachableSet<Saturator> raceOrders(StateSpaceFactory make, bool stopsAtError, const SaturationOptions &options,
                                   Meter &meter) {
  return OrderRace(make, stopsAtError, options, meter).run();
}

NetworkReachableSet explore(const Network &network, bool stopsAtError, const SaturationOptions &options, Meter &meter) {
  PossibleBehavior possible(network, meter);
  std::shared_ptr<const Encoding> grouped, merged;
  std::set<std::pair<bool, VariableOrder>> made;
  auto make = [&](OrderHeuristic recipe, bool isMerged) -> std::unique_ptr<Saturator> {
    if (!grouped)
      grouped =
          std::make_shared<const Encoding>(network, possible, variablesOfTokenGroups(network, possible, meter), meter);
    if (isMerged && !merged) {
      std::vector<Variable> variables = mergeCorrelatedVariables(grouped->variables, possible, meter);
      merged = variables.size() == grouped->variables.size()
                   ? grouped
                   : std::make_shared<const Encoding>(network, possible, std::move(variables), meter);
    }
    std::shared_ptr<const Encoding> chosen = isMerged ? merged : grouped;
    VariableOrder order = orderOf(*chosen, recipe, meter);
    if (meter.isStopped() || !made.emplace(chosen == grouped, order).second)
      return nullptr;
    return std::make_unique<StateSpace>(chosen, std::move(order), meter, options.firstCollectionBytes);
  };
  return explore<StateSpace>(make, stopsAtError, options, meter);
}

StateDiagram diagramOf(Saturator &space, Node states) {
  std::vector<std::vector<Node>> layers = space.forest.nodesByLevel(states);
  DenseMap<Node, uint32_t> positions;
  for (const std::vector<Node> &layer : layers)
    for (auto [position, node] : enumerate(layer))
      positions[node] = position;
  StateDiagram diagram;
  for (uint32_t level = space.levelCount(); level != 0; --level) {
    StateDiagram::Level &copy = diagram.levels.emplace_back();
    for (Node node : layers[level]) {
      copy.nodes.emplace_back();
      for (Edge edge : space.forest.edges(node))
        copy.nodes.back().emplace_back(edge.value, positions[edge.child]);
      space.forest.chargeAccesses(4 + 2 * copy.nodes.back().size());
    }
  }
  return diagram;
}

StateDiagram diagramOf(const NetworkReachableSet &reachable) {
  StateDiagram diagram = diagramOf(*reachable.space, reachable.states);
  for (auto [depth, level] : enumerate(diagram.levels)) {
    const Variable &variable = reachable.space->variableAt(diagram.levels.size() - depth);
    level.components = variable.components;
    level.values = variable.componentStatesOfValue;
    for (StateId state = 0; variable.componentStatesOfValue.empty() && state < variable.lts->stateCount(); ++state)
      level.values.push_back({state});
  }
  return diagram;
}

} // namespace tenon::diagram
