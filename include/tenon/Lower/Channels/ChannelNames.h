//===- tenon/Lower/Channels/ChannelNames.h - Which labels are messages ----===//
//
// The label `pay[1]` is a message in a system that has a channel `pay`, and a plain action in any other system. This is
// the only place that decides which. The answer depends only on the system, not on what has been lowered or explored.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LOWER_CHANNELS_CHANNELNAMES_H
#define TENON_LOWER_CHANNELS_CHANNELNAMES_H

#include "tenon/Core/Lts/Lts.h"
#include "tenon/Front/Sema/Model.h"

#include "llvm/ADT/MapVector.h"

namespace tenon {

/// Maps channels `ch` to some of their messages `ch.v`.
using MessagesByChannel = llvm::MapVector<LabelId, std::vector<LabelId>>;

/// Maps the labels of one system's channels and operations to their declarations. The label of a hidden channel
/// includes the number of the composition that hides it.
class ChannelNames {
public:
  /// Creates the table of a system without channels.
  explicit ChannelNames(LabelTable &labels) : labels(&labels) {}
  /// Collects the channels of a system. The time is linear in the channel uses, times the depth of composition.
  ChannelNames(const SystemModel &system, const Model &model);

  void add(LabelId name, const ChannelModel &channel) { channels[name] = &channel; }
  const llvm::MapVector<LabelId, const ChannelModel *> &all() const { return channels; }
  bool empty() const { return channels.empty(); }
  /// Returns the declaration of the channel with this name, or null.
  const ChannelModel *find(LabelId name) const { return channels.lookup(name); }

  /// A label split into the name of a channel and the remaining parts, such as `c` and `3` for `c.3`.
  struct SplitLabel {
    LabelId channelName = 0;
    const ChannelModel *channel = nullptr;
    LabelPath remainingParts;
    std::optional<NamedMessage>
        message; ///< Empty if the remaining parts are no value of the channel's type, as in `c.close`.

    bool isDeliveredMessage() const { return message && message->delivery == Delivery::Complete; }
    bool isFailedMessage() const { return message && message->delivery != Delivery::Complete; }
  };
  /// Splits a label into a channel and a rest. Prefers the longest channel for which the rest is a valid message, and
  /// otherwise takes the longest channel that is a prefix. Returns nothing if the label is itself a channel.
  std::optional<SplitLabel> splitAtChannel(LabelId label) const;
  /// Returns the channel of which the label is a message, or else the label itself.
  LabelId channelOf(LabelId label) const;
  /// Returns the labels that are messages, grouped by channel and in their given order.
  MessagesByChannel messagesAmong(llvm::ArrayRef<LabelId> among) const;

  /// Replaces each channel name in `named` by its messages in `occurring`, as `c` by `c.0` and `c.1`. A channel name is
  /// kept if `occurring` has that name itself or none of its messages. Other labels are kept. The time is about linear
  /// in the result.
  std::vector<LabelId> expandChannels(llvm::ArrayRef<LabelId> named, const Alphabet &occurring) const;
  /// Replaces each channel label of a process by its messages in `occurring`. A message that the process names
  /// explicitly keeps only its own transitions.
  Lts expandChannels(const Lts &lts, const Alphabet &occurring) const;

  /// Returns the channel without data that is used when a message is renamed to a plain name, as in `/{yes/c[1]}`.
  static const ChannelModel &datalessChannel();

private:
  void addChannelsOfRenamedMessages(const SystemLeaf &leaf, const ChannelModel &channel);

  LabelTable *labels;
  llvm::MapVector<LabelId, const ChannelModel *> channels;
};

/// Copies each transition labeled with a channel `c` for each message `c.v` in `values` that is not yet in the
/// process's alphabet. The states keep their numbers.
Lts withValues(const Lts &lts, const MessagesByChannel &values);

} // namespace tenon

#endif // TENON_LOWER_CHANNELS_CHANNELNAMES_H
