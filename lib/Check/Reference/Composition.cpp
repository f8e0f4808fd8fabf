//===- Composition.cpp - Which leaves synchronize on a label --------------===//
//
// Quoted sentences in this file are rules of the language. Some are more detailed than docs/semantics.md.
//
//===----------------------------------------------------------------------===//

#include "Composition.h"

using namespace llvm;

namespace tenon::reference {
namespace {

using Members = Composition::Members;

/// Finds the sets of ports that can synchronize.
class WayFinder {
public:
  /// `values` is the text of the message. If `message` is null, all messages of a channel are treated alike.
  explicit WayFinder(Definitions &file, const Message *message = nullptr, Words values = {})
      : message(message), values(std::move(values)), file(file) {}

  /// Returns each subset of these ports that can synchronize in one step. An action needs every process and component
  /// that has it in its alphabet. All ports must lie within the same `depth` outermost named compositions.
  std::vector<Members> inParallel(const Members &ports, size_t depth = 0) {
    std::vector<Members> ways(1);
    std::map<uint32_t, Members> nested;
    for (const Composition::Member *port : ports)
      if (port->enclosingScopes.size() > depth)
        nested[borderOf(*port, depth).first].push_back(port);
      else if (!message || port->carries(*message))
        ways.front().push_back(port);
    for (const Members &inner : make_second_range(nested))
      for (const Rivals &rivals : rivalsAmong(inner, depth))
        ways = product(ways, oneOf(rivals, depth));
    return ways;
  }

private:
  /// Labels of a named composition that a relabelling has merged into one name, each with its ports. They are
  /// alternatives, and do not synchronize with each other.
  struct Rivals {
    std::vector<Members> labels;
    std::set<std::pair<Port::Role, std::optional<Message>>> roles = {};
  };

  static const std::pair<uint32_t, Words> &borderOf(const Port &port, size_t depth) {
    return port.enclosingScopes[port.enclosingScopes.size() - 1 - depth];
  }

  Words innerLabelOf(const Composition::Member &port, size_t depth) const {
    WordsRef name = borderOf(port, depth).second;
    if (message)
      return port.message || port.onlyMessage ? name.vec() : followedBy(name, values);
    for (const std::optional<Message> &one : {port.onlyMessage, port.message})
      if (one && name.take_back(one->values.size()).equals(one->values))
        return name.drop_back(one->values.size());
    return name;
  }

  /// Groups the merged labels of a named composition into sets of alternatives, since its own definition has already
  /// fixed what synchronizes within it. Two channels are alternatives if the composition writes to both or reads from both.
  /// If it only writes to one and only reads from the other, the common name connects them.
  std::vector<Rivals> rivalsAmong(const Members &ports, size_t depth) const {
    std::map<Words, Members> byLabel;
    for (const Composition::Member *port : ports)
      byLabel[innerLabelOf(*port, depth)].push_back(port);
    std::vector<Rivals> all;
    for (const Members &label : make_second_range(byLabel)) {
      Rivals own{{label}};
      bool isChannel = any_of(label, std::mem_fn(&Port::channel));
      for (const Composition::Member *port : label)
        if (port->channel || !isChannel)
          own.roles.emplace(port->role, isChannel ? std::nullopt : port->message);
      for (Rivals &other : std::exchange(all, {}))
        if (none_of(other.roles, [&](const auto &role) { return own.roles.contains(role); })) {
          all.push_back(std::move(other));
        } else {
          append_range(own.labels, other.labels);
          own.roles.merge(other.roles);
        }
      all.push_back(std::move(own));
    }
    return all;
  }

  /// Returns the port sets that can do any one of these alternative labels. The labels that involve only one leaf share a
  /// single set, since the leaf chooses among them itself.
  std::vector<Members> oneOf(const Rivals &rivals, size_t depth) {
    std::vector<Members> ways;
    std::map<uint32_t, Members> alone;
    for (const Members &label : rivals.labels)
      for (const Members &way : inParallel(label, depth + 1))
        if (!way.empty())
          append_range(all_equal(map_range(way, std::mem_fn(&Port::leaf))) ? alone[way.front()->leaf]
                                                                           : ways.emplace_back(),
                       way);
    append_range(ways, make_second_range(alone));
    return ways.empty() ? std::vector<Members>(1) : ways;
  }

  std::vector<Members> product(ArrayRef<Members> left, ArrayRef<Members> right) {
    constexpr size_t MaxStepPaths = 65536;
    if (!message && left.size() * right.size() > MaxStepPaths) {
      file.giveUp("an action can happen in too many ways");
      return left;
    }
    std::vector<Members> ways;
    for (const Members &one : left)
      for (const Members &other : right)
        append_range(ways.emplace_back(one), other);
    return ways;
  }

  const Message *message;
  Words values;
  Definitions &file;
};

} // namespace

/// Handles a relabelling of a single message, as in `/{d[2]/c[1]}`. If the new name ends in a value of the channel's
/// type, `d` becomes a channel, unless the new name already belongs to one.
void Composition::addRenamedValue(const Port &port) {
  WordsRef name = port.name;
  size_t count = port.onlyMessage->values.size();
  if (labelOf(name, channels[port.scope]).channel || name.size() <= count)
    return;
  if (std::optional<Message> end = port.channel->read(name.take_back(count));
      end && end->failure == Message::Failure::None)
    channels[port.scope][name.drop_back(count)] = port.channel;
}

/// Whether some channel end has this port's name. A port for `c[v]` that was split off a process's plain action `c`
/// only synchronizes with communications, so it is dropped if no component sends or receives under its name.
static bool isPassed(const Port &value, const Ports &ports) {
  return any_of(ports,
                [&](const Port &end) { return end.channel && end.scope == value.scope && end.name == value.name; });
}

Composition::Composition(const Ports &ports, const Channels &outer, Definitions &file)
    : file(file), channels{{0, outer}} {
  for (const Port &port : ports)
    if (port.channel && !port.onlyMessage)
      channels[port.scope][port.name] = port.channel;
  for (const Port &port : ports)
    if (port.channel && port.onlyMessage)
      addRenamedValue(port);
  for (const Port &port : ports) {
    Label label = labelOf(port.name, channels[port.scope]);
    if (port.onlyMessage && !label.channel && !isPassed(port, ports))
      continue;
    Junction &junction =
        junctions.try_emplace({port.scope, label.path}, Junction{file.nameOf(label.path), port.scope, label.channel})
            .first->second;
    const Member &member = all.emplace_back(Member{port, &junction, label.message});
    junction.members.push_back(&member);
    junction.named.insert(label.message.value_or(Message()));
    junction.hasEnds |= port.channel != nullptr;
    byLeaf[{port.leaf, port.own}].push_back(&member);
    if (label.channel && !label.message && !port.channel && !port.onlyMessage)
      joined[port.leaf][*port.own] = label.channel;
    bool isValue = label.message && label.message->failure == Message::Failure::None;
    if (port.channel && port.onlyMessage && (port.channel->isOperation() || (label.channel && !isValue)))
      file.giveUp("one value takes the place of a whole channel or operation");
  }
  for (const Port &step : make_filter_range(ports, std::mem_fn(&Port::isStep)))
    for (const Port &other : ports)
      if (other.name.size() > step.name.size() && WordsRef(other.name).take_front(step.name.size()).equals(step.name))
        file.giveUp("a part of the system names the arguments of a step");
  if (hasUnspecifiedCase())
    file.giveUp("it is unclear who takes part in a value that is renamed");
  for (Junction &junction : make_second_range(junctions))
    junction.partnerGroups = WayFinder(file).inParallel(junction.members);
  for (Member &end : all)
    end.isOnlyUser =
        end.channel && any_of(end.junction->partnerGroups, [&](const Members &way) {
          return none_of(way, [&](const Member *other) { return other->channel && other->leaf != end.leaf; }) &&
                 is_contained(way, &end);
        });
}

ArrayRef<const Composition::Member *> Composition::membersOf(uint32_t leaf, Name own) const {
  auto found = byLeaf.find({leaf, own});
  return found == byLeaf.end() ? ArrayRef<const Member *>() : ArrayRef(found->second);
}

/// Splits ports into channel ends and those that only synchronize. "In a process that has both `ch[v]` and `ch`, the
/// plain `ch` matches only the other values."
static Composition::PortCombination combinationOf(const Members &ports) {
  SmallDenseSet<uint32_t> naming;
  for (const Composition::Member *port : ports)
    if (!port->channel && port->message)
      naming.insert(port->leaf);
  Composition::PortCombination way;
  for (const Composition::Member *port : ports)
    if (port->channel)
      way.ends.push_back(port);
    else if (port->message || !naming.contains(port->leaf))
      way.joiners.push_back(port);
  stable_sort(way.joiners, [](const Port *a, const Port *b) { return a->leaf < b->leaf; });
  return way;
}

bool Composition::isClearing(ArrayRef<const Member *> ports) {
  bool hasBuffer = any_of(ports, [](const Port *port) { return port->owner == Port::Owner::Buffer; });
  return none_of(ports, [](const Port *port) { return port->channel; }) && any_of(ports, [&](const Port *port) {
           return port->isClearing && (!hasBuffer || port->owner == Port::Owner::Buffer);
         });
}

/// Appends a combination of ports, split into several if its ports interleave. That applies to named steps, and to
/// `c.clear`, which any one component can do, but never the buffer alone. A `c.clear` that was renamed, or that has the
/// name of a channel, synchronizes like any other action.
static void addWay(const Composition::PortCombination &way, std::vector<Composition::PortCombination> &ways) {
  auto has = [&](Port::Owner owner) {
    return any_of(way.joiners, [&](const Port *port) { return port->owner == owner; });
  };
  // The name of a `step` blocks nobody, so only properties synchronize with it.
  if (auto step = find_if(way.joiners, std::mem_fn(&Port::isStep)); step != way.joiners.end()) {
    auto isOwn = [&](const Port *port) { return port->isStep && port->leaf == (*step)->leaf; };
    auto watches = [](const Port *port) { return port->owner == Port::Owner::Property; };
    copy_if(way.joiners, std::back_inserter(ways.emplace_back().joiners),
            [&](const Port *port) { return isOwn(port) || watches(port); });
    Composition::PortCombination rest = way;
    llvm::erase_if(rest.joiners, isOwn);
    return rest.ends.empty() && all_of(rest.joiners, watches) ? void() : addWay(rest, ways);
  }
  if (!way.ends.empty())
    return ways.push_back(way);
  if (has(Port::Owner::Buffer) && !has(Port::Owner::Component) && !has(Port::Owner::Process))
    return;
  if (!has(Port::Owner::Component) || !Composition::isClearing(way.joiners))
    return ways.push_back(way);
  for (const Port *user : way.joiners)
    if (user->owner == Port::Owner::Component)
      llvm::erase_if(ways.emplace_back(way).joiners, [&](const Port *other) {
        return other->owner == Port::Owner::Component && other->leaf != user->leaf;
      });
}

/// A process or property with the action `ch[v]` takes part only in the communications of the value v on `ch`.
const Composition::Event &Composition::eventOf(Junction &junction, const Message &message) {
  auto [entry, isNew] = junction.events.try_emplace(message);
  Event &event = entry->second;
  if (!isNew)
    return event;
  Words values = junction.channel ? junction.channel->spell(message) : Words();
  event = {&junction, file.nameOf(followedBy(*junction.name, values))};
  // Also include the channel ends that no longer carry this message, because a relabelling has renamed it. They still
  // show whether their composition reads or writes the channel.
  Members ports;
  copy_if(junction.members, std::back_inserter(ports),
          [&](const Member *port) { return port->carries(message) || (port->channel && !port->onlyMessage); });
  for (const Members &way : WayFinder(file, &message, values).inParallel(ports))
    addWay(combinationOf(way), event.ways);
  return event;
}

} // namespace tenon::reference
