//===- tenon/Lower/ChannelNames.h - Which labels are messages -------------===//
//
// `pay[1]` is a value of `pay` in a system that has such a channel, and an action like any other elsewhere. This is the
// one place that decides it. The answer depends on that system alone, and not on what has been lowered or explored.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LOWER_CHANNELNAMES_H
#define TENON_LOWER_CHANNELNAMES_H

#include "tenon/Core/Lts/Lts.h"
#include "tenon/Front/Sema/Model.h"

#include "llvm/ADT/MapVector.h"

namespace tenon {

/// Some messages `ch.v` of each of some channels.
using ChannelValues = llvm::MapVector<LabelId, std::vector<LabelId>>;

/// The channels and operations of one system, by the names that they have in it. A hidden one has its scope.
class ChannelNames {
public:
  /// A system without channels.
  explicit ChannelNames(LabelTable &labels) : labels(&labels) {}
  /// It takes time for each channel of each leaf, and each composition around that leaf.
  ChannelNames(const SystemModel &system, const Model &model);

  void add(LabelId name, const ChannelModel &channel) { channels[name] = &channel; }
  const llvm::MapVector<LabelId, const ChannelModel *> &all() const { return channels; }
  bool empty() const { return channels.empty(); }
  /// The declaration of the channel with this name, or null.
  const ChannelModel *find(LabelId name) const { return channels.lookup(name); }

  /// A label whose path goes on behind the name of a channel.
  struct Suffix {
    LabelId name = 0;
    const ChannelModel *channel = nullptr;
    LabelPath parts;
    std::optional<NamedMessage> message; ///< There is none if the parts do not fit the type, as in `c.close`.

    bool isWhole() const { return message && message->delivery == Delivery::Whole; }
    bool isFailure() const { return message && message->delivery != Delivery::Whole; }
  };
  /// Takes the longest name of which the label is a message, or else the longest that it begins with. There is nothing
  /// for a label that is a channel itself.
  std::optional<Suffix> suffixOf(LabelId label) const;
  /// The channel of which the label is a message, or else the label itself.
  LabelId channelOf(LabelId label) const;
  /// The messages among the labels, in their order.
  ChannelValues valuesAmong(llvm::ArrayRef<LabelId> among) const;

  /// Replaces the name of each channel by those of its messages that are `occurring`. Other labels stay, and so does a
  /// name that has no such message or occurs itself. The time is about linear in the result.
  std::vector<LabelId> overValues(llvm::ArrayRef<LabelId> named, const Alphabet &occurring) const;
  /// Replaces the labels of a process in this way. A message that it names is left to the transitions that do.
  Lts overValues(const Lts &lts, const Alphabet &occurring) const;

  /// A value that gets a name without a value in it, `/{yes/c[1]}`, passes on this channel, which carries nothing.
  static const ChannelModel &signal();

private:
  void addRenamedValues(const SystemLeaf &leaf, const ChannelModel &channel);

  LabelTable *labels;
  llvm::MapVector<LabelId, const ChannelModel *> channels;
};

/// Lets the transitions of a process with the name of a channel also take those of its `values` that the process does
/// not name. The states keep their numbers.
Lts withValues(const Lts &lts, const ChannelValues &values);

} // namespace tenon

#endif // TENON_LOWER_CHANNELNAMES_H
