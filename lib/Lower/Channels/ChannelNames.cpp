//===- ChannelNames.cpp - Which labels are messages -----------------------===//

#include "tenon/Lower/Channels/ChannelNames.h"

#include "tenon/Core/Lts/Transform.h"

using namespace llvm;

namespace tenon {

ChannelNames::ChannelNames(const SystemModel &system, const Model &model) : labels(model.labels.get()) {
  auto forEachUse = [&](function_ref<void(const SystemLeaf &, const ChannelModel &)> visit) {
    for (const SystemLeaf &leaf : system.leaves)
      if (leaf.component)
        for (uint32_t number : concat<const uint32_t>(leaf.component->reads, leaf.component->writes))
          visit(leaf, model.channels[number]);
  };
  forEachUse([&](const SystemLeaf &leaf, const ChannelModel &channel) {
    for (LabelId name : labelsInSystem(channel.label, leaf, *labels))
      add(name, channel);
  });
  for (const SystemLeaf &leaf : system.leaves)
    for (const ChannelModel &step : leaf.component ? ArrayRef(leaf.component->steps) : ArrayRef<ChannelModel>())
      if (step.message)
        for (LabelId name : labelsInSystem(step.label, leaf, *labels))
          add(name, step);
  if (!system.hasProvidersOrBuffers)
    forEachUse(
        [&](const SystemLeaf &leaf, const ChannelModel &channel) { addChannelsOfRenamedMessages(leaf, channel); });
}

const ChannelModel &ChannelNames::datalessChannel() {
  static const ChannelModel Signal{
      {}, {}, {}, {}, std::make_shared<const MessageType>(false, std::vector<DataType>(), std::nullopt)};
  return Signal;
}

/// Registers the undeclared channels that arise when a single message is relabeled or hidden, as in `/{yes/c[1]}`.
void ChannelNames::addChannelsOfRenamedMessages(const SystemLeaf &leaf, const ChannelModel &channel) {
  for (const ExtendedLabel &longer : extendedLabelsOf(channel.label, leaf, *labels)) {
    if (!channel.valuesNamed(longer.suffix))
      continue;
    size_t count = longer.suffix.size();
    for (LabelId image : labelsInSystem(labels->extended(channel.label, longer.suffix), leaf, *labels)) {
      if (find(channelOf(image)))
        continue;
      LabelPath path = labels->path(image);
      if (path.size() > count && channel.valuesNamed(path.take_back(count)))
        add(labels->withPath(image, path.drop_back(count)), channel);
      else
        add(image, datalessChannel());
    }
  }
}

std::optional<ChannelNames::SplitLabel> ChannelNames::splitAtChannel(LabelId label) const {
  if (channels.empty() || find(label))
    return std::nullopt;
  std::optional<SplitLabel> longest;
  for (LabelId name : labels->prefixes(label))
    if (const ChannelModel *channel = find(name)) {
      LabelPath parts = labels->after(name, label);
      SplitLabel suffix{name, channel, parts, channel->messageNamed(parts)};
      if (suffix.message)
        return suffix;
      if (!longest)
        longest = suffix;
    }
  return longest;
}

LabelId ChannelNames::channelOf(LabelId label) const {
  std::optional<SplitLabel> suffix = splitAtChannel(label);
  return suffix && suffix->message ? suffix->channelName : label;
}

MessagesByChannel ChannelNames::messagesAmong(ArrayRef<LabelId> among) const {
  MessagesByChannel values;
  for (LabelId label : among)
    if (LabelId channel = channelOf(label); channel != label)
      values[channel].push_back(label);
  return values;
}

std::vector<LabelId> ChannelNames::expandChannels(ArrayRef<LabelId> named, const Alphabet &occurring) const {
  std::vector<LabelId> result;
  for (LabelId label : named) {
    size_t before = result.size();
    if (find(label) && !occurring.contains(label))
      copy_if(occurring.startingWith(labels->path(label)), std::back_inserter(result),
              [&](LabelId other) { return !labels->isTagged(other) && channelOf(other) == label; });
    if (result.size() == before)
      result.push_back(label);
  }
  return result;
}

Lts ChannelNames::expandChannels(const Lts &lts, const Alphabet &occurring) const {
  return mapLabels(lts, [&](LabelId label, SmallVectorImpl<LabelId> &images) {
    copy_if(expandChannels(label, occurring), std::back_inserter(images),
            [&](LabelId image) { return image == label || !lts.alphabet().contains(image); });
    if (images.empty())
      images.push_back(label);
  });
}

Lts withValues(const Lts &lts, const MessagesByChannel &values) {
  return mapLabels(lts, [&](LabelId label, SmallVectorImpl<LabelId> &images) {
    images.push_back(label);
    copy_if(values.lookup(label), std::back_inserter(images),
            [&](LabelId value) { return !lts.alphabet().contains(value); });
  });
}

} // namespace tenon
