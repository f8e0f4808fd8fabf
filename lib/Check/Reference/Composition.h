//===- Composition.h - Which leaves synchronize on a label ----------------===//
//
// All operands of `||` that have a label take part in it. A named composition takes part with one of its own labels
// that was renamed to this name. This recursion is evaluated lazily, for one message at a time.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_CHECK_REFERENCE_COMPOSITION_H
#define TENON_LIB_CHECK_REFERENCE_COMPOSITION_H

#include "Ports.h"

#include <deque>

namespace tenon::reference {

class Composition {
public:
  struct Junction;
  /// A port of the whole system.
  struct Member : Port {
    Junction *junction = nullptr;
    std::optional<Message> message = {}; ///< The message that the port's name in the system includes, if any.
    bool isOnlyUser = false; ///< True if the port is an end of a channel, and may have the environment as its partner.

    /// Whether the port takes part in this message of its junction.
    bool carries(const Message &passed) const {
      return message ? passed == *message : !excludedMessages.contains(passed);
    }
  };
  using Members = llvm::SmallVector<const Member *, 2>;

  /// Whether the ports of one name clear a buffer, which the system may lack. Their components then interleave instead
  /// of synchronizing.
  static bool isClearing(llvm::ArrayRef<const Member *> ports);

  /// One combination of ports that can synchronize on a label.
  struct PortCombination {
    Members ends; ///< The channel ends. A step uses one that writes and another that reads.
    /// The ports that only synchronize, sorted by leaf. Each of their leaves takes part in every step.
    Members joiners;
  };
  /// A plain action, or one message of a channel.
  struct Event {
    const Junction *junction = nullptr;
    Name label = nullptr;
    std::vector<PortCombination> ways = {};
  };
  /// The ports of one plain action or channel.
  struct Junction {
    Name name = nullptr;
    uint32_t scope = 0;
    const Channel *channel = nullptr;
    bool hasEnds = false;
    Members members = {};
    std::set<Message> named = {}; ///< The messages that the members name. A member without one adds the empty message.
    std::vector<Members> partnerGroups = {}; ///< The groups of ports that can synchronize, whatever the message.
    std::map<Message, Event> events = {};
  };

  /// `outer` has the channels of the enclosing system, if there is one. `file` may record an obstacle.
  Composition(const Ports &ports, const Channels &outer, Definitions &file);
  Composition(const Composition &) = delete;

  const std::deque<Member> &members() const { return all; }
  /// Returns the ports of the action that a leaf calls `own`.
  llvm::ArrayRef<const Member *> membersOf(uint32_t leaf, Name own) const;
  /// Returns the event for a message, which is empty for a plain action. For a channel, the empty message stands for
  /// all that no port names.
  const Event &eventOf(Junction &junction, const Message &message = {});
  const Channels &visibleChannels() const { return channels.at(0); }
  /// Returns a leaf's actions that stand for channels, keyed by the leaf's own names.
  const Channels &channelsJoinedBy(uint32_t leaf) { return joined[leaf]; }

private:
  void addRenamedValue(const Port &port);
  /// Whether the semantics leave a relabelling of this system unspecified. See UnspecifiedCases.cpp.
  bool hasUnspecifiedCase() const;

  Definitions &file;
  std::map<uint32_t, Channels> channels; ///< The channels of each scope.
  std::deque<Member> all;
  std::map<std::pair<uint32_t, Words>, Junction> junctions;
  llvm::DenseMap<std::pair<uint32_t, Name>, Members> byLeaf;
  std::map<uint32_t, Channels> joined; ///< The result of channelsJoinedBy() for each leaf.
};

} // namespace tenon::reference

#endif // TENON_LIB_CHECK_REFERENCE_COMPOSITION_H
