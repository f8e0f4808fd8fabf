//===- Exploration.cpp - The reachable states of a premise ----------------===//

#include "Exploration.h"

#include "tenon/Support/Tuning.h"

using namespace llvm;

namespace tenon::rely {

Exploration::Exploration(const SymbolicSystem &symbolic, Context &context, bool mayFail, EdgeGenerator edgesFrom)
    : symbolicSystem(symbolic), context(context), stopsAtViolation(mayFail), edgesFrom(std::move(edgesFrom)),
      currentStateCube(bitCubeOf(symbolic.allScalars, Before)) {}

static ControlState controlStateAfter(ControlState controlState, const SymbolicStep &move) {
  controlState.locations = move.step.target;
  std::vector<uint32_t> &running = controlState.runningCopies;
  for (uint32_t copy : move.threadChanges.joinedCopies)
    llvm::erase(running, copy);
  for (uint32_t copy : move.threadChanges.startedCopies)
    if (!binary_search(running, copy))
      running.insert(lower_bound(running, copy), copy);
  return controlState;
}

static Bdd violatingStepsFrom(const Bdd &states, const Edge &edge) {
  Bdd faults = states & edge.violations, steps = edge.forbiddenStepSets.empty() ? Bdd() : states & edge.relation;
  for (const Bdd &forbidden : edge.forbiddenStepSets)
    faults |= steps & forbidden;
  return faults;
}

Bdd Exploration::imageOf(const Bdd &steps, const Edge &edge) const {
  return edge.allowedTargets & steps.andExists(currentStateCube, edge.relation).movedToFrame(Before);
}

Bdd Exploration::successorsOf(const Bdd &states, const Edge &edge) const {
  return imageOf(stopsAtViolation ? states : states.without(violatingStepsFrom(states, edge)), edge);
}

void Exploration::addReachedStates(const ControlState &controlState, PredecessorRecord arrival) {
  Entry &entry = *nodes.try_emplace(controlState).first;
  Node &node = entry.second;
  arrival.states = arrival.states.without(node.reachedStates);
  if (arrival.states.isFalse())
    return;
  if (node.frontierStates.isFalse())
    (arrival.from && arrival.from->first.runningCopies != controlState.runningCopies ? deferredQueue : queue)
        .push_back(&entry);
  node.reachedStates |= arrival.states;
  node.frontierStates |= arrival.states;
  node.predecessorRecords.push_back(arrival);
}

std::optional<Path> Exploration::run(const ControlState &first, const Bdd &states, const Edge &start, size_t most) {
  nodes.clear();
  queue.clear();
  deferredQueue.clear();
  if (stopsAtViolation && states.intersects(start.violations))
    return Path{{first, start, pickOneStep(states & start.violations, symbolicSystem.allScalars)}};
  skippedViolation = states.intersects(start.violations);
  addReachedStates(first, {successorsOf(states, start), {}, nullptr, nullptr});
  while (!isComplete() && nodes.size() <= most && !context.hasStopped()) {
    if (queue.empty())
      std::swap(queue, deferredQueue);
    Entry *entry = queue.front();
    queue.pop_front();
    auto &[controlState, node] = *entry;
    Bdd sources = std::exchange(node.frontierStates, {});
    if (node.edges.empty())
      node.edges = edgesFrom(controlState);
    for (const Edge &edge : node.edges) {
      context.bddTable.spend(tuning::WorkPerPremiseEdge);
      context.needsLongerLists |= sources.intersects(edge.listOverflowStates);
      if (edge.programStep && !sources.intersects(edge.relation))
        continue;
      Bdd faults = violatingStepsFrom(sources, edge);
      if (!faults.isFalse()) {
        if (stopsAtViolation)
          return pathTo(entry, edge, faults, start);
        skippedViolation |= !edge.programStep || !edge.programStep->reachesError;
      }
      if (Bdd next = imageOf(sources.without(faults), edge); !next.isFalse())
        addReachedStates(edge.programStep ? controlStateAfter(controlState, *edge.programStep) : controlState,
                         {next, sources, entry, &edge});
    }
  }
  return std::nullopt;
}

Path Exploration::pathTo(const Entry *entry, const Edge &last, const Bdd &steps, const Edge &start) const {
  Bdd bitsAfter = bitCubeOf(symbolicSystem.allScalars, After);
  Path path{{entry->first, last, pickOneStep(steps, symbolicSystem.allScalars)}};
  while (entry) {
    Bdd state = path.back().values.andExists(bitsAfter);
    auto arrival = find_if(entry->second.predecessorRecords,
                           [&](const PredecessorRecord &one) { return one.states.intersects(state); });
    if (context.hasStopped())
      break;
    if (arrival->from)
      path.push_back({arrival->from->first, *arrival->edge,
                      pickOneStep(state.movedToFrame(After) & arrival->edge->relation & arrival->sourceStates,
                                  symbolicSystem.allScalars)});
    else
      path.push_back({entry->first, start, state & state.movedToFrame(After)});
    entry = arrival->from;
  }
  std::reverse(path.begin(), path.end());
  return path;
}

} // namespace tenon::rely
