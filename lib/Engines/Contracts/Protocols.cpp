//===- Protocols.cpp - A protocol as guarantee and assumption -------------===//

#include "Protocols.h"

#include "tenon/Support/LabelSets.h"

using namespace llvm;

namespace tenon {

LabelId channelNameInProtocol(LabelId channel, const DefinitionCopy &copy, const Model &model) {
  const ChannelModel &declared = *copy.channels.find(channel);
  LabelPath path = model.labels->path(channel);
  bool isOutput = declared.buffer && any_of(declared.buffer->writes, [&](uint32_t written) {
                    return model.channels[written].label == declared.label;
                  });
  if (!isOutput || path.size() < 2 || path.back() != model.labels->path(declared.label).back())
    return channel;
  LabelId input = model.labels->withPath(channel, path.drop_back());
  return copy.actions.contains(input) ? channel : input;
}

Component withReaderLabels(Component protocol, const DefinitionCopy &copy, const Model &model) {
  LabelTable &labels = *model.labels;
  const Alphabet &named = protocol.lts->alphabet();
  DenseMap<LabelId, LabelId> own;
  for (LabelId channel : make_first_range(copy.channels.all())) {
    LabelId name = channelNameInProtocol(channel, copy, model);
    if (!named.startingWith(labels.path(channel)).empty())
      continue;
    for (LabelId label : named.startingWith(labels.path(name)))
      if (LabelId read = labels.extended(channel, labels.after(name, label)); copy.hasActionOrMessage(read))
        own[label] = read;
  }
  auto rename = [&](LabelId label, SmallVectorImpl<LabelId> &images) {
    images.push_back(own.contains(label) ? own.at(label) : label);
  };
  if (!own.empty())
    protocol.lts = std::make_shared<const Lts>(mapLabels(*protocol.lts, rename));
  return protocol;
}

bool checkDirections(const Component &protocol, SMRange place, const DefinitionCopy &copy, Lowering &lowering) {
  const LabelTable &labels = *lowering.theModel().labels;
  std::vector<LabelId> plain, twoWay;
  for (LabelId label : protocol.lts->alphabet().labels()) {
    LabelId channel = copy.channels.channelOf(label);
    ChannelUse use = copy.channelUses.lookup(channel);
    if (use.leaves.empty() && copy.hasActionOrMessage(label))
      plain.push_back(label);
    else if (use.leaves.size() == 1 && use.reads && use.writes && !is_contained(twoWay, channel))
      twoWay.push_back(channel);
  }
  if (plain.empty() && twoWay.empty())
    return true;
  std::string owner = instanceName(copy.instantiation.definition, copy.instantiation.arguments, labels);
  if (lowering.isFirstWarningAt(place))
    lowering.theDiagnostics()
        .error(place, "the protocol '" + protocol.name + "' names " +
                          describeActions(plain.empty() ? twoWay : plain, labels) + ", which '" + owner +
                          (plain.empty() ? "' both sends and receives"
                                         : "' neither sends nor receives: a plain action has no direction"))
        .note("use a channel for each direction, or say with `assumes` and `guarantees` who answers for what");
  return false;
}

/// Returns the operation that the label is a call of, or null if it is no call or the operation has no result.
static const MessageType *calledOperationWithResult(LabelId label, const DefinitionCopy &copy) {
  std::optional<ChannelNames::SplitLabel> suffix = copy.channels.splitAtChannel(label);
  return suffix && suffix->isDeliveredMessage() && suffix->channel->isOperation() && suffix->channel->message->result
             ? suffix->channel->message.get()
             : nullptr;
}

/// Returns true if the protocol would allow a call with the same arguments and a different result.
static bool isOnlyResultForbidden(const Lts &protocol, StateId s, LabelId label, const DefinitionCopy &copy) {
  const MessageType *operation = calledOperationWithResult(label, copy);
  // For an operation `get` without parameters, the label `get` stands for the calls whose results the protocol does not
  // list. So it differs from a listed call such as `get.1` only in the result.
  if (const ChannelModel *bare = copy.channels.find(label);
      bare && bare->isOperation() && bare->message->result && bare->message->argumentScalarCount == 0)
    operation = bare->message.get();
  if (!operation)
    return false;
  const Alphabet &named = protocol.alphabet();
  auto isAllowed = [&](LabelId other) {
    std::optional<Action> action = named.find(other);
    return !action ||
           any_of(protocol.successors(s, *action), [](const Transition &t) { return t.target != ErrorState; });
  };
  LabelId name = copy.channels.channelOf(label);
  const LabelTable &labels = *named.table();
  std::vector<LabelId> alike =
      named.startingWith(labels.path(label).take_front(labels.path(name).size() + operation->argumentScalarCount));
  erase_if(alike, [&](LabelId other) { return other == name || copy.channels.channelOf(other) != name; });
  bool namesAll =
      operation->result->isFinite() && operation->result->valueCount() <= static_cast<int64_t>(alike.size());
  return any_of(alike, isAllowed) || (!namesAll && isAllowed(name));
}

void addProtocol(Clauses &clauses, const Component &protocol, const DefinitionCopy &copy) {
  // Expand a label that is only an operation's name into all its calls. Some may be forbidden for their arguments (the
  // caller's fault), and others for their results (the provider's fault).
  MessagesByChannel calls;
  DenseSet<LabelId> seen;
  for (const auto &names : make_second_range(copy.localLabelsOfRule))
    for (const SyncRuleLabel &name : names)
      if (calledOperationWithResult(name.label, copy) && protocol.lts->alphabet().contains(name.channel) &&
          seen.insert(name.label).second)
        calls[name.channel].push_back(name.label);
  Lts whole = withValues(*protocol.lts, calls);
  LtsBuilder guarantee(whole.alphabet()), assumption(whole.alphabet());
  guarantee.reserveStates(whole.stateCount());
  assumption.reserveStates(whole.stateCount());
  for (Action action : whole.alphabet().actions()) {
    LabelId label = whole.alphabet().label(action);
    ChannelUse use = copy.channelUses.lookup(copy.channels.channelOf(label));
    for (StateId s = 0; s < whole.stateCount(); ++s) {
      ArrayRef<Transition> next = whole.successors(s, action);
      StateId target = next.empty() ? ErrorState : next.front().target;
      bool isForbidden = target == ErrorState;
      bool isOwn =
          use.leaves.empty() || (isForbidden && isOnlyResultForbidden(whole, s, label, copy) ? use.reads : use.writes);
      guarantee.addAction(s, action, isForbidden && !isOwn ? s : target);
      assumption.addAction(s, action, isForbidden && isOwn ? s : target);
    }
  }
  clauses.guarantees.push_back(
      {protocol.name, std::make_shared<const Lts>(guarantee.build(whole.name(), LtsBuilder::Keep::All))});
  clauses.assumptions.push_back(
      {protocol.name, std::make_shared<const Lts>(assumption.build(whole.name(), LtsBuilder::Keep::All))});
  ++clauses.protocolCount;
}

} // namespace tenon
