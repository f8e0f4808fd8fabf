//===- Composition.h - Which leaves synchronize on a label ----------------===//
//
// All operands of `||` that have a label synchronize on it. If an operand is a named composition, and a relabelling has
// merged several of its labels into one, then only one of those takes part in each step. This rule is applied
// recursively, and lazily for one message at a time.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_CHECK_REFERENCE_COMPOSITION_H
#define TENON_LIB_CHECK_REFERENCE_COMPOSITION_H

#include "Ports.h"

#include <deque>

namespace tenon::reference {

class Composition {
public:
  struct PortGroup;
  /// A port (a leaf's action or channel end), with its final name resolved against the channels of the whole system.
  struct SystemPort : Port {
    PortGroup *portGroup = nullptr;
    std::optional<Message> message = {}; ///< The value in the port's final name, if any, as 3 in `c.3`.
    bool isOpenToEnvironment =
        false; ///< True for a channel end that can act without another leaf's end, with the environment as partner.

    /// Whether the port takes part in a communication of this message on its channel.
    bool carriesMessage(const Message &passed) const {
      return message ? passed == *message : !excludedMessages.contains(passed);
    }
  };
  using SystemPorts = llvm::SmallVector<const SystemPort *, 2>;

  /// Whether these ports, which have one name, are the action `c.clear` of a buffer, even one that the system lacks.
  /// Components do that action one at a time, instead of synchronizing on it.
  static bool isBufferClearAction(llvm::ArrayRef<const SystemPort *> ports);

  /// One combination of ports that can synchronize on a label.
  struct PortCombination {
    SystemPorts channelEnds; ///< The channel ends. A step uses one that writes and another that reads.
    /// The ports that synchronize without sending or receiving, sorted by leaf. All their leaves take part in each
    /// step.
    SystemPorts synchronizingPorts;
  };
  /// A plain action, or one message of a channel.
  struct Event {
    const PortGroup *portGroup = nullptr;
    InternedLabel label = nullptr;
    std::vector<PortCombination> portCombinations = {};
  };
  /// The ports of one plain action or channel.
  struct PortGroup {
    InternedLabel name = nullptr;
    uint32_t hidingScope = 0;
    const Channel *channel = nullptr;
    bool hasChannelEnds = false;
    SystemPorts ports = {};
    std::set<Message> namedMessages =
        {}; ///< The messages that occur in port names, as in `c.3`. A plain name adds the empty message.
    std::vector<SystemPorts> synchronizingSets =
        {}; ///< The groups of ports that can synchronize, whatever the message.
    std::map<Message, Event> eventOfMessage = {};
  };

  /// `outer` has the channels of the enclosing system, if there is one. Calls Definitions::giveUp() on unsupported
  /// cases.
  Composition(const Ports &ports, const Channels &outer, Definitions &file);
  Composition(const Composition &) = delete;

  const std::deque<SystemPort> &systemPorts() const { return allPorts; }
  /// Returns the system's ports for the action that a leaf calls `own`, before any prefix or relabelling.
  llvm::ArrayRef<const SystemPort *> portsOfAction(uint32_t leaf, InternedLabel own) const;
  /// Returns the event for one message on a channel, or for a plain action if the message is empty. On a channel, the
  /// empty message represents all values that no port's name mentions.
  const Event &eventOf(PortGroup &portGroup, const Message &message = {});
  const Channels &visibleChannels() const { return channelsOfScope.at(0); }
  /// Returns a leaf's plain actions that have a channel's name in the system, each mapped to that channel. The keys are
  /// the leaf's own names for the actions.
  const Channels &channelsMatchedBy(uint32_t leaf) { return matchedChannelsOfLeaf[leaf]; }

private:
  void addChannelForRenamedMessage(const Port &port);
  /// Whether the semantics leave a relabelling of this system unspecified. See UnspecifiedCases.cpp.
  bool hasUnspecifiedCase() const;

  Definitions &file;
  std::map<uint32_t, Channels> channelsOfScope; ///< The channels that each scope hides. Scope 0 has the visible ones.
  std::deque<SystemPort> allPorts;
  std::map<std::pair<uint32_t, LabelWords>, PortGroup> portGroupByScopeAndName;
  llvm::DenseMap<std::pair<uint32_t, InternedLabel>, SystemPorts> portsByLeafAndAction;
  std::map<uint32_t, Channels> matchedChannelsOfLeaf; ///< The result of channelsMatchedBy() for each leaf.
};

} // namespace tenon::reference

#endif // TENON_LIB_CHECK_REFERENCE_COMPOSITION_H
