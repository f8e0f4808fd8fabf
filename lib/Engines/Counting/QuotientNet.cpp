//===- QuotientNet.cpp - A network with similar states merged -------------===//

#include "QuotientNet.h"

#include "llvm/ADT/STLExtras.h"

#include <map>
#include <numeric>

using namespace llvm;

namespace tenon::counting {

namespace {

/// Partitions the states of one LTS into classes, and adds the result to a QuotientNet as a component.
class StatePartitioner {
public:
  StatePartitioner(QuotientNet &net, const Lts &lts, PartitionOptions options, WorkMeter &meter)
      : net(net), lts(lts), options(options), meter(meter), componentIndex(net.components.size()),
        quotient(net.components.emplace_back()) {}

  void addRuleParticipants(DenseMap<LabelId, uint32_t> &ruleOf);
  /// addStateClasses() and addMoves() return false if the net gets too large, or the budget runs out.
  bool addStateClasses();
  bool addMoves();

private:
  /// What the states of one class must agree on: the enabled actions, which of them lead to ERROR, and the status for
  /// the deadlock test (RestRule.h).
  using StateSignature = std::vector<uint32_t>;

  StateSignature signatureOf(StateId state) const;
  bool sortByOnlyCounter(std::vector<StateId> &states) const;
  void addClassForState(StateId state);
  void putIntoClass(StateId state, StateClassId stateClass);
  bool chargeForState(StateId state) {
    return net.size <= options.maxNetSize && meter.spend(100 + 30 * lts.successors(state).size());
  }

  QuotientNet &net;
  const Lts &lts;
  PartitionOptions options;
  WorkMeter &meter;
  uint32_t componentIndex;
  QuotientNet::ComponentQuotient &quotient;
};

} // namespace

void StatePartitioner::addRuleParticipants(DenseMap<LabelId, uint32_t> &ruleOf) {
  quotient.firstParticipant = net.participants.size();
  for (Action action = TauAction; action <= lts.alphabet().size(); ++action) {
    uint32_t rule = net.participantsOfRule.size();
    if (action != TauAction)
      rule = ruleOf.try_emplace(lts.alphabet().label(action), rule).first->second;
    if (rule == net.participantsOfRule.size())
      net.participantsOfRule.emplace_back();
    net.participantsOfRule[rule].push_back(net.participants.size());
    net.participants.push_back({componentIndex, rule});
    meter.count(200);
  }
  quotient.endParticipant = net.participants.size();
}

StatePartitioner::StateSignature StatePartitioner::signatureOf(StateId state) const {
  StateSignature signature;
  signature.reserve(lts.successors(state).size() + 1);
  for (Transition step : lts.successors(state))
    signature.push_back(2 * step.action + (step.target == ErrorState));
  signature.erase(llvm::unique(signature), signature.end());
  signature.push_back(net.endStateRule.statusOf(componentIndex, lts, state));
  return signature;
}

/// If the component has exactly one counter, sorts the states by its value. Returns true if it has, and no two states
/// have the same value.
bool StatePartitioner::sortByOnlyCounter(std::vector<StateId> &states) const {
  if (quotient.counters.size() != 1)
    return false;
  const std::vector<int32_t> &values = quotient.counters.front().valueInState;
  llvm::stable_sort(states, [&](StateId a, StateId b) { return values[a] < values[b]; });
  auto haveSameValue = [&](StateId a, StateId b) { return values[a] == values[b]; };
  return std::adjacent_find(states.begin(), states.end(), haveSameValue) == states.end();
}

void StatePartitioner::addClassForState(StateId state) {
  StateClassId stateClass = net.stateClasses.size();
  net.stateClasses.push_back({componentIndex, net.endStateRule.statusOf(componentIndex, lts, state),
                              std::vector<QuotientNet::CounterRange>(quotient.counters.size())});
  net.size += 1 + quotient.counters.size();
  for (Transition step : lts.successors(state)) {
    QuotientNet::RuleParticipant &participant = net.participants[quotient.firstParticipant + step.action];
    if (participant.enablingClasses.empty() || participant.enablingClasses.back() != stateClass)
      participant.enablingClasses.push_back(stateClass);
    if (step.target == ErrorState)
      participant.failingClasses.push_back(stateClass);
  }
}

void StatePartitioner::putIntoClass(StateId state, StateClassId stateClass) {
  quotient.classOfState[state] = stateClass;
  for (size_t i = 0; i < quotient.counters.size(); ++i) {
    QuotientNet::CounterRange &range = net.stateClasses[stateClass].counterRanges[i];
    range.least = std::min(range.least, quotient.counters[i].valueInState[state]);
    range.greatest = std::max(range.greatest, quotient.counters[i].valueInState[state]);
  }
}

bool StatePartitioner::addStateClasses() {
  std::vector<StateId> states(lts.stateCount());
  std::iota(states.begin(), states.end(), 0);
  quotient.counters = findCounters(lts, meter);
  quotient.hasFlowEquations = !sortByOnlyCounter(states);
  bool isExact = quotient.hasFlowEquations && lts.stateCount() <= options.maxUnmergedStates;
  if (isExact)
    quotient.counters.clear(); // With one state per class, the flow equations imply those of the counters.
  quotient.firstClass = net.stateClasses.size();
  quotient.classOfState.resize(states.size());
  std::map<StateSignature, StateClassId> open; // The classes that may still get more states.
  for (StateId state : states) {
    if (!chargeForState(state))
      return false;
    StateSignature signature = signatureOf(state);
    if (isExact || (!quotient.hasFlowEquations && !open.contains(signature)))
      open.clear();
    auto [entry, isNew] = open.try_emplace(std::move(signature), net.stateClasses.size());
    if (isNew)
      addClassForState(state);
    net.canBeRefined |= quotient.hasFlowEquations && !isNew;
    putIntoClass(state, entry->second);
  }
  quotient.endClass = net.stateClasses.size();
  return true;
}

bool StatePartitioner::addMoves() {
  for (StateId state = 0; state < lts.stateCount(); ++state) {
    if (!chargeForState(state))
      return false;
    for (Transition step : lts.successors(state)) {
      QuotientNet::RuleParticipant &participant = net.participants[quotient.firstParticipant + step.action];
      if (step.target != ErrorState &&
          participant.moves.insert({quotient.classOfState[state], quotient.classOfState[step.target]}).second)
        ++net.size;
    }
  }
  return net.size <= options.maxNetSize;
}

std::optional<QuotientNet> buildQuotientNet(const Network &network, PartitionOptions options, WorkMeter &meter) {
  QuotientNet net{network.restRule()};
  DenseMap<LabelId, uint32_t> ruleOf;
  for (const Component &component : network.components) {
    StatePartitioner partitioner(net, *component.lts, options, meter);
    partitioner.addRuleParticipants(ruleOf);
    if (!partitioner.addStateClasses() || !partitioner.addMoves())
      return std::nullopt;
  }
  return net;
}

} // namespace tenon::counting
