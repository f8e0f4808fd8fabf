//===- SharedActions.cpp - What a component shares with others ------------===//

#include "SharedActions.h"

#include "Occurrences.h"

#include "tenon/Lower/StateNames.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/SetVector.h"

using namespace llvm;

namespace tenon {

namespace {

/// Knows which leaves of a system take part in each of its actions. Properties take part in none.
class ActionUsers {
public:
  ActionUsers(SystemModel flattened, const Model &model) : system(std::move(flattened)), model(model) {}

  /// Adds those of the copy's `labels` to `shared` in which a leaf outside of it takes part.
  LoweredInPlace addShared(const ComponentCopy &copy, ArrayRef<LabelId> labels, Lowering &lowering,
                           DenseSet<LabelId> &shared);

  const SystemModel system;

private:
  LoweredInPlace findUsers(Lowering &lowering);
  std::vector<LabelId> namesOf(LabelId label, const SystemLeaf &leaf) const;
  bool isUsedBy(const DenseSet<const SystemLeaf *> &leaves, ArrayRef<LabelId> names) const;

  const Model &model;
  ChannelNames channels{*model.labels};
  DenseMap<LabelId, std::vector<const SystemLeaf *>> users;
  DenseMap<LabelId, std::vector<const SystemLeaf *>> usersOfValues; ///< These name single values of the channel.
  bool hasUsers = false;
};

/// All questions about one model share this.
struct ModelUsers {
  StringMap<std::shared_ptr<ActionUsers>> composites;
  StringMap<std::vector<ActionUsers *>> containing; ///< It has the composites by the definitions in them.
  std::shared_ptr<ActionUsers> file;                ///< It has a leaf for each definition that is no composite.
};

/// The visible labels by which somebody outside could take part in what the parts of a system say to each other.
struct InnerChannels {
  /// The channels and operations that several components have, and the ends of its buffers that the system uses.
  SetVector<LabelId> ends;
  SetVector<LabelId> clearings;  ///< Of its buffers.
  SetVector<LabelId> bufferEnds; ///< Also those that it leaves to the environment.
};

} // namespace

/// Whoever uses one end of a buffer also has a say in what happens at the other.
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

/// The names that a label of a leaf has in the system. Single values of a channel may have got names of their own.
std::vector<LabelId> ActionUsers::namesOf(LabelId label, const SystemLeaf &leaf) const {
  LabelTable &table = *model.labels;
  std::vector<LabelId> names = labelsInSystem(label, leaf, table);
  if (auto channel = model.findChannel(label))
    for (const LongerLabel &longer : longerLabels(label, leaf, table))
      if (model.channels[*channel].valuesNamed(longer.parts))
        append_range(names, labelsInSystem(table.extended(label, longer.parts), leaf, table));
  return names;
}

LoweredInPlace ActionUsers::findUsers(Lowering &lowering) {
  if (hasUsers)
    return IsLowered;
  users.clear(); // An earlier question may have reached a limit here.
  for (const SystemLeaf &leaf : system.leaves) {
    if (isDeclaredProperty(leaf.definition, model))
      continue;
    std::vector<LabelId> labels;
    if (leaf.component)
      labels = declaredLabels(*leaf.component, model);
    else if (LoweredLts process = lowering.process(leaf))
      labels = process->alphabet().labels();
    else
      return process.failure();
    for (LabelId label : labels) {
      for (LabelId name : namesOf(label, leaf))
        users[name].push_back(&leaf);
      if (auto channel = model.findChannel(label))
        for (LabelId name : labelsInSystem(label, leaf, *model.labels))
          if (leaf.component || !channels.find(name))
            channels.add(name, model.channels[*channel]);
    }
  }
  for (const auto &[name, leaves] : users)
    if (LabelId channel = channels.channelOf(name); channel != name)
      append_range(usersOfValues[channel], leaves);
  hasUsers = true;
  return IsLowered;
}

/// Whether one of the leaves takes part in an action with one of these names, or in one of its values.
bool ActionUsers::isUsedBy(const DenseSet<const SystemLeaf *> &leaves, ArrayRef<LabelId> names) const {
  auto hasUser = [&](const auto &table, LabelId name) {
    auto entry = table.find(name);
    return entry != table.end() && any_of(entry->second, [&](const SystemLeaf *leaf) { return leaves.contains(leaf); });
  };
  return any_of(names, [&](LabelId name) {
    return hasUser(users, name) || hasUser(usersOfValues, name) || hasUser(users, channels.channelOf(name));
  });
}

LoweredInPlace ActionUsers::addShared(const ComponentCopy &copy, ArrayRef<LabelId> labels, Lowering &lowering,
                                      DenseSet<LabelId> &shared) {
  if (LoweredInPlace found = findUsers(lowering); !found)
    return found;
  DenseSet<const SystemLeaf *> partners;
  for (const SystemLeaf &leaf : system.leaves)
    if (!isBufferLeaf(leaf) && !copy.leaves.contains(&leaf))
      partners.insert(&leaf);
  // A buffer only stands for the partners that use it.
  std::vector<const SystemLeaf *> buffers;
  for (const SystemLeaf &buffer : make_filter_range(system.leaves, isBufferLeaf))
    for (LabelId label :
         copy.leaves.contains(&buffer) ? std::vector<LabelId>() : declaredLabels(*buffer.component, model))
      if (isUsedBy(partners, namesOf(label, buffer)))
        buffers.push_back(&buffer);
  partners.insert(buffers.begin(), buffers.end());
  for (LabelId label : labels) {
    auto ofThread = copy.actionsOfThreads.find(label);
    if (isUsedBy(partners, ofThread != copy.actionsOfThreads.end() ? ofThread->second : namesOf(label, copy.outside)))
      shared.insert(label);
  }
  return IsLowered;
}

/// Whether the body of a composite does not tell who takes part in its actions.
static bool hasOpaqueBody(const CompositeModel &composite) {
  return composite.modifiers.property || composite.control != ControlKind::None || !composite.deferredErrors.empty();
}

static Lowered<SystemModel> leavesOfComposite(const CompositeModel &composite, Lowering &lowering) {
  const Model &model = lowering.theModel();
  if (const SystemModel *data = model.findSystem(composite.name.text))
    return SystemModel(*data);
  Budget::Limit limit = Budget::Limit::None;
  auto isWithinBudget = [&](size_t leaves) {
    limit = lowering.pollBudget(leaves);
    return limit == Budget::Limit::None;
  };
  std::optional<SystemModel> system =
      flatten(&composite, {}, model, lowering.theEvaluator(), {hasOpaqueBody, isWithinBudget});
  if (!system)
    return LoweringFailure::at(limit, lowering.theBudget());
  return std::move(*system);
}

static SystemModel leavesOfFile(const Model &model) {
  SystemModel system;
  for (const DefinitionRef &definition : model.definitions) {
    if (definition.kind == DefinitionKind::Composite)
      continue;
    SystemLeaf &leaf = system.leaves.emplace_back();
    leaf.kind = definition.kind;
    leaf.definition = model.definitionName(definition).str();
    if (definition.kind == DefinitionKind::Component)
      leaf.component = &model.components[definition.index];
  }
  return system;
}

static LoweredInPlace listSystems(ModelUsers &known, Lowering &lowering) {
  if (known.file)
    return IsLowered;
  const Model &model = lowering.theModel();
  for (const CompositeModel &composite : model.composites) {
    if (hasOpaqueBody(composite) || known.composites.contains(composite.name.text))
      continue;
    Lowered<SystemModel> system = leavesOfComposite(composite, lowering);
    if (!system)
      return system.failure();
    auto users = std::make_shared<ActionUsers>(std::move(*system), model);
    known.composites[composite.name.text] = users;
    StringSet<> parts;
    for (const SystemLeaf &leaf : users->system.leaves) {
      parts.insert(leaf.definition);
      for (const LabelOperation *operation : leaf.operations)
        if (operation->kind == LabelOperation::Kind::Enclose)
          parts.insert(operation->composite->name.text);
    }
    for (StringRef part : parts.keys())
      known.containing[part].push_back(users.get());
  }
  known.file = std::make_shared<ActionUsers>(leavesOfFile(model), model);
  return IsLowered;
}

/// The component among the definitions of the file, where a system stands for its parts.
static ComponentCopy occurrenceInFile(const ModelUsers &known, StringRef name, const SystemModel *parts) {
  StringSet<> own{name};
  if (parts)
    for (const SystemLeaf &leaf : parts->leaves)
      own.insert(leaf.definition);
  ComponentCopy copy;
  for (const SystemLeaf &leaf : known.file->system.leaves)
    if (own.contains(leaf.definition))
      copy.leaves.insert(&leaf);
  return copy;
}

Lowered<DenseSet<LabelId>> sharedActions(Lowering &lowering, const DefinitionRef &component, ArrayRef<LabelId> labels,
                                         bool isMayMust) {
  const Model &model = lowering.theModel();
  auto &known = lowering.memo<ModelUsers>();
  if (LoweredInPlace listed = listSystems(known, lowering); !listed)
    return listed.failure();
  StringRef name = model.definitionName(component);
  DenseSet<LabelId> shared, sharedByVariants, sharedFurtherOut;
  bool isPart = false;
  for (ActionUsers *users : known.containing.lookup(name))
    for (const ComponentCopy &copy : occurrencesIn(users->system, name, model)) {
      bool ignoresNesting = users->system.isFlat || (isMayMust && model.findSystem(users->system.name));
      bool isDirect = !copy.isNested || ignoresNesting;
      isPart |= isDirect && copy.isPlain && !neighborhoodOf(copy, users->system, model).partners.empty();
      DenseSet<LabelId> &found = !isDirect ? sharedFurtherOut : copy.isPlain ? shared : sharedByVariants;
      if (LoweredInPlace added = users->addShared(copy, labels, lowering, found); !added)
        return added.failure();
    }
  if (!isPart) {
    std::shared_ptr<ActionUsers> composite = known.composites.lookup(name);
    ComponentCopy copy = occurrenceInFile(known, name, composite ? &composite->system : model.findSystem(name));
    if (LoweredInPlace added = known.file->addShared(copy, labels, lowering, shared); !added)
      return added.failure();
  }
  // A component that shares nothing shows all its actions. Its parts and its other copies must not narrow that.
  if (shared.empty())
    return shared;
  bool seesParts = isMayMust && component.kind == DefinitionKind::Composite;
  if (seesParts)
    if (LoweredInPlace added = known.file->addShared(ComponentCopy(), labels, lowering, shared); !added)
      return added.failure();
  if (!isPart || seesParts)
    shared.insert(sharedFurtherOut.begin(), sharedFurtherOut.end());
  shared.insert(sharedByVariants.begin(), sharedByVariants.end());
  return shared;
}

/// The names in the system of the channels and operations of which a leaf has an end.
static SetVector<LabelId> channelsOfLeaf(const SystemLeaf &leaf, const Model &model) {
  SetVector<LabelId> names;
  if (leaf.component)
    for (uint32_t number : concat<const uint32_t>(leaf.component->reads, leaf.component->writes))
      for (LabelId name : labelsInSystem(model.channels[number].label, leaf, *model.labels))
        names.insert(name);
  return names;
}

static InnerChannels innerChannels(const SystemModel &system, const Model &model) {
  DenseSet<LabelId> used;
  InnerChannels inner;
  for (const SystemLeaf &leaf : system.leaves)
    if (!isBufferLeaf(leaf))
      for (LabelId name : channelsOfLeaf(leaf, model))
        if (!used.insert(name).second)
          inner.ends.insert(name);
  for (const SystemLeaf &buffer : make_filter_range(system.leaves, isBufferLeaf)) {
    for (LabelId end : channelsOfLeaf(buffer, model)) {
      inner.bufferEnds.insert(end);
      if (used.contains(end))
        inner.ends.insert(end);
    }
    for (LabelId clearing : labelsInSystem(buffer.component->alphabet.front(), buffer, *model.labels))
      inner.clearings.insert(clearing);
  }
  for (SetVector<LabelId> *labels : {&inner.ends, &inner.clearings})
    labels->remove_if([&](LabelId name) { return model.labels->isTagged(name); });
  return inner;
}

/// The ends that a partner has, and both ends of each buffer that it brings along. A relabelling may join the far end
/// of that to another channel. `taken` has the ends of the buffers that are not its own.
static std::vector<LabelId> endsOfPartner(const SystemLeaf &partner, const DenseSet<LabelId> &taken,
                                          const Model &model) {
  std::vector<LabelId> ends;
  if (!partner.component)
    return ends;
  for (uint32_t number : concat<const uint32_t>(partner.component->reads, partner.component->writes)) {
    const ChannelModel &channel = model.channels[number];
    std::vector<LabelId> near = labelsInSystem(channel.label, partner, *model.labels);
    append_range(ends, near);
    if (channel.buffer && none_of(near, [&](LabelId end) { return taken.contains(end); }))
      for (uint32_t end : concat<const uint32_t>(channel.buffer->reads, channel.buffer->writes))
        append_range(ends, labelsInSystem(model.channels[end].label, partner, *model.labels));
  }
  return ends;
}

/// The names in the system of the plain actions of a leaf.
static Lowered<std::vector<LabelId>> actionsOfLeaf(const SystemLeaf &leaf, Lowering &lowering) {
  std::vector<LabelId> actions, names;
  if (leaf.component)
    actions = leaf.component->alphabet;
  else if (LoweredLts process = lowering.process(leaf))
    actions = process->alphabet().labels();
  else
    return process.failure();
  for (LabelId action : actions)
    append_range(names, labelsInSystem(action, leaf, *lowering.theModel().labels));
  return names;
}

Lowered<std::vector<LabelId>> innerChannelsUsedOutside(Lowering &lowering, const SystemModel &system) {
  const Model &model = lowering.theModel();
  InnerChannels inner = innerChannels(system, model);
  if (inner.ends.empty() && inner.clearings.empty())
    return std::vector<LabelId>();
  std::vector<Neighborhood> places = neighborhoodsOf(system.name, model);
  if (none_of(places, [](const Neighborhood &place) { return place.copy.isPlain && !place.partners.empty(); })) {
    auto &known = lowering.memo<ModelUsers>();
    if (LoweredInPlace listed = listSystems(known, lowering); !listed)
      return listed.failure();
    places.push_back(neighborhoodOf(occurrenceInFile(known, system.name, &system), known.file->system, model));
  }
  SetVector<LabelId> found;
  for (const Neighborhood &place : places) {
    auto addUsed = [&](const SetVector<LabelId> &labels, ArrayRef<LabelId> used) {
      for (LabelId label : labels)
        for (LabelId name : labelsInSystem(label, place.copy.outside, *model.labels))
          if (is_contained(used, name))
            found.insert(label);
    };
    DenseSet<LabelId> taken;
    for (LabelId end : inner.bufferEnds)
      for (LabelId name : labelsInSystem(end, place.copy.outside, *model.labels))
        taken.insert(name);
    for (const SystemLeaf *partner : place.partners) {
      addUsed(inner.ends, endsOfPartner(*partner, taken, model));
      if (inner.clearings.empty())
        continue;
      Lowered<std::vector<LabelId>> actions = actionsOfLeaf(*partner, lowering);
      if (!actions)
        return actions.failure();
      addUsed(inner.clearings, *actions);
    }
  }
  return std::vector<LabelId>(found.begin(), found.end());
}

} // namespace tenon
