//===- NetworkRules.cpp - Rules of synchronization and transition systems -===//

#include "NetworkRules.h"

#include "tenon/Lower/Lower.h"

using namespace llvm;

namespace tenon {

DenseMap<uint32_t, RestProfile> restProfilesOfServerLeaves(const SyncRules &rules, const SystemModel &system,
                                                           ArrayRef<LtsRef> processes,
                                                           ArrayRef<RuleLabelsByAction> images, const Model &model) {
  std::vector<bool> isServer(system.hidingScopeCount + size_t(1), true);
  isServer[0] = isServer[system.ownHidingScope] = false;
  for (auto [leaf, lts] : zip(system.leaves, processes))
    if (!lts || lts->end() || (lts->hasIdle() && !isWatcher(leaf, model)))
      for (const LabelOperation &operation : make_pointee_range(leaf.operations))
        isServer[operation.hidingScope] = false;
  DenseMap<uint32_t, RestProfile> parts;
  for (const SyncRule &rule : rules.rules)
    for (const SyncRule::Participant &part : rule.participants)
      if (isServer[rule.hidingScope] && !processes[part.action.leaf]->hasIdle())
        parts[part.action.leaf].serverInternalLabels.push_back(rule.label);
  for (auto &part : parts) {
    std::vector<LabelId> &inner = part.second.serverInternalLabels;
    llvm::sort(inner);
    const Lts &lts = *processes[part.first];
    std::vector<bool> isOuter{false};
    for (LabelId action : lts.alphabet().labels())
      isOuter.push_back(
          any_of(images[part.first].at(action), [&](LabelId rule) { return !binary_search(inner, rule); }));
    for (StateId s = 0; s < lts.stateCount() && !isWatcher(system.leaves[part.first], model); ++s)
      part.second.offersExternalAction.push_back(
          any_of(lts.successors(s), [&](Transition t) -> bool { return isOuter[t.action]; }));
  }
  return parts;
}

void spliceNetwork(Network &network, size_t place, const Network &inner) {
  Component outline = network.components[place];
  RuleLabelsByAction inside, outside;
  for (auto [state, rule] : enumerate(inner.rules().labels()))
    for (const Transition &loop : outline.lts->successors(state)) {
      LabelId outer = outline.lts->alphabet().label(loop.action), label = outer;
      if (outer == LabelTable::Tau || outside.contains(outer)) {
        label = network.table->variant(network.table->variant(outer == LabelTable::Tau ? rule : outer, place, "part"),
                                       state);
        network.labelOfRenamedRule.insert({label, network.labelOf(outer)});
      }
      inside[rule].push_back(label);
      outside[outer].push_back(label);
    }
  std::vector<LabelId> blocked = outline.lts->alphabet().labels();
  erase_if(blocked, [&](LabelId label) { return outside.contains(label); });
  // Compute a component's RestProfile (where it may stop without a deadlock) before relabeling it, so that the new
  // labels do not affect the profile.
  auto rename = [](Component &component, RuleLabelsByAction &images, ArrayRef<LabelId> extra) {
    if (!component.restProfile)
      component.restProfile = std::make_shared<const RestProfile>(restProfileOf(*component.lts));
    auto map = [&](LabelId rule, SmallVectorImpl<LabelId> &result) {
      result = images.try_emplace(rule, size_t(1), rule).first->second;
    };
    component.lts = std::make_shared<const Lts>(mapLabels(*component.lts, map, extra));
  };
  for (Component &component : network.components)
    rename(component, outside, {});
  std::vector<Component> parts = inner.components;
  for (Component &part : parts) {
    part.name.replace(0, inner.name.size(), outline.name);
    if (network.components.size() > 1)
      part.restProfile = network.components[place].restProfile;
    rename(part, inside, std::exchange(blocked, {}));
  }
  auto position = network.components.erase(network.components.begin() + ptrdiff_t(place));
  network.components.insert(position, parts.begin(), parts.end());
}

} // namespace tenon
