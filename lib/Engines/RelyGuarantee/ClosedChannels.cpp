//===- ClosedChannels.cpp - Channels private to a definition --------------===//
//
// The users of a channel are the components whose labels for its input have the same name. A buffered channel has two more labels, which any user may rename: the buffer's output and its clear action. In a system, each of these labels must have the same users and the same buffer as when the definition is checked in isolation.
//
//===----------------------------------------------------------------------===//

#include "ClosedChannels.h"

#include "Subject.h"

#include "tenon/Check/Goals/OpenVariables.h"

#include "llvm/ADT/DenseSet.h"

using namespace llvm;

namespace tenon::rely {

namespace {

/// The successive names of one label of a component: before each relabeling that applies to the component, and finally in the whole system.
using Way = std::vector<LabelId>;

/// One component's use of one label.
struct Use {
  enum class Kind { Reads, Writes, Acts };
  const SystemLeaf *leaf;
  Kind kind;
  Way way;
};

/// A channel with both ends inside the checked definition, and one of the components that use it.
struct ClosedChannel {
  const SystemLeaf *user;
  const ChannelModel *channel;
};

/// Checks the channels of one instance of the definition in a system.
class CopyInSystem {
public:
  using UsesByName = DenseMap<LabelId, std::vector<Use>>;

  CopyInSystem(const ContractCopy &copy, const SystemModel &system, const UsesByName &uses, Lowering &lowering)
      : copy(copy), system(system), uses(uses), lowering(lowering) {}

  std::vector<ClosedChannel> closedChannels() const;
  /// Describes how the system uses the channel differently from the isolated definition, or returns an empty string.
  Lowered<std::string> changeOf(const ClosedChannel &closed) const;

private:
  bool isMember(const SystemLeaf &leaf) const;
  LabelId innerName(const Way &way) const { return way[way.size() - 1 - copy.outerOperations]; }
  bool isOwn(const Use &use, const Way &way) const {
    return isMember(*use.leaf) && innerName(use.way) == innerName(way);
  }
  bool isOwnBuffer(const SystemLeaf &buffer) const;
  ArrayRef<Use> usesOf(LabelId name) const;
  Lowered<const SystemLeaf *> otherProcessOn(const Way &way) const;
  std::string describeUser(const SystemLeaf &other) const;

  const ContractCopy &copy;
  const SystemModel &system;
  const UsesByName &uses;
  Lowering &lowering;
  const Model &model = lowering.theModel();
};

} // namespace

static std::vector<Way> waysOf(LabelId label, const SystemLeaf &leaf, const Model &model) {
  std::vector<Way> ways;
  traceLabelRenaming(label, leaf, *model.labels, [&](ArrayRef<LabelId> way, size_t) { ways.push_back(way); });
  return ways;
}

static const ChannelModel &inputOf(const ChannelModel &end, const Model &model) {
  return end.buffer ? model.channels[end.buffer->reads.front()] : end;
}

static bool isBuffer(const SystemLeaf &leaf) {
  return leaf.component && leaf.component->isBuffer;
}

/// Returns the uses of each name in a system. The reader of a buffer counts as a user of both its output and its input.
static CopyInSystem::UsesByName usesIn(const SystemModel &system, const Model &model) {
  CopyInSystem::UsesByName uses;
  for (const SystemLeaf &leaf : system.leaves) {
    if (!leaf.component)
      continue;
    auto add = [&](LabelId label, Use::Kind kind) {
      for (const Way &way : waysOf(label, leaf, model))
        uses[way.back()].push_back({&leaf, kind, way});
    };
    for (uint32_t number : leaf.component->reads) {
      const ChannelModel &end = model.channels[number];
      add(end.label, Use::Kind::Reads);
      if (end.buffer && !isBuffer(leaf))
        add(inputOf(end, model).label, Use::Kind::Reads);
    }
    for (uint32_t number : leaf.component->writes)
      add(model.channels[number].label, Use::Kind::Writes);
    for (LabelId action : leaf.component->alphabet)
      add(action, Use::Kind::Acts);
  }
  return uses;
}

bool CopyInSystem::isMember(const SystemLeaf &leaf) const {
  auto number = static_cast<uint32_t>(&leaf - system.leaves.data());
  return !isBuffer(leaf) && number >= copy.leaves.front() && number <= copy.leaves.back();
}

ArrayRef<Use> CopyInSystem::usesOf(LabelId name) const {
  auto found = uses.find(name);
  return found == uses.end() ? ArrayRef<Use>() : ArrayRef(found->second);
}

std::vector<ClosedChannel> CopyInSystem::closedChannels() const {
  std::vector<ClosedChannel> closed;
  for (uint32_t number : copy.leaves) {
    const SystemLeaf &user = system.leaves[number];
    if (!user.component || !isMember(user))
      continue;
    for (auto [ends, otherKind] :
         {std::pair(&user.component->reads, Use::Kind::Writes), std::pair(&user.component->writes, Use::Kind::Reads)})
      for (uint32_t end : *ends) {
        const ChannelModel &channel = inputOf(model.channels[end], model);
        // A thread cannot communicate with itself on an unbuffered channel, so a channel with a single user is still open to the environment.
        auto hasPartner = [&, wanted = otherKind](const Way &way) {
          return any_of(usesOf(way.back()), [&](const Use &use) {
            return use.kind == wanted && isOwn(use, way) && (channel.buffer || use.leaf != &user);
          });
        };
        if (any_of(waysOf(channel.label, user, model), hasPartner))
          closed.push_back({&user, &channel});
      }
  }
  return closed;
}

/// Returns true if members of the instance both write and read a buffer.
bool CopyInSystem::isOwnBuffer(const SystemLeaf &buffer) const {
  LabelId input = model.channels[buffer.component->reads.front()].label;
  return any_of(labelsInSystem(input, buffer, *model.labels), [&](LabelId name) {
    auto hasMember = [&](Use::Kind kind) {
      return any_of(usesOf(name), [&](const Use &use) { return use.kind == kind && isMember(*use.leaf); });
    };
    return hasMember(Use::Kind::Reads) && hasMember(Use::Kind::Writes);
  });
}

/// Returns a process that shares this label's final name in the system but not in the isolated definition, or null.
Lowered<const SystemLeaf *> CopyInSystem::otherProcessOn(const Way &way) const {
  for (const SystemLeaf &leaf : system.leaves) {
    if (leaf.component || leaf.isProperty)
      continue;
    Lowered<LtsRef> process = lowering.process(leaf);
    if (!process)
      return std::unexpected(process.error());
    for (LabelId action : (*process)->alphabet().labels())
      for (const Way &its : waysOf(action, leaf, model))
        if (its.back() == way.back() && !isOwn({&leaf, Use::Kind::Acts, its}, way))
          return &leaf;
  }
  return nullptr;
}

std::string CopyInSystem::describeUser(const SystemLeaf &other) const {
  if (isMember(other) || isBuffer(other))
    return "that stays as it is, but '" + system.name + "' joins it with another";
  return "no other thread uses that, but '" + other.definition + "' in '" + system.name + "' does";
}

Lowered<std::string> CopyInSystem::changeOf(const ClosedChannel &closed) const {
  const ComponentModel *buffer = closed.channel->buffer.get();
  SmallVector<LabelId, 3> labels = {closed.channel->label};
  if (buffer)
    labels.append({model.channels[buffer->writes.front()].label, buffer->alphabet.front()});
  SmallDenseSet<LabelId> innerInputs;
  bool hasSecondBuffer = false;
  for (LabelId label : labels)
    for (const Way &way : waysOf(label, *closed.user, model)) {
      hasSecondBuffer |= buffer && label == labels.front() && !innerInputs.insert(innerName(way)).second;
      bool isClearing = buffer && label == labels.back(), hasOwnUser = false;
      for (const Use &use : usesOf(way.back())) {
        // A plain action that has the name of a message only observes that message, so it is no user of the channel.
        if (use.kind == Use::Kind::Acts && !isClearing)
          continue;
        if (buffer && isBuffer(*use.leaf))
          hasSecondBuffer |= !isOwnBuffer(*use.leaf);
        else if (isOwn(use, way))
          hasOwnUser = true;
        else
          return describeUser(*use.leaf);
      }
      // If a component performs the buffer's clear action, an FSP process with that action only observes it. Otherwise the process itself clears the buffer.
      Lowered<const SystemLeaf *> process = isClearing && !hasOwnUser ? otherProcessOn(way) : nullptr;
      if (!process)
        return std::unexpected(process.error());
      if (*process)
        return describeUser(**process);
    }
  if (hasSecondBuffer)
    return "that has a single buffer, but it has a second one in '" + system.name + "'";
  return std::string();
}

static Lowered<std::string> whyClosedIn(const SystemModel &system, StringRef definition, ClosedCopies wanted,
                                        Lowering &lowering) {
  std::vector<ContractCopy> copies;
  for (uint32_t first = 0; first < system.leaves.size(); ++first)
    for (ContractCopy &copy : copyCandidatesAt(first, system, lowering.theModel()))
      if (copy.definition == definition && (wanted == ClosedCopies::All || copy.isGroup))
        copies.push_back(std::move(copy));
  if (copies.empty())
    return std::string();
  CopyInSystem::UsesByName uses = usesIn(system, lowering.theModel());
  for (const ContractCopy &copy : copies) {
    CopyInSystem inSystem(copy, system, uses, lowering);
    for (const ClosedChannel &closed : inSystem.closedChannels()) {
      Lowered<std::string> change = inSystem.changeOf(closed);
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

Lowered<std::string> whyChannelIsPrivate(StringRef definition, ClosedCopies copies, Lowering &lowering) {
  for (const SystemModel *system : compositionsOf(lowering.theModel()))
    if (Lowered<std::string> why = whyClosedIn(*system, definition, copies, lowering); !why || !why->empty())
      return why;
  return std::string();
}

} // namespace tenon::rely
