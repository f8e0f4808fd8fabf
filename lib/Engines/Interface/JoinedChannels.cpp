//===- JoinedChannels.cpp - Partners that are no environment --------------===//

#include "JoinedChannels.h"

#include "Occurrences.h"

#include "llvm/ADT/MapVector.h"
#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/SetVector.h"

#include <array>

using namespace llvm;

namespace tenon {

namespace {

/// What some leaves do with one channel or operation. Buffers count like components.
struct ChannelEnds {
  const ChannelModel *channel = nullptr;
  const SystemLeaf *firstUser = nullptr;
  bool isRead = false, isWritten = false;
  bool hasSeveralUsers = false;
  bool isWatched = false; ///< A property, a process or a buffer counts on seeing all of its messages.
};
using EndsByChannel = MapVector<LabelId, ChannelEnds>;

using Leaves = std::vector<const SystemLeaf *>;

} // namespace

static EndsByChannel endsOf(const Leaves &leaves, const ChannelNames &names, const Model &model) {
  EndsByChannel all;
  auto add = [&](const SystemLeaf &leaf, const ChannelModel &channel, bool ChannelEnds::*end) {
    for (LabelId name : namesOfChannel(channel.label, channel, leaf, *model.labels)) {
      ChannelEnds &ends = all.try_emplace(names.channelOf(name), ChannelEnds{&channel, &leaf}).first->second;
      ends.*end = true;
      ends.hasSeveralUsers |= ends.firstUser != &leaf;
      ends.isWatched |= isBufferLeaf(leaf);
    }
  };
  for (const SystemLeaf *leaf : leaves) {
    if (!leaf->component)
      continue;
    for (uint32_t number : leaf->component->reads)
      add(*leaf, model.channels[number], &ChannelEnds::isRead);
    for (uint32_t number : leaf->component->writes)
      add(*leaf, model.channels[number], &ChannelEnds::isWritten);
  }
  return all;
}

/// The names in the system of the plain actions of the leaves.
static Lowered<DenseSet<LabelId>> actionsOf(const Leaves &leaves, Lowering &lowering) {
  DenseSet<LabelId> names;
  for (const SystemLeaf *leaf : leaves) {
    std::vector<LabelId> actions;
    if (leaf->component)
      actions = leaf->component->alphabet;
    else if (LoweredLts process = lowering.process(*leaf))
      actions = process->alphabet().labels();
    else
      return process.failure();
    for (LabelId action : actions)
      for (LabelId name : labelsInSystem(action, *leaf, *lowering.theModel().labels))
        names.insert(name);
  }
  return names;
}

static Lowered<std::vector<LabelId>> actionsOfProperty(const InterfaceQuestion &question, const SystemModel &subject,
                                                       Lowering &lowering) {
  const Model &model = lowering.theModel();
  if (const ObserverModel *observer = model.findObserver(question.propertyName(model))) {
    std::shared_ptr<const BoundObserver> bound = bindObserver(*observer, subject, model, lowering.theDiagnostics());
    if (!bound)
      return std::nullopt;
    return bound->alphabet;
  }
  if (!question.property)
    return std::vector<LabelId>();
  LoweredLts property = lowering.lts(*question.property, lowering.channelsOf(subject.name));
  if (!property)
    return property.failure();
  return property->alphabet().labels();
}

/// The ends of the subject that are not hidden in it.
static Lowered<EndsByChannel> endsOfSubject(const InterfaceQuestion &question, const SystemModel &subject,
                                            Lowering &lowering) {
  const Model &model = lowering.theModel();
  const ChannelNames &names = lowering.channelsOf(subject.name);
  Leaves leaves;
  append_range(leaves, make_pointer_range(subject.leaves));
  EndsByChannel all = endsOf(leaves, names, model);
  all.remove_if([&](const auto &entry) { return model.labels->isTagged(entry.first); });
  if (all.empty())
    return all;
  Lowered<DenseSet<LabelId>> watched = actionsOf(leaves, lowering);
  if (!watched)
    return watched.failure();
  Lowered<std::vector<LabelId>> ofProperty = actionsOfProperty(question, subject, lowering);
  if (!ofProperty)
    return ofProperty.failure();
  watched->insert(ofProperty->begin(), ofProperty->end());
  for (LabelId label : *watched)
    if (auto ends = all.find(names.channelOf(label)); ends != all.end())
      ends->second.isWatched = true;
  return all;
}

/// The input, the output and the clearing.
static std::array<LabelId, 3> labelsOfBuffer(const SystemLeaf &buffer, const Model &model) {
  const ComponentModel &code = *buffer.component;
  return {model.channels[code.reads.front()].label, model.channels[code.writes.front()].label, code.alphabet.front()};
}

/// Whether `buffer` is what the subject's buffer `own` has become in this copy. A buffer is renamed as its first user
/// is, and that may be a partner.
static bool isSameBuffer(const SystemLeaf &own, const SystemLeaf &buffer, const ComponentCopy &copy,
                         const Model &model) {
  LabelTable &labels = *model.labels;
  for (auto [ownLabel, label] : zip(labelsOfBuffer(own, model), labelsOfBuffer(buffer, model))) {
    DenseSet<LabelId> expected;
    bool isHidden = false;
    for (LabelId inner : labelsInSystem(ownLabel, own, labels)) {
      isHidden |= labels.isTagged(inner);
      for (LabelId name : labels.isTagged(inner) ? std::vector<LabelId>() : labelsInSystem(inner, copy.outside, labels))
        expected.insert(name);
    }
    // The tag of a hidden label differs from system to system.
    bool isHiddenInCopy = isHidden && copy.leaves.contains(&buffer);
    std::vector<LabelId> names = labelsInSystem(label, buffer, labels);
    erase_if(names, [&](LabelId name) { return isHiddenInCopy && labels.isTagged(name) && !expected.contains(name); });
    if (expected != DenseSet<LabelId>(names.begin(), names.end()))
      return false;
  }
  return true;
}

/// The partners of a copy, and the buffers of the whole that the subject by itself does not have.
static Leaves leavesOutside(const Neighborhood &place, const SystemModel &subject, const Model &model) {
  Leaves buffers;
  append_range(buffers, make_pointer_range(make_filter_range(place.whole->leaves, isBufferLeaf)));
  for (const SystemLeaf &own : make_filter_range(subject.leaves, isBufferLeaf)) {
    auto same = find_if(buffers, [&](const SystemLeaf *leaf) { return isSameBuffer(own, *leaf, place.copy, model); });
    if (same != buffers.end())
      buffers.erase(same);
  }
  Leaves outside = place.partners;
  append_range(outside, buffers);
  return outside;
}

/// Whether the users of `others` add steps that the subject with these `own` ends lacks by itself. They may take the
/// other end of a channel that has one user. They may also compete with that user, unless somebody watches.
static bool joinsIn(const ChannelEnds &own, const ChannelEnds &others) {
  bool competes = (own.isRead && others.isRead) || (own.isWritten && others.isWritten);
  return own.hasSeveralUsers || (own.isWatched && competes);
}

static std::vector<LabelId> joinedEnds(const EndsByChannel &own, const Leaves &outside, const Neighborhood &place,
                                       const Model &model) {
  ChannelNames names(*place.whole, model);
  EndsByChannel others = endsOf(outside, names, model);
  // A relabelling around the subject may also join two of its own channels.
  DenseMap<LabelId, SetVector<LabelId>> namesakes;
  std::vector<LabelId> joined;
  for (const auto &[label, ends] : own)
    for (LabelId name : namesOfChannel(label, *ends.channel, place.copy.outside, *model.labels)) {
      LabelId channel = names.channelOf(name);
      if (auto found = others.find(channel); found != others.end() && joinsIn(ends, found->second))
        joined.push_back(label);
      for (LabelId other : namesakes[channel])
        if (other != label && (joinsIn(ends, own.lookup(other)) || joinsIn(own.lookup(other), ends)))
          joined.push_back(label);
      namesakes[channel].insert(label);
    }
  return joined;
}

/// The environment cannot clear a buffer of the subject.
static Lowered<std::vector<LabelId>> joinedClearings(const SystemModel &subject, const Leaves &outside,
                                                     const ComponentCopy &copy, Lowering &lowering) {
  LabelTable &labels = *lowering.theModel().labels;
  std::vector<LabelId> clearings;
  for (const SystemLeaf &buffer : make_filter_range(subject.leaves, isBufferLeaf))
    append_range(clearings, labelsInSystem(buffer.component->alphabet.front(), buffer, labels));
  erase_if(clearings, [&](LabelId label) { return labels.isTagged(label); });
  if (clearings.empty())
    return clearings;
  Lowered<DenseSet<LabelId>> actions = actionsOf(outside, lowering);
  if (!actions)
    return actions.failure();
  erase_if(clearings, [&](LabelId label) {
    return none_of(labelsInSystem(label, copy.outside, labels), [&](LabelId name) { return actions->contains(name); });
  });
  return clearings;
}

Lowered<std::vector<LabelId>> joinedChannels(Lowering &lowering, const InterfaceQuestion &question,
                                             const SystemModel &subject) {
  const Model &model = lowering.theModel();
  Lowered<EndsByChannel> own = endsOfSubject(question, subject, lowering);
  if (!own)
    return own.failure();
  std::vector<Neighborhood> places = neighborhoodsOf(subject.name, model);
  SystemModel file = leavesOfFile(model);
  if (none_of(places, [](const Neighborhood &place) { return place.copy.isPlain && !place.partners.empty(); }))
    places.push_back(neighborhoodOf(occurrenceInFile(file, subject.name, &subject), file, model));
  std::vector<LabelId> joined;
  for (const Neighborhood &place : places) {
    Leaves outside = leavesOutside(place, subject, model);
    append_range(joined, joinedEnds(*own, outside, place, model));
    Lowered<std::vector<LabelId>> clearings = joinedClearings(subject, outside, place.copy, lowering);
    if (!clearings)
      return clearings.failure();
    append_range(joined, *clearings);
  }
  return joined;
}

} // namespace tenon
