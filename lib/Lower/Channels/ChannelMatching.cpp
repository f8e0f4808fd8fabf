//===- ChannelMatching.cpp - Plain actions that match a system's channels -===//
//
// In a process, a plain `c` matches the messages of the channel `c` that the process does not name explicitly. A
// composition or a formula becomes one process, which names the messages of all its parts. So a part with a plain `c`
// must be given these messages first, and the result depends on the system's channels.
//
//===----------------------------------------------------------------------===//

#include "tenon/Lower/Lower.h"

#include "ChannelMatching.h"

#include "tenon/Lower/ProgramLowering.h"

using namespace llvm;

namespace tenon {

const ChannelNames &Lowering::channelsOf(StringRef system) const {
  if (auto known = channelCache.find(system); known != channelCache.end())
    return known->second;
  const SystemModel *data = model.findSystem(system);
  ChannelNames channels = data ? ChannelNames(*data, model) : ChannelNames(*model.labels);
  if (any_of(substitutes, [](const auto &entry) { return !entry.second.channels.empty(); })) {
    DiagnosticEngine unheard(diagnostics.sourceManager()); // Discards errors, which lowering reports later.
    Evaluator quiet(*model.labels, unheard, options);
    SystemModel parts = flattenToProcesses(system, model, quiet).value_or(SystemModel());
    for (const SystemLeaf &leaf : parts.leaves)
      if (auto other = substitutes.find(leaf.definition); other != substitutes.end())
        for (auto [own, channel] : other->second.channels.all())
          if (!model.labels->isTagged(own))
            for (LabelId name : labelsInSystem(own, leaf, *model.labels))
              channels.add(name, *channel);
  }
  return channelCache.try_emplace(system, std::move(channels)).first->second;
}

MessagesByChannel messagesInLeaf(const MessagesByChannel &values, const SystemLeaf &leaf, const Alphabet &own) {
  LabelTable &labels = *own.table();
  DenseSet<LabelId> named;
  for (LabelId action : own.labels())
    for (LabelId label : labelsInSystem(action, leaf, labels))
      named.insert(label);
  MessagesByChannel inside;
  for (LabelId action : own.labels())
    for (LabelId channel : labelsInSystem(action, leaf, labels))
      for (LabelId value : values.lookup(channel))
        if (LabelId label = labels.extended(action, labels.after(channel, value));
            (own.contains(label) || !named.contains(value)) && !is_contained(inside[action], label))
          inside[action].push_back(label);
  return inside;
}

static bool isCompositeOrConstraint(const SystemLeaf &leaf) {
  return leaf.kind == DefinitionKind::Composite || leaf.kind == DefinitionKind::Constraint;
}

/// Returns the messages such as `c[1]` that a leaf names explicitly, grouped by their channel action `c`. The labels
/// are the leaf's local ones, because the leaf is composed before it is relabeled.
static MessagesByChannel explicitMessagesOf(const SystemLeaf &leaf, const Alphabet &own, const ChannelNames &channels) {
  ChannelNames joined(*own.table());
  for (LabelId action : own.labels())
    for (LabelId name : labelsInSystem(action, leaf, *own.table()))
      if (const ChannelModel *channel = channels.find(name); channel && channel != &ChannelNames::datalessChannel())
        joined.add(action, *channel);
  return joined.messagesAmong(own.labels());
}

Lowered<LtsRef> processMatchingMessages(const SystemLeaf &leaf, const ChannelNames &channels,
                                        const MessagesByChannel &outer, Lowering &lowering) {
  Lowered<LtsRef> own = lowering.process(leaf, channels);
  if (!own || outer.empty())
    return own;
  MessagesByChannel values = messagesInLeaf(outer, leaf, (*own)->alphabet());
  for (const auto &inner : explicitMessagesOf(leaf, (*own)->alphabet(), channels))
    values.insert(inner);
  return lowering.process(leaf, values);
}

void addMessageEvent(Program &program, LabelId event, LabelId value) {
  program.events.push_back(value);
  for (const ProgramTransition &transition : std::exchange(program.transitions, {})) {
    program.transitions.push_back(transition);
    if (transition.action.label == event)
      program.transitions.emplace_back(transition).action.label = value;
  }
}

Lowered<SystemParts> matchingMonitoredMessages(SystemParts parts, const SystemModel &specification,
                                               const MessagesByChannel &outer, Lowering &lowering) {
  const Model &model = lowering.theModel();
  ChannelNames channels(specification, model);
  for (auto [leaf, program] : zip(specification.leaves, parts.programs)) {
    if (!leaf.component) {
      Lowered<LtsRef> lts = processMatchingMessages(leaf, channels, outer, lowering);
      if (!lts)
        return std::unexpected(lts.error());
      program = programOf(**lts, leaf.name);
      continue;
    }
    for (const auto &[event, messages] : messagesInLeaf(outer, leaf, Alphabet(model.labels, program.events)))
      for (LabelId message : messages)
        if (!is_contained(program.events, message))
          addMessageEvent(program, event, message);
  }
  return parts;
}

/// Returns the names that these actions of a leaf have just before one of its relabeling or hiding operations.
static std::vector<LabelId> namesBeforeRelabeling(const LabelOperation *operation, const SystemLeaf &leaf,
                                                  ArrayRef<LabelId> actions, LabelTable &labels) {
  size_t level = find(leaf.operations, operation) - leaf.operations.begin();
  std::vector<LabelId> names;
  for (LabelId action : actions)
    traceLabelRenaming(action, leaf, labels,
                       [&](ArrayRef<LabelId> namesByLevel, size_t) { names.push_back(namesByLevel[level]); });
  return names;
}

bool hasLabelBeforeRelabeling(const SystemLeaf &leaf, ArrayRef<LabelId> actions, const ExtendedLabel &longer,
                              LabelTable &labels) {
  return is_contained(namesBeforeRelabeling(longer.operation, leaf, actions, labels), longer.label);
}

void dropUnusedRelabelClauses(SystemLeaf &leaf, ArrayRef<LabelId> actions, const Model &model,
                              function_ref<bool(const ExtendedLabel &)> isOfChannel) {
  LabelTable &labels = *model.labels;
  DenseMap<const LabelOperation *, DenseSet<LabelId>> unused;
  for (LabelId action : actions)
    for (const ExtendedLabel &longer : extendedLabelsOf(action, leaf, labels))
      if ((!isOfChannel || !isOfChannel(longer)) &&
          none_of(namesBeforeRelabeling(longer.operation, leaf, actions, labels),
                  [&](LabelId name) { return labels.covers(longer.label, name); }))
        unused[longer.operation].insert(longer.label);
  for (const LabelOperation *&operation : leaf.operations) {
    DenseSet<LabelId> dropped = unused.lookup(operation);
    if (dropped.empty())
      continue;
    auto store =
        std::make_shared<std::pair<LabelOperation, std::shared_ptr<const void>>>(*operation, leaf.operationStorage);
    LabelOperation &rest = store->first;
    llvm::erase_if(rest.labels, [&](LabelId label) { return dropped.contains(label); });
    llvm::erase_if(rest.oldToNew, [&](const auto &clause) { return dropped.contains(clause.first); });
    rest.listedLabelMatcher = LabelMatcher(model.labels, rest.labels);
    rest.relabelling = Relabelling(model.labels, rest.oldToNew);
    operation = &rest;
    leaf.operationStorage = store;
  }
}

std::optional<SyncRules> syncRulesWithAddedMessages(SystemModel system, ArrayRef<LeafAction> actions,
                                                    ArrayRef<LtsRef> plain, const MessagesByChannel &values,
                                                    const Model &model, const Budget &budget) {
  for (auto [leaf, lts] : zip(system.leaves, plain))
    dropUnusedRelabelClauses(leaf, lts->alphabet().labels(), model);
  std::optional<SyncRules> rules = computeSyncRules(system, actions, model, std::identity(), budget);
  if (!rules)
    return rules;
  for (SyncRule &rule : rules->rules)
    if (none_of(values, [&](const auto &channel) { return is_contained(channel.second, rule.labelInSystem); }))
      llvm::erase_if(rule.participants, [&](const SyncRule::Participant &part) {
        return !plain[part.action.leaf]->alphabet().contains(part.action.label);
      });
  llvm::erase_if(rules->rules, [](const SyncRule &rule) { return rule.participants.empty(); });
  return rules;
}

Lowered<LtsRef> Lowering::process(const SystemLeaf &leaf, const ChannelNames &channels) {
  Lowered<LtsRef> plain = process(leaf);
  if (!plain || channels.empty() || !isCompositeOrConstraint(leaf))
    return plain;
  MessagesByChannel values = explicitMessagesOf(leaf, (*plain)->alphabet(), channels);
  return values.empty() ? plain : process(leaf, values);
}

Lowered<LtsRef> Lowering::lts(const DefinitionRef &definition, const ChannelNames &channels) {
  Lowered<LtsRef> plain = lts(definition);
  if (!plain || channels.empty())
    return plain;
  MessagesByChannel values = channels.messagesAmong((*plain)->alphabet().labels());
  values.remove_if([&](const auto &entry) { return !(*plain)->alphabet().contains(entry.first); });
  if (!values.empty() && definition.kind == DefinitionKind::Composite)
    return composite(model.composites[definition.index], {}, values);
  if (!values.empty() && definition.kind == DefinitionKind::Constraint)
    return constraint(model.assertions[definition.index], {}, values);
  return plain;
}

Lowered<LtsRef> Lowering::property(const DefinitionRef &definition, const ChannelNames &channels,
                                   const Alphabet &occurring) {
  Lowered<LtsRef> whole = lts(definition, channels);
  if (!whole || channels.empty())
    return whole;
  return std::make_shared<const Lts>(channels.expandChannels(**whole, occurring));
}

Lowered<LtsRef> Lowering::property(const DefinitionRef &definition, const Network &network) {
  Lowered<LtsRef> whole = property(definition, channelsOf(network.name), network.alphabet());
  if (!whole)
    return whole;
  return network.relabelledToRules(*whole);
}

} // namespace tenon
