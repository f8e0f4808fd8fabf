//===- UnspecifiedCases.cpp - Relabellings of unspecified meaning ---------===//
//
// The manual does not define what some relabellings of single messages mean. The interpreter declines systems with such
// a relabelling, so that it neither confirms nor contradicts a verdict about them.
//
//===----------------------------------------------------------------------===//

#include "Composition.h"

using namespace llvm;

namespace tenon::reference {

/// Returns a port's name within a named composition. Empty if the port is outside it.
static LabelWords portNameInScope(const Port &port, uint32_t border) {
  for (const auto &[number, name] : port.enclosingScopes)
    if (number == border)
      return name;
  return {};
}

/// Whether a process has both `c` and `c[v]`, and a relabelling has given `c[v]` another name, so that the plain `c`
/// would now match the value v. The match can arise in a later operator, or inside a composition that becomes one LTS.
static bool rematchesRenamedMessage(const Composition::SystemPort &port, const Composition &composition) {
  auto portsOf = [&](const Message &value) {
    return make_filter_range(composition.systemPorts(),
                             [&port, own = concatLabels(*port.originalName, value.values)](const Port &other) {
                               return other.leaf == port.leaf && *other.originalName == own;
                             });
  };
  if (port.channel)
    return false;
  if (port.onlyMessage)
    return !portsOf(*port.onlyMessage).empty();
  return !port.message && port.portGroup->channel && !port.portGroup->hasChannelEnds &&
         any_of(port.portGroup->namedMessages, [&](const Message &value) {
           auto stays = [&](const Port &other) { return other.name == concatLabels(port.name, value.values); };
           return !portsOf(value).empty() && none_of(portsOf(value), stays);
         });
}

/// Whether a relabelling has split `c[v]` off a process's plain action `c`, while a component still uses the value v on
/// `c`.
static bool isRenamedMessageStillUsed(const Composition::SystemPort &port) {
  return !port.channel && any_of(port.excludedMessages, [&](const Message &value) {
    auto passes = [&](const Composition::SystemPort *end) { return end->channel && end->carriesMessage(value); };
    auto keeps = [&](const Composition::SystemPort *own) {
      return own->leaf == port.leaf && own->carriesMessage(value);
    };
    return any_of(port.portGroup->ports, passes) && none_of(port.portGroup->ports, keeps);
  });
}

/// Whether a process's plain action `c` synchronizes with several channels, and a single value of one of them is
/// renamed or hidden.
static bool splitsOneOfSeveralChannels(const Composition::SystemPort &port, const Composition &composition) {
  auto joinsChannel = [](const Composition::SystemPort *other) {
    return !other->onlyMessage && other->portGroup->channel;
  };
  return !port.channel && !port.excludedMessages.empty() &&
         count_if(composition.portsOfAction(port.leaf, port.originalName), joinsChannel) > 1;
}

/// Whether a relabelling merges a single message `c[v]` with another label of a named composition, and some component
/// in it has only one of the two. It is then unspecified whether that component keeps the environment from being the
/// partner.
static bool someUserLacksMergedLabel(const Composition::SystemPort &value, uint32_t border) {
  if (!value.channel || !value.onlyMessage)
    return false;
  std::map<uint32_t, std::set<LabelWords>> byUser;
  std::set<LabelWords> merged;
  for (const Composition::SystemPort *end : value.portGroup->ports) {
    LabelWords name = portNameInScope(*end, border), values = end->message.value_or(Message()).values;
    if (!end->channel || name.empty())
      continue;
    byUser[end->leaf].insert(name);
    if (LabelWordsRef(name).take_back(values.size()).equals(values))
      name.resize(name.size() - values.size());
    merged.insert(name);
  }
  return merged.size() > 1 && !all_equal(to_vector(make_second_range(byUser)));
}

/// Whether the processes of a named composition have both `c` and `c[v]`, no component in it uses the channel `c`, and
/// a relabelling then merges one of the two labels with a third.
static bool mergesMessageLabelsInScope(const Composition::SystemPort &plain, uint32_t border, const LabelWords &name) {
  if (plain.channel || plain.message || !plain.portGroup->channel)
    return false;
  std::map<std::optional<Message>, std::set<LabelWords>> labels;
  std::set<uint32_t> leaves;
  for (const Composition::SystemPort *other : plain.portGroup->ports) {
    LabelWords inner = portNameInScope(*other, border);
    if (other->channel && inner == name)
      return false;
    if (!inner.empty()) {
      labels[other->message].insert(inner);
      leaves.insert(other->leaf);
    }
  }
  return leaves.size() > 1 && labels.size() > 1 &&
         any_of(make_second_range(labels), [](const std::set<LabelWords> &merged) { return merged.size() > 1; });
}

bool Composition::hasUnspecifiedCase() const {
  return any_of(allPorts, [&](const SystemPort &port) {
    return rematchesRenamedMessage(port, *this) || isRenamedMessageStillUsed(port) ||
           splitsOneOfSeveralChannels(port, *this) || any_of(port.enclosingScopes, [&](const auto &border) {
             return someUserLacksMergedLabel(port, border.first) ||
                    mergesMessageLabelsInScope(port, border.first, border.second);
           });
  });
}

} // namespace tenon::reference
