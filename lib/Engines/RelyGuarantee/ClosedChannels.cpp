//===- ClosedChannels.cpp - Messages that a contract by itself does not see -===//

#include "ClosedChannels.h"

#include "Subject.h"

#include "tenon/Check/Goals/OpenVariables.h"

#include "llvm/ADT/MapVector.h"
#include "llvm/ADT/SmallPtrSet.h"

using namespace llvm;

namespace tenon::rely {

namespace {

/// One end of a channel or an operation in a system.
struct End {
  const SystemLeaf *leaf;
  const ChannelModel *declared;
  bool reads;
  std::vector<LabelId> way; ///< Its name before each operation of the leaf, and in the system.
};

/// A copy of the definition, with the buffers that it has by itself.
struct Group {
  SmallPtrSet<const SystemLeaf *, 8> members;
  size_t outerOperations;

  bool has(const End &end) const { return members.contains(end.leaf); }
  /// Whether two of its ends are on one channel also when the definition is by itself. A buffer takes its operations
  /// from its first user, who need not be a member, so it goes with any name.
  bool areOnOneChannel(const End &one, const End &other) const {
    auto innerName = [&](const End &end) { return end.way[end.way.size() - 1 - outerOperations]; };
    return one.leaf->component->isBuffer || other.leaf->component->isBuffer || innerName(one) == innerName(other);
  }
};

} // namespace

static MapVector<LabelId, std::vector<End>> endsByName(const SystemModel &system, const Model &model) {
  MapVector<LabelId, std::vector<End>> ends;
  for (const SystemLeaf &leaf : system.leaves) {
    if (!leaf.component)
      continue;
    for (bool reads : {true, false})
      for (uint32_t number : reads ? leaf.component->reads : leaf.component->writes)
        followLabel(model.channels[number].label, leaf, *model.labels, [&](ArrayRef<LabelId> way, size_t) {
          ends[way.back()].push_back({&leaf, &model.channels[number], reads, way});
        });
  }
  return ends;
}

static Group groupOf(const ContractCopy &copy, const SystemModel &system, const Model &model) {
  ArrayRef<SystemLeaf> own = ArrayRef(system.leaves).slice(copy.leaves.front(), copy.leaves.size());
  Group group{{}, copy.outerOperations};
  for (const SystemLeaf &leaf : system.leaves) {
    bool isBuffer = leaf.component && leaf.component->isBuffer;
    if (isBuffer ? haveBothEnds(own, leaf, model) : &leaf >= own.begin() && &leaf < own.end())
      group.members.insert(&leaf);
  }
  return group;
}

/// Whether members meet each other at these ends. A thread does not meet itself, so the environment stays the partner
/// of one that is the only user.
static bool isClosed(ArrayRef<End> ends, const Group &group) {
  return any_of(ends, [&](const End &reader) {
    return reader.reads && group.has(reader) && any_of(ends, [&](const End &writer) {
             return !writer.reads && writer.leaf != reader.leaf && group.has(writer) &&
                    group.areOnOneChannel(reader, writer);
           });
  });
}

/// A component or process outside of the group that can clear a buffer, or null.
static Lowered<const SystemLeaf *> clearerOf(const SystemLeaf &buffer, const Group &group, const SystemModel &system,
                                             Lowering &lowering) {
  LabelTable &labels = *lowering.theModel().labels;
  std::vector<LabelId> clearings = labelsInSystem(buffer.component->alphabet.front(), buffer, labels);
  for (const SystemLeaf &leaf : system.leaves) {
    if (group.members.contains(&leaf) || leaf.isProperty)
      continue;
    auto clears = [&](LabelId action) {
      return any_of(labelsInSystem(action, leaf, labels), [&](LabelId name) { return is_contained(clearings, name); });
    };
    if (leaf.component) {
      if (any_of(leaf.component->alphabet, clears))
        return &leaf;
      continue;
    }
    LoweredLts process = lowering.process(leaf);
    if (!process)
      return process.failure();
    if (any_of(process->alphabet().labels(), clears))
      return &leaf;
  }
  return nullptr;
}

/// A user of a closed channel that the definition by itself does not have there, or null.
static Lowered<const SystemLeaf *> intruderAt(ArrayRef<End> ends, const Group &group, const SystemModel &system,
                                              Lowering &lowering) {
  for (const End &end : ends)
    if (!group.has(end))
      return end.leaf;
  for (const End &end : ends)
    if (!all_of(ends, [&](const End &other) { return group.areOnOneChannel(end, other); }))
      return end.leaf;
  for (const End &end : ends)
    if (end.reads && end.leaf->component->isBuffer)
      if (Lowered<const SystemLeaf *> clearer = clearerOf(*end.leaf, group, system, lowering); !clearer || *clearer)
        return clearer;
  return nullptr;
}

static std::string describeIntrusion(StringRef definition, const ChannelModel &channel, const SystemLeaf &intruder,
                                     const Group &group, const SystemModel &system) {
  std::string name = channel.buffer ? channel.buffer->declaredName : channel.name;
  std::string closed = "'" + definition.str() + "' has both ends of '" + name + "', so it keeps the contract only ";
  if (group.members.contains(&intruder))
    return closed + "as long as that is a channel of its own, but '" + system.name + "' joins it with another";
  return closed + "as long as no other thread uses that, but '" + intruder.definition + "' in '" + system.name +
         "' does";
}

Lowered<std::string> whyClosedToOthers(StringRef definition, ClosedCopies copies, Lowering &lowering) {
  const Model &model = lowering.theModel();
  for (const SystemModel *system : compositionsOf(model)) {
    std::vector<Group> groups;
    for (uint32_t first = 0; first < system->leaves.size(); ++first)
      for (const ContractCopy &copy : candidatesAt(first, *system, model))
        if (copy.definition == definition && (copies == ClosedCopies::All || copy.isGroup))
          groups.push_back(groupOf(copy, *system, model));
    if (groups.empty())
      continue;
    for (const auto &[name, ends] : endsByName(*system, model))
      for (const Group &group : groups) {
        if (!isClosed(ends, group))
          continue;
        Lowered<const SystemLeaf *> intruder = intruderAt(ends, group, *system, lowering);
        if (!intruder)
          return intruder.failure();
        if (*intruder)
          return describeIntrusion(definition, *ends.front().declared, **intruder, group, *system);
      }
  }
  return std::string();
}

} // namespace tenon::rely
