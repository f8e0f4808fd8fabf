//===- OwnCopies.cpp - Channels that prefixes duplicate by mistake --------===//

#include "OwnCopies.h"

#include "llvm/ADT/SmallPtrSet.h"

#include <map>

using namespace llvm;

namespace tenon {

namespace {

/// The copy of a declared channel that one prefix creates, such as `t.1.c`.
struct ChannelCopy {
  SmallPtrSet<const Participant *, 2> users;
  bool isRead = false, isWritten = false;
  LabelId label = 0;

  bool linksReaderAndWriter() const { return isRead && isWritten && users.size() > 1; }
};

struct ChannelCopies {
  std::map<std::string, ChannelCopy> byPrefix;
  bool areCopiesIntentional =
      false; ///< True if a relabelling or an FSP process uses the copies, so the author knows of them.
};

/// The source positions of the channels and providers that have already been reported.
struct ReportedCopyLocations : DenseSet<const char *> {};

} // namespace

/// Returns the copies of each channel, one for each prefix. For a buffered channel, `c.out` counts as `c`.
static MapVector<const ChannelModel *, ChannelCopies> copiesOfChannels(const SystemActions &actions,
                                                                       const Model &model) {
  MapVector<const ChannelModel *, ChannelCopies> channels;
  for (const Participant &who : actions.participants)
    for (const Participant::ParticipantAction &part : who.actions) {
      std::optional<uint32_t> number = part.isChannel ? model.findChannel(part.labelInDefinition) : std::nullopt;
      if (!number || who.leaf.component->isBuffer || model.channels[*number].isOperation())
        continue;
      const ChannelModel &end = model.channels[*number];
      ChannelCopies &copies = channels[end.buffer ? &model.channels[end.buffer->reads.front()] : &end];
      LabelPath name = actions.pathOf(part.labelInSystem), written = actions.pathOf(part.labelInDefinition);
      copies.areCopiesIntentional |= !endsWith(name, written);
      if (copies.areCopiesIntentional)
        continue;
      ChannelCopy &copy = copies.byPrefix[sourceName(name.drop_back(written.size()))];
      if (std::exchange(copy.label, part.labelInSystem) != part.labelInSystem)
        copies.areCopiesIntentional = any_of(actions.usesOf(part.labelInSystem),
                                             [](const auto &use) { return !use.participant->leaf.component; });
      copy.users.insert(&who);
      copy.isRead |= binary_search(who.leaf.component->reads, *number);
      copy.isWritten |= binary_search(who.leaf.component->writes, *number);
    }
  return channels;
}

static void refusePerPrefixChannels(const SystemActions &actions, Lowering &lowering) {
  for (const auto &[channel, copies] : copiesOfChannels(actions, lowering.theModel())) {
    auto loose = find_if(copies.byPrefix, [](const auto &copy) { return !copy.second.linksReaderAndWriter(); });
    if (copies.areCopiesIntentional || loose == copies.byPrefix.end())
      continue;
    auto other = find_if(copies.byPrefix, [&](const auto &copy) {
      return copy.second.users != loose->second.users &&
             ((loose->second.isRead && copy.second.isWritten) || (loose->second.isWritten && copy.second.isRead));
    });
    if (other == copies.byPrefix.end() ||
        !lowering.memo<ReportedCopyLocations>().insert(channel->range.Start.getPointer()).second)
      continue;
    const std::string &name = channel->name;
    auto under = [&](const std::string &prefix) { return prefix.empty() ? name : (Twine(prefix) + "." + name).str(); };
    lowering.theDiagnostics()
        .refuse(Warning::OwnCopy, channel->range,
                "in " + actions.system + ", each prefix has its own copy of channel '" + name +
                    "', so no value passes between " + under(loose->first) + " and " + under(other->first))
        .note("for the threads to meet on it, declare it as a `shared channel`, or start them with `spawn`");
  }
}

/// Returns the only caller of a component's operations, if the component's prefix begins with that caller's. Otherwise
/// null.
static const Participant *soleCallerOf(const Participant &provider, const SystemActions &actions) {
  const Participant *caller = nullptr;
  for (const Participant::ParticipantAction &part : provider.actions)
    for (const SystemActions::ActionUse &use : actions.usesOf(part.labelInSystem)) {
      if (use.participant == &provider)
        continue;
      if (use.action->role != Participant::ParticipantAction::Role::Call || (caller && caller != use.participant))
        return nullptr;
      caller = use.participant;
    }
  return caller && !caller->leaf.prefix.empty() && startsWith(provider.leaf.prefix, caller->leaf.prefix) ? caller
                                                                                                         : nullptr;
}

static void refusePerPrefixProviders(const SystemActions &actions, Lowering &lowering) {
  // The key is the name of the providing component, and its prefix relative to the caller.
  std::map<std::pair<StringRef, std::string>, const Participant *> firstCallers;
  for (const Participant &who : actions.participants) {
    const ComponentModel *component = who.leaf.component;
    // Skip providers with shared variables, since their copies can communicate through those variables.
    if (!component || component->operations.empty() || !component->shared.empty())
      continue;
    const Participant *caller = soleCallerOf(who, actions);
    if (!caller)
      continue;
    std::string inner = sourceName(LabelPath(who.leaf.prefix).drop_front(caller->leaf.prefix.size()));
    const Participant *first = firstCallers.try_emplace({who.leaf.definition, inner}, caller).first->second;
    if (first->leaf.prefix == caller->leaf.prefix ||
        lowering.theDiagnostics().allows(Warning::OwnCopy, who.leaf.range) ||
        !lowering.memo<ReportedCopyLocations>().insert(component->range.Start.getPointer()).second)
      continue;
    std::string one = sourceName(first->leaf.prefix), two = sourceName(caller->leaf.prefix);
    std::string provider = (inner.empty() ? "" : inner + ":") + who.leaf.definition;
    lowering.theDiagnostics()
        .refuse(Warning::OwnCopy, who.leaf.range,
                "in " + Twine(actions.system) + ", each prefix has its own copy of " + who.leaf.definition +
                    ", so the calls of " + one + " have no effect on " + two)
        .note("for the threads to use the same one, compose it once and start them with `spawn`, or share it among all "
              "their prefixes, as in `{" +
              Twine(one) + ", " + two + "}::" + provider + "`");
  }
}

void refusePerPrefixCopies(const SystemActions &actions, Lowering &lowering) {
  refusePerPrefixChannels(actions, lowering);
  refusePerPrefixProviders(actions, lowering);
}

} // namespace tenon
