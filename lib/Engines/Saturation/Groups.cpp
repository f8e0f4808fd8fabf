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

#include "llvm/ADT/IntEqClasses.h"
#include "llvm/ADT/STLExtras.h"

#include <array>
#include <queue>

using namespace llvm;

namespace tenon::diagram {

namespace {

class GroupSearch {
public:
  GroupSearch(const Network &network, const PossibleBehavior &possible, Meter &meter);

  /// Returns disjoint groups, the largest first.
  std::vector<std::vector<uint32_t>> run();

private:
  /// An arc of the Petri net between a synchronization rule and a place (a two-state component). `change` is +1 if the rule takes the component out of its initial state, and -1 if it takes it back.
  struct Arc {
    uint32_t other;
    int change;
  };
  std::vector<uint32_t> groupOf(uint32_t seed);
  bool extend();
  void join(uint32_t place, int sign);
  void leave();
  bool fits(uint32_t place) const;
  int side(int change) const { return change > 0; }

  Meter &meter;
  std::vector<std::vector<Arc>> rulesOf, placesOf;
  std::vector<bool> isTaken;
  /// The places of the group that is being built, each with a sign. The first place holds the token initially and has -1; the others have +1.
  std::vector<std::pair<uint32_t, int>> members;
  std::vector<std::array<uint8_t, 2>> uses; ///< For each rule, how many places of the current group it takes the token from, and how many it gives the token to.
  size_t triesLeft = 0;
};

} // namespace

GroupSearch::GroupSearch(const Network &network, const PossibleBehavior &possible, Meter &meter)
    : meter(meter), rulesOf(network.components.size()), isTaken(network.components.size(), true) {
  DenseMap<LabelId, uint32_t> numbers;
  for (uint32_t place = 0; place < network.components.size(); ++place) {
    const Lts &lts = *network.components[place].lts;
    if (lts.stateCount() != 2 || lts.hasError() || !lts.isDeterministic())
      continue;
    meter.spend(100 * lts.transitionCount());
    for (StateId state : {0, 1})
      for (const Transition &t : lts.successors(state))
        if (LabelId rule = lts.alphabet().label(t.action); t.target != state && possible.rules.contains(rule)) {
          uint32_t number = numbers.try_emplace(rule, numbers.size()).first->second;
          placesOf.resize(numbers.size());
          rulesOf[place].push_back({number, state == 0 ? 1 : -1});
          placesOf[number].push_back({place, state == 0 ? 1 : -1});
          isTaken[place] = false;
        }
  }
  uses.resize(placesOf.size());
}

void GroupSearch::join(uint32_t place, int sign) {
  members.emplace_back(place, sign);
  isTaken[place] = true;
  for (Arc arc : rulesOf[place])
    ++uses[arc.other][side(sign * arc.change)];
}

void GroupSearch::leave() {
  auto [place, sign] = members.back();
  members.pop_back();
  isTaken[place] = false;
  for (Arc arc : rulesOf[place])
    --uses[arc.other][side(sign * arc.change)];
}

bool GroupSearch::fits(uint32_t place) const {
  meter.spend(6 + 2 * rulesOf[place].size());
  return !isTaken[place] && all_of(rulesOf[place], [&](Arc arc) { return uses[arc.other][side(arc.change)] == 0; });
}

/// Adds places to the current group until each rule that takes the token from one place gives it to another. Backtracks over the candidate places, starting with the rule that has the fewest. Returns true on success.
bool GroupSearch::extend() {
  std::optional<SmallVector<uint32_t, 4>> fewest;
  for (auto [member, sign] : reverse(members)) {
    if (fewest && fewest->size() <= 1)
      break;
    meter.spend(4 + 3 * rulesOf[member].size());
    for (Arc rule : rulesOf[member]) {
      if (uses[rule.other][0] == uses[rule.other][1])
        continue;
      SmallVector<uint32_t, 4> choices;
      for (Arc place : placesOf[rule.other])
        if (place.change != sign * rule.change && fits(place.other))
          choices.push_back(place.other);
      if (!fewest || choices.size() < fewest->size())
        fewest = std::move(choices);
    }
  }
  if (!fewest)
    return true;
  for (uint32_t place : *fewest) {
    if (triesLeft == 0 || meter.isStopped())
      break;
    join(place, 1);
    if (extend())
      return true;
    leave();
    triesLeft -= triesLeft != 0;
  }
  return false;
}

std::vector<uint32_t> GroupSearch::groupOf(uint32_t seed) {
  if (isTaken[seed])
    return {};
  constexpr size_t MostRetractions = 256;
  triesLeft = MostRetractions;
  join(seed, -1);
  std::vector<uint32_t> group;
  if (extend())
    append_range(group, make_first_range(members));
  while (!members.empty())
    leave();
  return group;
}

std::vector<std::vector<uint32_t>> GroupSearch::run() {
  std::vector<std::vector<uint32_t>> groups;
  std::priority_queue<std::pair<size_t, uint32_t>> seeds;
  for (uint32_t seed = 0; seed < isTaken.size(); ++seed)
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
      isTaken[place] = true;
    groups.push_back(std::move(group));
  }
  return groups;
}

namespace {

/// The synchronous product of some variables that have no tau steps. It assumes that the rest of the network allows every label in PossibleBehavior::possibleLabels.
class LocalProduct {
public:
  LocalProduct(std::vector<const Variable *> members, const PossibleBehavior &possible, size_t maxStates, Meter &meter);

  /// Returns the number of states, which exceeds `maxStates` if the product is incomplete.
  size_t size() const { return tuples.size(); }
  Variable variable(Meter &meter) &&;

private:
  using Tuple = SmallVector<StateId, 2>;
  void addSteps(StateId from, LabelId rule, ArrayRef<std::pair<uint32_t, Action>> holders, Tuple target,
                bool hasFailed);

  std::vector<const Variable *> members;
  std::vector<Tuple> tuples;
  std::map<Tuple, StateId> numbers;
  LtsBuilder builder;
};

} // namespace

LocalProduct::LocalProduct(std::vector<const Variable *> given, const PossibleBehavior &possible, size_t maxStates,
                           Meter &meter)
    : members(std::move(given)), tuples{Tuple(members.size())}, numbers{{tuples.front(), 0}},
      builder(members.front()->lts->alphabet().table()) {
  DenseMap<LabelId, SmallVector<std::pair<uint32_t, Action>, 2>> holders;
  for (auto [number, member] : enumerate(members))
    for (Action action : member->lts->alphabet().actions())
      if (LabelId rule = member->lts->alphabet().label(action); possible.rules.contains(rule)) {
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
    StateId to = hasFailed ? ErrorState : numbers.try_emplace(target, tuples.size()).first->second;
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

Variable LocalProduct::variable(Meter &meter) && {
  builder.reserveStates(tuples.size());
  Variable product{std::make_shared<const Lts>(builder.build("", LtsBuilder::Keep::All)), {}, {}};
  product.tuples.resize(tuples.size());
  for (auto [number, member] : enumerate(members)) {
    append_range(product.components, member->components);
    for (auto [tuple, states] : zip(tuples, product.tuples))
      for (size_t part = 0; part < member->components.size(); ++part)
        states.push_back(member->stateOf(part, tuple[number]));
  }
  meter.spend(300 * product.lts->alphabet().size() + 40 * product.lts->transitionCount() +
              tuples.size() * (100 + 4 * product.components.size()));
  return product;
}

static std::vector<Variable> withoutGaps(std::vector<Variable> variables) {
  erase_if(variables, [](const Variable &variable) { return !variable.lts; });
  return variables;
}

std::vector<Variable> groupedVariables(const Network &network, const PossibleBehavior &possible, Meter &meter) {
  std::vector<Variable> variables = separateVariables(network);
  for (const std::vector<uint32_t> &group : GroupSearch(network, possible, meter).run()) {
    std::vector<const Variable *> members;
    members.reserve(group.size());
    for (uint32_t component : group)
      members.push_back(&variables[component]);
    if (LocalProduct product(members, possible, group.size(), meter); product.size() <= group.size()) {
      Variable whole = std::move(product).variable(meter);
      for (uint32_t component : group)
        variables[component].lts = nullptr;
      variables[group.front()] = std::move(whole);
    }
  }
  return withoutGaps(std::move(variables));
}

//===----------------------------------------------------------------------===//
// Merging correlated variables
//===----------------------------------------------------------------------===//

/// Returns the labels that can occur in the network and that change the state of the LTS.
static std::vector<LabelId> changesOf(const Lts &lts, const PossibleBehavior &possible) {
  std::vector<bool> changes(lts.alphabet().size() + 1);
  for (StateId s = 0; s < lts.stateCount(); ++s)
    for (const Transition &t : lts.successors(s))
      changes[t.action] = changes[t.action] || (t.target != s && t.target != ErrorState);
  std::vector<LabelId> rules;
  for (Action action : lts.alphabet().actions())
    if (changes[action] && possible.rules.contains(lts.alphabet().label(action)))
      rules.push_back(lts.alphabet().label(action));
  return rules;
}

namespace {

class Merger {
public:
  Merger(std::vector<Variable> &variables, const PossibleBehavior &possible, Meter &meter);
  /// Merges variable `v` with the related variable whose number of states grows by the least factor. Returns false if there is no suitable one.
  bool absorb(uint32_t v);

private:
  /// Returns true if a variable may be merged. It must have no tau steps, and few transitions, because each attempt to merge it explores them.
  bool isSmall(uint32_t v) const { return variables[v].lts->transitionCount() <= 4096 && !variables[v].lts->hasTau(); }
  std::vector<uint32_t> partnersOf(uint32_t v);

  std::vector<Variable> &variables;
  const PossibleBehavior &possible;
  Meter &meter;
  std::vector<size_t> sizes; ///< The number of possible states of each variable; 0 if it is not to be merged.
  std::vector<std::vector<LabelId>> changes; ///< The labels that change each variable.
  DenseMap<LabelId, std::vector<uint32_t>> changed;
  IntEqClasses merged;
};

} // namespace

Merger::Merger(std::vector<Variable> &variables, const PossibleBehavior &possible, Meter &meter)
    : variables(variables), possible(possible), meter(meter), sizes(variables.size()), changes(variables.size()),
      merged(variables.size()) {
  for (uint32_t v = 0; v < variables.size(); ++v) {
    if (!isSmall(v))
      continue;
    const Variable &variable = variables[v];
    sizes[v] =
        variable.tuples.empty() ? count(possible.states[variable.components.front()], true) : variable.tuples.size();
    for (LabelId rule : changes[v] = changesOf(*variable.lts, possible))
      changed[rule].push_back(v);
    meter.spend(500 + 30 * variable.lts->transitionCount());
  }
}

/// Returns the few largest variables that change together with `v` and have at least as many states as `v`.
std::vector<uint32_t> Merger::partnersOf(uint32_t v) {
  constexpr size_t MostHolders = 64, MostPartners = 6;
  std::map<uint32_t, size_t> common;
  for (LabelId rule : changes[v])
    if (changed[rule].size() <= MostHolders && meter.spend(30 * changed[rule].size()))
      for (uint32_t other : changed[rule])
        if (uint32_t leader = merged.findLeader(other); leader != v && sizes[leader] >= sizes[v])
          ++common[leader];
  std::vector<uint32_t> partners;
  append_range(partners, make_first_range(common));
  stable_sort(partners,
              [&](uint32_t a, uint32_t b) { return std::pair(sizes[a], common[a]) > std::pair(sizes[b], common[b]); });
  partners.resize(std::min(partners.size(), MostPartners));
  return partners;
}

bool Merger::absorb(uint32_t v) {
  constexpr size_t MostStates = 256;
  if (sizes[v] == 0)
    return false;
  std::optional<LocalProduct> best;
  uint32_t partner = v;
  for (uint32_t other : partnersOf(v)) {
    size_t most = best ? (best->size() * sizes[other] - 1) / sizes[partner] : 2 * sizes[other] - 1;
    most = std::min(most, std::max(sizes[other], MostStates));
    if (LocalProduct product({&variables[v], &variables[other]}, possible, most, meter); product.size() <= most) {
      best = std::move(product);
      partner = other;
    }
  }
  if (!best)
    return false;
  Variable whole = std::move(*best).variable(meter);
  variables[v].lts = variables[partner].lts = nullptr;
  sizes[v] = sizes[partner] = 0;
  uint32_t leader = merged.join(v, partner);
  changes[leader] = changesOf(*whole.lts, possible);
  variables[leader] = std::move(whole);
  sizes[leader] = isSmall(leader) ? variables[leader].tuples.size() : 0;
  return true;
}

std::vector<Variable> mergedVariables(std::vector<Variable> variables, const PossibleBehavior &possible, Meter &meter) {
  Work end = meter.spent() + (20 + variables.size() / 10) * WorkPerMillisecond;
  Merger merger(variables, possible, meter);
  for (bool hasMerged = true; std::exchange(hasMerged, false);)
    for (uint32_t v = 0; v < variables.size() && meter.spend(100) && meter.spent() < end; ++v)
      hasMerged |= merger.absorb(v);
  return withoutGaps(std::move(variables));
}

} // namespace tenon::diagram
