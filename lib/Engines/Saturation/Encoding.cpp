//===- Encoding.cpp - A network as variables and events -------------------===//

#include "Encoding.h"

#include "llvm/ADT/MapVector.h"
#include "llvm/ADT/STLExtras.h"

using namespace llvm;

namespace tenon::diagram {

PossibleBehavior::PossibleBehavior(const Network &network, Meter &meter) {
  using Place = std::pair<uint32_t, StateId>;
  struct PendingLabel {
    size_t missingComponentCount =
        0; ///< The number of components with the label that have not yet enabled it in any state.
    std::vector<Place> targets;
  };
  DenseMap<LabelId, PendingLabel> waiting;
  std::vector<std::vector<bool>> hasOffered;
  std::vector<Place> open;
  for (const Component &component : network.components) {
    open.emplace_back(isStatePossible.size(), Lts::initial());
    isStatePossible.emplace_back(component.lts->stateCount());
    hasOffered.emplace_back(component.lts->alphabet().size() + 1);
    for (LabelId label : component.lts->alphabet().labels())
      ++waiting[label].missingComponentCount;
    meter.spend(200 + 30 * hasOffered.back().size());
  }
  while (!open.empty() && meter.spend(10)) {
    auto [component, state] = open.back();
    open.pop_back();
    if (state == ErrorState || isStatePossible[component][state])
      continue;
    isStatePossible[component][state] = true;
    const Lts &lts = *network.components[component].lts;
    for (const Transition &t : lts.successors(state)) {
      PendingLabel &rule = waiting[lts.alphabet().label(t.action)];
      rule.targets.emplace_back(component, t.target);
      rule.missingComponentCount -= t.action != TauAction && !hasOffered[component][t.action];
      hasOffered[component][t.action] = true;
      if (rule.missingComponentCount == 0) {
        possibleLabels.insert(lts.alphabet().label(t.action));
        append_range(open, rule.targets);
        rule.targets.clear();
      }
    }
    meter.spend(40 * lts.successors(state).size());
  }
}

std::vector<Variable> oneVariablePerComponent(const Network &network) {
  std::vector<Variable> variables;
  for (uint32_t component = 0; component < network.components.size(); ++component)
    variables.push_back({network.components[component].lts, {component}});
  return variables;
}

/// The transitions of one variable in one event.
struct Encoding::VariableSteps {
  uint32_t variable;
  Effect moves = {}, enablingValues = {}, failingValues = {};
};

Encoding::Encoding(const Network &network, const PossibleBehavior &possible, std::vector<Variable> given, Meter &meter)
    : network(network), variables(std::move(given)), componentPositions(network.components.size()) {
  MapVector<LabelId, std::pair<Event, std::vector<VariableSteps>>> rules;
  for (auto [number, component] : enumerate(network.components))
    for (LabelId rule : component.lts->alphabet().labels())
      if (meter.spend(60) && possible.possibleLabels.contains(rule))
        rules[rule].first.participants.push_back(number);

  for (uint32_t v = 0; v < variables.size() && !meter.isStopped(); ++v) {
    const Variable &variable = variables[v];
    const Lts &lts = *variable.lts;
    for (auto [member, component] : enumerate(variable.components))
      componentPositions[component] = {v, member};
    std::vector<VariableSteps> shares(lts.alphabet().size() + 1, VariableSteps{v});
    possibleValues.emplace_back();
    for (uint32_t value = 0; value < lts.stateCount() && meter.spend(20 + 60 * lts.successors(value).size()); ++value) {
      if (variable.componentStatesOfValue.empty() && !possible.isStatePossible[variable.components.front()][value])
        continue;
      possibleValues.back().push_back(value);
      for (const Transition &t : lts.successors(value)) {
        VariableSteps &share = shares[t.action];
        if (share.enablingValues.empty() || share.enablingValues.back().first != value)
          share.enablingValues.emplace_back(value, value);
        if (t.target == ErrorState)
          share.failingValues.emplace_back(value, value);
        else
          share.moves.emplace_back(value, t.target);
      }
    }
    addEvent({LabelTable::Tau, {variable.components.front()}}, shares[TauAction]);
    for (Action action : lts.alphabet().actions())
      if (auto *rule = rules.find(lts.alphabet().label(action)); rule != rules.end())
        rule->second.second.push_back(std::move(shares[action]));
  }
  for (auto &[label, rule] : rules) {
    if (!meter.spend(400 + 400 * rule.second.size()))
      return;
    rule.first.rule = label;
    addEvent(std::move(rule.first), rule.second);
  }
  if (!meter.isStopped())
    addEndStateConditions(meter);
}

static bool isCondition(const Effect &effect) {
  return all_of(effect, [](auto move) { return move.first == move.second; });
}

void Encoding::addEffect(Conjunction &conjunction, uint32_t variable, Effect effect) {
  if (effect.size() == possibleValues[variable].size() && isCondition(effect))
    return;
  auto known = effectIds.try_emplace(std::move(effect), effectIds.size()).first;
  conjunction.push_back({variable, &known->first, known->second});
}

void Encoding::addEvent(Event event, ArrayRef<VariableSteps> shares) {
  if (any_of(shares, [](const VariableSteps &share) { return share.enablingValues.empty(); }))
    return;
  event.isLowPriority = network.hasLowPriority(event.rule);
  if (none_of(shares, [](const VariableSteps &share) { return share.moves.empty(); }))
    event.nonErrorEffects.emplace();
  for (const VariableSteps &share : shares) {
    addEffect(event.enablingCondition, share.variable, share.enablingValues);
    if (event.nonErrorEffects) {
      addEffect(*event.nonErrorEffects, share.variable, share.moves);
      event.changesState |= !isCondition(share.moves);
    }
  }
  for (const VariableSteps &share : shares) {
    if (share.failingValues.empty())
      continue;
    Conjunction &failure = event.failureConditions.emplace_back(event.enablingCondition);
    erase_if(failure, [&](const VariableEffect &part) { return part.variable == share.variable; });
    addEffect(failure, share.variable, share.failingValues);
  }
  events.push_back(std::move(event));
}

void Encoding::addEndStateConditions(Meter &meter) {
  RestRule rule = network.restRule();
  // Appends the condition that no component in `members` has one of the statuses (RestRule.h) in the bit set that is
  // paired with it.
  auto addMissing = [&](std::vector<Conjunction> &conditions, ArrayRef<std::pair<uint32_t, unsigned>> members) {
    std::map<uint32_t, Effect> allowed;
    for (const auto &member : members) {
      uint32_t component = member.first, v = componentPositions[component].first;
      auto [effect, isNew] = allowed.try_emplace(v);
      for (uint32_t value : isNew ? ArrayRef(possibleValues[v]) : ArrayRef<uint32_t>())
        effect->second.emplace_back(value, value);
      erase_if(effect->second, [&](auto move) {
        StateId state = variables[v].stateOf(componentPositions[component].second, move.first);
        return rule.statusOf(component, *network.components[component].lts, state) & member.second;
      });
      meter.spend(300 + 20 * possibleValues[v].size());
    }
    conditions.emplace_back();
    for (auto &[v, effect] : allowed)
      addEffect(conditions.back(), v, std::move(effect));
  };
  if (!rule.isSatisfiable()) {
    deadlockConditions = notTerminatedConditions = {Conjunction()};
    return;
  }
  for (uint32_t component = 0; component < componentPositions.size(); ++component)
    addMissing(deadlockConditions, {{component, rule.allowedStatuses(component)}});
  for (const RestRule::StatusClause &cover : rule.clauses())
    addMissing(deadlockConditions, std::vector<std::pair<uint32_t, unsigned>>(cover.begin(), cover.end()));
  notTerminatedConditions = rule.canEnd() ? deadlockConditions : std::vector{Conjunction()};
  for (uint32_t component = 0; component < componentPositions.size(); ++component)
    if (rule.allowedStatuses(component) & RestRule::AtEnd)
      addMissing(notTerminatedConditions, {{component, RestRule::AtEnd}});
}

} // namespace tenon::diagram
