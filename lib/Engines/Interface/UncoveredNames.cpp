//===- UncoveredNames.cpp - Compositions that an interface does not cover -===//

#include "UncoveredNames.h"

#include "Occurrences.h"
#include "WatchedNames.h"

#include "llvm/ADT/MapVector.h"
#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/SetVector.h"

#include <array>

using namespace llvm;

namespace tenon {

namespace {

/// How a set of processes and components (leaves) uses one name. The messages of a channel count as that channel.
struct NameUses {
  const ChannelModel *channel = nullptr;
  const SystemLeaf *firstEnd = nullptr; ///< The first component that sends or receives under this name.
  bool hasSeveralEnds = false;
  bool isRead = false, isWritten = false;
  const SystemLeaf *firstActor = nullptr; ///< The first component that has this name as an action without values.
  bool hasSeveralActors = false;
  bool isStep = false;
  bool isClearing = false;
  bool hasBuffer = false, hasProcess = false, hasProperty = false;

  bool isWatched() const { return hasBuffer || hasProcess || hasProperty; }
  bool canHappen() const { return firstEnd || firstActor || isStep || hasProcess; }
};
using UsesByName = MapVector<LabelId, NameUses>;

using Leaves = std::vector<const SystemLeaf *>;

} // namespace

//===----------------------------------------------------------------------===//
// The users of a name
//===----------------------------------------------------------------------===//

static void addComponent(const SystemLeaf &leaf, const ChannelNames &names, const Model &model, UsesByName &all) {
  const ComponentModel &component = *leaf.component;
  for (auto [numbers, end] :
       {std::pair(&component.reads, &NameUses::isRead), {&component.writes, &NameUses::isWritten}})
    for (uint32_t number : *numbers)
      for (const ChannelModel &channel = model.channels[number];
           LabelId name : namesOfChannel(channel.label, channel, leaf, *model.labels)) {
        NameUses &uses = all[names.channelOf(name)];
        if (!uses.firstEnd) {
          uses.firstEnd = &leaf;
          uses.channel = &channel;
        }
        uses.*end = true;
        uses.hasSeveralEnds |= uses.firstEnd != &leaf;
        uses.hasBuffer |= component.isBuffer;
      }
  for (LabelId action : component.alphabet)
    for (LabelId name : labelsInSystem(action, leaf, *model.labels)) {
      NameUses &uses = all[names.channelOf(name)];
      if (component.isBuffer || component.isStep(action))
        (component.isBuffer ? uses.hasBuffer : uses.isStep) = true;
      else if (!uses.firstActor)
        uses.firstActor = &leaf;
      else
        uses.hasSeveralActors |= uses.firstActor != &leaf;
      uses.isClearing |= isDeclaredClearing(action, model);
    }
}

static Lowered<UsesByName> usesOf(const Leaves &leaves, const ChannelNames &names, Lowering &lowering) {
  const Model &model = lowering.theModel();
  UsesByName all;
  for (const SystemLeaf *leaf : leaves) {
    if (leaf->component) {
      addComponent(*leaf, names, model, all);
      continue;
    }
    Lowered<LtsRef> process = lowering.process(*leaf);
    if (!process)
      return std::unexpected(process.error());
    for (LabelId action : (*process)->alphabet().labels())
      for (LabelId name : labelsInSystem(action, *leaf, *model.labels))
        all[names.channelOf(name)].*(leaf->isProperty ? &NameUses::hasProperty : &NameUses::hasProcess) = true;
  }
  return all;
}

//===----------------------------------------------------------------------===//
// The leaves outside the analyzed component
//===----------------------------------------------------------------------===//

/// Returns the labels of a buffer's input, output and clear action.
static std::array<LabelId, 3> labelsOfBuffer(const SystemLeaf &buffer, const Model &model) {
  const ComponentModel &code = *buffer.component;
  return {model.channels[code.reads.front()].label, model.channels[code.writes.front()].label, code.alphabet.front()};
}

/// Returns true if the system's `buffer` is this instance's version of `own`, a buffer of the isolated component. Compares
/// their labels, because a buffer is renamed along with its first user, which may be outside the instance.
static bool isSameBuffer(const SystemLeaf &own, const SystemLeaf &buffer, const ComponentOccurrence &copy,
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
    // Ignore hidden labels, whose tags differ between systems.
    bool isHiddenInCopy = isHidden && copy.leaves.contains(&buffer);
    std::vector<LabelId> names = labelsInSystem(label, buffer, labels);
    erase_if(names, [&](LabelId name) { return isHiddenInCopy && labels.isTagged(name) && !expected.contains(name); });
    if (expected != DenseSet<LabelId>(names.begin(), names.end()))
      return false;
  }
  return true;
}

/// Returns the components outside an instance, and the system's buffers that the isolated definition (`subject`) lacks.
static Leaves leavesOutside(const InstanceContext &place, const SystemModel &subject, const Model &model) {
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

//===----------------------------------------------------------------------===//
// Uses that no environment can simulate
//===----------------------------------------------------------------------===//

/// Given the uses of one name inside (`own`) and outside (`others`) the analyzed component, returns true if the outside can
/// take such a step in place of the inside user, while something inside observes it.
static bool competes(const NameUses &own, const NameUses &others) {
  if ((own.isRead && others.isRead) || (own.isWritten && others.isWritten))
    return own.isWatched() || own.firstActor;
  if (own.isClearing && own.firstActor && others.firstActor)
    return own.isWatched();
  // A named step synchronizes only with properties.
  return own.hasProperty && ((others.isStep && own.canHappen()) || (own.isStep && others.canHappen()));
}

/// Returns true if addsUncoveredSteps() depends on which outside processes use the name. They must then be lowered.
static bool dependsOnProcesses(const NameUses &own) {
  return (own.isClearing && own.hasBuffer) || (own.isStep && own.hasProperty);
}

/// Returns true if the outside uses of a name (`others`) add steps that the analyzed component lacks in isolation, or that
/// its observers do not expect.
static bool joinsIn(const NameUses &own, const NameUses &others) {
  bool communicatesWithin = own.hasSeveralEnds && others.firstEnd;
  bool clearsBuffer = own.isClearing && own.hasBuffer && others.canHappen();
  // If the action clears a buffer only outside the analyzed component, the parts inside no longer synchronize on it.
  bool makesClearing = others.isClearing && !own.isClearing && own.firstActor;
  return communicatesWithin || clearsBuffer || makesClearing || competes(own, others);
}

/// Returns true if a relabeling that merges two names of the analyzed component, with these uses, changes its steps.
static bool meetAsNamesakes(const NameUses &one, const NameUses &other) {
  bool areEnds = (one.isWritten && other.isRead) || (one.isRead && other.isWritten);
  return (areEnds && one.firstEnd != other.firstEnd) || joinsIn(one, other) || joinsIn(other, one);
}

/// Returns true if several components that clear a buffer may synchronize when analyzed in isolation but not in the system, or
/// vice versa. That depends on the final name of the clear action, and on its other users.
static bool mayChangeClearing(const NameUses &own, const NameUses &others, const ComponentOccurrence &copy) {
  auto relabels = [](const LabelOperation *operation) { return operation->kind == LabelOperation::Kind::Relabel; };
  return own.isClearing && own.hasSeveralActors &&
         (others.hasBuffer || others.firstEnd || (others.isClearing && !own.hasBuffer) ||
          any_of(copy.outside.operations, relabels));
}

static Lowered<std::vector<LabelId>> joinedAt(const UsesByName &own, const SystemModel &subject,
                                              const InstanceContext &place, Lowering &lowering) {
  const Model &model = lowering.theModel();
  Leaves outside = leavesOutside(place, subject, model);
  if (none_of(make_second_range(own), dependsOnProcesses))
    erase_if(outside, [](const SystemLeaf *leaf) { return !leaf->component; });
  ChannelNames names(*place.whole, model);
  Lowered<UsesByName> others = usesOf(outside, names, lowering);
  if (!others)
    return std::unexpected(others.error());
  // A relabeling may also merge two names of the analyzed component, so collect the names that map to each label.
  DenseMap<LabelId, SetVector<LabelId>> namesakes;
  std::vector<LabelId> joined;
  for (const auto &[label, uses] : own)
    for (LabelId image : uses.channel ? namesOfChannel(label, *uses.channel, place.copy.outside, *model.labels)
                                      : labelsInSystem(label, place.copy.outside, *model.labels)) {
      LabelId name = names.channelOf(image);
      if (NameUses rest = others->lookup(name); joinsIn(uses, rest) || mayChangeClearing(uses, rest, place.copy))
        joined.push_back(label);
      for (LabelId other : namesakes[name])
        if (other != label && meetAsNamesakes(uses, own.lookup(other)))
          joined.push_back(label);
      namesakes[name].insert(label);
    }
  return joined;
}

static std::vector<InstanceContext> placesOf(const SystemModel &subject, const SystemModel &file, const Model &model) {
  std::vector<InstanceContext> places = instanceContextsOf(subject.name, model);
  if (none_of(places,
              [](const InstanceContext &place) { return place.copy.hasNoPrefixOrArgs && !place.partners.empty(); }))
    places.push_back(contextOfInstance(occurrenceInFile(file, subject.name, &subject), file, model));
  return places;
}

static Lowered<UncoveredNames> joinedInModel(const InterfaceQuestion &question, const SystemModel &subject,
                                             Lowering &lowering) {
  const Model &model = lowering.theModel();
  const ChannelNames &names = lowering.channelsOf(subject.name);
  Leaves leaves;
  append_range(leaves, make_pointer_range(subject.leaves));
  Lowered<UsesByName> alone = usesOf(leaves, names, lowering);
  if (!alone)
    return std::unexpected(alone.error());
  alone->remove_if([&](const auto &entry) { return model.labels->isTagged(entry.first); });
  Lowered<std::vector<LabelId>> ofProperty = actionsOfProperty(question, subject, lowering);
  if (!ofProperty)
    return std::unexpected(ofProperty.error());
  UsesByName watched = *alone;
  for (LabelId label : *ofProperty)
    watched[names.channelOf(label)].hasProperty = true;

  UncoveredNames result;
  SystemModel file = leavesOfFile(model);
  for (const InstanceContext &place : placesOf(subject, file, model))
    for (auto [own, found] : {std::pair(&*alone, &result.nameInSubject), {&watched, &result.nameInProperty}}) {
      Lowered<std::vector<LabelId>> joined = joinedAt(*own, subject, place, lowering);
      if (!joined)
        return std::unexpected(joined.error());
      if (!joined->empty() && !*found)
        *found = joined->front();
    }
  return result;
}

Lowered<UncoveredNames> findUncoveredNames(Lowering &lowering, const InterfaceQuestion &question) {
  const Model &model = lowering.theModel();
  if (const SystemModel *data = model.findSystem(question.componentName(model)))
    return joinedInModel(question, *data, lowering);
  // The analyzed part consists of FSP processes, which neither send messages nor clear buffers. So only the named steps of a
  // component can happen without them.
  if (all_of(model.components, [](const ComponentModel &component) { return component.steps.empty(); }))
    return UncoveredNames();
  std::optional<SystemModel> processes =
      flattenToProcesses(question.componentName(model), model, lowering.theEvaluator());
  if (!processes)
    return reportedErrors();
  return joinedInModel(question, *processes, lowering);
}

} // namespace tenon
