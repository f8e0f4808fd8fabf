//===- Copies.cpp - The instances (copies) of definitions in a network ----===//

#include "Copies.h"

#include "Interference.h"

#include "tenon/Check/Goals/Engine.h"
#include "tenon/Lower/ModelFeatures.h"
#include "tenon/Lower/ProgramLowering.h"

#include "llvm/ADT/Sequence.h"

using namespace llvm;

namespace tenon {

//===----------------------------------------------------------------------===//
// Names
//===----------------------------------------------------------------------===//

/// Returns the labels of a leaf's definition before any relabeling, each with its channel if it carries values.
static MapVector<LabelId, const ChannelModel *> labelsBeforeRelabeling(const SystemLeaf &leaf, Lowering &lowering) {
  LabelTable &labels = *lowering.theModel().labels;
  MapVector<LabelId, const ChannelModel *> written;
  for (LabelId label : leaf.component ? leaf.component->alphabet : (*lowering.process(leaf))->alphabet().labels())
    written[label] = nullptr;
  if (!leaf.component)
    return written;
  for (const ChannelModel &step : leaf.component->steps)
    if (step.message)
      written[step.label] = &step;
  for (uint32_t number : concat<const uint32_t>(leaf.component->reads, leaf.component->writes)) {
    const ChannelModel &channel = lowering.theModel().channels[number];
    written[channel.label] = &channel;
    for (const ExtendedLabel &value : extendedLabelsOf(channel.label, leaf, labels))
      written.insert({labels.extended(channel.label, value.suffix), nullptr});
  }
  return written;
}

/// Intersects the labels `known` so far for a synchronization rule with those that another participant gives it, since
/// all participants must agree. Takes the union if they have no label in common.
static void intersectRuleLabels(SmallVector<SyncRuleLabel, 1> &known, ArrayRef<SyncRuleLabel> others) {
  SmallVector<SyncRuleLabel, 1> common;
  for (const SyncRuleLabel &name : others)
    if (const auto *same = find_if(known, [&](SyncRuleLabel old) { return old.label == name.label; });
        same != known.end())
      common.push_back(name.channel == LabelTable::Tau || same->delivery != Delivery::Complete ? *same : name);
  if (common.empty())
    append_range(known, others);
  else
    known = common;
}

namespace {
/// An action or channel of a component, with its label in the definition of the instance that contains the component.
struct DefinitionLevelAction {
  LabelId label;
  const ChannelModel *channel;
};
/// The actions of a component, indexed by the label that they have in the whole system, without any tag for hiding.
using ActionsBySystemLabel = DenseMap<LabelId, SmallVector<DefinitionLevelAction, 1>>;
} // namespace

/// Returns the entry of `actions` that a step's label, such as `c.1`, belongs to. That is the label itself, or else the
/// channel `c` that carries this message, or else the longest prefix (for a process that observes a channel).
static LabelId matchingAction(LabelId label, const ActionsBySystemLabel &actions, const LabelTable &labels) {
  SmallVector<LabelId, 4> names = labels.prefixes(label);
  erase_if(names, [&](LabelId name) { return !actions.contains(name); });
  if (actions.contains(label) || names.empty())
    return label;
  for (LabelId name : names)
    for (const DefinitionLevelAction &action : actions.at(name))
      if (action.channel && action.channel->messageNamed(labels.after(name, label)))
        return name;
  return names.front();
}

/// Adds the actions of the component `number` to the instance `copy`. Also records the labels that the component's
/// synchronization rules have in the instance's definition.
static void addLabelsOfLeaf(DefinitionCopy &copy, uint32_t number, const LeafNetwork &whole, Lowering &lowering) {
  LabelTable &labels = *whole.network.table;
  const SystemLeaf &leaf = whole.system.leaves[number];
  size_t level = leaf.operations.size() - copy.instantiation.operations.size();
  ActionsBySystemLabel shown, hidden;
  for (const auto &written : labelsBeforeRelabeling(leaf, lowering))
    traceLabelRenaming(written.first, leaf, labels, [&](ArrayRef<LabelId> labelAtLevel, size_t hiddenAt) {
      (labels.scope(labelAtLevel.back()) == 0 ? shown : hidden)[labels.plain(labelAtLevel.back())].push_back(
          {labelAtLevel[level], written.second});
      if (hiddenAt < level)
        return;
      copy.actions.insert(labelAtLevel[level]);
      if (!written.second) {
        if (leaf.component && is_contained(leaf.component->alphabet, written.first))
          copy.plainActions.insert(labelAtLevel[level]);
        return;
      }
      if (!copy.channels.find(labelAtLevel[level]))
        copy.channels.add(labelAtLevel[level], *written.second);
      if (leaf.component->isStep(written.first)) // A named step with arguments is neither a send nor a receive.
        return;
      uint32_t channel = *lowering.theModel().findChannel(written.first);
      ChannelUse &use = copy.channelUses[labelAtLevel[level]];
      use.reads |= is_contained(leaf.component->reads, channel);
      use.writes |= is_contained(leaf.component->writes, channel);
      use.leaves.insert(number);
    });
  for (LabelId rule : whole.network.components[number].lts->alphabet().labels()) {
    const ActionsBySystemLabel &inner = whole.network.visibleLabelOf(rule) == LabelTable::Tau ? hidden : shown;
    LabelId seen = whole.network.labelOf(rule), label = labels.plain(seen == LabelTable::Tau ? rule : seen);
    LabelId name = matchingAction(label, inner, labels);
    LabelPath values = labels.after(name, label);
    SmallVector<SyncRuleLabel, 1> names;
    for (const DefinitionLevelAction &action : inner.lookup(name)) {
      std::optional<NamedMessage> message =
          action.channel && !values.empty() ? action.channel->messageNamed(values) : std::nullopt;
      names.push_back({labels.extended(action.label, values), values.empty() ? LabelTable::Tau : action.label,
                       message ? message->delivery : Delivery::Complete});
    }
    intersectRuleLabels(copy.localLabelsOfRule[rule], names);
  }
}

bool DefinitionCopy::hasActionOrMessage(LabelId label) const {
  std::optional<ChannelNames::SplitLabel> suffix = channels.splitAtChannel(label);
  return actions.contains(label) || (suffix && suffix->isDeliveredMessage());
}

std::vector<Component> DefinitionCopy::componentsIn(const LeafNetwork &whole) const {
  std::vector<Component> components;
  components.reserve(leaves.size());
  for (uint32_t number : leaves)
    components.push_back(whole.network.components[number]);
  return components;
}

//===----------------------------------------------------------------------===//
// Networks
//===----------------------------------------------------------------------===//

bool labelAlwaysLeadsToError(const Lts &lts, LabelId label) {
  std::optional<Action> action = lts.alphabet().find(label);
  return action && all_of(seq(lts.stateCount()), [&](StateId s) {
           return all_of(lts.successors(s, *action), [](const Transition &t) { return t.target == ErrorState; });
         });
}

static Expected<Lowered<LeafNetwork>> makeLeafNetwork(SystemModel system, Lowered<Network> network,
                                                      Lowering &lowering) {
  if (!network)
    return std::unexpected(network.error());
  if (network->components.size() != system.leaves.size())
    return createStringError("some parts of '" + system.name + "' have to be composed first");
  LeafNetwork whole;
  whole.system = std::move(system);
  whole.network = std::move(*network);
  whole.topLevelLabelsOfRule = isolatedCopyOf("", {}, whole, lowering).localLabelsOfRule;
  for (const auto &[rule, names] : whole.topLevelLabelsOfRule)
    for (const SyncRuleLabel &name : names) {
      auto fails = [rule = rule](const Component &part) { return labelAlwaysLeadsToError(*part.lts, rule); };
      if (name.delivery != Delivery::Complete && any_of(whole.network.components, fails))
        whole.failingRules.insert(rule);
    }
  return Lowered<LeafNetwork>(std::move(whole));
}

static FlatteningOptions flatteningOptionsOf(const Lowering &lowering) {
  return {[isLtsa = lowering.language().ltsa](const CompositeModel &inner) {
            return !inner.system && (mustStayOneLeaf(inner) || (isLtsa && inner.hiding));
          },
          [](size_t) { return true; }};
}

Expected<Lowered<LeafNetwork>> leafNetworkOf(StringRef system, Lowering &lowering) {
  const Model &model = lowering.theModel();
  std::optional<DefinitionRef> definition = model.findDefinition(system);
  const CompositeModel *composite = model.findComposite(system);
  if (definition && (definition->kind != DefinitionKind::Composite || composite->modifiers.property ||
                     composite->control != ControlKind::None))
    return createStringError("'" + system + "' is no composition of parts");
  if (const SystemModel *data = model.findSystem(system)) {
    if (std::string why = whyDeclined(featuresOf(*data), FeaturesKeptByDecomposition); !why.empty())
      return createStringError(why);
    Lowered<Network> parts = lowering.extendedNetwork(*data, [](ProgramSystem &) {});
    if (!parts && parts.error().cannotDecompose)
      return createStringError(parts.error().reason);
    return makeLeafNetwork(*data, std::move(parts), lowering);
  }
  Lowered<Network> network = lowering.networkNamed(system);
  std::optional<SystemModel> leaves =
      network ? flatten(composite, {}, model, lowering.theEvaluator(), flatteningOptionsOf(lowering)) : std::nullopt;
  if (!leaves)
    return std::unexpected(network.error_or({}));
  return makeLeafNetwork(std::move(*leaves), std::move(network), lowering);
}

/// Moves one program's steps on a channel to a synchronization rule of their own, so that they need no partner within
/// the system. The environment is then their partner.
static void connectChannelToEnvironment(ProgramSystem &system, size_t user, LabelId channel) {
  Program &program = system.components[user];
  LabelId own = system.labels->variant(channel, user, "open");
  system.seenAs.insert({own, system.visible(channel)});
  std::ranges::replace(program.channels, channel, own);
  llvm::sort(program.channels);
  for (ProgramTransition &transition : program.transitions)
    if (transition.action.label == channel)
      transition.action.label = own;
}

/// Connects the environment to each user of a visible channel that the system only writes or only reads, and removes
/// hidden operations that have no caller. Returns a channel that could not be connected because a process observes it,
/// if there is one.
static std::optional<LabelId> openToEnvironment(ProgramSystem &system, const ChannelNames &channels) {
  MapVector<LabelId, std::vector<size_t>> users;
  DenseSet<LabelId> read, written;
  std::vector<LabelId> events;
  for (auto [number, program] : enumerate(system.components)) {
    for (LabelId channel : program.channels)
      users[channel].push_back(number);
    for (LabelId event : program.events)
      events.push_back(system.labels->plain(event));
    for (const ProgramTransition &transition : program.transitions)
      if (transition.action.communicates())
        (transition.action.kind == ActionKind::Read ? read : written).insert(transition.action.label);
  }
  for (const auto &entry : users) {
    LabelId channel = entry.first, seen = system.visible(channel);
    if (seen == LabelTable::Tau && !written.contains(channel))
      erase_if(system.components[entry.second.front()].transitions,
               [&](const ProgramTransition &t) { return t.action.label == channel && t.action.isOperation(); });
    if (seen == LabelTable::Tau || entry.second.size() == 1 || read.contains(channel) == written.contains(channel))
      continue;
    if (any_of(events, [&](LabelId event) { return channels.channelOf(event) == seen; }))
      return seen;
    for (size_t user : entry.second)
      connectChannelToEnvironment(system, user, channel);
  }
  return std::nullopt;
}

Expected<Lowered<LeafNetwork>> isolatedLeafNetwork(StringRef definition, ArrayRef<Value> arguments, Lowering &lowering,
                                                   ArrayRef<ChangedVariable> changed) {
  const Model &model = lowering.theModel();
  std::optional<SystemModel> system =
      flattenIsolated(definition, arguments, model, lowering.theEvaluator(), flatteningOptionsOf(lowering));
  if (!system)
    return reportedErrors();
  Lowered<Network> network = notLowered();
  if (any_of(system->leaves, [](const SystemLeaf &leaf) { return leaf.component != nullptr; })) {
    if (std::string why = whyDeclined(featuresOf(*system), FeaturesKeptByDecomposition); !why.empty())
      return createStringError(why);
    std::optional<LabelId> closed;
    network = lowering.extendedNetwork(*system, [&](ProgramSystem &programs) {
      closed = openToEnvironment(programs, ChannelNames(*system, model));
      addInterference(programs, changed);
    });
    if (!network && network.error().cannotDecompose)
      return createStringError(network.error().reason);
    if (closed)
      return createStringError("a process of '" + definition + "' follows the channel '" + model.labels->text(*closed) +
                               "', on which several of its components wait for the environment");
  } else if (const CompositeModel *composite = model.findComposite(definition);
             model.findDefinition(definition)->kind == DefinitionKind::Composite &&
             !flatteningOptionsOf(lowering).staysWhole(*composite)) {
    network = lowering.compositeNetwork(*composite, arguments);
  } else if (Lowered<LtsRef> lts = lowering.process(system->leaves.front())) {
    network = singleComponentNetwork(*lts);
  } else {
    return std::unexpected(lts.error());
  }
  Expected<Lowered<LeafNetwork>> alone = makeLeafNetwork(std::move(*system), std::move(network), lowering);
  if (alone && *alone)
    (*alone)->isIsolated = true;
  return alone;
}

//===----------------------------------------------------------------------===//
// Copies
//===----------------------------------------------------------------------===//

DefinitionCopy isolatedCopyOf(StringRef definition, ArrayRef<Value> arguments, const LeafNetwork &alone,
                              Lowering &lowering) {
  DefinitionCopy copy(*alone.network.table);
  copy.name = alone.system.name;
  copy.isWholeNetwork = true;
  copy.instantiation.definition = definition;
  copy.instantiation.arguments = arguments;
  for (uint32_t number = 0; number < alone.system.leaves.size(); ++number)
    addLabelsOfLeaf(copy, copy.leaves.emplace_back(number), alone, lowering);
  return copy;
}

/// Assigns an implicit component (a buffer or a holder of shared variables) to an instance. A buffer goes to the first
/// instance that both reads and writes it. Shared variables go to the instance that uses them, which must be the only
/// one.
static Error assignImplicitLeafToCopy(uint32_t number, MutableArrayRef<DefinitionCopy> copies,
                                      const SystemModel &system, const Model &model) {
  const SystemLeaf &implicit = system.leaves[number];
  auto usesIt = [&](const SystemLeaf &leaf) {
    return implicit.component->isShared && leaf.component &&
           any_of(leaf.component->shared, [&](const VariableModel &used) {
             return is_contained(map_range(implicit.component->variables, std::mem_fn(&VariableModel::name)),
                                 used.name);
           });
  };
  for (DefinitionCopy &copy : copies) {
    std::vector<SystemLeaf> own;
    append_range(own, map_range(copy.leaves, [&](uint32_t leaf) { return system.leaves[leaf]; }));
    if (implicit.component->isBuffer ? !leavesReadAndWriteBuffer(own, implicit, model) : none_of(own, usesIt))
      continue;
    for (auto [other, leaf] : enumerate(system.leaves))
      if (usesIt(leaf) && !is_contained(copy.leaves, other))
        return make_error<UnsuitableSystem>(
            "the contract of '" + copy.instantiation.definition + "' cannot stand for " + copy.name +
            ", which shares the variable '" + implicit.definition + "' with " + leaf.name +
            "; contracts speak of actions, messages and calls, so give one to a composition of all its users");
    copy.leaves.push_back(number);
    break;
  }
  return Error::success();
}

Expected<std::vector<DefinitionCopy>> copiesOf(const StringSet<> &definitions, const LeafNetwork &whole,
                                               Lowering &lowering, const DefinitionCopy *within) {
  const Model &model = lowering.theModel();
  std::vector<DefinitionCopy> copies;
  const LabelOperation *last =
      nullptr; // The boundary of the composite whose components are being collected. They are consecutive.
  size_t outerLevels = within && !within->isWholeNetwork ? within->instantiation.operations.size() + 1 : 0;
  for (auto [number, leaf] : enumerate(whole.system.leaves)) {
    if (within && !binary_search(within->leaves, number))
      continue;
    if (isBufferOrMemory(leaf)) {
      if (Error error = assignImplicitLeafToCopy(number, copies, whole.system, model))
        return error;
      continue;
    }
    auto border = find_if(drop_begin(reverse(leaf.operations), outerLevels), [&](const LabelOperation *operation) {
      return operation->kind == LabelOperation::Kind::CompositeBoundary &&
             definitions.contains(operation->composite->name.text);
    });
    if (border == leaf.operations.rend()) {
      if (!definitions.contains(leaf.definition))
        continue;
      DefinitionCopy &copy = copies.emplace_back(*model.labels);
      copy.name = whole.network.components[number].name;
      copy.instantiation = leaf;
      copy.instantiation.arguments = allArgumentsOf(leaf, model);
      if (StringRef(copy.name).split('#').first == leaf.definition)
        copy.name.replace(0, leaf.definition.size(),
                          instanceName(leaf.definition, copy.instantiation.arguments, *model.labels));
    } else if (std::exchange(last, *border) != *border) {
      DefinitionCopy &copy = copies.emplace_back(*model.labels);
      copy.instantiation.operations.assign(border.base(), leaf.operations.end());
      copy.instantiation.definition = last->compositeInstanceName;
      copy.name = copy.instantiation.ltsaName(*model.labels);
      copy.instantiation.definition = last->composite->name.text;
      copy.instantiation.arguments = last->environment;
    }
    addLabelsOfLeaf(copies.back(), copies.back().leaves.emplace_back(number), whole, lowering);
  }
  return copies;
}

} // namespace tenon
