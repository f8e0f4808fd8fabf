//===- Groups.cpp - Components that exclude each other --------------------===//
//
// A component of two states is read as a place of a Petri net. A group is a set of places that always hold one token
// between them: each rule that empties one of them fills another. It is a sequential process that was taken apart.
//
//===----------------------------------------------------------------------===//

#include "Encoding.h"

#include "llvm/ADT/STLExtras.h"

#include <queue>

using namespace llvm;

namespace tenon::diagram {

namespace {

class GroupSearch {
public:
  GroupSearch(const Network &network, const Possible &possible, Meter &meter);

  /// Disjoint groups, the largest first.
  std::vector<std::vector<uint32_t>> run();

private:
  /// A rule takes a place out of its initial state (+1), or back into it (-1).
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
  std::vector<std::pair<uint32_t, int>> members; ///< The first has the token in its initial state, and sign -1.
  std::vector<std::array<uint8_t, 2>> uses;      ///< For each rule, whether it empties a member, and fills one.
  size_t triesLeft = 0;
};

} // namespace

GroupSearch::GroupSearch(const Network &network, const Possible &possible, Meter &meter)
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

/// Backtracks over the places that could balance a rule, and takes the rule with the fewest of them first.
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

/// The product of the components if it has no more states than they are many, and else nullopt.
static std::optional<Variable> productOf(const Network &network, const Possible &possible,
                                         const std::vector<uint32_t> &group, Meter &meter) {
  std::vector<LabelId> labels;
  for (uint32_t component : group)
    append_range(labels, network.components[component].lts->alphabet().labels());
  meter.spend(1000 * labels.size());
  Alphabet alphabet(network.table, std::move(labels));
  std::vector<SmallVector<std::pair<uint32_t, Action>, 2>> holders(alphabet.size() + 1);
  for (auto [member, component] : enumerate(group))
    for (const Alphabet &own = network.components[component].lts->alphabet(); Action action : own.actions())
      if (possible.rules.contains(own.label(action)))
        holders[*alphabet.find(own.label(action))].emplace_back(member, action);

  Variable variable{nullptr, group, {std::vector<StateId>(group.size())}};
  std::map<std::vector<StateId>, StateId> numbers{{variable.tuples.front(), 0}};
  LtsBuilder builder(alphabet);
  for (StateId from = 0; from < variable.tuples.size(); ++from) {
    if (from == group.size() || !meter.spend(20 * holders.size()))
      return std::nullopt;
    auto moves = [&](auto holder) {
      return network.components[group[holder.first]].lts->successors(variable.tuples[from][holder.first],
                                                                     holder.second);
    };
    for (Action action = 1; action < holders.size(); ++action) {
      if (holders[action].empty() || any_of(holders[action], [&](auto holder) { return moves(holder).empty(); }))
        continue;
      std::vector<StateId> tuple = variable.tuples[from];
      for (auto holder : holders[action])
        tuple[holder.first] = moves(holder).front().target;
      auto [known, isNew] = numbers.try_emplace(tuple, numbers.size());
      if (isNew)
        variable.tuples.push_back(std::move(tuple));
      builder.addAction(from, action, known->second);
      meter.spend(200 + 4 * group.size());
    }
  }
  builder.reserveStates(variable.tuples.size());
  variable.lts = std::make_shared<const Lts>(builder.build("", LtsBuilder::Keep::All));
  return variable;
}

std::vector<Variable> groupedVariables(const Network &network, const Possible &possible, Meter &meter) {
  std::vector<Variable> variables = separateVariables(network);
  for (const std::vector<uint32_t> &group : GroupSearch(network, possible, meter).run())
    if (std::optional<Variable> product = productOf(network, possible, group, meter)) {
      for (uint32_t component : group)
        variables[component].lts = nullptr;
      variables[group.front()] = std::move(*product);
    }
  erase_if(variables, [](const Variable &variable) { return !variable.lts; });
  return variables;
}

} // namespace tenon::diagram
