//===- SharedActions.cpp - The shared actions of a component --------------===//
//
// The partners of a component are the other parts of its compositions or, if it is in none, each other component and
// process of the file. Properties are not partners. With the method maymust, a composition also exposes each action
// that any process or component of the file has, even one of its own parts.
//
//===----------------------------------------------------------------------===//

#include "SharedActions.h"

#include "Occurrences.h"

#include "tenon/Lower/Processes/StateNames.h"

#include "llvm/ADT/STLExtras.h"

using namespace llvm;

namespace tenon {

namespace {

/// An index of the processes and components (leaves) that take part in each action of a system, excluding properties.
class ActionUsers {
public:
  ActionUsers(SystemModel flattened, const Model &model) : system(std::move(flattened)), model(model) {}

  /// Adds to `shared` those of the instance's `labels` in which a leaf outside the instance takes part.
  Lowered<void> collectSharedLabels(const ComponentOccurrence &copy, ArrayRef<LabelId> labels, Lowering &lowering,
                                    DenseSet<LabelId> &shared);

  const SystemModel system;

private:
  Lowered<void> buildUserIndex(Lowering &lowering);
  std::vector<LabelId> systemLabelsOf(LabelId label, const SystemLeaf &leaf) const;
  bool isUsedBy(const DenseSet<const SystemLeaf *> &leaves, ArrayRef<LabelId> names) const;

  const Model &model;
  ChannelNames channels{*model.labels};
  DenseMap<LabelId, std::vector<const SystemLeaf *>> usersOfLabel;
  DenseMap<LabelId, std::vector<const SystemLeaf *>>
      usersOfChannelMessages; ///< The users of each channel's individual values.
  bool isIndexBuilt = false;
};

/// A cache of which components take part in each action, for all systems of one model. All questions share it.
struct ActionUsersCache {
  StringMap<std::shared_ptr<ActionUsers>> byComposite;
  StringMap<std::vector<ActionUsers *>> byContainedDefinition; ///< The composites that contain each definition.
  std::shared_ptr<ActionUsers>
      forWholeFile; ///< The users of each action among all non-composite definitions of the file.
};

} // namespace

/// Returns the actions and channels of a component. Using one end of a buffer counts as using all the buffer's labels,
/// since it affects the other end.
static std::vector<LabelId> declaredLabels(const ComponentModel &component, const Model &model) {
  std::vector<LabelId> labels = component.alphabet;
  for (uint32_t number : concat<const uint32_t>(component.reads, component.writes)) {
    const ChannelModel &channel = model.channels[number];
    labels.push_back(channel.label);
    if (channel.buffer && !component.isBuffer)
      append_range(labels, declaredLabels(*channel.buffer, model));
  }
  return labels;
}

/// Returns the names that a label of a leaf has in the system.
std::vector<LabelId> ActionUsers::systemLabelsOf(LabelId label, const SystemLeaf &leaf) const {
  if (auto channel = model.findChannel(label))
    return namesOfChannel(label, model.channels[*channel], leaf, *model.labels);
  return labelsInSystem(label, leaf, *model.labels);
}

Lowered<void> ActionUsers::buildUserIndex(Lowering &lowering) {
  if (isIndexBuilt)
    return {};
  usersOfLabel.clear(); // An earlier call may have stopped halfway at a limit.
  for (const SystemLeaf &leaf : system.leaves) {
    if (isDeclaredProperty(leaf.definition, model))
      continue;
    std::vector<LabelId> labels;
    if (leaf.component)
      labels = declaredLabels(*leaf.component, model);
    else if (Lowered<LtsRef> process = lowering.process(leaf))
      labels = (*process)->alphabet().labels();
    else
      return std::unexpected(process.error());
    for (LabelId label : labels) {
      for (LabelId name : systemLabelsOf(label, leaf))
        usersOfLabel[name].push_back(&leaf);
      if (auto channel = model.findChannel(label))
        for (LabelId name : labelsInSystem(label, leaf, *model.labels))
          if (leaf.component || !channels.find(name))
            channels.add(name, model.channels[*channel]);
    }
  }
  for (const auto &[name, leaves] : usersOfLabel)
    if (LabelId channel = channels.channelOf(name); channel != name)
      append_range(usersOfChannelMessages[channel], leaves);
  isIndexBuilt = true;
  return {};
}

/// Returns true if one of the leaves takes part in an action with one of these names, or in one of its values.
bool ActionUsers::isUsedBy(const DenseSet<const SystemLeaf *> &leaves, ArrayRef<LabelId> names) const {
  auto hasUser = [&](const auto &table, LabelId name) {
    auto entry = table.find(name);
    return entry != table.end() && any_of(entry->second, [&](const SystemLeaf *leaf) { return leaves.contains(leaf); });
  };
  return any_of(names, [&](LabelId name) {
    return hasUser(usersOfLabel, name) || hasUser(usersOfChannelMessages, name) ||
           hasUser(usersOfLabel, channels.channelOf(name));
  });
}

Lowered<void> ActionUsers::collectSharedLabels(const ComponentOccurrence &copy, ArrayRef<LabelId> labels,
                                               Lowering &lowering, DenseSet<LabelId> &shared) {
  if (Lowered<void> found = buildUserIndex(lowering); !found)
    return found;
  DenseSet<const SystemLeaf *> partners;
  for (const SystemLeaf &leaf : system.leaves)
    if (!isBufferLeaf(leaf) && !copy.leaves.contains(&leaf))
      partners.insert(&leaf);
  // A buffer outside the instance counts as a partner only if some component outside the instance uses it.
  std::vector<const SystemLeaf *> buffers;
  for (const SystemLeaf &buffer : make_filter_range(system.leaves, isBufferLeaf))
    for (LabelId label :
         copy.leaves.contains(&buffer) ? std::vector<LabelId>() : declaredLabels(*buffer.component, model))
      if (isUsedBy(partners, systemLabelsOf(label, buffer)))
        buffers.push_back(&buffer);
  partners.insert(buffers.begin(), buffers.end());
  for (LabelId label : labels) {
    auto ofThread = copy.actionsOfThreads.find(label);
    if (isUsedBy(partners, ofThread != copy.actionsOfThreads.end() ? ofThread->second
                                                                   : systemLabelsOf(label, copy.outerLabelOperators)))
      shared.insert(label);
  }
  return {};
}

/// Returns true if flattening a composite does not reveal who takes part in its actions: it is a property, is a
/// controller problem, or has errors.
static bool hasOpaqueBody(const CompositeModel &composite) {
  return composite.modifiers.property || composite.control != ControlKind::None || !composite.deferredErrors.empty();
}

static Lowered<SystemModel> leavesOfComposite(const CompositeModel &composite, Lowering &lowering) {
  const Model &model = lowering.theModel();
  if (const SystemModel *data = model.findSystem(composite.name.text))
    return SystemModel(*data);
  Budget::Limit limit = Budget::Limit::None;
  auto isWithinBudget = [&](size_t) {
    limit = lowering.pollBudget(0);
    return limit == Budget::Limit::None;
  };
  std::optional<SystemModel> system =
      flatten(&composite, {}, model, lowering.theEvaluator(), {hasOpaqueBody, isWithinBudget});
  if (!system)
    return std::unexpected(LoweringFailure::fromLimit(limit, lowering.theBudget()));
  return std::move(*system);
}

static Lowered<void> fillActionUsersCache(ActionUsersCache &known, Lowering &lowering) {
  if (known.forWholeFile)
    return {};
  const Model &model = lowering.theModel();
  for (const CompositeModel &composite : model.composites) {
    if (hasOpaqueBody(composite) || known.byComposite.contains(composite.name.text))
      continue;
    Lowered<SystemModel> system = leavesOfComposite(composite, lowering);
    if (!system)
      return std::unexpected(system.error());
    auto users = std::make_shared<ActionUsers>(std::move(*system), model);
    known.byComposite[composite.name.text] = users;
    StringSet<> parts;
    for (const SystemLeaf &leaf : users->system.leaves) {
      parts.insert(leaf.definition);
      for (const LabelOperation *operation : leaf.operations)
        if (operation->kind == LabelOperation::Kind::CompositeBoundary)
          parts.insert(operation->composite->name.text);
    }
    for (StringRef part : parts.keys())
      known.byContainedDefinition[part].push_back(users.get());
  }
  known.forWholeFile = std::make_shared<ActionUsers>(systemOfAllDefinitions(model), model);
  return {};
}

Lowered<DenseSet<LabelId>> sharedActions(Lowering &lowering, const DefinitionRef &component, ArrayRef<LabelId> labels,
                                         bool isMayMust) {
  const Model &model = lowering.theModel();
  auto &known = lowering.memo<ActionUsersCache>();
  if (Lowered<void> listed = fillActionUsersCache(known, lowering); !listed)
    return std::unexpected(listed.error());
  StringRef name = model.definitionName(component);
  DenseSet<LabelId> shared, sharedByVariants, sharedFurtherOut;
  bool isPart = false;
  for (ActionUsers *users : known.byContainedDefinition.lookup(name))
    for (const ComponentOccurrence &copy : occurrencesIn(users->system, name, model)) {
      bool ignoresNesting = users->system.hasProvidersOrBuffers || (isMayMust && model.findSystem(users->system.name));
      bool isDirect = !copy.isNested || ignoresNesting;
      isPart |= isDirect && copy.hasNoPrefixOrArgs && !contextOfInstance(copy, users->system, model).partners.empty();
      DenseSet<LabelId> &found = !isDirect ? sharedFurtherOut : copy.hasNoPrefixOrArgs ? shared : sharedByVariants;
      if (Lowered<void> added = users->collectSharedLabels(copy, labels, lowering, found); !added)
        return std::unexpected(added.error());
    }
  if (!isPart) {
    std::shared_ptr<ActionUsers> composite = known.byComposite.lookup(name);
    ComponentOccurrence copy =
        occurrenceInFile(known.forWholeFile->system, name, composite ? &composite->system : model.findSystem(name));
    if (Lowered<void> added = known.forWholeFile->collectSharedLabels(copy, labels, lowering, shared); !added)
      return std::unexpected(added.error());
  }
  // An empty result means that all actions are visible. So return it before adding the actions shared with the
  // component's own parts or its other instances, which would hide all the rest.
  if (shared.empty())
    return shared;
  bool seesParts = isMayMust && component.kind == DefinitionKind::Composite;
  if (seesParts)
    if (Lowered<void> added = known.forWholeFile->collectSharedLabels(ComponentOccurrence(), labels, lowering, shared);
        !added)
      return std::unexpected(added.error());
  if (!isPart || seesParts)
    shared.insert(sharedFurtherOut.begin(), sharedFurtherOut.end());
  shared.insert(sharedByVariants.begin(), sharedByVariants.end());
  return shared;
}

} // namespace tenon
