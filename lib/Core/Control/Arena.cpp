//===- Arena.cpp - A plant as a two-player game ---------------------------===//

#include "Arena.h"

#include "tenon/Support/StrongComponents.h"

#include "llvm/ADT/SetVector.h"

#include <numeric>

using namespace llvm;

namespace tenon {

Network gameNetwork(const ControlProblem &problem) {
  Network network = problem.plant;
  append_range(network.components, problem.safety);
  std::vector<LabelId> all;
  for (const Component &component : network.components)
    append_range(all, component.lts->alphabet().labels());
  for (const PlantFluent &fluent : problem.fluents)
    if (!fluent.endsAtAnyOtherAction)
      append_range(all, concat<const LabelId>(fluent.initiatingActions, fluent.terminatingActions));
  for (const PlantFluent &fluent : problem.fluents) {
    // Track the fluent with a two-state LTS, whose state 0 stands for the initial value.
    LtsBuilder builder(network.table);
    builder.reserveStates(2);
    std::vector<LabelId> labels = fluent.terminatingActions;
    append_range(labels, fluent.endsAtAnyOtherAction ? all : fluent.initiatingActions);
    for (LabelId label : labels)
      for (StateId from : {0, 1})
        builder.add(from, label, is_contained(fluent.initiatingActions, label) == fluent.initially ? 0 : 1);
    network.components.push_back(
        {"fluent", std::make_shared<const Lts>(builder.build("fluent", LtsBuilder::Keep::All))});
  }
  return network;
}

Arena::Arena(const ControlProblem &problem, const Budget &budget)
    : problem(problem), budget(budget), network(gameNetwork(problem)), product(network, budget),
      hasTau(any_of(network.components, [](const Component &c) { return c.lts->hasTau(); })) {
  isActionControllable.resize(alphabet().size() + 1);
  for (Action action = 1; action <= alphabet().size(); ++action)
    isActionControllable[action] = problem.controllable.contains(alphabet().label(action));
  addNode({}, /*isDemand=*/true); // ErrorNode is a controller node without moves, so the controller loses there.
  initial = nodeOf(Lts::initial());
}

Arena::Node Arena::addNode(ArrayRef<StateId> states, bool isDemand) {
  plantStatesOfNode.push_back(states.copy(allocator));
  edgesOfNode.emplace_back();
  isControllerNode.push_back(isDemand);
  isUnexplored.push_back(!isDemand);
  return size() - 1;
}

/// Returns the node for the silent closure of these states, and creates it if it is new.
Arena::Node Arena::nodeOf(ArrayRef<StateId> states) {
  if (states.size() == 1 && !hasTau && states.front() != ErrorState) {
    if (states.front() >= nodeOfState.size())
      nodeOfState.resize(2 * size_t(states.front()) + 1, ErrorNode);
    Node &node = nodeOfState[states.front()];
    return node != ErrorNode ? node : node = addNode(states, /*isDemand=*/false);
  }
  SetVector<uint64_t> closure(states.begin(), states.end());
  for (size_t i = 0; i < closure.size(); ++i) {
    if (closure[i] == ErrorState)
      return ErrorNode;
    loadSuccessors(closure[i]);
    for (const Transition &t : successorBuffer)
      if (t.action == TauAction)
        closure.insert(t.target);
  }
  std::vector<StateId> sorted(closure.begin(), closure.end());
  llvm::sort(sorted);
  auto [entry, isNew] = nodeOfSet.try_emplace(sorted, size());
  return isNew ? addNode(sorted, /*isDemand=*/false) : entry->second;
}

bool Arena::hasSilentCycle(ArrayRef<StateId> states) {
  Components silent = findComponents(states.size(), [&](uint32_t member, size_t i) -> std::optional<uint32_t> {
    loadSuccessors(states[member]);
    if (i >= successorBuffer.size() || successorBuffer[i].action != TauAction)
      return std::nullopt;
    return lower_bound(states, successorBuffer[i].target) - states.begin();
  });
  return is_contained(silent.isTrivial, false);
}

void Arena::expand(Node node) {
  SmallVector<Transition, 64> steps, found;
  SmallVector<SmallVector<Action, 32>, 1> demands;
  for (StateId state : plantStatesOfNode[node]) {
    loadSuccessors(state);
    append_range(steps, successorBuffer);
    SmallVector<Action, 32> offered;
    bool waits = true;
    for (const Transition &t : successorBuffer)
      if (isActionControllable[t.action])
        offered.push_back(t.action);
      else
        waits = waits && problem.disturbances.contains(alphabet().label(t.action));
    bool isDemanding = successorBuffer.empty()
                           ? !(problem.mayStopInMarkedState && problem.marking && holds(*problem.marking, node))
                           : waits && !offered.empty();
    if (isDemanding && !is_contained(demands, offered))
      demands.push_back(offered);
  }
  llvm::sort(steps, std::less<>());
  steps.erase(llvm::unique(steps), steps.end());
  SmallVector<StateId, 4> targets;
  for (auto [i, step] : enumerate(steps)) {
    targets.push_back(step.target);
    if (i + 1 < steps.size() && steps[i + 1].action == step.action)
      continue;
    if (step.action != TauAction || hasSilentCycle(plantStatesOfNode[node]))
      found.push_back({step.action, step.action == TauAction ? node : nodeOf(targets)});
    targets.clear();
  }
  ++statistics.states;
  statistics.transitions += found.size();
  for (const auto &demand : demands) {
    SmallVector<Transition, 32> meeting;
    copy_if(found, std::back_inserter(meeting), [&](const Transition &t) { return binary_search(demand, t.action); });
    if (demands.size() == 1 && meeting.size() == found.size()) {
      isControllerNode.set(node);
    } else {
      found.push_back({TauAction, addNode(plantStatesOfNode[node].take_front(), /*isDemand=*/true)});
      edgesOfNode.back() = ArrayRef(meeting).copy(allocator);
    }
  }
  edgesOfNode[node] = ArrayRef(found).copy(allocator);
  isUnexplored.reset(node);
}

Budget::Limit Arena::explore(uint64_t count, const BitVector &lost) {
  BitVector isQueued = lost;
  std::vector<Node> queue{initial};
  for (size_t next = 0; next < queue.size() && count > 0; ++next) {
    if (!budget.allowsStates(statistics.states))
      return Budget::Limit::Memory;
    if (next % 1024 == 1023) {
      budget.progress({statistics.states, statistics.transitions, 0});
      if (Budget::Limit limit = budget.exceeded(); limit != Budget::Limit::None)
        return limit;
    }
    if (isUnexplored[queue[next]]) {
      expand(queue[next]);
      --count;
    }
    if (!hasEnoughMemory)
      return Budget::Limit::Memory;
    if (isQueued.size() < size())
      isQueued.resize(size() + size() / 4);
    for (const Transition &edge : edges(queue[next]))
      if (!isQueued[edge.target])
        isQueued.set(queue.emplace_back(edge.target));
  }
  reverseEdges();
  return Budget::Limit::None;
}

void Arena::reverseEdges() {
  firstReversedEdge.assign(size() + size_t(1), 0);
  for (ArrayRef<Transition> outgoing : edgesOfNode)
    for (const Transition &edge : outgoing)
      ++firstReversedEdge[edge.target];
  std::partial_sum(firstReversedEdge.begin(), firstReversedEdge.end(), firstReversedEdge.begin());
  reversedEdges.assign(firstReversedEdge.back(), {});
  for (Node node = size(); node-- > 0;)
    for (const Transition &edge : edgesOfNode[node])
      reversedEdges[--firstReversedEdge[edge.target]] = {edge.action, node};
}

bool Arena::holds(const StateCondition &condition, Node node) const {
  size_t first = network.components.size() - problem.fluents.size();
  return condition.holds([&](uint32_t fluent) {
    return (product.componentState(plantStatesOfNode[node].front(), first + fluent) == 0) ==
           problem.fluents[fluent].initially;
  });
}

BitVector Arena::nodesSatisfying(const StateCondition &condition) const {
  BitVector nodes(size());
  for (Node node = ErrorNode + 1; node < size(); ++node)
    nodes[node] = holds(condition, node);
  return nodes;
}

std::vector<StateId> Arena::plantState(Node node) const {
  std::vector<StateId> states(plantStatesOfNode[node].size() == 1 ? problem.plant.components.size() : 0);
  for (size_t component = 0; component < states.size(); ++component)
    states[component] = product.componentState(plantStatesOfNode[node].front(), component);
  return states;
}

} // namespace tenon
