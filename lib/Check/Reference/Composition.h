//===- Composition.h - Who takes part in what -----------------------------===//
//
// All operands of `||` that have a label take part in it. A named composition takes part with one of its own labels
// that has got this name. That recursion is worked out for one message at a time, when a step first needs it.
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
    std::optional<Message> message = {}; ///< The one that its name in the system has, if that has one.
    bool isOnlyUser = false;             ///< It is an end of a channel, and may have the environment as its partner.

    /// Whether it takes part in this message of its junction.
    bool carries(const Message &passed) const { return message ? passed == *message : !exceptions.contains(passed); }
  };
  using Members = llvm::SmallVector<const Member *, 2>;

  /// Whether the ports of one name clear a buffer, which the system may lack. Its components then take turns.
  static bool isClearing(llvm::ArrayRef<const Member *> ports);

  /// One way in which a label can happen.
  struct Way {
    Members ends;    ///< A step takes one of these that writes, and another that reads.
    Members joiners; ///< Each leaf among these takes part in every step. They are in the order of their leaves.
  };
  /// A plain action, or one message of a channel.
  struct Event {
    const Junction *junction = nullptr;
    Name label = nullptr;
    std::vector<Way> ways = {};
  };
  /// The ports of one plain action or channel.
  struct Junction {
    Name name = nullptr;
    uint32_t scope = 0;
    const Channel *channel = nullptr;
    bool hasEnds = false;
    Members members = {};
    std::set<Message> named = {};       ///< The messages of its members. Those without one add an empty one.
    std::vector<Members> partners = {}; ///< Who belongs together, whatever the message is.
    std::map<Message, Event> events = {};
  };

  /// `outer` has the channels of the system around it, if there is one. The file may get an obstacle.
  Composition(const Ports &ports, const Channels &outer, Definitions &file);
  Composition(const Composition &) = delete;

  const std::deque<Member> &members() const { return all; }
  /// The ports for what a leaf calls `own`.
  llvm::ArrayRef<const Member *> membersOf(uint32_t leaf, Name own) const;
  /// The message is empty for a plain action. For a channel, an empty one stands for those that nobody names.
  const Event &eventOf(Junction &junction, const Message &message = {});
  const Channels &visibleChannels() const { return channels.at(0); }
  /// The actions of a leaf that stand for channels, by what the leaf calls them.
  const Channels &channelsJoinedBy(uint32_t leaf) { return joined[leaf]; }

private:
  void addRenamedValue(const Port &port);
  /// See OpenQuestions.cpp.
  bool hasOpenQuestion() const;

  Definitions &file;
  std::map<uint32_t, Channels> channels; ///< By scopes.
  std::deque<Member> all;
  std::map<std::pair<uint32_t, Words>, Junction> junctions;
  llvm::DenseMap<std::pair<uint32_t, Name>, Members> byLeaf;
  std::map<uint32_t, Channels> joined; ///< By leaves.
};

} // namespace tenon::reference

#endif // TENON_LIB_CHECK_REFERENCE_COMPOSITION_H
