//===- Exploration.cpp - The reachable states of a premise ----------------===//

#include "Exploration.h"

using namespace llvm;

namespace tenon::rely {

Exploration::Exploration(const SymbolicSystem &symbolic, Context &context, bool mayFail, EdgeList edgesFrom)
    : symbolic(symbolic), context(context), mayFail(mayFail), edgesFrom(std::move(edgesFrom)),
      bitsBefore(bitsOf(symbolic.all, Before)) {}

static Situation situationAfter(Situation situation, const Move &move) {
  situation.place = move.step.target;
  std::vector<uint32_t> &running = situation.running;
  for (uint32_t copy : move.threads.joined)
    llvm::erase(running, copy);
  for (uint32_t copy : move.threads.started)
    if (!binary_search(running, copy))
      running.insert(lower_bound(running, copy), copy);
  return situation;
}

static Bdd faultsFrom(const Bdd &states, const Edge &edge) {
  Bdd faults = states & edge.faults, steps = edge.forbidden.empty() ? Bdd() : states & edge.relation;
  for (const Bdd &forbidden : edge.forbidden)
    faults |= steps & forbidden;
  return faults;
}

Bdd Exploration::imageOf(const Bdd &steps, const Edge &edge) const {
  return edge.targets & steps.andExists(bitsBefore, edge.relation).movedToRow(Before);
}

Bdd Exploration::after(const Bdd &states, const Edge &edge) const {
  return imageOf(mayFail ? states : states.without(faultsFrom(states, edge)), edge);
}

void Exploration::arrive(const Situation &situation, Arrival arrival) {
  Entry &entry = *nodes.try_emplace(situation).first;
  Node &node = entry.second;
  arrival.states = arrival.states.without(node.reached);
  if (arrival.states.isFalse())
    return;
  if (node.pending.isFalse())
    (arrival.from && arrival.from->first.running != situation.running ? deferred : queue).push_back(&entry);
  node.reached |= arrival.states;
  node.pending |= arrival.states;
  node.arrivals.push_back(arrival);
}

std::optional<Path> Exploration::run(const Situation &first, const Bdd &states, const Edge &start, size_t most) {
  constexpr Work WorkOfEdge = 500;
  nodes.clear();
  queue.clear();
  deferred.clear();
  if (mayFail && states.intersects(start.faults))
    return Path{{first, start, oneStepOf(states & start.faults, symbolic.all)}};
  skippedViolation = states.intersects(start.faults);
  arrive(first, {after(states, start), {}, nullptr, nullptr});
  while (!isComplete() && nodes.size() <= most && !context.hasStopped()) {
    if (queue.empty())
      std::swap(queue, deferred);
    Entry *entry = queue.front();
    queue.pop_front();
    auto &[situation, node] = *entry;
    Bdd sources = std::exchange(node.pending, {});
    if (node.edges.empty())
      node.edges = edgesFrom(situation);
    for (const Edge &edge : node.edges) {
      context.table.spend(WorkOfEdge);
      context.needsMoreRoom |= sources.intersects(edge.overflowsList);
      if (edge.move && !sources.intersects(edge.relation))
        continue;
      Bdd faults = faultsFrom(sources, edge);
      if (!faults.isFalse()) {
        if (mayFail)
          return pathTo(entry, edge, faults, start);
        skippedViolation |= !edge.move || !edge.move->fails;
      }
      if (Bdd next = imageOf(sources.without(faults), edge); !next.isFalse())
        arrive(edge.move ? situationAfter(situation, *edge.move) : situation, {next, sources, entry, &edge});
    }
  }
  return std::nullopt;
}

Path Exploration::pathTo(const Entry *entry, const Edge &last, const Bdd &steps, const Edge &start) const {
  Bdd bitsAfter = bitsOf(symbolic.all, After);
  Path path{{entry->first, last, oneStepOf(steps, symbolic.all)}};
  while (entry) {
    Bdd state = path.back().values.andExists(bitsAfter);
    auto arrival = find_if(entry->second.arrivals, [&](const Arrival &one) { return one.states.intersects(state); });
    if (context.hasStopped())
      break;
    if (arrival->from)
      path.push_back({arrival->from->first, *arrival->edge,
                      oneStepOf(state.movedToRow(After) & arrival->edge->relation & arrival->sources, symbolic.all)});
    else
      path.push_back({entry->first, start, state & state.movedToRow(After)});
    entry = arrival->from;
  }
  std::reverse(path.begin(), path.end());
  return path;
}

} // namespace tenon::rely
