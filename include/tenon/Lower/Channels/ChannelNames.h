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
using ChannelValues = llvm::MapVector<LabelId, std::vector<LabelId>>;

/// The channels and operations of one system, by their names in that system. A hidden name includes its scope.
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
  struct Suffix {
    LabelId name = 0;
    const ChannelModel *channel = nullptr;
    LabelPath parts;
    std::optional<NamedMessage> message; ///< Empty if the parts do not fit the type, as in `c.close`.

    bool isWhole() const { return message && message->delivery == Delivery::Whole; }
    bool isFailedMessage() const { return message && message->delivery != Delivery::Whole; }
  };
  /// Splits a label at the longest channel of which it is a message, or else at the longest channel that is a prefix of
  /// it. Returns nothing if the label is itself a channel.
  std::optional<Suffix> suffixOf(LabelId label) const;
  /// Returns the channel of which the label is a message, or else the label itself.
  LabelId channelOf(LabelId label) const;
  /// Returns the labels that are messages, grouped by channel and in their given order.
  ChannelValues messagesAmong(llvm::ArrayRef<LabelId> among) const;

  /// Replaces each channel name by its messages in `occurring`. Other labels are kept, as is a channel name that has no
  /// such message or is itself in `occurring`. The time is about linear in the result.
  std::vector<LabelId> expandChannels(llvm::ArrayRef<LabelId> named, const Alphabet &occurring) const;
  /// Replaces each channel label of a process by its messages in `occurring`. A message that the process names
  /// explicitly keeps only its own transitions.
  Lts expandChannels(const Lts &lts, const Alphabet &occurring) const;

  /// Returns the channel without data that is used when a message is renamed to a plain name, as in `/{yes/c[1]}`.
  static const ChannelModel &datalessChannel();

private:
  void addRenamedValues(const SystemLeaf &leaf, const ChannelModel &channel);

  LabelTable *labels;
  llvm::MapVector<LabelId, const ChannelModel *> channels;
};

/// Extends each transition that is labeled with a channel to those of the channel's `values` that the process does not
/// name explicitly. The states keep their numbers.
Lts withValues(const Lts &lts, const ChannelValues &values);

} // namespace tenon

#endif // TENON_LOWER_CHANNELS_CHANNELNAMES_H
