//===- LinkFacts.h - Candidate invariants of the messages on a link -------===//

#ifndef TENON_LIB_ENGINES_CONTRACTS_LINKFACTS_H
#define TENON_LIB_ENGINES_CONTRACTS_LINKFACTS_H

#include "tenon/Front/Sema/ComponentModel.h"

#include <map>
#include <set>

namespace tenon {

struct LinkMessage {
  size_t channel = 0; ///< The index of the channel within the link.
  LabelPath values;
  bool hasFailed = false; ///< True for a failed call, which has arguments but no result.
};

struct NumberInterval {
  int64_t low = 0, high = 0;

  bool has(int64_t value) const { return low <= value && value <= high; }
  int64_t size() const { return high - low + 1; }
  void add(int64_t value) { *this = {std::min(low, value), std::max(high, value)}; }
};

/// The symbolic parts of a message's label, with an empty string in place of each number.
using MessageShape = std::vector<llvm::StringRef>;
/// For each shape that occurs, the range of the numbers at each position.
using MessageSpans = std::map<MessageShape, std::vector<NumberInterval>>;
/// A kind of message: the index of its channel, and its shape.
using LinkEvent = std::pair<size_t, MessageShape>;

struct LinkChannel {
  const ChannelModel *declared = nullptr;
  MessageSpans sent = {}, results = {}; ///< The ranges of the values sent and of the results, which may be empty.
  size_t firstUseRank = SIZE_MAX;       ///< The channel's position in the order of first use.

  /// Returns the position in a message at which its result starts, or SIZE_MAX if there is no result.
  size_t resultPosition() const {
    return declared->isOperation() && declared->message->result ? declared->message->argumentScalars : SIZE_MAX;
  }
};

/// A candidate invariant that has held in all runs so far, and that a single number can track.
struct LinkFact {
  /// The kinds of fact, in the order in which minimizing a draft tries to drop them.
  enum class Kind {
    Echo, ///< The number at `second` equals the last one at `first`, or 0 if there was none.
    /// The number of messages at `first` minus that at `second` stays in `span`. If a field has a `place`, each message
    /// is weighted by its number at that position.
    Balance,
    Sequence, ///< The numbers at `first` count up from `start` through `span`.
    Turns,    ///< On the channel of `first`, the last event determines which may come next.
    Phases,   ///< On the whole link, the last event determines which may come next.
  };
  struct Field {
    size_t channel = 0;
    std::optional<size_t> place = {};
    friend bool operator==(const Field &, const Field &) = default;
  };
  Kind kind = Kind::Phases;
  Field first = {}, second = {};
  NumberInterval span = {};
  std::optional<int64_t> start = {};
  bool wraps = false, isDropped = false;
  /// The events that may come first (index 0), and those that may follow each of `events`. These omit the results of
  /// calls, whereas `events` include them.
  std::vector<std::set<LinkEvent>> next = {{}};
  std::vector<LinkEvent> events = {};

  /// Returns the index in `next` of the successors of an event. It is out of range if nothing has followed the event.
  size_t positionAfter(const LinkEvent &event) const { return llvm::find(events, event) - events.begin() + 1; }
};

/// Limits on the Balance facts that are kept. Without them, a balance that grows forever would never be dropped.
struct BalanceLimits {
  int64_t size = 0;
  bool areWeighted = false;
};

/// The protocol of a link. It allows nothing at first, and is weakened as little as the kinds of LinkFact permit.
class LinkFacts {
public:
  LinkFacts(std::vector<LinkChannel> given, BalanceLimits limits);

  using State = std::vector<int64_t>; ///< The number that each fact tracks.
  enum class Fault { None, Sent, Result };
  State initial() const;
  /// Advances `state` by a message, unless the message is forbidden or has failed.
  Fault step(State &state, const LinkMessage &message) const;

  /// Weakens the facts to allow `run`, in which only the last message may be forbidden. Returns false if that was
  /// allowed already.
  bool weakenToAllow(llvm::ArrayRef<LinkMessage> run);
  /// Removes the dropped facts, and puts the others into a canonical form and order that both ends of a link share.
  void normalize();

  std::vector<LinkChannel> channels;
  std::vector<LinkFact> facts;

private:
  Fault violationOf(const LinkFact &fact, int64_t kept, const LinkMessage &message) const;
  void weaken(LinkFact &fact, llvm::ArrayRef<LinkMessage> run, int64_t kept) const;

  BalanceLimits limits;
};

} // namespace tenon

#endif // TENON_LIB_ENGINES_CONTRACTS_LINKFACTS_H
