//===- ClosedChannels.cpp - Messages that a contract by itself does not see -===//

#include "ClosedChannels.h"

#include "tenon/Check/Goals/OpenVariables.h"

#include "llvm/ADT/MapVector.h"
#include "llvm/ADT/SmallPtrSet.h"

using namespace llvm;

namespace tenon::rely {

namespace {

/// Who uses one name of a channel or an operation in a system.
struct ChannelUse {
  const ChannelModel *declared = nullptr;
  SmallPtrSet<const SystemLeaf *, 4> readers = {}, writers = {};
  std::vector<const SystemLeaf *> users = {}; ///< These, and those who clear its buffer.
};

} // namespace

static MapVector<LabelId, ChannelUse> channelUsesOf(const SystemModel &system, const Model &model) {
  MapVector<LabelId, ChannelUse> uses;
  DenseMap<LabelId, std::vector<const SystemLeaf *>> doers;
  for (const SystemLeaf &leaf : system.leaves) {
    if (!leaf.component)
      continue;
    for (auto [numbers, end] : {std::pair(&leaf.component->reads, &ChannelUse::readers),
                                std::pair(&leaf.component->writes, &ChannelUse::writers)})
      for (uint32_t number : *numbers)
        for (LabelId name : labelsInSystem(model.channels[number].label, leaf, *model.labels)) {
          ChannelUse &use = uses.insert({name, {&model.channels[number]}}).first->second;
          (use.*end).insert(&leaf);
          use.users.push_back(&leaf);
        }
    for (LabelId action : leaf.component->alphabet)
      for (LabelId name : labelsInSystem(action, leaf, *model.labels))
        doers[name].push_back(&leaf);
  }

  for (ChannelUse &use : make_second_range(uses))
    for (const SystemLeaf *reader : use.readers)
      if (reader->component->isBuffer)
        for (LabelId name : labelsInSystem(reader->component->alphabet.front(), *reader, *model.labels))
          append_range(use.users, doers[name]);
  return uses;
}

/// The thread outside of a group that uses a channel on which the members only meet each other, or null.
static const SystemLeaf *intruderOn(const ChannelUse &use, const SmallPtrSetImpl<const SystemLeaf *> &members) {
  // A thread does not meet itself, so the environment stays the partner of one that is the only user.
  bool isClosed = any_of(use.readers, [&](const SystemLeaf *reader) {
    return members.contains(reader) &&
           any_of(use.writers, [&](const SystemLeaf *writer) { return writer != reader && members.contains(writer); });
  });
  auto intruder = find_if(use.users, [&](const SystemLeaf *user) { return !members.contains(user); });
  return isClosed && intruder != use.users.end() ? *intruder : nullptr;
}

/// A thread with those that it starts, and the buffers that they have by themselves.
static SmallPtrSet<const SystemLeaf *, 8> groupAt(size_t first, const SystemModel &system, const Model &model) {
  ArrayRef<SystemLeaf> threads = ArrayRef(system.leaves).slice(first, 1 + system.leaves[first].component->descendants);
  SmallPtrSet<const SystemLeaf *, 8> members;
  for (const SystemLeaf &thread : threads)
    members.insert(&thread);
  for (const SystemLeaf &leaf : system.leaves)
    if (leaf.component && leaf.component->isBuffer && haveBothEnds(threads, leaf, model))
      members.insert(&leaf);
  return members;
}

std::string whyClosedToOthers(StringRef component, ClosedCopies copies, const Model &model) {
  auto isClosedCopy = [&](const SystemLeaf &leaf) {
    return leaf.component && leaf.definition == component &&
           (copies == ClosedCopies::All || leaf.component->descendants > 0);
  };
  for (const SystemModel *system : compositionsOf(model)) {
    if (none_of(system->leaves, isClosedCopy))
      continue;
    MapVector<LabelId, ChannelUse> uses = channelUsesOf(*system, model);
    for (auto [number, leaf] : enumerate(system->leaves)) {
      if (!isClosedCopy(leaf))
        continue;
      SmallPtrSet<const SystemLeaf *, 8> members = groupAt(number, *system, model);
      for (const ChannelUse &use : make_second_range(uses))
        if (const SystemLeaf *intruder = intruderOn(use, members)) {
          const ChannelModel &channel = *use.declared;
          return "'" + leaf.definition + "' has both ends of '" +
                 (channel.buffer ? channel.buffer->declaredName : channel.name) + "', so it keeps the contract only " +
                 "as long as no other thread uses that, but '" + intruder->definition + "' in '" + system->name +
                 "' does";
        }
    }
  }
  return "";
}

} // namespace tenon::rely
