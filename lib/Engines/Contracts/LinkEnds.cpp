//===- LinkEnds.cpp - The links of each part ------------------------------===//

#include "LinkEnds.h"

#include "Premises.h"

#include "tenon/Support/Tuning.h"

using namespace llvm;

namespace tenon {

static LabelId channelOrLabel(const SyncRuleLabel &name) {
  return name.channel == LabelTable::Tau ? name.label : name.channel;
}

/// Maps each synchronization rule to the components (leaves) that take part in it. A buffer or shared variable is
/// replaced by all components that use it.
static DenseMap<LabelId, std::set<size_t>> leavesByRule(const LeafNetwork &whole) {
  DenseMap<LabelId, std::set<size_t>> users;
  for (auto [number, leaf, part] : enumerate(whole.system.leaves, whole.network.components))
    if (!leaf.isProperty && !isBufferOrMemory(leaf))
      for (LabelId rule : part.lts->alphabet().labels())
        users[rule].insert(number);
  for (auto [leaf, part] : zip(whole.system.leaves, whole.network.components)) {
    if (!isBufferOrMemory(leaf))
      continue;
    std::set<size_t> all;
    for (LabelId rule : part.lts->alphabet().labels())
      all.merge(users[rule]);
    for (LabelId rule : part.lts->alphabet().labels())
      users[rule] = all;
  }
  return users;
}

std::vector<std::vector<LinkEnd>> linkEndsOf(ArrayRef<DefinitionCopy> copies, const LeafNetwork &whole) {
  const LabelTable &labels = *whole.network.table;
  DenseMap<LabelId, std::set<size_t>> users = leavesByRule(whole);
  std::vector<std::vector<LinkEnd>> all;
  for (const DefinitionCopy &copy : copies) {
    DenseMap<LabelId, std::set<size_t>> partners;
    for (const auto &[rule, names] : copy.localLabelsOfRule)
      for (const SyncRuleLabel &name : names)
        partners[channelOrLabel(name)].merge(users.lookup(rule));
    std::vector<LabelId> channels;
    copy_if(make_first_range(copy.channels.all()), std::back_inserter(channels), [&](LabelId channel) {
      return copy.channelUses.lookup(channel).reads != copy.channelUses.lookup(channel).writes;
    });
    labels.sortUnique(channels);
    std::ranges::stable_sort(channels, {}, [&](LabelId channel) {
      return std::pair(labels.path(channel).front().text(), copy.channelUses.at(channel).writes);
    });
    MapVector<std::set<size_t>, LinkEnd, std::map<std::set<size_t>, unsigned>> ends;
    for (LabelId channel : channels)
      ends[partners[channel]].push_back(channel);
    append_range(all.emplace_back(), make_second_range(ends));
  }
  return all;
}

static std::optional<LinkMessage> asLinkMessage(const LinkEnd &end, const SyncRuleLabel &name,
                                                const LabelTable &labels) {
  auto channel = find(end, channelOrLabel(name));
  if (channel == end.end() || name.delivery == Delivery::ArgumentsFailed)
    return std::nullopt;
  bool hasFailed = name.delivery == Delivery::ResultFailed;
  return LinkMessage{static_cast<size_t>(channel - end.begin()),
                     labels.after(*channel, name.label).drop_back(hasFailed), hasFailed};
}

std::vector<LinkMessage> messagesThroughLinkEnd(const LinkEnd &end, const DefinitionCopy &copy, const Trace &run,
                                                LabelTable &labels) {
  std::vector<LinkMessage> messages;
  for (const Step &step : run.steps)
    for (const SyncRuleLabel &name : copy.localLabelsOfRule.lookup(originalSyncRule(step.visibleLabel, labels)))
      if (std::optional<LinkMessage> message = asLinkMessage(end, name, labels);
          message && (!message->hasFailed || &step == &run.steps.back()))
        messages.push_back(*message);
  return messages;
}

bool addLinkProtocol(Clauses &clauses, const LinkFacts &link, const LinkEnd &end, const DefinitionCopy &copy,
                     const LeafNetwork &whole, const Budget &budget) {
  MapVector<LabelId, LinkMessage> messages;
  for (const auto &names : make_second_range(copy.localLabelsOfRule))
    for (const SyncRuleLabel &name : names)
      if (std::optional<LinkMessage> message = asLinkMessage(end, name, *whole.network.table))
        messages.insert({name.label, *message});
  LtsBuilder guarantee(whole.network.table), assumption(whole.network.table);
  MapVector<LinkFacts::State, StateId, std::map<LinkFacts::State, unsigned>> states;
  states[link.initialState()] = 0;
  for (StateId s = 0; s < states.size(); ++s) {
    if (s > tuning::MaxDraftedProtocolStates ||
        budget.spend(tuning::WorkPerProtocolTransition * messages.size()) != Budget::Limit::None)
      return false;
    guarantee.addState();
    assumption.addState();
    for (const auto &[label, message] : messages) {
      LinkFacts::State state = states.begin()[s].first;
      LinkFacts::Fault fault = link.step(state, message);
      bool isAllowed = fault == LinkFacts::Fault::None;
      bool isOwn = (fault == LinkFacts::Fault::ForbiddenMessage) == copy.channelUses.at(end[message.channel]).writes;
      StateId target = isAllowed ? states.insert({state, states.size()}).first->second : s;
      guarantee.add(s, label, !isAllowed && isOwn ? ErrorState : target);
      assumption.add(s, label, !isAllowed && !isOwn ? ErrorState : target);
    }
  }
  clauses.guarantees.push_back({"link", std::make_shared<const Lts>(guarantee.build("link", LtsBuilder::Keep::All))});
  clauses.assumptions.push_back({"link", std::make_shared<const Lts>(assumption.build("link", LtsBuilder::Keep::All))});
  ++clauses.protocolCount;
  return true;
}

} // namespace tenon
