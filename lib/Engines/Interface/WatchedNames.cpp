//===- WatchedNames.cpp - What a property's names mean in an instance -----===//

#include "WatchedNames.h"

#include "tenon/Check/Goals/OpenConditions.h"

using namespace llvm;

namespace tenon {

std::vector<LabelId> labelsOf(const SystemLeaf &leaf, Lowering &lowering) {
  if (!leaf.component) {
    LtsRef process = lowering.process(leaf).value_or(nullptr);
    return process ? process->alphabet().labels() : std::vector<LabelId>();
  }
  std::vector<LabelId> labels = leaf.component->alphabet;
  for (uint32_t channel : concat<const uint32_t>(leaf.component->reads, leaf.component->writes))
    labels.push_back(lowering.theModel().channels[channel].label);
  return labels;
}

Lowered<std::vector<LabelId>> actionsOfProperty(const InterfaceQuestion &question, const SystemModel &subject,
                                                Lowering &lowering) {
  const Model &model = lowering.theModel();
  if (const ObserverModel *observer = model.findObserver(question.propertyName(model))) {
    std::shared_ptr<const BoundObserver> bound = bindObserver(*observer, subject, model, lowering.theDiagnostics());
    if (!bound)
      return reportedErrors();
    return bound->alphabet;
  }
  if (!question.property)
    return std::vector<LabelId>();
  Lowered<LtsRef> property = lowering.lts(*question.property, lowering.channelsOf(subject.name));
  if (!property)
    return std::unexpected(property.error());
  return (*property)->alphabet().labels();
}

/// Matches leaves by position rather than by name, because a system numbers all threads of one definition together.
const SystemLeaf *correspondingLeafInInstance(const SystemLeaf &general, const SystemModel &alone,
                                              const InstanceContext &place) {
  auto isAlike = [&](const SystemLeaf &leaf) { return leaf.definition == general.definition; };
  ptrdiff_t earlier = std::count_if(alone.leaves.data(), &general, isAlike);
  for (const SystemLeaf &leaf : place.enclosingSystem->leaves)
    if (isAlike(leaf) && !isBufferLeaf(leaf) && place.occurrence.leaves.contains(&leaf) && earlier-- == 0)
      return &leaf;
  return nullptr;
}

/// Returns true if the label is a prefix or an extension of one of `others`. For example, `c.1` may be a message on
/// `c`.
static bool overlapsAnyByPrefix(LabelId label, ArrayRef<LabelId> others, const LabelTable &labels) {
  return any_of(others, [&](LabelId other) { return labels.covers(label, other) || labels.covers(other, label); });
}

/// Returns the sorted names that these labels of a leaf have in its system. Individual messages may be renamed
/// separately.
static std::vector<LabelId> sortedSystemLabelsOf(ArrayRef<LabelId> written, const SystemLeaf &leaf,
                                                 const Model &model) {
  std::vector<LabelId> names;
  for (LabelId label : written) {
    std::optional<uint32_t> channel = model.findChannel(label);
    append_range(names, channel ? namesOfChannel(label, model.channels[*channel], leaf, *model.labels)
                                : labelsInSystem(label, leaf, *model.labels));
  }
  model.labels->sortUnique(names);
  return names;
}

/// Returns each label of the leaf, paired with each name that it has at some level of its system.
static std::vector<std::pair<LabelId, LabelId>> namesAtAllLevels(const SystemLeaf &leaf, Lowering &lowering) {
  LabelTable &labels = *lowering.theModel().labels;
  std::vector<std::pair<LabelId, LabelId>> names;
  for (LabelId label : labelsOf(leaf, lowering)) {
    auto note = [&](ArrayRef<LabelId> labelAtLevel, size_t) {
      for (LabelId name : labelAtLevel)
        names.emplace_back(label, name);
    };
    traceLabelRenaming(label, leaf, labels, note);
    if (lowering.theModel().findChannel(label))
      for (const ExtendedLabel &message : extendedLabelsOf(label, leaf, labels))
        traceLabelRenaming(labels.extended(label, message.suffix), leaf, labels, note);
  }
  return names;
}

WatchedNames::WatchedNames(const SystemModel &alone, Lowering &lowering, const InterfaceQuestion &question)
    : isolatedSystem(alone), lowering(lowering), question(question),
      propertyActions(actionsOfProperty(question, alone, lowering).value_or(std::vector<LabelId>())) {}

bool WatchedNames::definitionHasAction(LabelId action) const {
  // `door.open` belongs to `door` only if `door` is a channel, an operation or a step with arguments, and not if it is
  // a plain action.
  const ChannelNames &channels = lowering.channelsOf(isolatedSystem.name);
  auto isAction = [&](LabelId name) {
    return name == action || channels.channelOf(action) == name || channels.channelOf(name) == action;
  };
  return any_of(isolatedSystem.leaves, [&](const SystemLeaf &leaf) {
    return any_of(sortedSystemLabelsOf(labelsOf(leaf, lowering), leaf, model), isAction);
  });
}

/// Compares the names at all nesting levels of the system, because a property can be composed at any of them.
std::vector<LabelId> WatchedNames::namesAddedIn(const InstanceContext &place) const {
  DenseSet<std::pair<LabelId, LabelId>> namedAlone;
  for (const SystemLeaf &leaf : isolatedSystem.leaves)
    for (std::pair<LabelId, LabelId> named : namesAtAllLevels(leaf, lowering))
      namedAlone.insert(named);
  std::vector<LabelId> names;
  for (const SystemLeaf *leaf : place.occurrence.leaves)
    for (std::pair<LabelId, LabelId> named : namesAtAllLevels(*leaf, lowering))
      if (!namedAlone.contains(named))
        names.push_back(named.second);
  return names;
}

/// Returns true if the system contains the property as a part, and renames its `action` to an action of the instance.
bool WatchedNames::isRenamedToInstance(LabelId action, const InstanceContext &place) const {
  for (const SystemLeaf &part : place.enclosingSystem->leaves) {
    if (part.definition != question.propertyName(model) || place.occurrence.leaves.contains(&part))
      continue;
    for (LabelId name : labelsInSystem(action, part, labels))
      for (const SystemLeaf *leaf : place.occurrence.leaves)
        if (overlapsAnyByPrefix(name, sortedSystemLabelsOf(labelsOf(*leaf, lowering), *leaf, model), labels))
          return true;
  }
  return false;
}

std::vector<LabelId> WatchedNames::actionsNewlyMatchedIn(const InstanceContext &place) const {
  if (propertyActions.empty())
    return {};
  std::vector<LabelId> given = namesAddedIn(place), gained;
  for (LabelId action : propertyActions)
    if (overlapsAnyByPrefix(action, given, labels) ||
        (isRenamedToInstance(action, place) && !definitionHasAction(action)))
      gained.push_back(action);
  return gained;
}

std::vector<LabelId> WatchedNames::namesHiddenOrRenamedIn(const InstanceContext &place) const {
  std::vector<LabelId> lost;
  for (const SystemLeaf &general : isolatedSystem.leaves) {
    const SystemLeaf *leaf = correspondingLeafInInstance(general, isolatedSystem, place);
    for (LabelId label : labelsOf(general, lowering)) {
      std::vector<LabelId> byItself = sortedSystemLabelsOf(label, general, model);
      if (byItself != (leaf ? sortedSystemLabelsOf(label, *leaf, model)
                            : sortedSystemLabelsOf(byItself, place.occurrence.outerLabelOperators, model)))
        copy_if(byItself, std::back_inserter(lost),
                [&](LabelId name) { return overlapsAnyByPrefix(name, propertyActions, labels); });
    }
  }
  return lost;
}

std::vector<const SystemLeaf *> WatchedNames::leavesRenamedIn(const InstanceContext &place) const {
  StringSet<> read = namesReadBy(question.propertyName(model), model);
  std::vector<const SystemLeaf *> renamed;
  for (const SystemLeaf &general : isolatedSystem.leaves) {
    StringRef root = StringRef(general.name).take_until([](char c) { return c == '.' || c == '['; });
    if (!general.component || general.component->isShared || isBufferLeaf(general) || !read.contains(root))
      continue;
    if (const SystemLeaf *leaf = correspondingLeafInInstance(general, isolatedSystem, place);
        !leaf || leaf->name != general.name)
      renamed.push_back(&general);
  }
  return renamed;
}

std::string whyPropertyNeedsSystem(const SystemModel &alone, Lowering &lowering, const InterfaceQuestion &question) {
  const Model &model = lowering.theModel();
  WatchedNames names(alone, lowering, question);
  auto isOwn = [&](LabelId action) { return names.definitionHasAction(action); };
  if (all_of(names.actions(), isOwn))
    return "";
  // Accept a system in which some instance keeps the definition's names. The renamed instances are then just part of
  // that instance's environment.
  std::vector<std::pair<const SystemModel *, LabelId>> taken;
  DenseSet<const SystemModel *> withPlainCopy;
  for (const InstanceContext &place : instanceContextsOf(alone.name, model)) {
    std::vector<LabelId> gained = names.actionsNewlyMatchedIn(place);
    if (auto action = find_if_not(gained, isOwn); action != gained.end())
      taken.emplace_back(place.enclosingSystem, *action);
    else if (names.namesAddedIn(place).empty() && names.namesHiddenOrRenamedIn(place).empty())
      withPlainCopy.insert(place.enclosingSystem);
  }
  for (auto [whole, action] : taken)
    if (!withPlainCopy.contains(whole))
      return ("'" + model.labels->text(action) + "' of " + question.propertyName(model) + " may be an action of " +
              alone.name + " in " + whole->name + ", but is none of " + alone.name + " by itself")
          .str();
  return "";
}

} // namespace tenon
