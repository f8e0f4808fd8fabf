//===- CertifyCounting.cpp - Checks a counting certificate ----------------===//

#include "tenon/Core/Solver/Smt.h"
#include "tenon/Engines/Counting/CountingProof.h"
#include "tenon/Support/WorkMeter.h"

#include "llvm/ADT/STLExtras.h"

#include <map>
#include <set>

using namespace llvm;

namespace tenon {

namespace {

/// Checks a CountingProof with a fresh solver. The unknowns are how often each action has occurred in a run, and the
/// state class in which each component ends. Every constraint on them holds for any run that has not reached ERROR.
class CountingCertifier {
public:
  CountingCertifier(const Network &network, const CountingProof &proof, const Budget &budget)
      : network(network), proof(proof), endStateRule(network.restRule()), meter(budget),
        numberSort(proof.needsIntegers ? Sort::integer() : Sort::real()), context(terms),
        solver(context, UINT32_MAX, SmtTheory::Linear) {}

  std::optional<bool> excludesFaults(FaultKinds faults);

private:
  using IndexPair = std::pair<uint32_t, uint32_t>;
  /// How one action occurs in one component of the network.
  struct ActionUse {
    Term firingCount = nullptr;
    std::set<IndexPair> moves; ///< The source and target state classes of the action's transitions.
    std::vector<Term> enablingClasses, failingClasses; ///< The `isInClass` terms of the state classes that enable the
                                                       ///< action, and of those where it can lead to ERROR.
  };
  struct ComponentTerms {
    std::vector<ActionUse> actionUses;
    std::vector<StateId> representatives; ///< A representative state of each state class.
    std::vector<Term> isInClass; ///< For each state class, a Boolean that is true if the component is in that class.
  };

  const Lts &ltsOf(uint32_t component) const { return *network.components[component].lts; }
  bool chargeForState(uint32_t component, StateId state) {
    return meter.spend(100 * (1 + ltsOf(component).successors(state).size()));
  }
  Term number(int64_t value) { return terms.number(numberSort, DynamicAPInt(value)); }
  Term newNonNegativeUnknown();
  Term newSum(int64_t start, std::vector<Term> parts);
  Term isBetween(int64_t least, Term value, int64_t greatest);
  void addFiringCounts();
  bool mayShareStateClass(uint32_t component, StateId one, StateId other) const;
  bool checkAndAddStateClasses(uint32_t component);
  bool checkAndAddCounter(uint32_t component, ArrayRef<int32_t> values);
  void addFlowEquations(uint32_t component);
  bool checkAndAddTrap(const CountingProof::Trap &trap);
  bool checkAndAddProof();
  Term hasStatusOutside(uint32_t component, unsigned standings);
  Term isInvalidEndState();
  Term hasFault(FaultKinds faults);

  const Network &network;
  const CountingProof &proof;
  RestRule endStateRule;
  WorkMeter meter;
  Sort numberSort;
  TermContext terms;
  SmtContext context;
  SmtSolver solver;
  VariableId nextVariableId = 0;
  std::vector<ComponentTerms> componentTerms;
  std::vector<std::vector<IndexPair>> ruleParticipants; ///< The (component, action) pairs of each synchronization rule.
};

} // namespace

Term CountingCertifier::newNonNegativeUnknown() {
  Term count = terms.variable(nextVariableId++, numberSort);
  solver.add(terms.lessEqual(number(0), count));
  return count;
}

Term CountingCertifier::newSum(int64_t start, std::vector<Term> parts) {
  if (parts.empty())
    return number(start);
  parts.push_back(number(start));
  Term sum = terms.variable(nextVariableId++, numberSort);
  solver.add(terms.equal(sum, terms.make(TermOp::Add, parts, numberSort)));
  return sum;
}

Term CountingCertifier::isBetween(int64_t least, Term value, int64_t greatest) {
  return terms.andOf({terms.lessEqual(number(least), value), terms.lessEqual(value, number(greatest))});
}

void CountingCertifier::addFiringCounts() {
  DenseMap<LabelId, uint32_t> ruleOf;
  for (uint32_t component = 0; component < network.components.size(); ++component) {
    const Alphabet &alphabet = ltsOf(component).alphabet();
    componentTerms.emplace_back().actionUses.resize(alphabet.size() + 1);
    ruleParticipants.emplace_back().emplace_back(component, TauAction);
    for (Action action = 1; action <= alphabet.size(); ++action) {
      auto [entry, isNew] = ruleOf.try_emplace(alphabet.label(action), ruleParticipants.size());
      if (isNew)
        ruleParticipants.emplace_back();
      ruleParticipants[entry->second].emplace_back(component, action);
    }
  }
  for (const std::vector<IndexPair> &rule : ruleParticipants) {
    Term count = newNonNegativeUnknown();
    for (auto [component, action] : rule)
      componentTerms[component].actionUses[action].firingCount = count;
  }
}

bool CountingCertifier::mayShareStateClass(uint32_t component, StateId one, StateId other) const {
  const Lts &lts = ltsOf(component);
  auto isCovered = [&](StateId state, StateId by) {
    return all_of(lts.successors(state), [&](Transition step) {
      ArrayRef<Transition> matches = lts.successors(by, step.action);
      return step.target == ErrorState ? is_contained(matches, step) : !matches.empty();
    });
  };
  return isCovered(one, other) && isCovered(other, one) &&
         endStateRule.statusOf(component, lts, one) == endStateRule.statusOf(component, lts, other);
}

bool CountingCertifier::checkAndAddStateClasses(uint32_t component) {
  const Lts &lts = ltsOf(component);
  const std::vector<uint32_t> &classOfState = proof.components[component].classOfState;
  if (classOfState.size() != lts.stateCount() || *llvm::max_element(classOfState) >= lts.stateCount())
    return false;
  ComponentTerms &own = componentTerms[component];
  own.representatives.assign(*llvm::max_element(classOfState) + 1, ErrorState);
  for (StateId state = 0; state < lts.stateCount(); ++state) {
    StateId &sample = own.representatives[classOfState[state]];
    sample = std::min(sample, state);
    if (!chargeForState(component, state) || !mayShareStateClass(component, state, sample))
      return false;
    for (Transition step : lts.successors(state))
      if (step.target != ErrorState)
        own.actionUses[step.action].moves.insert({classOfState[state], classOfState[step.target]});
  }
  for (StateId sample : own.representatives) {
    if (sample == ErrorState)
      return false;
    own.isInClass.push_back(terms.variable(nextVariableId++, Sort::boolean()));
    for (Transition step : lts.successors(sample)) {
      own.actionUses[step.action].enablingClasses.push_back(own.isInClass.back());
      if (step.target == ErrorState)
        own.actionUses[step.action].failingClasses.push_back(own.isInClass.back());
    }
  }
  solver.add(terms.orOf(own.isInClass));
  for (const ActionUse &use : own.actionUses)
    if (use.moves.empty())
      solver.add(terms.equal(use.firingCount, number(0)));
  return true;
}

bool CountingCertifier::checkAndAddCounter(uint32_t component, ArrayRef<int32_t> values) {
  const Lts &lts = ltsOf(component);
  const ComponentTerms &own = componentTerms[component];
  if (values.size() != lts.stateCount())
    return false;
  std::map<Action, int64_t> effects;
  std::vector<int32_t> least(own.isInClass.size(), INT32_MAX), greatest(own.isInClass.size(), INT32_MIN);
  for (StateId state = 0; state < lts.stateCount(); ++state) {
    if (!chargeForState(component, state))
      return false;
    uint32_t stateClass = proof.components[component].classOfState[state];
    least[stateClass] = std::min(least[stateClass], values[state]);
    greatest[stateClass] = std::max(greatest[stateClass], values[state]);
    for (Transition step : lts.successors(state)) {
      if (step.target == ErrorState)
        continue;
      int64_t effect = int64_t(values[step.target]) - values[state];
      if (effects.try_emplace(step.action, effect).first->second != effect)
        return false;
    }
  }
  std::vector<Term> changes;
  changes.reserve(effects.size());
  for (auto [action, effect] : effects)
    changes.push_back(terms.multiply(number(effect), own.actionUses[action].firingCount));
  Term value = newSum(values[Lts::initial()], std::move(changes));
  solver.add(isBetween(*llvm::min_element(least), value, *llvm::max_element(greatest)));
  for (uint32_t stateClass = 0; stateClass < own.isInClass.size(); ++stateClass)
    solver.add(terms.implies(own.isInClass[stateClass], isBetween(least[stateClass], value, greatest[stateClass])));
  return true;
}

void CountingCertifier::addFlowEquations(uint32_t component) {
  const ComponentTerms &own = componentTerms[component];
  std::vector<std::vector<Term>> changes(own.isInClass.size());
  for (const ActionUse &use : own.actionUses) {
    std::vector<Term> shares;
    for (auto [source, target] : use.moves) {
      shares.push_back(use.moves.size() == 1 ? use.firingCount : newNonNegativeUnknown());
      changes[source].push_back(terms.multiply(number(-1), shares.back()));
      changes[target].push_back(shares.back());
    }
    if (shares.size() > 1)
      solver.add(terms.equal(use.firingCount, newSum(0, std::move(shares))));
  }
  for (uint32_t stateClass = 0; stateClass < own.isInClass.size(); ++stateClass) {
    Term tokens =
        newSum(stateClass == proof.components[component].classOfState[Lts::initial()], std::move(changes[stateClass]));
    solver.add(isBetween(0, tokens, 1));
    solver.add(terms.implies(own.isInClass[stateClass], terms.lessEqual(number(1), tokens)));
    solver.add(terms.orOf({own.isInClass[stateClass], terms.lessEqual(tokens, number(0))}));
  }
}

/// Checks that some component starts in the trap and that no step can leave the trap empty, and then asserts that some
/// component is in the trap. A step empties a trap only if one participant leaves it and all participants end outside
/// it.
bool CountingCertifier::checkAndAddTrap(const CountingProof::Trap &trap) {
  std::vector<Term> cases;
  bool holdsAtStart = false;
  for (auto [component, stateClass] : trap) {
    if (component >= componentTerms.size() || stateClass >= componentTerms[component].isInClass.size())
      return false;
    holdsAtStart |= stateClass == proof.components[component].classOfState[Lts::initial()];
    cases.push_back(componentTerms[component].isInClass[stateClass]);
  }
  std::set<IndexPair> members(trap.begin(), trap.end());
  for (const std::vector<IndexPair> &rule : ruleParticipants) {
    bool oneCanLeave = false, allCanEndOutside = true;
    for (auto [component, action] : rule) {
      bool canEndOutside = false;
      for (auto [source, target] : componentTerms[component].actionUses[action].moves)
        if (!members.contains({component, target})) {
          canEndOutside = true;
          oneCanLeave |= members.contains({component, source});
        }
      allCanEndOutside &= canEndOutside;
    }
    if ((oneCanLeave && allCanEndOutside) || !meter.spend(100 * rule.size()))
      return false;
  }
  solver.add(terms.orOf(cases));
  return holdsAtStart;
}

/// Checks each part of the proof and adds its constraints. Returns false if one is wrong, or the budget runs out.
bool CountingCertifier::checkAndAddProof() {
  if (network.observer || proof.components.size() != network.components.size())
    return false;
  addFiringCounts();
  for (uint32_t component = 0; component < componentTerms.size(); ++component) {
    if (!checkAndAddStateClasses(component))
      return false;
    for (const std::vector<int32_t> &values : proof.components[component].counterValues)
      if (!checkAndAddCounter(component, values))
        return false;
    if (proof.components[component].hasFlowEquations)
      addFlowEquations(component);
  }
  return all_of(proof.traps, [this](const CountingProof::Trap &trap) { return checkAndAddTrap(trap); });
}

Term CountingCertifier::hasStatusOutside(uint32_t component, unsigned standings) {
  std::vector<Term> cases;
  for (uint32_t stateClass = 0; stateClass < componentTerms[component].isInClass.size(); ++stateClass)
    if (!(endStateRule.statusOf(component, ltsOf(component), componentTerms[component].representatives[stateClass]) &
          standings))
      cases.push_back(componentTerms[component].isInClass[stateClass]);
  return terms.orOf(cases);
}

Term CountingCertifier::isInvalidEndState() {
  std::vector<Term> reasons{terms.boolean(!endStateRule.isSatisfiable())};
  for (uint32_t component = 0; component < componentTerms.size(); ++component)
    reasons.push_back(hasStatusOutside(component, endStateRule.allowedStatuses(component)));
  for (const RestRule::StatusClause &cover : endStateRule.clauses()) {
    std::vector<Term> misses;
    for (auto [component, standing] : cover)
      misses.push_back(hasStatusOutside(component, standing));
    reasons.push_back(terms.andOf(misses));
  }
  return terms.orOf(reasons);
}

Term CountingCertifier::hasFault(FaultKinds faults) {
  std::vector<Term> cases, stuck{terms.boolean(faults.deadlock), isInvalidEndState()};
  for (const std::vector<IndexPair> &rule : ruleParticipants) {
    std::vector<Term> offers, failures;
    for (auto [component, action] : rule) {
      offers.push_back(terms.orOf(componentTerms[component].actionUses[action].enablingClasses));
      append_range(failures, componentTerms[component].actionUses[action].failingClasses);
    }
    stuck.push_back(terms.notOf(terms.andOf(offers)));
    if (faults.error)
      cases.push_back(terms.andOf({terms.andOf(offers), terms.orOf(failures)}));
  }
  cases.push_back(terms.andOf(stuck));
  return terms.orOf(cases);
}

std::optional<bool> CountingCertifier::excludesFaults(FaultKinds faults) {
  if (!checkAndAddProof())
    return meter.isStopped() ? std::nullopt : std::optional(false);
  solver.add(hasFault(faults));
  SmtAnswer answer = solver.check(meter.budget);
  return answer == SmtAnswer::Unknown ? std::nullopt : std::optional(answer == SmtAnswer::Unsatisfiable);
}

std::optional<bool> certifyCounting(const Network &network, FaultKinds faults, const CountingProof &proof,
                                    const Budget &budget) {
  return CountingCertifier(network, proof, budget).excludesFaults(faults);
}

} // namespace tenon
