//===- EndComponentSearch.cpp - Fair choice with spurious wakeups ---------===//
//
// Fair choice takes each step that is enabled infinitely often, except for the spurious ones. So a run can end in any
// end component, and not only in a terminal set. The maximal end components within a strongly connected component are
// found by removing the states that must leave it, and splitting the rest, until nothing changes.
//
//===----------------------------------------------------------------------===//

#include "ThreadedProduct.h"

#include "tenon/Support/StrongComponents.h"

#include "llvm/ADT/DenseSet.h"
#include "llvm/ADT/MapVector.h"

using namespace llvm;

namespace tenon {

namespace {

/// A graph over states numbered from 0, which can be split into maximal end components. A forced step is one that fair
/// choice must eventually take.
class EndComponentGraph {
public:
  explicit EndComponentGraph(size_t count) : successors(count), forcedPredecessors(count), isExcluded(count) {}

  void addEdge(uint32_t from, uint32_t to, bool isForced) {
    successors[from].push_back(to);
    if (isForced)
      forcedPredecessors[to].push_back(from);
  }
  /// Excludes a state from all end components, because it has a non-spurious step that leaves its candidate component.
  void excludeState(uint32_t state) {
    if (!isExcluded[state])
      excludedWorklist.push_back(state);
    isExcluded.set(state);
  }
  /// Returns the maximal end components.
  std::vector<std::vector<uint32_t>> maximalEndComponents();

private:
  std::vector<SmallVector<uint32_t, 2>> successors, forcedPredecessors;
  BitVector isExcluded;
  std::vector<uint32_t> excludedWorklist;
};

std::vector<std::vector<uint32_t>> EndComponentGraph::maximalEndComponents() {
  Components parts;
  do {
    while (!excludedWorklist.empty()) {
      uint32_t state = excludedWorklist.back();
      excludedWorklist.pop_back();
      for (uint32_t earlier : forcedPredecessors[state])
        excludeState(earlier);
    }
    parts = findComponents(successors.size(), [&](uint32_t state, size_t i) {
      return !isExcluded[state] && i < successors[state].size() ? std::optional(successors[state][i]) : std::nullopt;
    });
    for (auto [state, earlier] : enumerate(forcedPredecessors))
      for (uint32_t from : earlier)
        if (parts.componentOfNode[from] != parts.componentOfNode[state])
          excludeState(from);
  } while (!excludedWorklist.empty());
  MapVector<uint32_t, std::vector<uint32_t>> byPart;
  for (uint32_t state = 0; state < successors.size(); ++state)
    if (!isExcluded[state])
      byPart[parts.componentOfNode[state]].push_back(state);
  std::vector<std::vector<uint32_t>> all;
  llvm::move(make_second_range(byPart), std::back_inserter(all));
  return all;
}

class EndComponentSearch : public ThreadedProduct {
protected:
  using ThreadedProduct::ThreadedProduct;
  using StateSet = std::vector<StateId>;

  std::vector<StateSet> endComponentsIn(const detail::ComponentView &component, function_ref<bool(Action)> isAllowed);
  Lasso lassoInto(function_ref<const StateSet *(StateId)> setAt, const StateSet *&reached);
};

/// Returns the maximal end components within a strongly connected component, using only allowed actions.
auto EndComponentSearch::endComponentsIn(const detail::ComponentView &component, function_ref<bool(Action)> isAllowed)
    -> std::vector<StateSet> {
  DenseMap<StateId, uint32_t> positions;
  for (auto [position, s] : enumerate(component.members))
    positions[s] = position;
  EndComponentGraph steps(positions.size());
  for (uint32_t from = 0; from < positions.size() && checkBudget(); ++from)
    for (const Transition &t : successorsOf(component.members[from])) {
      bool isForced = !roleByAction[t.action]->isSpurious;
      if (t.target != ErrorState && positions.contains(t.target) && isAllowed(t.action))
        steps.addEdge(from, positions[t.target], isForced);
      else if (isForced)
        steps.excludeState(from);
    }
  std::vector<StateSet> sets = limit == Budget::Limit::None ? steps.maximalEndComponents() : std::vector<StateSet>();
  for (StateSet &set : sets)
    for (StateId &s : set)
      s = component.members[s];
  return sets;
}

/// Returns a shortest run to a state for which `setAt` returns a set, followed by a shortest cycle within that set if
/// there is one. Sets `reached` to that set.
Lasso EndComponentSearch::lassoInto(function_ref<const StateSet *(StateId)> setAt, const StateSet *&reached) {
  Lasso run;
  StateId start = appendPathTo(
      Lts::initial(), [&](StateId s) { return setAt(s) != nullptr; }, run.prefix.steps);
  run.entry = states.componentStates(start);
  reached = setAt(start);
  if (limit != Budget::Limit::None || successorsOf(start).empty())
    return run;
  paths.allowed.assign(states.bound(), false);
  for (StateId s : *reached)
    paths.allowed[s] = true;
  appendPathTo(
      start, [&](StateId s) { return s == start; }, run.cycle, /*mayStay=*/false);
  paths.allowed.clear();
  return run;
}

//===----------------------------------------------------------------------===//
// Formulas
//===----------------------------------------------------------------------===//

class AcceptingEndComponents : public EndComponentSearch {
public:
  AcceptingEndComponents(const Network &network, const std::vector<bool> &acceptingStates, const ThreadRoles &roles,
                         const Budget &limits, const LivenessOptions &how)
      : EndComponentSearch(network, roles, limits, how), accepting(acceptingStates) {}

  AcceptanceSearch run();

  static constexpr bool StopsEarly = true;
  bool isAccepting(StateId s) const { return accepting[states.observerState(s)]; }
  bool prove(detail::RowSweeps &sweeps) const {
    return sweeps.excludeAcceptingCycles([&](StateId s) { return isAccepting(s); });
  }
  std::optional<uint32_t> complete(const detail::ComponentView &component);

private:
  const std::vector<bool> &accepting;
  std::vector<StateSet> acceptingSets;
};

std::optional<uint32_t> AcceptingEndComponents::complete(const detail::ComponentView &component) {
  if (!component.hasCycle || !component.isAccepting)
    return 0;
  acceptingSets = endComponentsIn(component, [](Action) { return true; });
  erase_if(acceptingSets, [&](const StateSet &set) { return none_of(set, [&](StateId s) { return isAccepting(s); }); });
  return !acceptingSets.empty() || limit != Budget::Limit::None ? std::nullopt : std::optional<uint32_t>(0);
}

AcceptanceSearch AcceptingEndComponents::run() {
  AcceptanceSearch result;
  visitComponents(*this, result);
  if (!acceptingSets.empty() && limit == Budget::Limit::None) {
    DenseMap<StateId, const StateSet *> goals;
    for (const StateSet &set : acceptingSets)
      for (StateId s : set)
        goals[s] = isAccepting(s) ? &set : nullptr;
    const StateSet *reached = nullptr;
    result.found = lassoInto([&](StateId s) { return goals.lookup(s); }, reached);
  }
  if ((result.limit = limit) != Budget::Limit::None)
    result.found.reset();
  return result;
}

//===----------------------------------------------------------------------===//
// Progress
//===----------------------------------------------------------------------===//

class ProgressViolationSearch : public EndComponentSearch {
public:
  ProgressViolationSearch(const Network &network, const ThreadRoles &roles, ArrayRef<ProgressRequirement> asked,
                          const Budget &limits, const LivenessOptions &how)
      : EndComponentSearch(network, roles, limits, how), requirements(asked), violatingSetsOfRequirement(asked.size()) {
  }

  ProgressSearch run();

  static constexpr bool StopsEarly = false;
  bool isAccepting(StateId) const { return false; }
  bool prove(detail::RowSweeps &) const { return false; }
  std::optional<uint32_t> complete(const detail::ComponentView &component);

private:
  bool isAllowed(Action action, const ProgressRequirement *conditional) const;
  DenseSet<LabelId> labelsIn(const StateSet &set, const ProgressRequirement *conditional);
  void recordIfViolating(StateSet set, const ProgressRequirement *conditional, function_ref<bool(size_t)> isAsked);
  TerminalSet nearestViolatingSet(ArrayRef<uint32_t> numbers, const ProgressRequirement &requirement);

  ArrayRef<ProgressRequirement> requirements;
  const bool hasSpuriousSteps = threads.hasSpuriousSteps();
  bool hasSetWithinBound = false;
  std::vector<StateSet> sets;
  /// For each requirement, the indices in `sets` of those that violate it.
  std::vector<std::vector<uint32_t>> violatingSetsOfRequirement;
};

/// Returns true if an end component that violates a progress requirement may use this action. For a `conditional`
/// requirement, the actions with its required labels are excluded. If `conditional` is null, spurious wakeups are
/// excluded.
bool ProgressViolationSearch::isAllowed(Action action, const ProgressRequirement *conditional) const {
  return conditional ? !is_contained(conditional->labels, product.visible(action)) : !roleByAction[action]->isSpurious;
}

/// Returns the visible labels of the steps from a set of states. A spurious wakeup counts only if isAllowed() accepts
/// it and it stays within the set.
DenseSet<LabelId> ProgressViolationSearch::labelsIn(const StateSet &set, const ProgressRequirement *conditional) {
  BitVector actions(roleByAction.size());
  DenseSet<StateId> members(set.begin(), conditional ? set.end() : set.begin());
  for (size_t i = 0; i < set.size() && checkBudget(); ++i)
    for (const Transition &t : successorsOf(set[i]))
      if (!roleByAction[t.action]->isSpurious ||
          (isAllowed(t.action, conditional) && t.target != ErrorState && members.contains(t.target)))
        actions.set(t.action);
  DenseSet<LabelId> labels;
  for (unsigned action : actions.set_bits())
    labels.insert(product.visible(action));
  return labels;
}

void ProgressViolationSearch::recordIfViolating(StateSet set, const ProgressRequirement *conditional,
                                                function_ref<bool(size_t)> isAsked) {
  DenseSet<LabelId> labels = labelsIn(set, conditional);
  if (threads.beyondBoundLabel && labels.contains(*threads.beyondBoundLabel))
    return;
  hasSetWithinBound = true;
  auto occurs = [&](LabelId label) { return labels.contains(label); };
  bool isKept = false;
  for (auto [number, requirement] : enumerate(requirements))
    if (isAsked(number) && !(requirement.mayStop && labels.empty()) &&
        !(requirement.every ? all_of(requirement.labels, occurs) : any_of(requirement.labels, occurs)) &&
        (!requirement.conditional || any_of(requirement.condition, occurs))) {
      violatingSetsOfRequirement[number].push_back(sets.size());
      isKept = true;
    }
  if (isKept)
    sets.push_back(std::move(set));
}

std::optional<uint32_t> ProgressViolationSearch::complete(const detail::ComponentView &component) {
  if (!hasSpuriousSteps || !component.hasCycle) {
    if (component.isTerminal)
      recordIfViolating(component.members.vec(), nullptr, [](size_t) { return true; });
    return limit == Budget::Limit::None ? std::optional<uint32_t>(0) : std::nullopt;
  }
  for (StateSet &set : endComponentsIn(component, [&](Action action) { return isAllowed(action, nullptr); }))
    recordIfViolating(std::move(set), nullptr, [&](size_t number) { return !requirements[number].conditional; });
  // For a conditional requirement, look at end components that include spurious wakeups, because the condition may
  // recur only through these.
  for (const ProgressRequirement &own : requirements)
    if (own.conditional)
      for (StateSet &set : endComponentsIn(component, [&](Action action) { return isAllowed(action, &own); }))
        recordIfViolating(std::move(set), &own, [&](size_t number) { return &requirements[number] == &own; });
  return limit == Budget::Limit::None ? std::optional<uint32_t>(0) : std::nullopt;
}

TerminalSet ProgressViolationSearch::nearestViolatingSet(ArrayRef<uint32_t> numbers,
                                                         const ProgressRequirement &requirement) {
  DenseMap<StateId, const StateSet *> goals;
  for (uint32_t number : numbers)
    for (StateId s : sets[number])
      goals[s] = &sets[number];
  const StateSet *reached = nullptr;
  TerminalSet set{lassoInto([&](StateId s) { return goals.lookup(s); }, reached), {}};
  if (limit != Budget::Limit::None)
    return set;
  set.states = reached->size();
  DenseSet<LabelId> labels = labelsIn(*reached, requirement.conditional ? &requirement : nullptr);
  set.actions = Alphabet(product.network().table, {labels.begin(), labels.end()}).labels();
  if (labels.contains(LabelTable::Tau))
    set.actions.insert(set.actions.begin(), LabelTable::Tau);
  return set;
}

ProgressSearch ProgressViolationSearch::run() {
  ProgressSearch result;
  visitComponents(*this, result);
  result.violations.resize(requirements.size());
  for (auto [violations, numbers, requirement] : zip(result.violations, violatingSetsOfRequirement, requirements))
    if (!numbers.empty() && limit == Budget::Limit::None) {
      violations = {{static_cast<uint32_t>(result.sets.size())}, numbers.size()};
      result.sets.push_back(nearestViolatingSet(numbers, requirement));
    }
  result.limit = limit;
  result.alwaysPassesBound = threads.beyondBoundLabel && !hasSetWithinBound && limit == Budget::Limit::None;
  return result;
}

} // namespace

AcceptanceSearch searchEndComponent(const Network &network, const std::vector<bool> &accepting,
                                    const ThreadRoles &threads, const Budget &budget, const LivenessOptions &options) {
  assert(network.observer && !options.partialOrder && "an observer decides, and every step is looked at");
  return AcceptingEndComponents(network, accepting, threads, budget, options).run();
}

ProgressSearch searchStarvation(const Network &network, const ThreadRoles &threads,
                                ArrayRef<ProgressRequirement> requirements, const Budget &budget,
                                const LivenessOptions &options) {
  assert(!options.partialOrder && "every step is looked at");
  return ProgressViolationSearch(network, threads, requirements, budget, options).run();
}

} // namespace tenon
