//===- StateEquation.cpp - The state equation of a QuotientNet ------------===//

#include "StateEquation.h"

#include "tenon/Support/Tuning.h"

#include "llvm/ADT/STLExtras.h"

using namespace llvm;

namespace tenon::counting {

StateEquation::StateEquation(const QuotientNet &net, FaultKinds faults, SmtContext &context, Sort numberSort)
    : net(net), terms(context.terms()), numberSort(numberSort), solver(context, DefaultSmtEffort, SmtTheory::Linear),
      isClassOccupied(net.stateClasses.size()) {
  for (const std::vector<uint32_t> &participants : net.participantsOfRule) {
    bool isBlocked =
        any_of(participants, [&](uint32_t participant) { return net.participants[participant].moves.empty(); });
    firingCounts.push_back(isBlocked ? constant(0) : addUnknown(0));
  }
  for (const QuotientNet::ComponentQuotient &component : net.components)
    addComponentConstraints(component);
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

QuotientNet::CounterRange StateEquation::rangeOfCounter(const QuotientNet::ComponentQuotient &component,
                                                        size_t index) const {
  QuotientNet::CounterRange whole;
  for (StateClassId stateClass = component.firstClass; stateClass < component.endClass; ++stateClass) {
    whole.least = std::min(whole.least, net.stateClasses[stateClass].counterRanges[index].least);
    whole.greatest = std::max(whole.greatest, net.stateClasses[stateClass].counterRanges[index].greatest);
  }
  return whole;
}

/// Adds the equation for one counter of a component, and returns the unknown for the counter's value.
Term StateEquation::addCounterEquation(const QuotientNet::ComponentQuotient &component, size_t index) {
  std::vector<Term> changes;
  for (uint32_t participant = component.firstParticipant; participant < component.endParticipant; ++participant)
    if (int32_t effect = component.counters[index].effectOfAction[participant - component.firstParticipant])
      changes.push_back(terms.multiply(constant(effect), firingCounts[net.participants[participant].rule]));
  QuotientNet::CounterRange whole = rangeOfCounter(component, index);
  Term value = addUnknown(whole.least);
  solver.add(terms.lessEqual(value, constant(whole.greatest)));
  solver.add(terms.equal(value, sumOf(changes)));
  return value;
}

Term StateEquation::isWithin(Term value, QuotientNet::CounterRange range, QuotientNet::CounterRange known) {
  std::vector<Term> bounds;
  if (range.least != known.least)
    bounds.push_back(terms.lessEqual(constant(range.least), value));
  if (range.greatest != known.greatest)
    bounds.push_back(terms.lessEqual(value, constant(range.greatest)));
  return terms.andOf(bounds);
}

/// Adds the flow equations: a component has left each state class as often as it has entered it, except for the class
/// that it is in now.
void StateEquation::addFlowEquations(const QuotientNet::ComponentQuotient &component) {
  std::vector<std::vector<Term>> balances(component.endClass - component.firstClass);
  balances[component.classOfState[Lts::initial()] - component.firstClass].push_back(constant(1));
  for (const QuotientNet::RuleParticipant &participant :
       ArrayRef(net.participants)
           .slice(component.firstParticipant, component.endParticipant - component.firstParticipant)) {
    std::vector<Term> counts;
    for (auto [source, target] : participant.moves) {
      if (source == target)
        continue;
      counts.push_back(participant.moves.size() == 1 ? firingCounts[participant.rule] : addUnknown(0));
      balances[target - component.firstClass].push_back(counts.back());
      balances[source - component.firstClass].push_back(terms.multiply(constant(-1), counts.back()));
    }
    bool hasLoop = counts.size() < participant.moves.size();
    Term all = sumOf(counts);
    if (participant.moves.size() > 1 && !counts.empty())
      solver.add(hasLoop ? terms.lessEqual(all, firingCounts[participant.rule])
                         : terms.equal(all, firingCounts[participant.rule]));
  }
  for (StateClassId stateClass = component.firstClass; stateClass < component.endClass; ++stateClass) {
    Term balance = addUnknown(0);
    solver.add(terms.equal(balance, sumOf(balances[stateClass - component.firstClass])));
    isClassOccupied[stateClass] = terms.lessEqual(constant(1), balance);
    solver.add(terms.orOf({isClassOccupied[stateClass], terms.lessEqual(balance, constant(0))}));
  }
}

void StateEquation::addComponentConstraints(const QuotientNet::ComponentQuotient &component) {
  if (component.hasFlowEquations)
    addFlowEquations(component);
  for (size_t index = 0; index < component.counters.size(); ++index) {
    Term value = addCounterEquation(component, index);
    QuotientNet::CounterRange whole = rangeOfCounter(component, index);
    for (StateClassId stateClass = component.firstClass; stateClass < component.endClass; ++stateClass) {
      Term fits = isWithin(value, net.stateClasses[stateClass].counterRanges[index], whole);
      if (component.hasFlowEquations)
        solver.add(terms.implies(isClassOccupied[stateClass], fits));
      else
        isClassOccupied[stateClass] = fits;
    }
  }
  solver.add(
      terms.orOf(ArrayRef(isClassOccupied).slice(component.firstClass, component.endClass - component.firstClass)));
}

//===----------------------------------------------------------------------===//
// Faults
//===----------------------------------------------------------------------===//

Term StateEquation::isAnyClassOccupied(ArrayRef<StateClassId> stateClasses) {
  std::vector<Term> cases;
  for (StateClassId stateClass : stateClasses)
    cases.push_back(isClassOccupied[stateClass]);
  return terms.orOf(cases);
}

/// Returns the condition that a component is in one of the sorted `stateClasses`. Lists the other classes and negates,
/// if that is shorter.
Term StateEquation::isComponentInClasses(uint32_t component, ArrayRef<StateClassId> stateClasses) {
  StateClassId first = net.components[component].firstClass, end = net.components[component].endClass;
  if (2 * stateClasses.size() < end - first)
    return isAnyClassOccupied(stateClasses);
  std::vector<StateClassId> others;
  for (StateClassId stateClass = first; stateClass < end; ++stateClass)
    if (!llvm::binary_search(stateClasses, stateClass))
      others.push_back(stateClass);
  return terms.notOf(isAnyClassOccupied(others));
}

Term StateEquation::hasEndStateStatus(uint32_t component, unsigned standings) {
  std::vector<StateClassId> stateClasses;
  for (StateClassId stateClass = net.components[component].firstClass; stateClass < net.components[component].endClass;
       ++stateClass)
    if (net.stateClasses[stateClass].endStateStatus & standings)
      stateClasses.push_back(stateClass);
  return isComponentInClasses(component, stateClasses);
}

Term StateEquation::isEnabled(ArrayRef<uint32_t> participants) {
  std::vector<Term> offers;
  for (uint32_t participant : participants)
    offers.push_back(
        isComponentInClasses(net.participants[participant].component, net.participants[participant].enablingClasses));
  return terms.andOf(offers);
}

Term StateEquation::isValidEndState() {
  std::vector<Term> conditions{terms.boolean(net.endStateRule.isSatisfiable())};
  for (uint32_t component = 0; component < net.components.size(); ++component)
    conditions.push_back(hasEndStateStatus(component, net.endStateRule.allowedStatuses(component)));
  for (const RestRule::StatusClause &cover : net.endStateRule.clauses()) {
    std::vector<Term> members;
    for (auto [component, standing] : cover)
      members.push_back(hasEndStateStatus(component, standing));
    conditions.push_back(terms.orOf(members));
  }
  return terms.andOf(conditions);
}

Term StateEquation::isDeadlock() {
  std::vector<Term> conditions{terms.notOf(isValidEndState())};
  for (const std::vector<uint32_t> &participants : net.participantsOfRule)
    conditions.push_back(terms.notOf(isEnabled(participants)));
  return terms.andOf(conditions);
}

Term StateEquation::errorCondition() {
  std::vector<Term> cases;
  for (const std::vector<uint32_t> &participants : net.participantsOfRule) {
    std::vector<Term> failures;
    for (uint32_t participant : participants)
      if (!net.participants[participant].failingClasses.empty())
        failures.push_back(isComponentInClasses(net.participants[participant].component,
                                                net.participants[participant].failingClasses));
    if (!failures.empty())
      cases.push_back(terms.andOf({terms.orOf(failures), isEnabled(participants)}));
  }
  return terms.orOf(cases);
}

//===----------------------------------------------------------------------===//
// Solutions
//===----------------------------------------------------------------------===//

/// Calls the solver repeatedly with a growing effort limit, so that it eventually finishes. Each call restarts the
/// search but keeps the learned clauses.
SmtAnswer StateEquation::solve(const Budget &budget) {
  for (uint64_t slice = tuning::FirstCountingSolverEffort + tuning::EffortPerQuotientNetElement * net.size;
       slice < UINT32_MAX; slice += slice / 4) {
    solver.setEffort(slice);
    SmtAnswer answer = solver.check(budget);
    if (answer != SmtAnswer::Unknown || budget.exceeded() != Budget::Limit::None)
      return answer;
  }
  return SmtAnswer::Unknown;
}

std::vector<StateClassId> StateEquation::stateClassesInSolution() const {
  std::vector<StateClassId> stateClasses;
  for (const QuotientNet::ComponentQuotient &component : net.components)
    for (StateClassId stateClass = component.firstClass; stateClass < component.endClass; ++stateClass)
      if (std::optional<DataValue> value = solver.value(isClassOccupied[stateClass]);
          value && value->scalar().numerator != 0) {
        stateClasses.push_back(stateClass);
        break;
      }
  return stateClasses;
}

bool StateEquation::hasFractionalSolution() const {
  return any_of(unknowns, [this](Term unknown) {
    std::optional<DataValue> value = solver.value(unknown);
    return value && value->scalar().denominator != 1;
  });
}

} // namespace tenon::counting
