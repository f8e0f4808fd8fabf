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

/// Checks a CountingProof with a fresh solver. The unknowns are how often each action has occurred in a run, and the state class in which each component ends. Every constraint on them holds for any run that has not reached ERROR.
class CountingCertifier {
public:
  CountingCertifier(const Network &network, const CountingProof &proof, const Budget &budget)
      : network(network), proof(proof), rest(network.restRule()), meter(budget),
        numberSort(proof.needsIntegers ? Sort::integer() : Sort::real()), context(terms),
        solver(context, UINT32_MAX, SmtTheory::Linear) {}

  std::optional<bool> excludes(CountedFaults faults);

private:
  using Pair = std::pair<uint32_t, uint32_t>;
  /// How one action occurs in one component of the network.
  struct Use {
    Term count = nullptr;
    std::set<Pair> moves; ///< The source and target state classes of the action's transitions.
    std::vector<Term> offers, failures; ///< The `isInClass` terms of the state classes that enable the action, and of those where it can lead to ERROR.
  };
  struct Leaf {
    std::vector<Use> uses;
    std::vector<StateId> samples; ///< A representative state of each state class.
    std::vector<Term> isAt; ///< For each state class, a Boolean that is true if the component is in that class.
  };

  const Lts &ltsOf(uint32_t leaf) const { return *network.components[leaf].lts; }
  bool mayRead(uint32_t leaf, StateId state) { return meter.spend(100 * (1 + ltsOf(leaf).successors(state).size())); }
  Term number(int64_t value) { return terms.number(numberSort, DynamicAPInt(value)); }
  Term newCount();
  Term newSum(int64_t start, std::vector<Term> parts);
  Term isBetween(int64_t least, Term value, int64_t greatest);
  void readRules();
  bool areAlike(uint32_t leaf, StateId one, StateId other) const;
  bool readZones(uint32_t leaf);
  bool readCounter(uint32_t leaf, ArrayRef<int32_t> values);
  void readFlow(uint32_t leaf);
  bool readTrap(const CountingProof::Trap &trap);
  bool readProof();
  Term standsOtherwise(uint32_t leaf, unsigned standings);
  Term mustMove();
  Term hasFault(CountedFaults faults);

  const Network &network;
  const CountingProof &proof;
  RestRule rest;
  WorkMeter meter;
  Sort numberSort;
  TermContext terms;
  SmtContext context;
  SmtSolver solver;
  VariableId variables = 0;
  std::vector<Leaf> leaves;
  std::vector<std::vector<Pair>> rules; ///< The (component, action) pairs of each synchronization rule.
};

} // namespace

Term CountingCertifier::newCount() {
  Term count = terms.variable(variables++, numberSort);
  solver.add(terms.lessEqual(number(0), count));
  return count;
}

Term CountingCertifier::newSum(int64_t start, std::vector<Term> parts) {
  if (parts.empty())
    return number(start);
  parts.push_back(number(start));
  Term sum = terms.variable(variables++, numberSort);
  solver.add(terms.equal(sum, terms.make(TermOp::Add, parts, numberSort)));
  return sum;
}

Term CountingCertifier::isBetween(int64_t least, Term value, int64_t greatest) {
  return terms.andOf({terms.lessEqual(number(least), value), terms.lessEqual(value, number(greatest))});
}

void CountingCertifier::readRules() {
  DenseMap<LabelId, uint32_t> ruleOf;
  for (uint32_t leaf = 0; leaf < network.components.size(); ++leaf) {
    const Alphabet &alphabet = ltsOf(leaf).alphabet();
    leaves.emplace_back().uses.resize(alphabet.size() + 1);
    rules.emplace_back().emplace_back(leaf, TauAction);
    for (Action action = 1; action <= alphabet.size(); ++action) {
      auto [entry, isNew] = ruleOf.try_emplace(alphabet.label(action), rules.size());
      if (isNew)
        rules.emplace_back();
      rules[entry->second].emplace_back(leaf, action);
    }
  }
  for (const std::vector<Pair> &rule : rules) {
    Term count = newCount();
    for (auto [leaf, action] : rule)
      leaves[leaf].uses[action].count = count;
  }
}

bool CountingCertifier::areAlike(uint32_t leaf, StateId one, StateId other) const {
  const Lts &lts = ltsOf(leaf);
  auto isCovered = [&](StateId state, StateId by) {
    return all_of(lts.successors(state), [&](Transition step) {
      ArrayRef<Transition> matches = lts.successors(by, step.action);
      return step.target == ErrorState ? is_contained(matches, step) : !matches.empty();
    });
  };
  return isCovered(one, other) && isCovered(other, one) &&
         rest.standing(leaf, lts, one) == rest.standing(leaf, lts, other);
}

bool CountingCertifier::readZones(uint32_t leaf) {
  const Lts &lts = ltsOf(leaf);
  const std::vector<uint32_t> &zoneOf = proof.leaves[leaf].zoneOf;
  if (zoneOf.size() != lts.stateCount() || *llvm::max_element(zoneOf) >= lts.stateCount())
    return false;
  Leaf &own = leaves[leaf];
  own.samples.assign(*llvm::max_element(zoneOf) + 1, ErrorState);
  for (StateId state = 0; state < lts.stateCount(); ++state) {
    StateId &sample = own.samples[zoneOf[state]];
    sample = std::min(sample, state);
    if (!mayRead(leaf, state) || !areAlike(leaf, state, sample))
      return false;
    for (Transition step : lts.successors(state))
      if (step.target != ErrorState)
        own.uses[step.action].moves.insert({zoneOf[state], zoneOf[step.target]});
  }
  for (StateId sample : own.samples) {
    if (sample == ErrorState)
      return false;
    own.isAt.push_back(terms.variable(variables++, Sort::boolean()));
    for (Transition step : lts.successors(sample)) {
      own.uses[step.action].offers.push_back(own.isAt.back());
      if (step.target == ErrorState)
        own.uses[step.action].failures.push_back(own.isAt.back());
    }
  }
  solver.add(terms.orOf(own.isAt));
  for (const Use &use : own.uses)
    if (use.moves.empty())
      solver.add(terms.equal(use.count, number(0)));
  return true;
}

bool CountingCertifier::readCounter(uint32_t leaf, ArrayRef<int32_t> values) {
  const Lts &lts = ltsOf(leaf);
  const Leaf &own = leaves[leaf];
  if (values.size() != lts.stateCount())
    return false;
  std::map<Action, int64_t> effects;
  std::vector<int32_t> least(own.isAt.size(), INT32_MAX), greatest(own.isAt.size(), INT32_MIN);
  for (StateId state = 0; state < lts.stateCount(); ++state) {
    if (!mayRead(leaf, state))
      return false;
    uint32_t zone = proof.leaves[leaf].zoneOf[state];
    least[zone] = std::min(least[zone], values[state]);
    greatest[zone] = std::max(greatest[zone], values[state]);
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
    changes.push_back(terms.multiply(number(effect), own.uses[action].count));
  Term value = newSum(values[Lts::initial()], std::move(changes));
  solver.add(isBetween(*llvm::min_element(least), value, *llvm::max_element(greatest)));
  for (uint32_t zone = 0; zone < own.isAt.size(); ++zone)
    solver.add(terms.implies(own.isAt[zone], isBetween(least[zone], value, greatest[zone])));
  return true;
}

void CountingCertifier::readFlow(uint32_t leaf) {
  const Leaf &own = leaves[leaf];
  std::vector<std::vector<Term>> changes(own.isAt.size());
  for (const Use &use : own.uses) {
    std::vector<Term> shares;
    for (auto [source, target] : use.moves) {
      shares.push_back(use.moves.size() == 1 ? use.count : newCount());
      changes[source].push_back(terms.multiply(number(-1), shares.back()));
      changes[target].push_back(shares.back());
    }
    if (shares.size() > 1)
      solver.add(terms.equal(use.count, newSum(0, std::move(shares))));
  }
  for (uint32_t zone = 0; zone < own.isAt.size(); ++zone) {
    Term tokens = newSum(zone == proof.leaves[leaf].zoneOf[Lts::initial()], std::move(changes[zone]));
    solver.add(isBetween(0, tokens, 1));
    solver.add(terms.implies(own.isAt[zone], terms.lessEqual(number(1), tokens)));
    solver.add(terms.orOf({own.isAt[zone], terms.lessEqual(tokens, number(0))}));
  }
}

/// Checks that some component starts in the trap and that no step can leave the trap empty, and then asserts that some component is in the trap. A step empties a trap only if one participant leaves it and all participants end outside it.
bool CountingCertifier::readTrap(const CountingProof::Trap &trap) {
  std::vector<Term> cases;
  bool holdsAtStart = false;
  for (auto [leaf, zone] : trap) {
    if (leaf >= leaves.size() || zone >= leaves[leaf].isAt.size())
      return false;
    holdsAtStart |= zone == proof.leaves[leaf].zoneOf[Lts::initial()];
    cases.push_back(leaves[leaf].isAt[zone]);
  }
  std::set<Pair> members(trap.begin(), trap.end());
  for (const std::vector<Pair> &rule : rules) {
    bool oneCanLeave = false, allCanEndOutside = true;
    for (auto [leaf, action] : rule) {
      bool canEndOutside = false;
      for (auto [source, target] : leaves[leaf].uses[action].moves)
        if (!members.contains({leaf, target})) {
          canEndOutside = true;
          oneCanLeave |= members.contains({leaf, source});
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
bool CountingCertifier::readProof() {
  if (network.observer || proof.leaves.size() != network.components.size())
    return false;
  readRules();
  for (uint32_t leaf = 0; leaf < leaves.size(); ++leaf) {
    if (!readZones(leaf))
      return false;
    for (const std::vector<int32_t> &values : proof.leaves[leaf].counters)
      if (!readCounter(leaf, values))
        return false;
    if (proof.leaves[leaf].hasFlowEquations)
      readFlow(leaf);
  }
  return all_of(proof.traps, [this](const CountingProof::Trap &trap) { return readTrap(trap); });
}

Term CountingCertifier::standsOtherwise(uint32_t leaf, unsigned standings) {
  std::vector<Term> cases;
  for (uint32_t zone = 0; zone < leaves[leaf].isAt.size(); ++zone)
    if (!(rest.standing(leaf, ltsOf(leaf), leaves[leaf].samples[zone]) & standings))
      cases.push_back(leaves[leaf].isAt[zone]);
  return terms.orOf(cases);
}

Term CountingCertifier::mustMove() {
  std::vector<Term> reasons{terms.boolean(!rest.isPossible())};
  for (uint32_t leaf = 0; leaf < leaves.size(); ++leaf)
    reasons.push_back(standsOtherwise(leaf, rest.allowed(leaf)));
  for (const RestRule::Cover &cover : rest.covers()) {
    std::vector<Term> misses;
    for (auto [leaf, standing] : cover)
      misses.push_back(standsOtherwise(leaf, standing));
    reasons.push_back(terms.andOf(misses));
  }
  return terms.orOf(reasons);
}

Term CountingCertifier::hasFault(CountedFaults faults) {
  std::vector<Term> cases, stuck{terms.boolean(faults.deadlock), mustMove()};
  for (const std::vector<Pair> &rule : rules) {
    std::vector<Term> offers, failures;
    for (auto [leaf, action] : rule) {
      offers.push_back(terms.orOf(leaves[leaf].uses[action].offers));
      append_range(failures, leaves[leaf].uses[action].failures);
    }
    stuck.push_back(terms.notOf(terms.andOf(offers)));
    if (faults.error)
      cases.push_back(terms.andOf({terms.andOf(offers), terms.orOf(failures)}));
  }
  cases.push_back(terms.andOf(stuck));
  return terms.orOf(cases);
}

std::optional<bool> CountingCertifier::excludes(CountedFaults faults) {
  if (!readProof())
    return meter.isStopped() ? std::nullopt : std::optional(false);
  solver.add(hasFault(faults));
  SmtAnswer answer = solver.check(meter.budget);
  return answer == SmtAnswer::Unknown ? std::nullopt : std::optional(answer == SmtAnswer::Unsatisfiable);
}

std::optional<bool> certifyCounting(const Network &network, CountedFaults faults, const CountingProof &proof,
                                    const Budget &budget) {
  return CountingCertifier(network, proof, budget).excludes(faults);
}

} // namespace tenon
