//===- Ports.cpp - Prefix, sharing, relabelling and hiding ----------------===//

#include "Ports.h"

using namespace llvm;

namespace tenon::reference {

void applyPrefixes(Ports &ports, ArrayRef<Words> prefixes, const Channels &shared) {
  for (const Port &port : std::exchange(ports, {})) {
    if (port.scope != 0 || labelOf(port.name, shared).channel) {
      ports.push_back(port);
      continue;
    }
    for (auto [number, prefix] : enumerate(prefixes)) {
      ports.emplace_back(port).name = followedBy(prefix, port.name);
      if (port.owner == Port::Owner::Buffer && prefixes.size() > 1)
        ports.back().candidate.copy.push_back(number);
    }
  }
}

namespace {
struct ListedValues {
  const Channel *channel = nullptr;
  std::vector<Message> messages;
};
} // namespace

/// Returns the labels that are messages of the ports' visible channels, grouped by channel name.
static std::map<Words, ListedValues> valuesAmong(const auto &labels, const Ports &ports) {
  Channels channels;
  for (const Port &port : ports)
    if (port.channel && port.scope == 0 && !port.onlyMessage)
      channels[port.name] = port.channel;
  std::map<Words, ListedValues> values;
  for (const Words &words : labels)
    if (Label label = labelOf(words, channels); label.message && label.message->failure == Message::Failure::None) {
      values[label.path].channel = label.channel;
      values[label.path].messages.push_back(*label.message);
    }
  return values;
}

/// Splits a separate port off each channel for each of these messages. A process that already has the action `ch[v]`
/// gets none for v, since its plain `ch` matches only the other values.
static void separate(Ports &ports, const std::map<Words, ListedValues> &values) {
  Ports singles;
  for (Port &port : ports) {
    auto listed = values.find(port.name);
    if (listed == values.end() || port.scope != 0 || port.onlyMessage)
      continue;
    for (const Message &message : listed->second.messages) {
      Words name = followedBy(port.name, message.values);
      auto namesIt = [&](const Port &other) {
        return other.leaf == port.leaf && !other.channel && other.scope == 0 && !other.onlyMessage &&
               other.name == name;
      };
      if (!port.excludedMessages.insert(message).second || (!port.channel && any_of(ports, namesIt)))
        continue;
      Port &single = singles.emplace_back(port);
      single.name = name;
      single.onlyMessage = message;
      single.excludedMessages.clear();
      for (Words &inner : make_second_range(single.enclosingScopes))
        append_range(inner, message.values);
    }
  }
  append_range(ports, singles);
}

void applyRenaming(Ports &ports, const Renaming &renaming) {
  if (renaming.oldToNew.empty())
    return;
  separate(ports, valuesAmong(make_first_range(renaming.oldToNew), ports));
  for (const Port &port : std::exchange(ports, {}))
    for (Words &image : port.scope == 0 ? renaming.imagesOf(port.name) : std::vector<Words>{port.name})
      ports.emplace_back(port).name = std::move(image);
  // Check whether each `c.clear` was renamed together with its channel `c`. The answer is frozen once either is hidden.
  for (Port &port : ports) {
    if (port.role != Port::Role::Joins || port.scope != 0 || !port.clearedChannel)
      continue;
    bool isVisible = false, isAlong = false;
    for (const Port &input : ports) {
      bool isOwn = port.owner == Port::Owner::Buffer
                       ? input.owner == Port::Owner::Buffer && input.role == Port::Role::Reads &&
                             input.candidate == port.candidate
                       : input.tracksClearedChannel && input.leaf == port.leaf && input.channel == port.clearedChannel;
      isVisible |= isOwn && input.scope == 0;
      isAlong |= isOwn && input.scope == 0 && port.name == followedBy(input.name, port.own->back());
    }
    if (isVisible)
      port.isClearing = isAlong;
  }
}

void applyDefinition(Ports &ports, uint32_t number, HidingSet concealment) {
  std::map<Words, ListedValues> values = valuesAmong(concealment.listed, ports);
  // Hiding all values of a channel hides the channel itself, together with its buffer.
  Channels whole;
  for (auto &[name, listed] : values)
    if (listed.channel->isCoveredBy(listed.messages)) {
      whole[name] = listed.channel;
      if (listed.channel->input)
        concealment.listed.insert(name);
      listed.messages.clear();
    }
  separate(ports, values);
  for (Port &port : ports) {
    if (port.scope != 0)
      continue;
    if (labelOf(port.name, whole).channel ? !concealment.isInterface : concealment.hides(port.name))
      port.scope = number;
    else if ((port.isClearing && port.owner == Port::Owner::Buffer) || (port.channel && port.channel->isJoinedByName()))
      port.enclosingScopes.clear();
    else
      port.enclosingScopes.emplace_back(number, port.name);
  }
}

} // namespace tenon::reference
