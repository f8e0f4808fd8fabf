//===- StateEquation.cpp - The state equation of a QuotientNet ------------===//

#include "StateEquation.h"

#include "llvm/ADT/STLExtras.h"

using namespace llvm;

namespace tenon::counting {

StateEquation::StateEquation(const ZoneNet &net, CountedFaults faults, SmtContext &context, Sort numberSort)
    : net(net), terms(context.terms()), numberSort(numberSort), solver(context, DefaultSmtEffort, SmtTheory::Linear),
      isOccupied(net.zones.size()) {
  for (const std::vector<uint32_t> &roles : net.rules) {
    bool isBlocked = any_of(roles, [&](uint32_t role) { return net.roles[role].moves.empty(); });
    firingCounts.push_back(isBlocked ? constant(0) : addUnknown(0));
  }
  for (const ZoneNet::Leaf &leaf : net.leaves)
    addLeaf(leaf);
  Term never = terms.boolean(false);
  solver.add(terms.orOf({faults.error ? errorCondition() : never, faults.deadlock ? isDeadlock() : never}));
}

//===----------------------------------------------------------------------===//
// Constraints on the state class of each component
//===----------------------------------------------------------------------===//

Term StateEquation::sumOf(ArrayRef<Term> parts) {
  if (parts.size() < 2)
    return parts.empty() ? constant(0) : parts.front();
  return terms.make(TermOp::Add, parts, numberSort);
}

Term StateEquation::addUnknown(int64_t least) {
  unknowns.push_back(terms.variable(static_cast<VariableId>(terms.size()), numberSort));
  solver.add(terms.lessEqual(constant(least), unknowns.back()));
  return unknowns.back();
}

ZoneNet::Range StateEquation::wholeRange(const ZoneNet::Leaf &leaf, size_t index) const {
  ZoneNet::Range whole;
  for (ZoneId zone = leaf.firstZone; zone < leaf.endZone; ++zone) {
    whole.least = std::min(whole.least, net.zones[zone].ranges[index].least);
    whole.greatest = std::max(whole.greatest, net.zones[zone].ranges[index].greatest);
  }
  return whole;
}

/// Adds the equation for one counter of a component, and returns the unknown for the counter's value.
Term StateEquation::addCounter(const ZoneNet::Leaf &leaf, size_t index) {
  std::vector<Term> changes;
  for (uint32_t role = leaf.firstRole; role < leaf.endRole; ++role)
    if (int32_t effect = leaf.counters[index].effects[role - leaf.firstRole])
      changes.push_back(terms.multiply(constant(effect), firingCounts[net.roles[role].rule]));
  ZoneNet::Range whole = wholeRange(leaf, index);
  Term value = addUnknown(whole.least);
  solver.add(terms.lessEqual(value, constant(whole.greatest)));
  solver.add(terms.equal(value, sumOf(changes)));
  return value;
}

Term StateEquation::isWithin(Term value, ZoneNet::Range range, ZoneNet::Range known) {
  std::vector<Term> bounds;
  if (range.least != known.least)
    bounds.push_back(terms.lessEqual(constant(range.least), value));
  if (range.greatest != known.greatest)
    bounds.push_back(terms.lessEqual(value, constant(range.greatest)));
  return terms.andOf(bounds);
}

/// Adds the flow equations: a component has left each state class as often as it has entered it, except for the class that it is in now.
void StateEquation::addFlow(const ZoneNet::Leaf &leaf) {
  std::vector<std::vector<Term>> balances(leaf.endZone - leaf.firstZone);
  balances[leaf.zoneOf[Lts::initial()] - leaf.firstZone].push_back(constant(1));
  for (const ZoneNet::Role &role : ArrayRef(net.roles).slice(leaf.firstRole, leaf.endRole - leaf.firstRole)) {
    std::vector<Term> counts;
    for (auto [source, target] : role.moves) {
      if (source == target)
        continue;
      counts.push_back(role.moves.size() == 1 ? firingCounts[role.rule] : addUnknown(0));
      balances[target - leaf.firstZone].push_back(counts.back());
      balances[source - leaf.firstZone].push_back(terms.multiply(constant(-1), counts.back()));
    }
    bool hasLoop = counts.size() < role.moves.size();
    Term all = sumOf(counts);
    if (role.moves.size() > 1 && !counts.empty())
      solver.add(hasLoop ? terms.lessEqual(all, firingCounts[role.rule]) : terms.equal(all, firingCounts[role.rule]));
  }
  for (ZoneId zone = leaf.firstZone; zone < leaf.endZone; ++zone) {
    Term balance = addUnknown(0);
    solver.add(terms.equal(balance, sumOf(balances[zone - leaf.firstZone])));
    isOccupied[zone] = terms.lessEqual(constant(1), balance);
    solver.add(terms.orOf({isOccupied[zone], terms.lessEqual(balance, constant(0))}));
  }
}

void StateEquation::addLeaf(const ZoneNet::Leaf &leaf) {
  if (leaf.hasFlowEquations)
    addFlow(leaf);
  for (size_t index = 0; index < leaf.counters.size(); ++index) {
    Term value = addCounter(leaf, index);
    ZoneNet::Range whole = wholeRange(leaf, index);
    for (ZoneId zone = leaf.firstZone; zone < leaf.endZone; ++zone) {
      Term fits = isWithin(value, net.zones[zone].ranges[index], whole);
      if (leaf.hasFlowEquations)
        solver.add(terms.implies(isOccupied[zone], fits));
      else
        isOccupied[zone] = fits;
    }
  }
  solver.add(terms.orOf(ArrayRef(isOccupied).slice(leaf.firstZone, leaf.endZone - leaf.firstZone)));
}

//===----------------------------------------------------------------------===//
// Faults
//===----------------------------------------------------------------------===//

Term StateEquation::inAnyOf(ArrayRef<ZoneId> zones) {
  std::vector<Term> cases;
  for (ZoneId zone : zones)
    cases.push_back(isOccupied[zone]);
  return terms.orOf(cases);
}

/// Returns the condition that a component is in one of the sorted `stateClasses`. Lists the other classes and negates, if that is shorter.
Term StateEquation::isIn(uint32_t leaf, ArrayRef<ZoneId> zones) {
  ZoneId first = net.leaves[leaf].firstZone, end = net.leaves[leaf].endZone;
  if (2 * zones.size() < end - first)
    return inAnyOf(zones);
  std::vector<ZoneId> others;
  for (ZoneId zone = first; zone < end; ++zone)
    if (!llvm::binary_search(zones, zone))
      others.push_back(zone);
  return terms.notOf(inAnyOf(others));
}

Term StateEquation::hasRestStanding(uint32_t leaf, unsigned standings) {
  std::vector<ZoneId> zones;
  for (ZoneId zone = net.leaves[leaf].firstZone; zone < net.leaves[leaf].endZone; ++zone)
    if (net.zones[zone].standing & standings)
      zones.push_back(zone);
  return isIn(leaf, zones);
}

Term StateEquation::isEnabled(ArrayRef<uint32_t> roles) {
  std::vector<Term> offers;
  for (uint32_t role : roles)
    offers.push_back(isIn(net.roles[role].leaf, net.roles[role].offeringZones));
  return terms.andOf(offers);
}

Term StateEquation::mayRest() {
  std::vector<Term> conditions{terms.boolean(net.rest.isPossible())};
  for (uint32_t leaf = 0; leaf < net.leaves.size(); ++leaf)
    conditions.push_back(hasRestStanding(leaf, net.rest.allowed(leaf)));
  for (const RestRule::Cover &cover : net.rest.covers()) {
    std::vector<Term> members;
    for (auto [leaf, standing] : cover)
      members.push_back(hasRestStanding(leaf, standing));
    conditions.push_back(terms.orOf(members));
  }
  return terms.andOf(conditions);
}

Term StateEquation::isDeadlock() {
  std::vector<Term> conditions{terms.notOf(mayRest())};
  for (const std::vector<uint32_t> &roles : net.rules)
    conditions.push_back(terms.notOf(isEnabled(roles)));
  return terms.andOf(conditions);
}

Term StateEquation::errorCondition() {
  std::vector<Term> cases;
  for (const std::vector<uint32_t> &roles : net.rules) {
    std::vector<Term> failures;
    for (uint32_t role : roles)
      if (!net.roles[role].failingZones.empty())
        failures.push_back(isIn(net.roles[role].leaf, net.roles[role].failingZones));
    if (!failures.empty())
      cases.push_back(terms.andOf({terms.orOf(failures), isEnabled(roles)}));
  }
  return terms.orOf(cases);
}

//===----------------------------------------------------------------------===//
// Solutions
//===----------------------------------------------------------------------===//

/// Calls the solver repeatedly with a growing effort limit, so that it eventually finishes. Each call restarts the search but keeps the learned clauses.
SmtAnswer StateEquation::solve(const Budget &budget) {
  constexpr uint64_t FirstSlice = 50'000, EffortOfReading = 20;
  for (uint64_t slice = FirstSlice + EffortOfReading * net.size; slice < UINT32_MAX; slice += slice / 4) {
    solver.setEffort(slice);
    SmtAnswer answer = solver.check(budget);
    if (answer != SmtAnswer::Unknown || budget.exceeded() != Budget::Limit::None)
      return answer;
  }
  return SmtAnswer::Unknown;
}

std::vector<ZoneId> StateEquation::occupiedZones() const {
  std::vector<ZoneId> zones;
  for (const ZoneNet::Leaf &leaf : net.leaves)
    for (ZoneId zone = leaf.firstZone; zone < leaf.endZone; ++zone)
      if (std::optional<DataValue> value = solver.value(isOccupied[zone]); value && value->scalar().numerator != 0) {
        zones.push_back(zone);
        break;
      }
  return zones;
}

bool StateEquation::hasFraction() const {
  return any_of(unknowns, [this](Term unknown) {
    std::optional<DataValue> value = solver.value(unknown);
    return value && value->scalar().denominator != 1;
  });
}

} // namespace tenon::counting
