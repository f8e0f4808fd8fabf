//===- ZoneNet.cpp - A network with similar states merged -----------------===//

#include "ZoneNet.h"

#include "llvm/ADT/STLExtras.h"

#include <map>
#include <numeric>

using namespace llvm;

namespace tenon::counting {

namespace {

/// Partitions the states of one LTS into classes, and adds the result to a QuotientNet as a component.
class LeafDivider {
public:
  LeafDivider(ZoneNet &net, const Lts &lts, ZoneOptions options, WorkMeter &meter)
      : net(net), lts(lts), options(options), meter(meter), number(net.leaves.size()), leaf(net.leaves.emplace_back()) {
  }

  void assignStepRoles(DenseMap<LabelId, uint32_t> &ruleOf);
  /// addStateClasses() and addMoves() return false if the net gets too large, or the budget runs out.
  bool addZones();
  bool addMoves();

private:
  /// What the states of one class must agree on: the enabled actions, which of them lead to ERROR, and the status for the deadlock test (RestRule.h).
  using Behavior = std::vector<uint32_t>;

  Behavior behaviorOf(StateId state) const;
  bool sortByOnlyCounter(std::vector<StateId> &states) const;
  void addZoneLike(StateId state);
  void putIntoZone(StateId state, ZoneId zone);
  bool mayVisit(StateId state) {
    return net.size <= options.maxSize && meter.spend(100 + 30 * lts.successors(state).size());
  }

  ZoneNet &net;
  const Lts &lts;
  ZoneOptions options;
  WorkMeter &meter;
  uint32_t number;
  ZoneNet::Leaf &leaf;
};

} // namespace

void LeafDivider::assignStepRoles(DenseMap<LabelId, uint32_t> &ruleOf) {
  leaf.firstRole = net.roles.size();
  for (Action action = TauAction; action <= lts.alphabet().size(); ++action) {
    uint32_t rule = net.rules.size();
    if (action != TauAction)
      rule = ruleOf.try_emplace(lts.alphabet().label(action), rule).first->second;
    if (rule == net.rules.size())
      net.rules.emplace_back();
    net.rules[rule].push_back(net.roles.size());
    net.roles.push_back({number, rule});
    meter.count(200);
  }
  leaf.endRole = net.roles.size();
}

LeafDivider::Behavior LeafDivider::behaviorOf(StateId state) const {
  Behavior behavior;
  behavior.reserve(lts.successors(state).size() + 1);
  for (Transition step : lts.successors(state))
    behavior.push_back(2 * step.action + (step.target == ErrorState));
  behavior.erase(llvm::unique(behavior), behavior.end());
  behavior.push_back(net.rest.standing(number, lts, state));
  return behavior;
}

/// If the component has exactly one counter, sorts the states by its value. Returns true if it has, and no two states have the same value.
bool LeafDivider::sortByOnlyCounter(std::vector<StateId> &states) const {
  if (leaf.counters.size() != 1)
    return false;
  const std::vector<int32_t> &values = leaf.counters.front().values;
  llvm::stable_sort(states, [&](StateId a, StateId b) { return values[a] < values[b]; });
  auto haveSameValue = [&](StateId a, StateId b) { return values[a] == values[b]; };
  return std::adjacent_find(states.begin(), states.end(), haveSameValue) == states.end();
}

void LeafDivider::addZoneLike(StateId state) {
  ZoneId zone = net.zones.size();
  net.zones.push_back(
      {number, net.rest.standing(number, lts, state), std::vector<ZoneNet::Range>(leaf.counters.size())});
  net.size += 1 + leaf.counters.size();
  for (Transition step : lts.successors(state)) {
    ZoneNet::Role &role = net.roles[leaf.firstRole + step.action];
    if (role.offeringZones.empty() || role.offeringZones.back() != zone)
      role.offeringZones.push_back(zone);
    if (step.target == ErrorState)
      role.failingZones.push_back(zone);
  }
}

void LeafDivider::putIntoZone(StateId state, ZoneId zone) {
  leaf.zoneOf[state] = zone;
  for (size_t i = 0; i < leaf.counters.size(); ++i) {
    ZoneNet::Range &range = net.zones[zone].ranges[i];
    range.least = std::min(range.least, leaf.counters[i].values[state]);
    range.greatest = std::max(range.greatest, leaf.counters[i].values[state]);
  }
}

bool LeafDivider::addZones() {
  std::vector<StateId> states(lts.stateCount());
  std::iota(states.begin(), states.end(), 0);
  leaf.counters = findCounters(lts, meter);
  leaf.hasFlowEquations = !sortByOnlyCounter(states);
  bool isExact = leaf.hasFlowEquations && lts.stateCount() <= options.maxExactStates;
  if (isExact)
    leaf.counters.clear(); // With one state per class, the flow equations imply those of the counters.
  leaf.firstZone = net.zones.size();
  leaf.zoneOf.resize(states.size());
  std::map<Behavior, ZoneId> open; // The classes that may still get more states.
  for (StateId state : states) {
    if (!mayVisit(state))
      return false;
    Behavior behavior = behaviorOf(state);
    if (isExact || (!leaf.hasFlowEquations && !open.contains(behavior)))
      open.clear();
    auto [entry, isNew] = open.try_emplace(std::move(behavior), net.zones.size());
    if (isNew)
      addZoneLike(state);
    net.isCoarse |= leaf.hasFlowEquations && !isNew;
    putIntoZone(state, entry->second);
  }
  leaf.endZone = net.zones.size();
  return true;
}

bool LeafDivider::addMoves() {
  for (StateId state = 0; state < lts.stateCount(); ++state) {
    if (!mayVisit(state))
      return false;
    for (Transition step : lts.successors(state)) {
      ZoneNet::Role &role = net.roles[leaf.firstRole + step.action];
      if (step.target != ErrorState && role.moves.insert({leaf.zoneOf[state], leaf.zoneOf[step.target]}).second)
        ++net.size;
    }
  }
  return net.size <= options.maxSize;
}

std::optional<ZoneNet> divideIntoZones(const Network &network, ZoneOptions options, WorkMeter &meter) {
  ZoneNet net{network.restRule()};
  DenseMap<LabelId, uint32_t> ruleOf;
  for (const Component &component : network.components) {
    LeafDivider divider(net, *component.lts, options, meter);
    divider.assignStepRoles(ruleOf);
    if (!divider.addZones() || !divider.addMoves())
      return std::nullopt;
  }
  return net;
}

} // namespace tenon::counting
