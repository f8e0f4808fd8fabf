//===- Reachable.cpp - Reachable states, by racing variable orders --------===//

#include "Reachable.h"

#include "Orders.h"

#include "tenon/Check/Goals/Engine.h"
#include "llvm/ADT/STLExtras.h"

#include <set>

using namespace llvm;

namespace tenon::diagram {

Work workLimitOf(const SaturationOptions &options) {
  return options.maxStates == 0 ? Meter::Endless : SaturatingMultiply(options.maxStates, WorkPerLimitState);
}

namespace {

/// Runs saturation under several variable orders in turns, because orders that look equally good can differ tenfold in
/// cost. Two more orders join in each iteration, and the one that has found the most states gets most of the work.
class OrderRace {
public:
  OrderRace(SpaceMaker make, bool stopsAtError, const SaturationOptions &options, Meter &meter)
      : make(make), stopsAtError(stopsAtError), options(options), meter(meter) {}

  ReachableIn<Saturator> run();

private:
  struct Runner {
    std::unique_ptr<Saturator> space;
    Work credit = 0;
  };
  bool admit();
  Node advance(Runner &runner, Work share);

  SpaceMaker make;
  bool stopsAtError;
  const SaturationOptions &options;
  Meter &meter;
  size_t entered = 0;
  std::vector<Runner> runners;
};

} // namespace

/// Adds the next order that differs from all earlier ones. Returns false if there is none.
bool OrderRace::admit() {
  using enum OrderRecipe::Start;
  using enum OrderRecipe::Measure;
  static constexpr std::pair<OrderRecipe, bool /*isMerged*/> Entries[] = {{{Clustered, PairAffinities}, false},
                                                                          {{Forced, Tops}, false},
                                                                          {{Forced, PairAffinities}, false},
                                                                          {{Clustered, PairAffinities, true}, false},
                                                                          {{Forced, Tops, true}, true},
                                                                          {{Clustered, Spans}, true},
                                                                          {{Clustered, PairAffinities}, true},
                                                                          {{Declared, Spans}, false},
                                                                          {{Forced, PairAffinities, true}, true},
                                                                          {{Clustered, Spans, true}, true},
                                                                          {{Declared, Spans, true}, false},
                                                                          {{Forced, Spans}, true},
                                                                          {{Forced, Spans, true}, false},
                                                                          {{Clustered, Spans}, false},
                                                                          {{Clustered, Tops}, true}};
  while (entered < std::size(Entries) && !meter.isStopped()) {
    auto [recipe, isMerged] = Entries[(options.firstOrder + entered++) % std::size(Entries)];
    std::unique_ptr<Saturator> space = make(recipe, isMerged);
    if (!space)
      continue;
    runners.push_back({std::move(space)});
    if (stopsAtError)
      runners.back().space->watchForError();
    return true;
  }
  return false;
}

/// Continues the saturation under one order with `share` more work. Returns the reachable states, or Empty if it has not finished.
Node OrderRace::advance(Runner &runner, Work share) {
  // Resuming saturation has a cost, so save up small amounts of work until a turn is worthwhile.
  if ((runner.credit += share) < options.firstTurnWork / 4)
    return Empty;
  meter.allow(std::exchange(runner.credit, 0));
  Node states = runner.space->reachAll();
  bool isDone = !meter.isStopped();
  meter.allow(Meter::Endless);
  return isDone ? states : Empty;
}

ReachableIn<Saturator> OrderRace::run() {
  // If computing the first order took long, give it about as long to run.
  Work before = meter.spent();
  admit();
  for (Work share = options.firstTurnWork * (1 + (meter.spent() - before) / SaturationOptions().firstTurnWork);
       !meter.isStopped(); share += share / 3) {
    size_t known = runners.size();
    for (size_t rank = 0; rank < runners.size() || (rank < known + 2 && admit()); ++rank) {
      Runner &runner = runners[rank];
      if (Node states = advance(runner, rank < known ? share / ((rank + 1) * (rank + 1)) : share / 2);
          states != Empty) {
        runner.space->gcRoots.push_back(states);
        return {std::move(runner.space), states};
      }
      if (meter.isStopped())
        return {};
    }
    stable_sort(runners, [](const Runner &a, const Runner &b) {
      return a.space->forest.greatestSize() > b.space->forest.greatestSize();
    });
  }
  return {};
}

ReachableIn<Saturator> raceOrders(SpaceMaker make, bool stopsAtError, const SaturationOptions &options, Meter &meter) {
  return OrderRace(make, stopsAtError, options, meter).run();
}

Reachable explore(const Network &network, bool stopsAtError, const SaturationOptions &options, Meter &meter) {
  PossibleBehavior possible(network, meter);
  std::shared_ptr<const Encoding> grouped, merged;
  std::set<std::pair<bool, Order>> made;
  auto make = [&](OrderRecipe recipe, bool isMerged) -> std::unique_ptr<Saturator> {
    if (!grouped)
      grouped = std::make_shared<const Encoding>(network, possible, groupedVariables(network, possible, meter), meter);
    if (isMerged && !merged) {
      std::vector<Variable> variables = mergedVariables(grouped->variables, possible, meter);
      merged = variables.size() == grouped->variables.size()
                   ? grouped
                   : std::make_shared<const Encoding>(network, possible, std::move(variables), meter);
    }
    std::shared_ptr<const Encoding> chosen = isMerged ? merged : grouped;
    Order order = orderOf(*chosen, recipe, meter);
    if (meter.isStopped() || !made.emplace(chosen == grouped, order).second)
      return nullptr;
    return std::make_unique<StateSpace>(chosen, std::move(order), meter, options.firstCollectionBytes);
  };
  return explore<StateSpace>(make, stopsAtError, options, meter);
}

StateDiagram diagramOf(Saturator &space, Node states) {
  std::vector<std::vector<Node>> layers = space.forest.layers(states);
  DenseMap<Node, uint32_t> positions;
  for (const std::vector<Node> &layer : layers)
    for (auto [position, node] : enumerate(layer))
      positions[node] = position;
  StateDiagram diagram;
  for (uint32_t level = space.height(); level != 0; --level) {
    StateDiagram::Level &copy = diagram.levels.emplace_back();
    for (Node node : layers[level]) {
      copy.nodes.emplace_back();
      for (Edge edge : space.forest.edges(node))
        copy.nodes.back().emplace_back(edge.value, positions[edge.child]);
      space.forest.spend(4 + 2 * copy.nodes.back().size());
    }
  }
  return diagram;
}

StateDiagram diagramOf(const Reachable &reachable) {
  StateDiagram diagram = diagramOf(*reachable.space, reachable.states);
  for (auto [depth, level] : enumerate(diagram.levels)) {
    const Variable &variable = reachable.space->variableAt(diagram.levels.size() - depth);
    level.components = variable.components;
    level.values = variable.tuples;
    for (StateId state = 0; variable.tuples.empty() && state < variable.lts->stateCount(); ++state)
      level.values.push_back({state});
  }
  return diagram;
}

} // namespace tenon::diagram
