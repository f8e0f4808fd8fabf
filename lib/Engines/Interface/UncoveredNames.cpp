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
  const SystemLeaf *firstSenderOrReceiver = nullptr; ///< The first component that sends or receives under this name.
  bool hasSeveralCommunicators = false;
  bool isRead = false, isWritten = false;
  const SystemLeaf *firstPlainActionUser =
      nullptr; ///< The first component that has this name as an action without values.
  bool hasSeveralPlainActionUsers = false;
  bool isNamedStep = false;
  bool isBufferClear = false;
  bool isUsedByBuffer = false, isUsedByProcess = false, isUsedByProperty = false;

  bool isObserved() const { return isUsedByBuffer || isUsedByProcess || isUsedByProperty; }
  bool canHappen() const { return firstSenderOrReceiver || firstPlainActionUser || isNamedStep || isUsedByProcess; }
};
using UsesByName = MapVector<LabelId, NameUses>;

using Leaves = std::vector<const SystemLeaf *>;

} // namespace

//===----------------------------------------------------------------------===//
// The users of a name
//===----------------------------------------------------------------------===//

static void recordUsesOfComponent(const SystemLeaf &leaf, const ChannelNames &names, const Model &model,
                                  UsesByName &all) {
  const ComponentModel &component = *leaf.component;
  for (auto [numbers, end] :
       {std::pair(&component.reads, &NameUses::isRead), {&component.writes, &NameUses::isWritten}})
    for (uint32_t number : *numbers)
      for (const ChannelModel &channel = model.channels[number];
           LabelId name : namesOfChannel(channel.label, channel, leaf, *model.labels)) {
        NameUses &uses = all[names.channelOf(name)];
        if (!uses.firstSenderOrReceiver) {
          uses.firstSenderOrReceiver = &leaf;
          uses.channel = &channel;
        }
        uses.*end = true;
        uses.hasSeveralCommunicators |= uses.firstSenderOrReceiver != &leaf;
        uses.isUsedByBuffer |= component.isBuffer;
      }
  for (LabelId action : component.alphabet)
    for (LabelId name : labelsInSystem(action, leaf, *model.labels)) {
      NameUses &uses = all[names.channelOf(name)];
      if (component.isBuffer || component.isStep(action))
        (component.isBuffer ? uses.isUsedByBuffer : uses.isNamedStep) = true;
      else if (!uses.firstPlainActionUser)
        uses.firstPlainActionUser = &leaf;
      else
        uses.hasSeveralPlainActionUsers |= uses.firstPlainActionUser != &leaf;
      uses.isBufferClear |= isBufferClearAction(action, model);
    }
}

static Lowered<UsesByName> usesOf(const Leaves &leaves, const ChannelNames &names, Lowering &lowering) {
  const Model &model = lowering.theModel();
  UsesByName all;
  for (const SystemLeaf *leaf : leaves) {
    if (leaf->component) {
      recordUsesOfComponent(*leaf, names, model, all);
      continue;
    }
    Lowered<LtsRef> process = lowering.process(*leaf);
    if (!process)
      return std::unexpected(process.error());
    for (LabelId action : (*process)->alphabet().labels())
      for (LabelId name : labelsInSystem(action, *leaf, *model.labels))
        all[names.channelOf(name)].*(leaf->isProperty ? &NameUses::isUsedByProperty : &NameUses::isUsedByProcess) =
            true;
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

/// Returns true if the system's `buffer` is this instance's version of `own`, a buffer of the isolated component.
/// Compares their labels, because a buffer is renamed along with its first user, which may be outside the instance.
static bool isSameBuffer(const SystemLeaf &own, const SystemLeaf &buffer, const ComponentOccurrence &copy,
                         const Model &model) {
  LabelTable &labels = *model.labels;
  for (auto [ownLabel, label] : zip(labelsOfBuffer(own, model), labelsOfBuffer(buffer, model))) {
    DenseSet<LabelId> expected;
    bool isHidden = false;
    for (LabelId inner : labelsInSystem(ownLabel, own, labels)) {
      isHidden |= labels.isTagged(inner);
      for (LabelId name :
           labels.isTagged(inner) ? std::vector<LabelId>() : labelsInSystem(inner, copy.outerLabelOperators, labels))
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
  append_range(buffers, make_pointer_range(make_filter_range(place.enclosingSystem->leaves, isBufferLeaf)));
  for (const SystemLeaf &own : make_filter_range(subject.leaves, isBufferLeaf)) {
    auto same =
        find_if(buffers, [&](const SystemLeaf *leaf) { return isSameBuffer(own, *leaf, place.occurrence, model); });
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

/// Given the uses of one name inside (`own`) and outside (`others`) the analyzed component, returns true if the outside
/// can take such a step in place of the inside user, while something inside observes it.
static bool canOutsideReplaceOwnUser(const NameUses &own, const NameUses &others) {
  if ((own.isRead && others.isRead) || (own.isWritten && others.isWritten))
    return own.isObserved() || own.firstPlainActionUser;
  if (own.isBufferClear && own.firstPlainActionUser && others.firstPlainActionUser)
    return own.isObserved();
  // A named step synchronizes only with properties.
  return own.isUsedByProperty && ((others.isNamedStep && own.canHappen()) || (own.isNamedStep && others.canHappen()));
}

/// Returns true if addsUncoveredSteps() depends on which outside processes use the name. They must then be lowered.
static bool dependsOnProcesses(const NameUses &own) {
  return (own.isBufferClear && own.isUsedByBuffer) || (own.isNamedStep && own.isUsedByProperty);
}

/// Returns true if the outside uses of a name (`others`) add steps that the analyzed component lacks in isolation, or
/// that its observers do not expect.
static bool addsUncoveredSteps(const NameUses &own, const NameUses &others) {
  bool communicatesWithin = own.hasSeveralCommunicators && others.firstSenderOrReceiver;
  bool clearsBuffer = own.isBufferClear && own.isUsedByBuffer && others.canHappen();
  // If the action clears a buffer only outside the analyzed component, the parts inside no longer synchronize on it.
  bool makesClearing = others.isBufferClear && !own.isBufferClear && own.firstPlainActionUser;
  return communicatesWithin || clearsBuffer || makesClearing || canOutsideReplaceOwnUser(own, others);
}

/// Returns true if a relabeling that merges two names of the analyzed component, with these uses, changes its steps.
static bool doesMergingChangeSteps(const NameUses &one, const NameUses &other) {
  bool areEnds = (one.isWritten && other.isRead) || (one.isRead && other.isWritten);
  return (areEnds && one.firstSenderOrReceiver != other.firstSenderOrReceiver) || addsUncoveredSteps(one, other) ||
         addsUncoveredSteps(other, one);
}

/// Returns true if several components that clear a buffer may synchronize when analyzed in isolation but not in the
/// system, or vice versa. That depends on the final name of the clear action, and on its other users.
static bool mayChangeClearSynchronization(const NameUses &own, const NameUses &others,
                                          const ComponentOccurrence &copy) {
  auto relabels = [](const LabelOperation *operation) { return operation->kind == LabelOperation::Kind::Relabel; };
  return own.isBufferClear && own.hasSeveralPlainActionUsers &&
         (others.isUsedByBuffer || others.firstSenderOrReceiver || (others.isBufferClear && !own.isUsedByBuffer) ||
          any_of(copy.outerLabelOperators.operations, relabels));
}

static Lowered<std::vector<LabelId>> uncoveredNamesOfInstance(const UsesByName &own, const SystemModel &subject,
                                                              const InstanceContext &place, Lowering &lowering) {
  const Model &model = lowering.theModel();
  Leaves outside = leavesOutside(place, subject, model);
  if (none_of(make_second_range(own), dependsOnProcesses))
    erase_if(outside, [](const SystemLeaf *leaf) { return !leaf->component; });
  ChannelNames names(*place.enclosingSystem, model);
  Lowered<UsesByName> others = usesOf(outside, names, lowering);
  if (!others)
    return std::unexpected(others.error());
  // A relabeling may also merge two names of the analyzed component, so collect the names that map to each label.
  DenseMap<LabelId, SetVector<LabelId>> namesakes;
  std::vector<LabelId> joined;
  for (const auto &[label, uses] : own)
    for (LabelId image : uses.channel
                             ? namesOfChannel(label, *uses.channel, place.occurrence.outerLabelOperators, *model.labels)
                             : labelsInSystem(label, place.occurrence.outerLabelOperators, *model.labels)) {
      LabelId name = names.channelOf(image);
      if (NameUses rest = others->lookup(name);
          addsUncoveredSteps(uses, rest) || mayChangeClearSynchronization(uses, rest, place.occurrence))
        joined.push_back(label);
      for (LabelId other : namesakes[name])
        if (other != label && doesMergingChangeSteps(uses, own.lookup(other)))
          joined.push_back(label);
      namesakes[name].insert(label);
    }
  return joined;
}

static std::vector<InstanceContext> instanceContextsToCheck(const SystemModel &subject, const SystemModel &file,
                                                            const Model &model) {
  std::vector<InstanceContext> places = instanceContextsOf(subject.name, model);
  if (none_of(places, [](const InstanceContext &place) {
        return place.occurrence.hasNoPrefixOrArgs && !place.partners.empty();
      }))
    places.push_back(contextOfInstance(occurrenceInFile(file, subject.name, &subject), file, model));
  return places;
}

static Lowered<UncoveredNames> uncoveredNamesOfSubject(const InterfaceQuestion &question, const SystemModel &subject,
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
    watched[names.channelOf(label)].isUsedByProperty = true;

  UncoveredNames result;
  SystemModel file = systemOfAllDefinitions(model);
  for (const InstanceContext &place : instanceContextsToCheck(subject, file, model))
    for (auto [own, found] : {std::pair(&*alone, &result.nameInSubject), {&watched, &result.nameInProperty}}) {
      Lowered<std::vector<LabelId>> joined = uncoveredNamesOfInstance(*own, subject, place, lowering);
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
    return uncoveredNamesOfSubject(question, *data, lowering);
  // The analyzed part consists of FSP processes, which neither send messages nor clear buffers. So only the named steps
  // of a component can happen without them.
  if (all_of(model.components, [](const ComponentModel &component) { return component.steps.empty(); }))
    return UncoveredNames();
  std::optional<SystemModel> processes =
      flattenToProcesses(question.componentName(model), model, lowering.theEvaluator());
  if (!processes)
    return reportedErrors();
  return uncoveredNamesOfSubject(question, *processes, lowering);
}

} // namespace tenon
