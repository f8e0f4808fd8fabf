//===- ModularInvariant.cpp - Thread-modular invariants of a network ------===//

#include "ModularInvariant.h"

#include "tenon/Support/WorkMeter.h"

using namespace llvm;

namespace tenon {

StateId ModularInvariant::nextMode(StateId mode, LabelId label) const {
  std::optional<Action> action = modeAutomaton.alphabet().find(label);
  ArrayRef<Transition> next = action ? modeAutomaton.successors(mode, *action) : ArrayRef<Transition>();
  return next.empty() ? mode : next.front().target;
}

bool ModularInvariant::forbids(StateId mode, LabelId label) const {
  auto rule = offersByModeAndLabel.find({mode, label});
  return label != LabelTable::Tau && (rule == offersByModeAndLabel.end() ||
                                      rule->second.offeringComponentCount < system.componentsWithLabel(label).size());
}

/// Records that `label` can occur, and takes the mode automaton from `mode` to another state. Components that lack the
/// label do not move, so all states that they reach in `mode` are also reached in the new mode.
Work ModularInvariant::propagateModeChange(StateId mode, LabelId label) {
  Work work = 0;
  StateId next = nextMode(mode, label);
  Mode &from = reachedModes[mode];
  from.exitLabels.push_back(label);
  for (uint32_t component = 0; component < system.size(); ++component) {
    work += 20 + from.reachedStates[component].size();
    if (!system.lts(component).alphabet().contains(label))
      for (StateId state : from.reachedStates[component].set_bits())
        worklist.push_back({next, component, state});
  }
  return work;
}

Work ModularInvariant::visit(WorkItem node) {
  Work work = 30;
  Mode &mode = reachedModes[node.mode];
  for (uint32_t component = mode.reachedStates.size(); component < system.size(); ++component) {
    mode.reachedStates.emplace_back(system.lts(component).stateCount());
    mode.offeredActions.emplace_back(system.lts(component).alphabet().size() + 1);
    work += 100 + system.lts(component).stateCount() / 8;
  }
  if (node.state == ErrorState || mode.reachedStates[node.component][node.state])
    return work;
  mode.reachedStates[node.component].set(node.state);
  const Lts &lts = system.lts(node.component);
  for (LabelId label : mode.exitLabels)
    if (!lts.alphabet().contains(label))
      worklist.push_back({nextMode(node.mode, label), node.component, node.state});
  for (const Transition &t : lts.successors(node.state)) {
    LabelId label = lts.alphabet().label(t.action);
    LabelOffers &rule = offersByModeAndLabel[{node.mode, label}];
    bool isNew = !mode.offeredActions[node.component][t.action];
    mode.offeredActions[node.component].set(t.action);
    rule.offeringComponentCount += isNew;
    rule.pendingTargets.emplace_back(node.component, t.target);
    if (forbids(node.mode, label))
      continue;
    StateId next = nextMode(node.mode, label);
    for (auto [component, state] : rule.pendingTargets)
      worklist.push_back({next, component, state});
    rule.pendingTargets.clear();
    if (isNew && next != node.mode)
      work += propagateModeChange(node.mode, label);
  }
  return work + 20 * mode.exitLabels.size() + 80 * lts.successors(node.state).size();
}

bool ModularInvariant::compute(const Budget &budget) {
  WorkMeter meter(budget);
  for (uint32_t component = 0; component < system.size(); ++component)
    worklist.push_back({Lts::initial(), component, Lts::initial()});
  while (!worklist.empty()) {
    WorkItem node = worklist.back();
    worklist.pop_back();
    if (node.mode == ErrorState || !meter.spend(visit(node)))
      return false;
  }
  return true;
}

/// Returns a component that has the label in its alphabet but never enables it in the given mode. Chooses `preferred`
/// if it qualifies.
uint32_t ModularInvariant::blockingComponent(ModeAndLabel forbidden, uint32_t preferred) const {
  auto blocks = [&](uint32_t holder) {
    return !reachedModes.at(forbidden.first)
                .offeredActions[holder][*system.lts(holder).alphabet().find(forbidden.second)];
  };
  return blocks(preferred) ? preferred : *find_if(system.componentsWithLabel(forbidden.second), blocks);
}

/// Returns the mode automaton, with `labels` added to its alphabet. `blockers` maps each forbidden step to the
/// component that blocks it. Such a step leads to ERROR if that component is `watched`, and is omitted otherwise.
LtsRef ModularInvariant::buildAssumptionMonitor(std::vector<LabelId> labels,
                                                const DenseMap<ModeAndLabel, uint32_t> &blockers,
                                                std::optional<uint32_t> watched, const Budget &budget) const {
  append_range(labels, modeAutomaton.alphabet().labels());
  Alphabet alphabet(system.network.table, std::move(labels));
  budget.spend(2000 + (500 + 60 * reachedModes.size()) * alphabet.size());
  LtsBuilder builder(alphabet);
  builder.reserveStates(modeAutomaton.stateCount());
  for (StateId mode : make_first_range(reachedModes))
    for (Action action : alphabet.actions())
      if (auto entry = blockers.find({mode, alphabet.label(action)}); entry == blockers.end())
        builder.addAction(mode, action, nextMode(mode, alphabet.label(action)));
      else if (entry->second == watched)
        builder.addAction(mode, action, ErrorState);
  return std::make_shared<const Lts>(builder.build("assumption"));
}

/// The premises suffice by induction: the first forbidden step of a run would have to be offered by its blocking
/// component, whose premise rules that out until some forbidden step has occurred.
LtsRef ModularInvariant::addPremisesTo(PartsProof &proof, const Budget &budget) const {
  std::vector<uint32_t> relying(proof.components.begin(), proof.components.end());
  DenseMap<ModeAndLabel, uint32_t> blockers;
  std::set<LabelId> labels;
  std::set<uint32_t> guarantors;
  for (size_t i = 0; i < relying.size(); ++i) {
    const Lts &lts = system.lts(relying[i]);
    std::set<Action> taken;
    for (StateId s = 0; s < lts.stateCount(); ++s)
      for (const Transition &t : lts.successors(s))
        taken.insert(t.action);
    budget.spend(30 * lts.transitionCount() + 60 * taken.size() * reachedModes.size());
    for (StateId mode : make_first_range(reachedModes))
      for (Action action : taken) {
        ModeAndLabel step{mode, lts.alphabet().label(action)};
        if (!forbids(mode, step.second) || blockers.contains(step))
          continue;
        uint32_t guarantor = blockers[step] = blockingComponent(step, relying[i]);
        labels.insert(step.second);
        guarantors.insert(guarantor);
        if (proof.components.insert(guarantor).second)
          relying.push_back(guarantor);
      }
  }
  for (uint32_t guarantor : guarantors) {
    std::vector<LabelId> own = system.lts(guarantor).alphabet().labels();
    erase_if(own, [&](LabelId label) { return !labels.contains(label); });
    proof.addPremise({trimForPremise(system.lts(guarantor), ChecksError::No, budget),
                      buildAssumptionMonitor(std::move(own), blockers, guarantor, budget)});
  }
  LtsRef assumption = buildAssumptionMonitor({labels.begin(), labels.end()}, blockers, std::nullopt, budget);
  if (!guarantors.empty())
    proof.assumptions.push_back({assumption, system.nameOf(to_vector(guarantors))});
  return assumption;
}

} // namespace tenon
