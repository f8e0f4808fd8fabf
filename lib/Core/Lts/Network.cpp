//===- Network.cpp - Parallel composition of LTSs -------------------------===//

#include "tenon/Core/Lts/Network.h"

namespace tenon {

static Alphabet mappedRules(const Network &network, llvm::function_ref<LabelId(LabelId)> map) {
  std::vector<LabelId> labels;
  for (const Component &component : network.components)
    for (LabelId rule : component.lts->alphabet().labels())
      labels.push_back(map(rule));
  return {network.table, std::move(labels)};
}

Alphabet Network::rules() const {
  return mappedRules(*this, [](LabelId rule) { return rule; });
}

Alphabet Network::alphabet() const {
  return mappedRules(*this, [&](LabelId rule) { return labelOf(rule); });
}

Alphabet Network::visibleAlphabet() const {
  return mappedRules(*this, [&](LabelId rule) { return visibleLabelOf(rule); });
}

std::string Network::hiddenName(LabelId rule) const {
  if (rule == LabelTable::Tau || visibleLabelOf(rule) != LabelTable::Tau)
    return {};
  return table->plain(rule) == LabelTable::Tau ? "" : table->plainText(rule).str();
}

RestRule Network::restRule() const {
  std::vector<RestProfile> profiles;
  for (const Component &component : components) {
    profiles.push_back(component.restProfile ? *component.restProfile : restProfileOf(*component.lts));
    profiles.back().endIsTermination = !ltsaEndRule || component.lts->end() != Lts::initial();
  }
  return RestRule(profiles);
}

LtsRef Network::relabelledToRules(LtsRef lts) const {
  if (labelOfRenamedRule.empty())
    return lts;
  llvm::DenseMap<LabelId, llvm::SmallVector<LabelId, 1>> rulesWith;
  for (LabelId rule : rules().labels())
    rulesWith[labelOf(rule)].push_back(rule);
  return std::make_shared<const Lts>(mapLabels(*lts, [&](LabelId label, llvm::SmallVectorImpl<LabelId> &images) {
    images = rulesWith.try_emplace(label, size_t(1), label).first->second;
  }));
}

LtsRef Network::restrictToVisible(const Lts &property) const {
  Alphabet occurring = rules();
  return std::make_shared<const Lts>(mapLabels(property, [&](LabelId rule, llvm::SmallVectorImpl<LabelId> &images) {
    if (occurring.contains(rule) && visibleLabelOf(rule) != LabelTable::Tau)
      images.push_back(rule);
  }));
}

Network singleComponentNetwork(LtsRef lts) {
  Network network;
  network.name = lts->name();
  network.table = lts->alphabet().table();
  network.components.push_back({network.name, std::move(lts)});
  return network;
}

} // namespace tenon
