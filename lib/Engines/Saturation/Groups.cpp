//===- Groups.cpp - Several components as one variable --------------------===//
//
// Components whose states largely determine each other are cheaper as one diagram level than as several.
//
// A two-state component is treated as a place of a Petri net. A *group* is a set of places that together always hold
// one token: each rule that empties one of them fills another. It corresponds to a sequential process that was split
// into places.
//
//===----------------------------------------------------------------------===//

#include "Encoding.h"

#include "tenon/Support/Tuning.h"

#include "llvm/ADT/IntEqClasses.h"
#include "llvm/ADT/STLExtras.h"

#include <array>
#include <queue>

using namespace llvm;

namespace tenon::diagram {

namespace {

class TokenGroupSearch {
public:
  TokenGroupSearch(const Network &network, const PossibleBehavior &possible, Meter &meter);

  /// Returns disjoint groups, the largest first.
  std::vector<std::vector<uint32_t>> run();

private:
  /// An arc of the Petri net between a synchronization rule and a place (a two-state component). `change` is +1 if the
  /// rule takes the component out of its initial state, and -1 if it takes it back.
  struct Arc {
    uint32_t placeOrRule;
    int change;
  };
  std::vector<uint32_t> groupOf(uint32_t seed);
  bool completeGroup();
  void addPlaceToGroup(uint32_t place, int sign);
  void removeLastPlace();
  bool canJoinGroup(uint32_t place) const;
  int indexOfSign(int change) const { return change > 0; }

  Meter &meter;
  std::vector<std::vector<Arc>> arcsOfPlace, arcsOfRule;
  std::vector<bool> isPlaceUnavailable;
  /// The places of the group that is being built, each with a sign. The first place holds the token initially and has
  /// -1; the others have +1.
  std::vector<std::pair<uint32_t, int>> groupPlaces;
  std::vector<std::array<uint8_t, 2>> tokenFlowOfRule; ///< For each rule, how many places of the current group it takes
                                                       ///< the token from, and how many it gives the token to.
  size_t remainingBacktracks = 0;
};

} // namespace

TokenGroupSearch::TokenGroupSearch(const Network &network, const PossibleBehavior &possible, Meter &meter)
    : meter(meter), arcsOfPlace(network.components.size()), isPlaceUnavailable(network.components.size(), true) {
  DenseMap<LabelId, uint32_t> numbers;
  for (uint32_t place = 0; place < network.components.size(); ++place) {
    const Lts &lts = *network.components[place].lts;
    if (lts.stateCount() != 2 || lts.hasError() || !lts.isDeterministic())
      continue;
    meter.spend(100 * lts.transitionCount());
    for (StateId state : {0, 1})
      for (const Transition &t : lts.successors(state))
        if (LabelId rule = lts.alphabet().label(t.action);
            t.target != state && possible.possibleLabels.contains(rule)) {
          uint32_t number = numbers.try_emplace(rule, numbers.size()).first->second;
          arcsOfRule.resize(numbers.size());
          arcsOfPlace[place].push_back({number, state == 0 ? 1 : -1});
          arcsOfRule[number].push_back({place, state == 0 ? 1 : -1});
          isPlaceUnavailable[place] = false;
        }
  }
  tokenFlowOfRule.resize(arcsOfRule.size());
}

void TokenGroupSearch::addPlaceToGroup(uint32_t place, int sign) {
  groupPlaces.emplace_back(place, sign);
  isPlaceUnavailable[place] = true;
  for (Arc arc : arcsOfPlace[place])
    ++tokenFlowOfRule[arc.placeOrRule][indexOfSign(sign * arc.change)];
}

void TokenGroupSearch::removeLastPlace() {
  auto [place, sign] = groupPlaces.back();
  groupPlaces.pop_back();
  isPlaceUnavailable[place] = false;
  for (Arc arc : arcsOfPlace[place])
    --tokenFlowOfRule[arc.placeOrRule][indexOfSign(sign * arc.change)];
}

bool TokenGroupSearch::canJoinGroup(uint32_t place) const {
  meter.spend(6 + 2 * arcsOfPlace[place].size());
  return !isPlaceUnavailable[place] && all_of(arcsOfPlace[place], [&](Arc arc) {
    return tokenFlowOfRule[arc.placeOrRule][indexOfSign(arc.change)] == 0;
  });
}

/// Adds places to the current group until each rule that takes the token from one place gives it to another. Backtracks
/// over the candidate places, starting with the rule that has the fewest. Returns true on success.
bool TokenGroupSearch::completeGroup() {
  std::optional<SmallVector<uint32_t, 4>> fewest;
  for (auto [member, sign] : reverse(groupPlaces)) {
    if (fewest && fewest->size() <= 1)
      break;
    meter.spend(4 + 3 * arcsOfPlace[member].size());
    for (Arc rule : arcsOfPlace[member]) {
      if (tokenFlowOfRule[rule.placeOrRule][0] == tokenFlowOfRule[rule.placeOrRule][1])
        continue;
      SmallVector<uint32_t, 4> choices;
      for (Arc place : arcsOfRule[rule.placeOrRule])
        if (place.change != sign * rule.change && canJoinGroup(place.placeOrRule))
          choices.push_back(place.placeOrRule);
      if (!fewest || choices.size() < fewest->size())
        fewest = std::move(choices);
    }
  }
  if (!fewest)
    return true;
  for (uint32_t place : *fewest) {
    if (remainingBacktracks == 0 || meter.isStopped())
      break;
    addPlaceToGroup(place, 1);
    if (completeGroup())
      return true;
    removeLastPlace();
    remainingBacktracks -= remainingBacktracks != 0;
  }
  return false;
}

std::vector<uint32_t> TokenGroupSearch::groupOf(uint32_t seed) {
  if (isPlaceUnavailable[seed])
    return {};
  remainingBacktracks = tuning::MaxTokenGroupBacktracks;
  addPlaceToGroup(seed, -1);
  std::vector<uint32_t> group;
  if (completeGroup())
    append_range(group, make_first_range(groupPlaces));
  while (!groupPlaces.empty())
    removeLastPlace();
  return group;
}

std::vector<std::vector<uint32_t>> TokenGroupSearch::run() {
  std::vector<std::vector<uint32_t>> groups;
  std::priority_queue<std::pair<size_t, uint32_t>> seeds;
  for (uint32_t seed = 0; seed < isPlaceUnavailable.size(); ++seed)
    seeds.emplace(groupOf(seed).size(), seed);
  while (!seeds.empty() && seeds.top().first > 1) {
    auto [size, seed] = seeds.top();
    seeds.pop();
    std::vector<uint32_t> group = groupOf(seed);
    if (group.size() < size) {
      seeds.emplace(group.size(), seed);
      continue;
    }
    for (uint32_t place : group)
      isPlaceUnavailable[place] = true;
    groups.push_back(std::move(group));
  }
  return groups;
}

namespace {

/// The synchronous product of some variables that have no tau steps. It assumes that the rest of the network allows
/// every label in PossibleBehavior::possibleLabels.
class LocalProduct {
public:
  LocalProduct(std::vector<const Variable *> members, const PossibleBehavior &possible, size_t maxStates, Meter &meter);

  /// Returns the number of states, which exceeds `maxStates` if the product is incomplete.
  size_t size() const { return tuples.size(); }
  Variable toVariable(Meter &meter) &&;

private:
  using Tuple = SmallVector<StateId, 2>;
  void addSteps(StateId from, LabelId rule, ArrayRef<std::pair<uint32_t, Action>> holders, Tuple target,
                bool hasFailed);

  std::vector<const Variable *> members;
  std::vector<Tuple> tuples;
  std::map<Tuple, StateId> stateOfTuple;
  LtsBuilder builder;
};

} // namespace

LocalProduct::LocalProduct(std::vector<const Variable *> given, const PossibleBehavior &possible, size_t maxStates,
                           Meter &meter)
    : members(std::move(given)), tuples{Tuple(members.size())}, stateOfTuple{{tuples.front(), 0}},
      builder(members.front()->lts->alphabet().table()) {
  DenseMap<LabelId, SmallVector<std::pair<uint32_t, Action>, 2>> holders;
  for (auto [number, member] : enumerate(members))
    for (Action action : member->lts->alphabet().actions())
      if (LabelId rule = member->lts->alphabet().label(action); possible.possibleLabels.contains(rule)) {
        holders[rule].emplace_back(number, action);
        builder.addLabel(rule);
      }
  meter.spend(1000 + 100 * holders.size());
  for (StateId from = 0; from < tuples.size() && tuples.size() <= maxStates; ++from)
    for (auto [number, member] : enumerate(members)) {
      Action last = TauAction;
      meter.spend(20);
      for (const Transition &t : member->lts->successors(tuples[from][number]))
        if (auto all = holders.find(member->lts->alphabet().label(t.action));
            std::exchange(last, t.action) != t.action && all != holders.end() && all->second.front().first == number) {
          addSteps(from, all->first, all->second, tuples[from], false);
          meter.spend(100 + 4 * members.size());
        }
    }
}

void LocalProduct::addSteps(StateId from, LabelId rule, ArrayRef<std::pair<uint32_t, Action>> holders, Tuple target,
                            bool hasFailed) {
  if (holders.empty()) {
    StateId to = hasFailed ? ErrorState : stateOfTuple.try_emplace(target, tuples.size()).first->second;
    if (to == tuples.size())
      tuples.push_back(std::move(target));
    return builder.add(from, rule, to);
  }
  auto [member, action] = holders.front();
  for (const Transition &t : members[member]->lts->successors(tuples[from][member], action)) {
    target[member] = t.target;
    addSteps(from, rule, holders.drop_front(), target, hasFailed || t.target == ErrorState);
  }
}

Variable LocalProduct::toVariable(Meter &meter) && {
  builder.reserveStates(tuples.size());
  Variable product{std::make_shared<const Lts>(builder.build("", LtsBuilder::Keep::All)), {}, {}};
  product.componentStatesOfValue.resize(tuples.size());
  for (auto [number, member] : enumerate(members)) {
    append_range(product.components, member->components);
    for (auto [tuple, states] : zip(tuples, product.componentStatesOfValue))
      for (size_t part = 0; part < member->components.size(); ++part)
        states.push_back(member->stateOf(part, tuple[number]));
  }
  meter.spend(300 * product.lts->alphabet().size() + 40 * product.lts->transitionCount() +
              tuples.size() * (100 + 4 * product.components.size()));
  return product;
}

static std::vector<Variable> withoutMergedAway(std::vector<Variable> variables) {
  erase_if(variables, [](const Variable &variable) { return !variable.lts; });
  return variables;
}

std::vector<Variable> variablesOfTokenGroups(const Network &network, const PossibleBehavior &possible, Meter &meter) {
  std::vector<Variable> variables = oneVariablePerComponent(network);
  for (const std::vector<uint32_t> &group : TokenGroupSearch(network, possible, meter).run()) {
    std::vector<const Variable *> members;
    members.reserve(group.size());
    for (uint32_t component : group)
      members.push_back(&variables[component]);
    if (LocalProduct product(members, possible, group.size(), meter); product.size() <= group.size()) {
      Variable whole = std::move(product).toVariable(meter);
      for (uint32_t component : group)
        variables[component].lts = nullptr;
      variables[group.front()] = std::move(whole);
    }
  }
  return withoutMergedAway(std::move(variables));
}

//===----------------------------------------------------------------------===//
// Merging correlated variables
//===----------------------------------------------------------------------===//

/// Returns the labels that can occur in the network and that change the state of the LTS.
static std::vector<LabelId> stateChangingLabelsOf(const Lts &lts, const PossibleBehavior &possible) {
  std::vector<bool> changes(lts.alphabet().size() + 1);
  for (StateId s = 0; s < lts.stateCount(); ++s)
    for (const Transition &t : lts.successors(s))
      changes[t.action] = changes[t.action] || (t.target != s && t.target != ErrorState);
  std::vector<LabelId> rules;
  for (Action action : lts.alphabet().actions())
    if (changes[action] && possible.possibleLabels.contains(lts.alphabet().label(action)))
      rules.push_back(lts.alphabet().label(action));
  return rules;
}

namespace {

class VariableMerger {
public:
  VariableMerger(std::vector<Variable> &variables, const PossibleBehavior &possible, Meter &meter);
  /// Merges variable `v` with the related variable whose number of states grows by the least factor. Returns false if
  /// there is no suitable one.
  bool mergeWithBestPartner(uint32_t v);

private:
  /// Returns true if a variable may be merged. It must have no tau steps, and few transitions, because each attempt to
  /// merge it explores them.
  bool isMergeable(uint32_t v) const {
    return variables[v].lts->transitionCount() <= 4096 && !variables[v].lts->hasTau();
  }
  std::vector<uint32_t> mergeCandidatesOf(uint32_t v);

  std::vector<Variable> &variables;
  const PossibleBehavior &possible;
  Meter &meter;
  std::vector<size_t> stateCounts; ///< The number of possible states of each variable; 0 if it is not to be merged.
  std::vector<std::vector<LabelId>> labelsChangingVariable; ///< The labels that change each variable.
  DenseMap<LabelId, std::vector<uint32_t>> variablesChangedByLabel;
  IntEqClasses mergedClasses;
};

} // namespace

VariableMerger::VariableMerger(std::vector<Variable> &variables, const PossibleBehavior &possible, Meter &meter)
    : variables(variables), possible(possible), meter(meter), stateCounts(variables.size()),
      labelsChangingVariable(variables.size()), mergedClasses(variables.size()) {
  for (uint32_t v = 0; v < variables.size(); ++v) {
    if (!isMergeable(v))
      continue;
    const Variable &variable = variables[v];
    stateCounts[v] = variable.componentStatesOfValue.empty()
                         ? count(possible.isStatePossible[variable.components.front()], true)
                         : variable.componentStatesOfValue.size();
    for (LabelId rule : labelsChangingVariable[v] = stateChangingLabelsOf(*variable.lts, possible))
      variablesChangedByLabel[rule].push_back(v);
    meter.spend(500 + 30 * variable.lts->transitionCount());
  }
}

/// Returns the few largest variables that change together with `v` and have at least as many states as `v`.
std::vector<uint32_t> VariableMerger::mergeCandidatesOf(uint32_t v) {
  std::map<uint32_t, size_t> common;
  for (LabelId rule : labelsChangingVariable[v])
    if (variablesChangedByLabel[rule].size() <= tuning::MaxVariablesOfMergeLabel &&
        meter.spend(30 * variablesChangedByLabel[rule].size()))
      for (uint32_t other : variablesChangedByLabel[rule])
        if (uint32_t leader = mergedClasses.findLeader(other); leader != v && stateCounts[leader] >= stateCounts[v])
          ++common[leader];
  std::vector<uint32_t> partners;
  append_range(partners, make_first_range(common));
  stable_sort(partners, [&](uint32_t a, uint32_t b) {
    return std::pair(stateCounts[a], common[a]) > std::pair(stateCounts[b], common[b]);
  });
  partners.resize(std::min(partners.size(), tuning::MaxDiagramMergeCandidates));
  return partners;
}

bool VariableMerger::mergeWithBestPartner(uint32_t v) {
  if (stateCounts[v] == 0)
    return false;
  std::optional<LocalProduct> best;
  uint32_t partner = v;
  for (uint32_t other : mergeCandidatesOf(v)) {
    size_t most = best ? (best->size() * stateCounts[other] - 1) / stateCounts[partner] : 2 * stateCounts[other] - 1;
    most = std::min(most, std::max(stateCounts[other], tuning::MaxMergedVariableStates));
    if (LocalProduct product({&variables[v], &variables[other]}, possible, most, meter); product.size() <= most) {
      best = std::move(product);
      partner = other;
    }
  }
  if (!best)
    return false;
  Variable whole = std::move(*best).toVariable(meter);
  variables[v].lts = variables[partner].lts = nullptr;
  stateCounts[v] = stateCounts[partner] = 0;
  uint32_t leader = mergedClasses.join(v, partner);
  labelsChangingVariable[leader] = stateChangingLabelsOf(*whole.lts, possible);
  variables[leader] = std::move(whole);
  stateCounts[leader] = isMergeable(leader) ? variables[leader].componentStatesOfValue.size() : 0;
  return true;
}

std::vector<Variable> mergeCorrelatedVariables(std::vector<Variable> variables, const PossibleBehavior &possible,
                                               Meter &meter) {
  Work end = meter.spent() + (20 + variables.size() / 10) * WorkPerMillisecond;
  VariableMerger merger(variables, possible, meter);
  for (bool hasMerged = true; std::exchange(hasMerged, false);)
    for (uint32_t v = 0; v < variables.size() && meter.spend(100) && meter.spent() < end; ++v)
      hasMerged |= merger.mergeWithBestPartner(v);
  return withoutMergedAway(std::move(variables));
}

} // namespace tenon::diagram
