//===- Ports.cpp - Prefix, sharing, relabelling and hiding ----------------===//

#include "Ports.h"

using namespace llvm;

namespace tenon::reference {

void applyPrefixes(Ports &ports, ArrayRef<LabelWords> prefixes, const Channels &shared) {
  for (const Port &port : std::exchange(ports, {})) {
    if (port.hidingScope != 0 || splitLabel(port.name, shared).channel) {
      ports.push_back(port);
      continue;
    }
    for (auto [number, prefix] : enumerate(prefixes)) {
      ports.emplace_back(port).name = concatLabels(prefix, port.name);
      if (port.ownerKind == Port::OwnerKind::Buffer && prefixes.size() > 1)
        ports.back().bufferCandidate.sharingPrefixIndices.push_back(number);
    }
  }
}

namespace {
struct ChannelMessages {
  const Channel *channel = nullptr;
  std::vector<Message> messages;
};
} // namespace

/// Returns the labels that are messages of the ports' visible channels, grouped by channel name.
static std::map<LabelWords, ChannelMessages> groupMessagesByChannel(const auto &labels, const Ports &ports) {
  Channels channels;
  for (const Port &port : ports)
    if (port.channel && port.hidingScope == 0 && !port.onlyMessage)
      channels[port.name] = port.channel;
  std::map<LabelWords, ChannelMessages> values;
  for (const LabelWords &words : labels)
    if (Label label = splitLabel(words, channels); label.message && label.message->failure == Message::Failure::None) {
      values[label.nameWithoutMessage].channel = label.channel;
      values[label.nameWithoutMessage].messages.push_back(*label.message);
    }
  return values;
}

/// Splits a separate port off each channel for each of these messages. A process that already has the action `ch[v]`
/// gets none for v, since its plain `ch` matches only the other values.
static void splitPortsByMessage(Ports &ports, const std::map<LabelWords, ChannelMessages> &values) {
  Ports singles;
  for (Port &port : ports) {
    auto listed = values.find(port.name);
    if (listed == values.end() || port.hidingScope != 0 || port.onlyMessage)
      continue;
    for (const Message &message : listed->second.messages) {
      LabelWords name = concatLabels(port.name, message.values);
      auto namesIt = [&](const Port &other) {
        return other.leaf == port.leaf && !other.channel && other.hidingScope == 0 && !other.onlyMessage &&
               other.name == name;
      };
      if (!port.excludedMessages.insert(message).second || (!port.channel && any_of(ports, namesIt)))
        continue;
      Port &single = singles.emplace_back(port);
      single.name = name;
      single.onlyMessage = message;
      single.excludedMessages.clear();
      for (LabelWords &inner : make_second_range(single.enclosingScopes))
        append_range(inner, message.values);
    }
  }
  append_range(ports, singles);
}

void applyRenaming(Ports &ports, const Renaming &renaming) {
  if (renaming.oldToNew.empty())
    return;
  splitPortsByMessage(ports, groupMessagesByChannel(make_first_range(renaming.oldToNew), ports));
  for (const Port &port : std::exchange(ports, {}))
    for (LabelWords &image : port.hidingScope == 0 ? renaming.imagesOf(port.name) : std::vector<LabelWords>{port.name})
      ports.emplace_back(port).name = std::move(image);
  // Check whether each `c.clear` was renamed together with its channel `c`. The answer is frozen once either is hidden.
  for (Port &port : ports) {
    if (port.role != Port::Role::Synchronizes || port.hidingScope != 0 || !port.clearedChannel)
      continue;
    bool isVisible = false, isAlong = false;
    for (const Port &input : ports) {
      bool isOwn = port.ownerKind == Port::OwnerKind::Buffer
                       ? input.ownerKind == Port::OwnerKind::Buffer && input.role == Port::Role::Reads &&
                             input.bufferCandidate == port.bufferCandidate
                       : input.tracksClearedChannel && input.leaf == port.leaf && input.channel == port.clearedChannel;
      isVisible |= isOwn && input.hidingScope == 0;
      isAlong |= isOwn && input.hidingScope == 0 && port.name == concatLabels(input.name, port.originalName->back());
    }
    if (isVisible)
      port.isBufferClearAction = isAlong;
  }
}

void applyNamedComposition(Ports &ports, uint32_t number, HidingSet concealment) {
  std::map<LabelWords, ChannelMessages> values = groupMessagesByChannel(concealment.labelPrefixes, ports);
  // Hiding all values of a channel hides the channel itself, together with its buffer.
  Channels whole;
  for (auto &[name, listed] : values)
    if (listed.channel->isCoveredBy(listed.messages)) {
      whole[name] = listed.channel;
      if (listed.channel->inputEnd)
        concealment.labelPrefixes.insert(name);
      listed.messages.clear();
    }
  splitPortsByMessage(ports, values);
  for (Port &port : ports) {
    if (port.hidingScope != 0)
      continue;
    if (splitLabel(port.name, whole).channel ? !concealment.isInterface : concealment.hides(port.name))
      port.hidingScope = number;
    else if ((port.isBufferClearAction && port.ownerKind == Port::OwnerKind::Buffer) ||
             (port.channel && port.channel->isBufferOrOperation()))
      port.enclosingScopes.clear();
    else
      port.enclosingScopes.emplace_back(number, port.name);
  }
}

} // namespace tenon::reference
