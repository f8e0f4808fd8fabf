//===- Composition.cpp - Which leaves synchronize on a label --------------===//
//
// Quoted sentences in this file are rules of the language. Some are more detailed than docs/semantics.md.
//
//===----------------------------------------------------------------------===//

#include "Composition.h"

#include "tenon/Support/Tuning.h"

using namespace llvm;

namespace tenon::reference {
namespace {

using SystemPorts = Composition::SystemPorts;

/// Finds the sets of ports that can synchronize.
class PortCombinationFinder {
public:
  /// `values` is the text of the message. If `message` is null, all messages of a channel are treated alike.
  explicit PortCombinationFinder(Definitions &file, const Message *message = nullptr, LabelWords values = {})
      : message(message), messageWords(std::move(values)), file(file) {}

  /// Returns each subset of these ports that can synchronize in one step. An action needs every process and component
  /// that has it in its alphabet. All ports must lie within the same `depth` outermost named compositions.
  std::vector<SystemPorts> findCombinations(const SystemPorts &ports, size_t depth = 0) {
    std::vector<SystemPorts> combinations(1);
    std::map<uint32_t, SystemPorts> nested;
    for (const Composition::SystemPort *port : ports)
      if (port->enclosingScopes.size() > depth)
        nested[enclosingScopeAt(*port, depth).first].push_back(port);
      else if (!message || port->carriesMessage(*message))
        combinations.front().push_back(port);
    for (const SystemPorts &inner : make_second_range(nested))
      for (const AlternativeLabels &alternatives : groupAlternativeLabels(inner, depth))
        combinations = cartesianProduct(combinations, combinationsForAnyOf(alternatives, depth));
    return combinations;
  }

private:
  /// Labels of a named composition that a relabelling has merged into one name, each with its ports. They are
  /// alternatives, and do not synchronize with each other.
  struct AlternativeLabels {
    std::vector<SystemPorts> portsOfLabels;
    std::set<std::pair<Port::Role, std::optional<Message>>> roles = {};
  };

  static const std::pair<uint32_t, LabelWords> &enclosingScopeAt(const Port &port, size_t depth) {
    return port.enclosingScopes[port.enclosingScopes.size() - 1 - depth];
  }

  LabelWords labelWithinScope(const Composition::SystemPort &port, size_t depth) const {
    LabelWordsRef name = enclosingScopeAt(port, depth).second;
    if (message)
      return port.message || port.onlyMessage ? name.vec() : concatLabels(name, messageWords);
    for (const std::optional<Message> &one : {port.onlyMessage, port.message})
      if (one && name.take_back(one->values.size()).equals(one->values))
        return name.drop_back(one->values.size());
    return name;
  }

  /// Groups the merged labels of a named composition into sets of alternatives, since its own definition has already
  /// fixed what synchronizes within it. Two channels are alternatives if the composition writes to both or reads from
  /// both. If it only writes to one and only reads from the other, the common name connects them.
  std::vector<AlternativeLabels> groupAlternativeLabels(const SystemPorts &ports, size_t depth) const {
    std::map<LabelWords, SystemPorts> byLabel;
    for (const Composition::SystemPort *port : ports)
      byLabel[labelWithinScope(*port, depth)].push_back(port);
    std::vector<AlternativeLabels> all;
    for (const SystemPorts &label : make_second_range(byLabel)) {
      AlternativeLabels own{{label}};
      bool isChannel = any_of(label, std::mem_fn(&Port::channel));
      for (const Composition::SystemPort *port : label)
        if (port->channel || !isChannel)
          own.roles.emplace(port->role, isChannel ? std::nullopt : port->message);
      for (AlternativeLabels &other : std::exchange(all, {}))
        if (none_of(other.roles, [&](const auto &role) { return own.roles.contains(role); })) {
          all.push_back(std::move(other));
        } else {
          append_range(own.portsOfLabels, other.portsOfLabels);
          own.roles.merge(other.roles);
        }
      all.push_back(std::move(own));
    }
    return all;
  }

  /// Returns the port sets that can do any one of these alternative labels. The labels that involve only one leaf share
  /// a single set, since the leaf chooses among them itself.
  std::vector<SystemPorts> combinationsForAnyOf(const AlternativeLabels &alternatives, size_t depth) {
    std::vector<SystemPorts> combinations;
    std::map<uint32_t, SystemPorts> alone;
    for (const SystemPorts &label : alternatives.portsOfLabels)
      for (const SystemPorts &combination : findCombinations(label, depth + 1))
        if (!combination.empty())
          append_range(all_equal(map_range(combination, std::mem_fn(&Port::leaf))) ? alone[combination.front()->leaf]
                                                                                   : combinations.emplace_back(),
                       combination);
    append_range(combinations, make_second_range(alone));
    return combinations.empty() ? std::vector<SystemPorts>(1) : combinations;
  }

  std::vector<SystemPorts> cartesianProduct(ArrayRef<SystemPorts> left, ArrayRef<SystemPorts> right) {
    if (!message && left.size() * right.size() > tuning::MaxPortCombinations) {
      file.giveUp("an action can happen in too many ways");
      return left;
    }
    std::vector<SystemPorts> combinations;
    for (const SystemPorts &one : left)
      for (const SystemPorts &other : right)
        append_range(combinations.emplace_back(one), other);
    return combinations;
  }

  const Message *message;
  LabelWords messageWords;
  Definitions &file;
};

} // namespace

/// Handles a relabelling of a single message, as in `/{d[2]/c[1]}`. If the new name ends in a value of the channel's
/// type, `d` becomes a channel, unless the new name already belongs to one.
void Composition::addChannelForRenamedMessage(const Port &port) {
  LabelWordsRef name = port.name;
  size_t count = port.onlyMessage->values.size();
  if (splitLabel(name, channelsOfScope[port.hidingScope]).channel || name.size() <= count)
    return;
  if (std::optional<Message> end = port.channel->parseMessage(name.take_back(count));
      end && end->failure == Message::Failure::None)
    channelsOfScope[port.hidingScope][name.drop_back(count)] = port.channel;
}

/// Whether some channel end has this port's name. A port for `c[v]` that was split off a process's plain action `c`
/// only synchronizes with communications, so it is dropped if no component sends or receives under its name.
static bool hasMatchingChannelEnd(const Port &value, const Ports &ports) {
  return any_of(ports, [&](const Port &end) {
    return end.channel && end.hidingScope == value.hidingScope && end.name == value.name;
  });
}

Composition::Composition(const Ports &ports, const Channels &outer, Definitions &file)
    : file(file), channelsOfScope{{0, outer}} {
  for (const Port &port : ports)
    if (port.channel && !port.onlyMessage)
      channelsOfScope[port.hidingScope][port.name] = port.channel;
  for (const Port &port : ports)
    if (port.channel && port.onlyMessage)
      addChannelForRenamedMessage(port);
  for (const Port &port : ports) {
    Label label = splitLabel(port.name, channelsOfScope[port.hidingScope]);
    if (port.onlyMessage && !label.channel && !hasMatchingChannelEnd(port, ports))
      continue;
    PortGroup &portGroup =
        portGroupByScopeAndName
            .try_emplace({port.hidingScope, label.nameWithoutMessage},
                         PortGroup{file.internLabel(label.nameWithoutMessage), port.hidingScope, label.channel})
            .first->second;
    const SystemPort &member = allPorts.emplace_back(SystemPort{port, &portGroup, label.message});
    portGroup.ports.push_back(&member);
    portGroup.namedMessages.insert(label.message.value_or(Message()));
    portGroup.hasChannelEnds |= port.channel != nullptr;
    portsByLeafAndAction[{port.leaf, port.originalName}].push_back(&member);
    if (label.channel && !label.message && !port.channel && !port.onlyMessage)
      matchedChannelsOfLeaf[port.leaf][*port.originalName] = label.channel;
    bool isValue = label.message && label.message->failure == Message::Failure::None;
    if (port.channel && port.onlyMessage && (port.channel->isOperation() || (label.channel && !isValue)))
      file.giveUp("one value takes the place of a whole channel or operation");
  }
  for (const Port &step : make_filter_range(ports, std::mem_fn(&Port::isStepName)))
    for (const Port &other : ports)
      if (other.name.size() > step.name.size() &&
          LabelWordsRef(other.name).take_front(step.name.size()).equals(step.name))
        file.giveUp("a part of the system names the arguments of a step");
  if (hasUnspecifiedCase())
    file.giveUp("it is unclear who takes part in a value that is renamed");
  for (PortGroup &portGroup : make_second_range(portGroupByScopeAndName))
    portGroup.synchronizingSets = PortCombinationFinder(file).findCombinations(portGroup.ports);
  for (SystemPort &end : allPorts)
    end.isOpenToEnvironment =
        end.channel && any_of(end.portGroup->synchronizingSets, [&](const SystemPorts &combination) {
          return none_of(combination,
                         [&](const SystemPort *other) { return other->channel && other->leaf != end.leaf; }) &&
                 is_contained(combination, &end);
        });
}

ArrayRef<const Composition::SystemPort *> Composition::portsOfAction(uint32_t leaf, InternedLabel own) const {
  auto found = portsByLeafAndAction.find({leaf, own});
  return found == portsByLeafAndAction.end() ? ArrayRef<const SystemPort *>() : ArrayRef(found->second);
}

/// Splits ports into channel ends and those that only synchronize. "In a process that has both `ch[v]` and `ch`, the
/// plain `ch` matches only the other values."
static Composition::PortCombination combinationOf(const SystemPorts &ports) {
  SmallDenseSet<uint32_t> naming;
  for (const Composition::SystemPort *port : ports)
    if (!port->channel && port->message)
      naming.insert(port->leaf);
  Composition::PortCombination combination;
  for (const Composition::SystemPort *port : ports)
    if (port->channel)
      combination.channelEnds.push_back(port);
    else if (port->message || !naming.contains(port->leaf))
      combination.synchronizingPorts.push_back(port);
  stable_sort(combination.synchronizingPorts, [](const Port *a, const Port *b) { return a->leaf < b->leaf; });
  return combination;
}

bool Composition::isBufferClearAction(ArrayRef<const SystemPort *> ports) {
  bool hasBuffer = any_of(ports, [](const Port *port) { return port->ownerKind == Port::OwnerKind::Buffer; });
  return none_of(ports, [](const Port *port) { return port->channel; }) && any_of(ports, [&](const Port *port) {
           return port->isBufferClearAction && (!hasBuffer || port->ownerKind == Port::OwnerKind::Buffer);
         });
}

/// Appends a combination of ports, split into several if its ports interleave. That applies to named steps, and to
/// `c.clear`, which any one component can do, but never the buffer alone. A `c.clear` that was renamed, or that has the
/// name of a channel, synchronizes like any other action.
static void addCombination(const Composition::PortCombination &combination,
                           std::vector<Composition::PortCombination> &combinations) {
  auto has = [&](Port::OwnerKind owner) {
    return any_of(combination.synchronizingPorts, [&](const Port *port) { return port->ownerKind == owner; });
  };
  // The name of a `step` blocks nobody, so only properties synchronize with it.
  if (auto step = find_if(combination.synchronizingPorts, std::mem_fn(&Port::isStepName));
      step != combination.synchronizingPorts.end()) {
    auto isOwn = [&](const Port *port) { return port->isStepName && port->leaf == (*step)->leaf; };
    auto watches = [](const Port *port) { return port->ownerKind == Port::OwnerKind::Property; };
    copy_if(combination.synchronizingPorts, std::back_inserter(combinations.emplace_back().synchronizingPorts),
            [&](const Port *port) { return isOwn(port) || watches(port); });
    Composition::PortCombination rest = combination;
    llvm::erase_if(rest.synchronizingPorts, isOwn);
    return rest.channelEnds.empty() && all_of(rest.synchronizingPorts, watches) ? void()
                                                                                : addCombination(rest, combinations);
  }
  if (!combination.channelEnds.empty())
    return combinations.push_back(combination);
  if (has(Port::OwnerKind::Buffer) && !has(Port::OwnerKind::Component) && !has(Port::OwnerKind::Process))
    return;
  if (!has(Port::OwnerKind::Component) || !Composition::isBufferClearAction(combination.synchronizingPorts))
    return combinations.push_back(combination);
  for (const Port *user : combination.synchronizingPorts)
    if (user->ownerKind == Port::OwnerKind::Component)
      llvm::erase_if(combinations.emplace_back(combination).synchronizingPorts, [&](const Port *other) {
        return other->ownerKind == Port::OwnerKind::Component && other->leaf != user->leaf;
      });
}

/// A process or property with the action `ch[v]` takes part only in the communications of the value v on `ch`.
const Composition::Event &Composition::eventOf(PortGroup &portGroup, const Message &message) {
  auto [entry, isNew] = portGroup.eventOfMessage.try_emplace(message);
  Event &event = entry->second;
  if (!isNew)
    return event;
  LabelWords values = portGroup.channel ? portGroup.channel->formatMessage(message) : LabelWords();
  event = {&portGroup, file.internLabel(concatLabels(*portGroup.name, values))};
  // Also include the channel ends that no longer carry this message, because a relabelling has renamed it. They still
  // show whether their composition reads or writes the channel.
  SystemPorts ports;
  copy_if(portGroup.ports, std::back_inserter(ports), [&](const SystemPort *port) {
    return port->carriesMessage(message) || (port->channel && !port->onlyMessage);
  });
  for (const SystemPorts &combination : PortCombinationFinder(file, &message, values).findCombinations(ports))
    addCombination(combinationOf(combination), event.portCombinations);
  return event;
}

} // namespace tenon::reference
