//===- Composition.cpp - Who takes part in what ---------------------------===//

#include "Composition.h"

#include "tenon/Support/Problem.h"

using namespace llvm;

namespace tenon::reference {

/// The channel of which a label names one value, as `c.3` does, or else the label itself.
static LabelId channelOf(LabelId label, const DenseMap<LabelId, const ChannelModel *> &channels,
                         const LabelTable &labels) {
  StringRef text = labels.text(label).split('#').first, scope = labels.text(label).substr(text.size());
  for (size_t dot = text.rfind('.'); dot != StringRef::npos && !channels.contains(label);
       dot = text.take_front(dot).rfind('.'))
    if (LabelId name = 0; labels.lookup((text.take_front(dot) + scope).str(), name) && channels.contains(name)) {
      StringRef value = text.substr(dot + 1);
      bool isFailure = value == "undefined" || value == "failed" || value.ends_with(".failed");
      return isFailure || channels.at(name)->valuesNamed(value) ? name : label;
    }
  return label;
}

Expected<Composition> Composition::create(const Model &model, const SystemModel &system, ArrayRef<LtsRef> processes) {
  using Role = LeafAction::Role;
  LabelTable &labels = *model.labels;
  std::vector<LeafAction> actions;
  DenseMap<LabelId, const ChannelModel *> channels;
  for (auto [position, leaf] : enumerate(system.leaves)) {
    auto number = static_cast<uint32_t>(position);
    for (LabelId label : leaf.component ? leaf.component->alphabet : processes[number]->alphabet().labels())
      actions.push_back({number, label});
    if (!leaf.component)
      continue;
    for (Role role : {Role::Reads, Role::Writes})
      for (uint32_t used : role == Role::Reads ? leaf.component->reads : leaf.component->writes) {
        const ChannelModel &channel = model.channels[used];
        actions.push_back({number, channel.label, channel.buffer || channel.isOperation() ? Role::ByName : role});
        for (LabelId name : labelsInSystem(channel.label, leaf, labels))
          channels[name] = &channel;
        for (const LongerLabel &longer : longerLabels(channel.label, leaf, labels))
          if (channel.valuesNamed(longer.rest))
            return problem("single values of a channel are renamed or hidden");
      }
  }
  std::optional<SyncRules> resolved = resolveRules(
      system, actions, model, [&](LabelId label) { return channelOf(label, channels, labels); }, Budget());
  if (resolved->tooManyWays)
    return problem("an action can happen in too many ways");
  Composition result;
  result.model = &model;
  result.labels = &labels;
  result.byLeaf.resize(system.leaves.size());
  result.profiles.resize(system.leaves.size());
  result.images = resolved->byLeaf(system.leaves.size());
  for (const SyncRule &rule : resolved->all)
    result.addRule(rule, channels.lookup(rule.name), system);
  for (const std::unique_ptr<Rule> &rule : result.rules)
    for (const Member &member : concat<const Member>(rule->ends, rule->joiners))
      if (auto &known = result.byLeaf[member.leaf][member.label]; !is_contained(known, rule.get()))
        known.push_back(rule.get());
  result.findServers(*resolved, system, processes);
  return result;
}

void Composition::addRule(const SyncRule &source, const ChannelModel *channel, const SystemModel &system) {
  StringRef name = labels->text(source.name);
  Rule rule{source.label, name.split('#').first, source.scope != 0, channel};
  for (const SyncRule::Part &part : source.parts) {
    bool joins = part.action.role == LeafAction::Role::Joins;
    std::string full = nameOfRule(labels->text(part.label));
    const ComponentModel *component = system.leaves[part.action.leaf].component;
    bool reads = !joins && is_contained(component->reads, *model->findChannel(part.action.label));
    (joins ? rule.joiners : rule.ends)
        .push_back({part.action.leaf, labels->text(part.action.label),
                    StringRef(full).substr(rule.name.size() + 1).str(), reads});
    RestProfile &profile = profiles[part.action.leaf];
    profile.labels.push_back(rule.label);
    if (joins)
      profile.awaited.push_back(rule.label);
  }
  auto isBuffer = [&](const Member &member) {
    return system.leaves[member.leaf].component && system.leaves[member.leaf].component->isBuffer;
  };
  if (any_of(rule.joiners, isBuffer))
    addClearing(std::move(rule), system);
  else
    rules.push_back(std::make_unique<Rule>(std::move(rule)));
}

/// A buffer is never cleared by itself, and any one of the components that have `c.clear` can do it. If the action was
/// renamed, it synchronizes like any other.
void Composition::addClearing(Rule rule, const SystemModel &system) {
  auto isUser = [&](const Member &member) {
    const SystemLeaf &leaf = system.leaves[member.leaf];
    return !leaf.isProperty && !(leaf.component && leaf.component->isBuffer);
  };
  auto isRival = [&](const Member &member) { return isUser(member) && system.leaves[member.leaf].component; };
  if (none_of(rule.joiners, isUser))
    return;
  if (none_of(rule.joiners, isRival) || !rule.name.ends_with(".clear"))
    return rules.push_back(std::make_unique<Rule>(std::move(rule)));
  for (const Member &user : make_filter_range(rule.joiners, isRival))
    erase_if(rules.emplace_back(std::make_unique<Rule>(rule))->joiners,
             [&](const Member &other) { return isRival(other) && other.leaf != user.leaf; });
}

/// "A server can also consist of several processes." For deadlock, "the actions that a nested composition hides [are
/// ignored] if all its leaves are FSP processes with no END and no idle state."
void Composition::findServers(const SyncRules &resolved, const SystemModel &system, ArrayRef<LtsRef> processes) {
  DenseSet<uint32_t> others{0, system.ownScope};
  for (auto [leaf, lts] : zip(system.leaves, processes))
    if (!lts || lts->end() || (lts->hasIdle() && !leaf.isProperty))
      for (const LabelOperation *operation : leaf.operations)
        others.insert(operation->scope);
  for (const SyncRule &rule : resolved.all)
    for (const SyncRule::Part &part : rule.parts)
      if (!others.contains(rule.scope) && !processes[part.action.leaf]->hasIdle())
        profiles[part.action.leaf].inner.push_back(rule.label);
  for (size_t leaf = 0; leaf < profiles.size(); ++leaf) {
    RestProfile &profile = profiles[leaf];
    if (profile.inner.empty() || system.leaves[leaf].isProperty)
      continue;
    llvm::sort(profile.inner);
    const Lts &lts = *processes[leaf];
    auto isOuter = [&](const Transition &step) {
      return step.action != TauAction && any_of(images[leaf].at(lts.alphabet().label(step.action)),
                                                [&](LabelId rule) { return !is_contained(profile.inner, rule); });
    };
    for (StateId state = 0; state < lts.stateCount(); ++state)
      profile.serves.push_back(any_of(lts.successors(state), isOuter));
  }
}

ArrayRef<const Composition::Rule *> Composition::rulesOf(uint32_t leaf, StringRef label) const {
  auto found = byLeaf[leaf].find(label);
  return found == byLeaf[leaf].end() ? ArrayRef<const Rule *>() : ArrayRef(found->second);
}

RestProfile Composition::inRules(uint32_t leaf, const RestProfile &own) const {
  RestProfile profile = profiles[leaf];
  llvm::sort(profile.inner);
  profile.hasEnd = own.hasEnd;
  profile.hasIdle = own.hasIdle;
  profile.needsMark = own.needsMark;
  for (LabelId label : own.awaited)
    for (const Rule *rule : rulesOf(leaf, labels->text(label))) {
      profile.awaited.push_back(rule->label);
      bool isEnd = any_of(rule->ends, [&](const Member &member) { return member.leaf == leaf; });
      profile.needsMark |= isEnd && (rule->channel->buffer || rule->channel->isOperation());
    }
  return profile;
}

} // namespace tenon::reference
