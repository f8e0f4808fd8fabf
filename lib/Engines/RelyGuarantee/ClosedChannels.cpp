//===- ClosedChannels.cpp - Channels private to a definition --------------===//
//
// The users of a channel are the components whose labels for its input have the same name. A buffered channel has two
// more labels, which any user may rename: the buffer's output and its clear action. In a system, each of these labels
// must have the same users and the same buffer as when the definition is checked in isolation.
//
//===----------------------------------------------------------------------===//

#include "ClosedChannels.h"

#include "Subject.h"

#include "tenon/Check/Goals/OpenVariables.h"

#include "llvm/ADT/DenseSet.h"

using namespace llvm;

namespace tenon::rely {

namespace {

/// The successive names of one label of a component: before each relabeling that applies to the component, and finally
/// in the whole system.
using RenamingChain = std::vector<LabelId>;

/// One component's use of one label.
struct LabelUse {
  enum class Kind { Reads, Writes, PlainAction };
  const SystemLeaf *leaf;
  Kind kind;
  RenamingChain renamings;
};

/// A channel with both ends inside the checked definition, and one of the components that use it.
struct InternalChannel {
  const SystemLeaf *user;
  const ChannelModel *channel;
};

/// Checks the channels of one instance of the definition in a system.
class ChannelPrivacyChecker {
public:
  using UsesByName = DenseMap<LabelId, std::vector<LabelUse>>;

  ChannelPrivacyChecker(const ContractCopy &copy, const SystemModel &system, const UsesByName &uses, Lowering &lowering)
      : copy(copy), system(system), uses(uses), lowering(lowering) {}

  std::vector<InternalChannel> internalChannels() const;
  /// Describes how the system uses the channel differently from the isolated definition, or returns an empty string.
  Lowered<std::string> describeOutsideUse(const InternalChannel &closed) const;

private:
  bool isLeafOfInstance(const SystemLeaf &leaf) const;
  LabelId nameInsideDefinition(const RenamingChain &chain) const {
    return chain[chain.size() - 1 - copy.outerLabelOperationCount];
  }
  bool isInternalUse(const LabelUse &use, const RenamingChain &chain) const {
    return isLeafOfInstance(*use.leaf) && nameInsideDefinition(use.renamings) == nameInsideDefinition(chain);
  }
  bool isInternalBuffer(const SystemLeaf &buffer) const;
  ArrayRef<LabelUse> usesOf(LabelId name) const;
  Lowered<const SystemLeaf *> findOutsideProcessUsing(const RenamingChain &chain) const;
  std::string describeConflictingUser(const SystemLeaf &other) const;

  const ContractCopy &copy;
  const SystemModel &system;
  const UsesByName &uses;
  Lowering &lowering;
  const Model &model = lowering.theModel();
};

} // namespace

static std::vector<RenamingChain> renamingChainsOf(LabelId label, const SystemLeaf &leaf, const Model &model) {
  std::vector<RenamingChain> chains;
  traceLabelRenaming(label, leaf, *model.labels, [&](ArrayRef<LabelId> chain, size_t) { chains.push_back(chain); });
  return chains;
}

static const ChannelModel &inputEndOf(const ChannelModel &end, const Model &model) {
  return end.buffer ? model.channels[end.buffer->reads.front()] : end;
}

static bool isBuffer(const SystemLeaf &leaf) {
  return leaf.component && leaf.component->isBuffer;
}

/// Returns the uses of each name in a system. The reader of a buffer counts as a user of both its output and its input.
static ChannelPrivacyChecker::UsesByName labelUsesIn(const SystemModel &system, const Model &model) {
  ChannelPrivacyChecker::UsesByName uses;
  for (const SystemLeaf &leaf : system.leaves) {
    if (!leaf.component)
      continue;
    auto add = [&](LabelId label, LabelUse::Kind kind) {
      for (const RenamingChain &chain : renamingChainsOf(label, leaf, model))
        uses[chain.back()].push_back({&leaf, kind, chain});
    };
    for (uint32_t number : leaf.component->reads) {
      const ChannelModel &end = model.channels[number];
      add(end.label, LabelUse::Kind::Reads);
      if (end.buffer && !isBuffer(leaf))
        add(inputEndOf(end, model).label, LabelUse::Kind::Reads);
    }
    for (uint32_t number : leaf.component->writes)
      add(model.channels[number].label, LabelUse::Kind::Writes);
    for (LabelId action : leaf.component->alphabet)
      add(action, LabelUse::Kind::PlainAction);
  }
  return uses;
}

bool ChannelPrivacyChecker::isLeafOfInstance(const SystemLeaf &leaf) const {
  auto number = static_cast<uint32_t>(&leaf - system.leaves.data());
  return !isBuffer(leaf) && number >= copy.leaves.front() && number <= copy.leaves.back();
}

ArrayRef<LabelUse> ChannelPrivacyChecker::usesOf(LabelId name) const {
  auto found = uses.find(name);
  return found == uses.end() ? ArrayRef<LabelUse>() : ArrayRef(found->second);
}

std::vector<InternalChannel> ChannelPrivacyChecker::internalChannels() const {
  std::vector<InternalChannel> closed;
  for (uint32_t number : copy.leaves) {
    const SystemLeaf &user = system.leaves[number];
    if (!user.component || !isLeafOfInstance(user))
      continue;
    for (auto [ends, otherKind] : {std::pair(&user.component->reads, LabelUse::Kind::Writes),
                                   std::pair(&user.component->writes, LabelUse::Kind::Reads)})
      for (uint32_t end : *ends) {
        const ChannelModel &channel = inputEndOf(model.channels[end], model);
        // A thread cannot communicate with itself on an unbuffered channel, so a channel with a single user is still
        // open to the environment.
        auto hasPartner = [&, wanted = otherKind](const RenamingChain &chain) {
          return any_of(usesOf(chain.back()), [&](const LabelUse &use) {
            return use.kind == wanted && isInternalUse(use, chain) && (channel.buffer || use.leaf != &user);
          });
        };
        if (any_of(renamingChainsOf(channel.label, user, model), hasPartner))
          closed.push_back({&user, &channel});
      }
  }
  return closed;
}

/// Returns true if members of the instance both write and read a buffer.
bool ChannelPrivacyChecker::isInternalBuffer(const SystemLeaf &buffer) const {
  LabelId input = model.channels[buffer.component->reads.front()].label;
  return any_of(labelsInSystem(input, buffer, *model.labels), [&](LabelId name) {
    auto hasMember = [&](LabelUse::Kind kind) {
      return any_of(usesOf(name), [&](const LabelUse &use) { return use.kind == kind && isLeafOfInstance(*use.leaf); });
    };
    return hasMember(LabelUse::Kind::Reads) && hasMember(LabelUse::Kind::Writes);
  });
}

/// Returns a process that shares this label's final name in the system but not in the isolated definition, or null.
Lowered<const SystemLeaf *> ChannelPrivacyChecker::findOutsideProcessUsing(const RenamingChain &chain) const {
  for (const SystemLeaf &leaf : system.leaves) {
    if (leaf.component || leaf.isProperty)
      continue;
    Lowered<LtsRef> process = lowering.process(leaf);
    if (!process)
      return std::unexpected(process.error());
    for (LabelId action : (*process)->alphabet().labels())
      for (const RenamingChain &its : renamingChainsOf(action, leaf, model))
        if (its.back() == chain.back() && !isInternalUse({&leaf, LabelUse::Kind::PlainAction, its}, chain))
          return &leaf;
  }
  return nullptr;
}

std::string ChannelPrivacyChecker::describeConflictingUser(const SystemLeaf &other) const {
  if (isLeafOfInstance(other) || isBuffer(other))
    return "that stays as it is, but '" + system.name + "' joins it with another";
  return "no other thread uses that, but '" + other.definition + "' in '" + system.name + "' does";
}

Lowered<std::string> ChannelPrivacyChecker::describeOutsideUse(const InternalChannel &closed) const {
  const ComponentModel *buffer = closed.channel->buffer.get();
  SmallVector<LabelId, 3> labels = {closed.channel->label};
  if (buffer)
    labels.append({model.channels[buffer->writes.front()].label, buffer->alphabet.front()});
  SmallDenseSet<LabelId> innerInputs;
  bool hasSecondBuffer = false;
  for (LabelId label : labels)
    for (const RenamingChain &chain : renamingChainsOf(label, *closed.user, model)) {
      hasSecondBuffer |= buffer && label == labels.front() && !innerInputs.insert(nameInsideDefinition(chain)).second;
      bool isClearing = buffer && label == labels.back(), hasOwnUser = false;
      for (const LabelUse &use : usesOf(chain.back())) {
        // A plain action that has the name of a message only observes that message, so it is no user of the channel.
        if (use.kind == LabelUse::Kind::PlainAction && !isClearing)
          continue;
        if (buffer && isBuffer(*use.leaf))
          hasSecondBuffer |= !isInternalBuffer(*use.leaf);
        else if (isInternalUse(use, chain))
          hasOwnUser = true;
        else
          return describeConflictingUser(*use.leaf);
      }
      // If a component performs the buffer's clear action, an FSP process with that action only observes it. Otherwise
      // the process itself clears the buffer.
      Lowered<const SystemLeaf *> process = isClearing && !hasOwnUser ? findOutsideProcessUsing(chain) : nullptr;
      if (!process)
        return std::unexpected(process.error());
      if (*process)
        return describeConflictingUser(**process);
    }
  if (hasSecondBuffer)
    return "that has a single buffer, but it has a second one in '" + system.name + "'";
  return std::string();
}

static Lowered<std::string> whyChannelIsPrivateIn(const SystemModel &system, StringRef definition,
                                                  InstancesWithOwnBuffers wanted, Lowering &lowering) {
  std::vector<ContractCopy> copies;
  for (uint32_t first = 0; first < system.leaves.size(); ++first)
    for (ContractCopy &copy : instancesStartingAtLeaf(first, system, lowering.theModel()))
      if (copy.definition == definition && (wanted == InstancesWithOwnBuffers::All || copy.isCompositionOrParent))
        copies.push_back(std::move(copy));
  if (copies.empty())
    return std::string();
  ChannelPrivacyChecker::UsesByName uses = labelUsesIn(system, lowering.theModel());
  for (const ContractCopy &copy : copies) {
    ChannelPrivacyChecker inSystem(copy, system, uses, lowering);
    for (const InternalChannel &closed : inSystem.internalChannels()) {
      Lowered<std::string> change = inSystem.describeOutsideUse(closed);
      if (!change)
        return change;
      const ChannelModel &channel = *closed.channel;
      if (!change->empty())
        return "'" + definition.str() + "' has both ends of '" +
               (channel.buffer ? channel.buffer->declaredName : channel.name) +
               "', so it keeps the contract only as long as " + *change;
    }
  }
  return std::string();
}

Lowered<std::string> whyChannelIsPrivate(StringRef definition, InstancesWithOwnBuffers copies, Lowering &lowering) {
  for (const SystemModel *system : compositionsOf(lowering.theModel()))
    if (Lowered<std::string> why = whyChannelIsPrivateIn(*system, definition, copies, lowering); !why || !why->empty())
      return why;
  return std::string();
}

} // namespace tenon::rely
