//===- DriverChannels.cpp - Processes on the channels of a graded system --===//

#include "DriverChannels.h"

#include "tenon/Core/Lts/Transform.h"
#include "tenon/Lower/Processes/Participants.h"

using namespace llvm;

namespace tenon {

/// A process or component of a composition.
struct DriverChannels::Member {
  /// Returns true if this member is a graded system that also sends on the composition's channel `name`, or also
  /// receives, as `channel` does. Messages can then pass without the system that `channel` belongs to.
  bool usesChannelInSameDirection(const GradedChannel &channel, LabelId name) const {
    return system && any_of(system->channels, [&](const GradedChannel &own) {
             return own.isSentBySystem == channel.isSentBySystem &&
                    is_contained(labelsInSystem(own.label, leaf, *system->labels), name);
           });
  }

  SystemLeaf leaf;
  std::set<LabelId> actions;            ///< The member's actions before any relabeling.
  const GradedSystem *system = nullptr; ///< Null if the member is a test process (driver) of the exercise.
};

/// Returns the labels in `all` that are messages of the channel.
static std::set<LabelId> messagesAmong(const auto &all, const GradedChannel &channel, const LabelTable &labels) {
  std::set<LabelId> messages;
  for (LabelId label : all)
    if (label == channel.label || (labels.covers(channel.label, label) && channel.model &&
                                   channel.model->messageNamed(labels.after(channel.label, label))))
      messages.insert(label);
  return messages;
}

DriverChannels::DriverChannels(const Goal &goal, ArrayRef<GradedSystem> systems, const SystemVersions &versions,
                               Lowering &exerciseLowering)
    : exerciseLowering(exerciseLowering), labels(*exerciseLowering.theModel().labels) {
  for (StringRef side : {goal.subject.text, goal.property.text}) {
    if (none_of(systems, [&](const GradedSystem &one) {
          return !one.channels.empty() && one.dependentDefinitions.contains(side);
        }))
      continue;
    std::vector<Member> members;
    DenseSet<LabelId>
        known; // The channels that a component of the exercise uses. Composition already handles these correctly.
    for (const Participant &who : participantsOf(side, exerciseLowering)) {
      Member &member = members.emplace_back(Member{who.leaf, {}});
      for (const Participant::ParticipantAction &part : who.actions)
        if (part.isChannel)
          known.insert(part.labelInSystem);
        else
          member.actions.insert(part.labelInDefinition);
      for (auto [system, version] : zip(systems, versions))
        if (version && system.name == who.leaf.definition) {
          std::vector<LabelId> own = version->network.visibleAlphabet().labels();
          member.actions.insert(own.begin(), own.end());
          member.system = &system;
        }
    }
    for (const Member &owner : make_filter_range(members, [](const Member &one) { return one.system != nullptr; }))
      for (const GradedChannel &channel : owner.system->channels) {
        auto others = make_filter_range(members, [&](const Member &other) { return &other != &owner; });
        auto needsOwner = [&](LabelId name) {
          return !known.contains(name) &&
                 none_of(others, [&](const Member &other) { return other.usesChannelInSameDirection(channel, name); });
        };
        if (any_of(labelsInSystem(channel.label, owner.leaf, labels), needsOwner))
          for (const Member &other : others)
            connectMemberToChannel(owner, channel, other);
      }
  }
}

/// Records the messages that a test process's bare channel `action` (`c` rather than `c[0]`) expands to: all `messages`
/// that the process does not also name individually.
void DriverChannels::recordChannelExpansion(const Member &member, LabelId action, const GradedChannel &channel,
                                            const std::set<LabelId> &messages) {
  if (member.system || member.leaf.component || member.leaf.kind != DefinitionKind::Process)
    return;
  Driver &driver = drivers[instanceName(member.leaf.definition, member.leaf.arguments, labels)];
  driver.leaf = member.leaf;
  std::set<LabelId> &values = driver.messagesOfChannel[action];
  for (LabelId message : messages)
    if (LabelId value = labels.extended(action, labels.after(channel.label, message));
        value == action || !member.actions.contains(value))
      values.insert(value);
}

void DriverChannels::connectMemberToChannel(const Member &owner, const GradedChannel &channel, const Member &other) {
  std::set<LabelId> own = messagesAmong(owner.actions, channel, labels);
  // Ignore a channel that is not graded and that the submission does not use.
  if (own.empty() && messagesAmong(owner.system->reference.gradedLabels.labels(), channel, labels).empty())
    return;
  std::vector<LabelId> names = labelsInSystem(channel.label, owner.leaf, labels), candidates;
  for (const ExtendedLabel &longer : extendedLabelsOf(channel.label, owner.leaf, labels))
    candidates.push_back(labels.extended(channel.label, longer.suffix));
  DenseSet<LabelId> named;
  for (LabelId action : other.actions)
    for (LabelId image : labelsInSystem(action, other.leaf, labels)) {
      named.insert(image);
      for (LabelId name : names)
        if (image == name && !own.empty())
          recordChannelExpansion(other, action, channel, own);
        else if (startsWith(labels.path(image), labels.path(name)))
          candidates.push_back(labels.extended(channel.label, labels.after(name, image)));
    }
  for (LabelId message : messagesAmong(candidates, channel, labels))
    if (!own.contains(message) &&
        any_of(labelsInSystem(message, owner.leaf, labels), [&](LabelId image) { return named.contains(image); }))
      blockedMessagesOfSystem[owner.system->name].insert(message);
}

void DriverChannels::expandWholeChannels(Lowering &lowering) const {
  for (const auto &entry : drivers) {
    const Driver &driver = entry.second;
    auto expandChannels = [&](LabelId label, SmallVectorImpl<LabelId> &images) {
      if (auto found = driver.messagesOfChannel.find(label); found != driver.messagesOfChannel.end())
        append_range(images, found->second);
      else
        images.push_back(label);
    };
    if (LtsRef lts = exerciseLowering.process(driver.leaf).value_or(nullptr))
      lowering.substitute(entry.first,
                          singleComponentNetwork(std::make_shared<const Lts>(mapLabels(*lts, expandChannels))), {},
                          ChannelNames(labels), /*restMatters=*/true);
  }
}

} // namespace tenon
