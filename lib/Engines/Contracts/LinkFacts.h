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

  bool contains(int64_t value) const { return low <= value && value <= high; }
  int64_t size() const { return high - low + 1; }
  void widenToInclude(int64_t value) { *this = {std::min(low, value), std::max(high, value)}; }
};

/// The values of a message with an empty string in place of each number, such as `{"ack", ""}` for `ack.3`.
using MessageShape = std::vector<llvm::StringRef>;
/// For each message shape that occurs, such as `ack.<number>`, the range of the numbers at each position.
using ValueRangesByShape = std::map<MessageShape, std::vector<NumberInterval>>;
/// A kind of message, ignoring its numbers: the index of its channel within the link, and its shape.
using LinkMessageKind = std::pair<size_t, MessageShape>;

struct LinkChannel {
  const ChannelModel *declaration = nullptr;
  ValueRangesByShape sentRanges = {},
                     resultRanges = {}; ///< The ranges of the values sent and of the results, which may be empty.
  size_t firstUseRank = SIZE_MAX;       ///< The channel's position in the order of first use.

  /// Returns the position in a message at which its result starts, or SIZE_MAX if there is no result.
  size_t resultPosition() const {
    return declaration->isOperation() && declaration->message->result ? declaration->message->argumentScalarCount
                                                                      : SIZE_MAX;
  }
};

/// A candidate invariant about the messages on a link (the channels between two parts). It has held in all runs so far,
/// and a monitor for it needs only one integer of state.
struct LinkFact {
  /// The kinds of fact, in the order in which minimizing a draft tries to drop them.
  enum class Kind {
    RepeatsLastValue, ///< Each number in `secondField` equals the latest number in `firstField`, or 0 if there was
                      ///< none.
    /// The count of messages on the channel of `firstField`, minus that on the channel of `secondField`, stays in
    /// `range`. If a field has a `valuePosition`, each message is weighted by its number at that position.
    Balance,
    CountsUp,       ///< The numbers in `firstField` count up from `start`, within `range`.
    OrderOnChannel, ///< On the channel of `firstField`, the kind of the latest message determines which kinds may come
                    ///< next.
    OrderOnLink,    ///< Across all channels of the link, the kind of the latest message determines which kinds may come
                    ///< next.
  };
  struct MessageField {
    size_t channel = 0;
    std::optional<size_t> valuePosition = {};
    friend bool operator==(const MessageField &, const MessageField &) = default;
  };
  Kind kind = Kind::OrderOnLink;
  MessageField firstField = {}, secondField = {};
  NumberInterval range = {};
  std::optional<int64_t> start = {};
  bool wrapsAround = false, isDropped = false;
  /// The kinds of message that may come first (entry 0), and those that may follow `events[i]` (entry i + 1). The kinds
  /// listed here omit the results of calls, whereas those in `events` include them.
  std::vector<std::set<LinkMessageKind>> allowedNext = {{}};
  std::vector<LinkMessageKind> events = {};

  /// Returns the index in `allowedNext` of the messages that may follow `event`. It is out of range if none has
  /// followed yet.
  size_t allowedNextIndex(const LinkMessageKind &event) const { return llvm::find(events, event) - events.begin() + 1; }
};

/// Limits on the LinkFact::Kind::Balance invariants, which bound the difference between two message counts. Without a
/// limit, the bound on a difference that grows forever would be widened forever.
struct BalanceLimits {
  int64_t maxRangeWidth = 0;
  bool allowsWeightedCounts = false;
};

/// The protocol of a link (the channels between two parts), as a conjunction of candidate invariants (LinkFact). It
/// allows nothing at first, and is weakened as little as possible for each new run.
class LinkFacts {
public:
  LinkFacts(std::vector<LinkChannel> given, BalanceLimits limits);

  using State = std::vector<int64_t>; ///< The state of the protocol's monitor: one integer for each entry of `facts`.
  enum class Fault { None, ForbiddenMessage, ForbiddenResult };
  State initialState() const;
  /// Advances `state` by a message, unless the message is forbidden or has failed.
  Fault step(State &state, const LinkMessage &message) const;

  /// Weakens the protocol to allow `run`, in which only the last message may be forbidden. Returns false if that
  /// message was allowed already.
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
