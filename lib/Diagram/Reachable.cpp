//===- Reachable.cpp - The reachable states, under the order that wins ----===//

#include "Reachable.h"

#include "Orders.h"

#include "llvm/ADT/STLExtras.h"

using namespace llvm;

namespace tenon::diagram {

Work mostWork(const SaturationOptions &options) {
  constexpr Work PerState = 200;
  return options.maxStates == 0 ? Meter::Endless : SaturatingMultiply(options.maxStates, PerState);
}

Reachable explore(const Network &network, bool stopsAtError, const SaturationOptions &options, Meter &meter) {
  Possible possible(network, meter);
  auto encoding =
      std::make_shared<const Encoding>(network, possible, groupedVariables(network, possible, meter), meter);
  if (meter.isStopped())
    return {};
  OrderSearch search(*encoding, meter);
  std::vector<std::unique_ptr<StateSpace>> spaces;
  for (Work share = 4 * WorkPerMillisecond;; share += share / 2)
    for (size_t i = 0; i < 3; ++i) {
      meter.allow(Meter::Endless);
      if (i == spaces.size()) {
        Order order = i == 0   ? search.sifted(search.forced(search.declared()), 0)
                      : i == 1 ? search.sifted(search.clustered(), 0)
                               : search.declared();
        Order reversed(order.rbegin(), order.rend());
        if (search.tops(reversed) < search.tops(order))
          order = reversed;
        if (meter.isStopped())
          return {};
        spaces.push_back(std::make_unique<StateSpace>(encoding, order, meter, options.firstCollection));
        if (stopsAtError)
          spaces.back()->watchForError();
      }
      meter.allow(share);
      Node states = spaces[i]->reach(spaces[i]->initial());
      if (!meter.isStopped()) {
        meter.allow(Meter::Endless);
        spaces[i]->kept.push_back(states);
        return {std::move(spaces[i]), states};
      }
      if (meter.limit() != Budget::Limit::None)
        return {};
    }
}

StateDiagram diagramOf(const Reachable &reachable) {
  StateSpace &space = *reachable.space;
  std::vector<std::vector<Node>> layers = space.forest.layers(reachable.states);
  DenseMap<Node, uint32_t> positions;
  for (const std::vector<Node> &layer : layers)
    for (auto [position, node] : enumerate(layer))
      positions[node] = position;
  StateDiagram diagram;
  for (uint32_t level = space.height(); level != 0; --level) {
    const Variable &variable = space.variableAt(level);
    StateDiagram::Level &copy =
        diagram.levels.emplace_back(StateDiagram::Level{variable.components, variable.tuples, {}});
    for (StateId state = 0; variable.tuples.empty() && state < variable.lts->stateCount(); ++state)
      copy.values.push_back({state});
    for (Node node : layers[level]) {
      copy.nodes.emplace_back();
      for (Edge edge : space.forest.edges(node))
        copy.nodes.back().emplace_back(edge.value, positions[edge.child]);
      space.forest.spend(4 + 2 * copy.nodes.back().size());
    }
  }
  return diagram;
}

} // namespace tenon::diagram
