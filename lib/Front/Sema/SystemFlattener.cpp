//===- SystemFlattener.cpp - Compositions to lists of leaves --------------===//

#include "SystemFlattener.h"

#include "InitialValues.h"

#include "tenon/Front/Sema/DefaultSystem.h"
#include "tenon/IR/Types/Primitives.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/SaveAndRestore.h"

#include <map>
#include <set>

using namespace llvm;

namespace tenon {

/// The maximum number of components and processes in a system with data.
static constexpr size_t MaxLeaves = 10000;

/// Quotes a label for a message. A hidden label is shown with `(hidden)` instead of its scope number.
static std::string quotedLabel(LabelId label, const LabelTable &labels) {
  return "'" + sourceName(labels.path(label)) + "'" + (labels.isTagged(label) ? " (hidden)" : "");
}

/// Quotes the name of a buffer for a message. `end` is the label of its input or output channel, and `(hidden)` is
/// appended if that label is hidden.
static std::string quotedBuffer(const SystemLeaf &buffer, LabelId end, const LabelTable &labels) {
  return "'" + sourceName(buffer.prefix) + "'" + (labels.isTagged(end) ? " (hidden)" : "");
}

bool SystemFlattener::run(const CompositeModel &definition, ArrayRef<Value> arguments) {
  system.name = instanceName(definition.name.text, arguments, *model.labels);
  system.range = definition.name.range;
  system.isDefinitionInIsolation |= model.isolated.contains(definition.name.text);
  if (!composite(definition, arguments))
    return false;
  system.ownHidingScope = definition.hiding ? system.hidingScopeCount : 0;
  nameLeaves();
  return true;
}

void SystemFlattener::run(const ComponentModel &component) {
  system.name = component.name;
  system.isDefinitionInIsolation |= component.threads.empty() || model.isolated.contains(component.declaredName);
  system.range = component.range;
  SystemLeaf &leaf = addLeaf(component.range);
  leaf.component = &component;
  leaf.kind = DefinitionKind::Component;
  leaf.definition = component.declaredName;
  nameLeaves();
}

bool SystemFlattener::isCalled(const ComponentModel &provider) const {
  return any_of(model.components, [&](const ComponentModel &caller) {
    return any_of(provider.reads, [&](uint32_t operation) { return binary_search(caller.writes, operation); });
  });
}

void SystemFlattener::runDefault(std::optional<DefinitionRef> only) {
  system.name = defaultSystemName(model);
  for (const DefinitionRef &definition : only ? ArrayRef(*only) : ArrayRef(model.definitions)) {
    if (definition.kind == DefinitionKind::Composite ||
        (!only && model.spawned.contains(model.definitionName(definition))))
      continue;
    if (!only && model.library.contains(model.definitionName(definition)) &&
        !isCalled(model.components[definition.index]))
      continue;
    SystemLeaf &leaf = addLeaf(SMRange());
    leaf.kind = definition.kind;
    leaf.definition = model.definitionName(definition).str();
    leaf.topLevelOperandIndex = operandCount++;
    if (definition.kind == DefinitionKind::Component) {
      leaf.component = &model.components[definition.index];
      leaf.range = leaf.component->range;
    }
  }
  system.isDefinitionInIsolation =
      system.leaves.size() == 1 && (!system.leaves[0].component || system.leaves[0].component->threads.empty());
  nameLeaves();
}

std::optional<SystemModel> flatten(const CompositeModel *composite, ArrayRef<Value> arguments, const Model &model,
                                   Evaluator &evaluator, const FlatteningOptions &options) {
  SystemModel system;
  SystemFlattener flattener(model, evaluator, system, options);
  if (!composite)
    flattener.runDefault();
  else if (!flattener.run(*composite, arguments))
    return std::nullopt;
  return system;
}

std::optional<SystemModel> flattenToProcesses(StringRef name, const Model &model, Evaluator &evaluator) {
  bool isOpaque = false;
  auto cannotOpen = [&](const CompositeModel &composite) {
    return isOpaque |= composite.control != ControlKind::None || !composite.deferredErrors.empty();
  };
  SystemModel system;
  SystemFlattener flattener(model, evaluator, system, {[&](const CompositeModel &composite) {
                              return composite.modifiers.property || cannotOpen(composite);
                            }});
  std::optional<DefinitionRef> definition = model.findDefinition(name);
  if (!definition || definition->kind != DefinitionKind::Composite)
    flattener.runDefault(definition);
  else if (const CompositeModel &composite = model.composites[definition->index];
           cannotOpen(composite) || !flattener.run(composite) || isOpaque)
    return std::nullopt;
  system.name = name.str();
  return system;
}

std::optional<SystemModel> flattenIsolated(StringRef name, ArrayRef<Value> arguments, const Model &model,
                                           Evaluator &evaluator, const FlatteningOptions &options) {
  SystemModel system;
  system.isDefinitionInIsolation = system.isPartOfLargerSystem = true;
  SystemFlattener flattener(model, evaluator, system, options);
  DefinitionRef definition = *model.findDefinition(name);
  if (definition.kind == DefinitionKind::Composite && !options.staysWhole(model.composites[definition.index]))
    return flattener.run(model.composites[definition.index], arguments) ? std::optional(system) : std::nullopt;
  if (definition.kind == DefinitionKind::Component)
    flattener.run(*model.findComponent(name, arguments));
  else
    system.leaves.emplace_back().kind = definition.kind;
  system.leaves.front().name = system.leaves.front().definition = name;
  system.leaves.front().arguments = arguments;
  system.name = instanceName(name, arguments, *model.labels);
  return system;
}

bool leavesReadAndWriteBuffer(ArrayRef<SystemLeaf> leaves, const SystemLeaf &buffer, const Model &model) {
  auto isUsed = [&](uint32_t end, std::vector<uint32_t> ComponentModel::*used) {
    std::vector<LabelId> names = labelsInSystem(model.channels[end].label, buffer, *model.labels);
    for (const SystemLeaf &leaf : leaves)
      for (uint32_t number : leaf.component ? ArrayRef(leaf.component->*used) : ArrayRef<uint32_t>())
        for (LabelId name : labelsInSystem(model.channels[number].label, leaf, *model.labels))
          if (is_contained(names, name))
            return true;
    return false;
  };
  return isUsed(buffer.component->reads.front(), &ComponentModel::writes) &&
         isUsed(buffer.component->writes.front(), &ComponentModel::reads);
}

SystemLeaf &SystemFlattener::addLeaf(SMRange range) {
  SystemLeaf &leaf = system.leaves.emplace_back();
  leaf.range = range;
  leaf.operationStorage = store;
  leaf.topLevelOperandIndex = operandCount == 0 ? 0 : operandCount - 1;
  return leaf;
}

/// Gives each leaf a unique name, and adds the leaves for threads, buffers and shared variables. A property can refer
/// to a leaf by its name, unless the name has a suffix such as `#2`.
void SystemFlattener::nameLeaves() {
  addThreads();
  std::map<std::string, unsigned> prefixes, full;
  auto own = [](const SystemLeaf &leaf) { return leaf.component ? leaf.component->declaredName : leaf.definition; };
  auto both = [&](const SystemLeaf &leaf) {
    return leaf.prefix.empty() ? own(leaf) : sourceName(leaf.prefix) + "." + own(leaf);
  };
  for (const SystemLeaf &leaf : system.leaves) {
    ++prefixes[dottedText(leaf.prefix)];
    ++full[both(leaf)];
  }
  std::map<std::string, unsigned> used, shown;
  for (SystemLeaf &leaf : system.leaves) {
    // Null if the leaf is not a formula, or if the formulas have not been defined yet.
    const AssertionModel *formula = model.findAssertion(leaf.definition);
    leaf.isProperty =
        leaf.kind == DefinitionKind::Constraint ? formula && formula->property
        : leaf.kind == DefinitionKind::Composite
            ? model.findComposite(leaf.definition)->modifiers.property
            : leaf.kind == DefinitionKind::Process && model.findProcess(leaf.definition)->modifiers.property;
    bool isShort = !leaf.prefix.empty() && prefixes[dottedText(leaf.prefix)] == 1;
    leaf.name = isShort ? sourceName(leaf.prefix) : both(leaf);
    if (!isShort && full[leaf.name] > 1) {
      leaf.shownName =
          instanceName(leaf.name, leaf.component ? leaf.component->arguments : leaf.arguments, *model.labels);
      if (unsigned equal = ++shown[leaf.shownName]; equal > 1)
        leaf.shownName += "#" + std::to_string(equal);
      unsigned number = ++used[leaf.name];
      if (number > 1)
        leaf.name += "#" + std::to_string(number);
    }
  }
  addBuffers();
  addMirrors();
  addSharedVariableProviders(system);
  restrictInitialValues(system, diagnostics);
  hideWholeChannels();
}

/// Makes each hiding that lists all values of a channel apply to the channel itself.
void SystemFlattener::hideWholeChannels() {
  LabelTable &labels = *model.labels;
  auto widen = [&](const SystemLeaf &leaf, const ChannelModel &channel) {
    std::vector<ExtendedLabel> listed = extendedLabelsOf(channel.label, leaf, labels);
    if (listed.empty())
      return;
    DynamicAPInt count = channel.messageCount();
    std::map<std::pair<const LabelOperation *, LabelId>, std::set<LabelId>> named;
    for (const ExtendedLabel &longer : listed) {
      std::optional<std::vector<int64_t>> values = channel.valuesNamed(longer.suffix);
      LabelId name = labels.intern(labels.path(longer.label).drop_back(longer.suffix.size()));
      std::set<LabelId> &all = named[{longer.operation, name}];
      if (longer.operation->hidingScope == 0 || !values || !channel.carries(*values) ||
          !all.insert(longer.label).second || count != std::ssize(all))
        continue;
      LabelOperation &hiding = *find_if(*store, [&](const LabelOperation &one) { return &one == longer.operation; });
      hiding.fullyListedChannels.emplace_back(channel).label = name;
      if (channel.buffer) {
        hiding.labels.push_back(name);
        hiding.listedLabelMatcher = LabelMatcher(model.labels, hiding.labels);
      }
    }
  };
  for (const SystemLeaf &leaf : system.leaves)
    if (leaf.component && system.hidingScopeCount != 0)
      for (uint32_t number : concat<const uint32_t>(leaf.component->reads, leaf.component->writes))
        widen(leaf, model.channels[number]);
}

/// Returns a predicate that is true for the label of a shared channel, `c`, and for its messages, such as `c.1`. It is
/// false for other labels, even if they start with a shared channel's name.
static std::function<bool(LabelId)> makeSharedChannelPredicate(const Model &model) {
  DenseSet<LabelId> isShared(model.unprefixed.begin(), model.unprefixed.end());
  // Maps each channel's label to the channel if it is shared, and otherwise to an empty optional.
  auto channels = std::make_shared<DenseMap<LabelId, std::optional<ChannelModel>>>();
  for (const ChannelModel &channel : model.channels)
    (*channels)[channel.label] = isShared.contains(channel.label) ? std::optional(channel) : std::nullopt;
  return [channels, labels = model.labels](LabelId label) {
    if (auto own = channels->find(label); own != channels->end())
      return own->second.has_value();
    return any_of(labels->prefixes(label), [&](LabelId name) {
      auto entry = channels->find(name);
      return entry != channels->end() && entry->second && entry->second->messageNamed(labels->after(name, label));
    });
  };
}

/// Returns a Prefix or Share operation without its labels, which the caller adds.
LabelOperation SystemFlattener::prefixing(LabelOperation::Kind kind) {
  if (!isExemptFromPrefix && !model.unprefixed.empty())
    isExemptFromPrefix = makeSharedChannelPredicate(model);
  return {.kind = kind, .isExemptFromPrefix = isExemptFromPrefix};
}

/// Splits `{a, b}::P` for one label: returns a copy of the leaf for each prefix, `{a}::P` and `{b}::P`. A `::` that
/// applies after the label is hidden is not split.
std::vector<SystemLeaf> SystemFlattener::unshared(const SystemLeaf &leaf, LabelId label) {
  LabelTable &labels = *model.labels;
  std::vector<SystemLeaf> copies{leaf};
  copies.front().operations.clear();
  for (const LabelOperation *operation : leaf.operations)
    for (const SystemLeaf &copy : std::exchange(copies, {})) {
      if (operation->kind != LabelOperation::Kind::Share ||
          labels.isTagged(labelsInSystem(label, copy, labels).front()))
        copies.emplace_back(copy).operations.push_back(operation);
      else
        for (LabelId prefix : operation->labels)
          copies.emplace_back(copy).operations.push_back(
              &store->emplace_back(LabelOperation{LabelOperation::Kind::Share, {prefix}, {}}));
    }
  return copies;
}

/// Adds one buffer leaf for each label that a buffered channel has in the system. The buffer gets the prefixes,
/// relabellings and hidings of its first reader, or else of its first writer.
void SystemFlattener::addBuffers() {
  std::vector<SystemLeaf> buffers;
  std::set<LabelId> known;
  StringSet<> taken;
  for (const SystemLeaf &leaf : system.leaves)
    taken.insert(leaf.name);
  for (auto used : {&ComponentModel::reads, &ComponentModel::writes})
    for (const SystemLeaf &user : system.leaves)
      for (uint32_t number : user.component ? ArrayRef(user.component->*used) : ArrayRef<uint32_t>()) {
        const ComponentModel *buffer = model.channels[number].buffer.get();
        system.hasProvidersOrBuffers |= buffer || model.channels[number].isOperation();
        if (!buffer)
          continue;
        LabelId input = model.channels[buffer->reads.front()].label;
        for (SystemLeaf &leaf : unshared(user, input)) {
          std::vector<LabelId> names = labelsInSystem(input, leaf, *model.labels);
          if (all_of(names, [&](LabelId name) { return known.contains(name); }))
            continue;
          known.insert(names.begin(), names.end());
          leaf.prefix.clear();
          traceLabelRenaming(input, leaf, *model.labels, [&](ArrayRef<LabelId> labelAtLevel, size_t hiddenAt) {
            if (leaf.prefix.empty())
              leaf.prefix = model.labels->path(labelAtLevel[hiddenAt]);
          });
          leaf.name = sourceName(leaf.prefix);
          if (!taken.insert(leaf.name).second)
            leaf.name += "#" + std::to_string(buffers.size() + 1);
          leaf.component = buffer;
          leaf.definition = buffer->declaredName;
          leaf.arguments.clear();
          if (!system.isDefinitionInIsolation || leavesReadAndWriteBuffer(system.leaves, leaf, model))
            buffers.push_back(std::move(leaf));
        }
      }
  append_range(system.leaves, buffers);
}

//===----------------------------------------------------------------------===//
// Composites
//===----------------------------------------------------------------------===//

bool mustStayOneLeaf(const CompositeModel &composite) {
  const ModifierSet &m = composite.modifiers;
  return composite.prioritySet || m.minimal || m.deterministic || m.property || m.compose ||
         composite.control != ControlKind::None || !composite.deferredErrors.empty();
}

void reportEndlessNesting(const CompositeModel &composite, StringRef instance, const StringSet<> &around,
                          DiagnosticEngine &diagnostics) {
  bool inItself = any_of(around.keys(), [&](StringRef outer) { return outer.split('(').first == composite.name.text; });
  diagnostics
      .error(composite.name.range, "'" + composite.name.text + "' " +
                                       (inItself ? Twine("contains itself without end")
                                                 : "is nested in " + Twine(MaxInstanceDepth) + " other composites"))
      .note("a recursive composite must end through an 'if' on a parameter; the instance at fault is " + instance);
}

bool SystemFlattener::admitsComponents(const CompositeModel &definition) {
  const ModifierSet &m = definition.modifiers;
  StringRef modifier = m.minimal         ? "minimal"
                       : m.deterministic ? "deterministic"
                       : m.compose       ? "compose"
                       : m.property      ? "property"
                                         : "";
  if (!modifier.empty() || definition.prioritySet) {
    diagnostics.error(definition.name.range,
                      definition.prioritySet ? Twine("a composition of components with data cannot give priorities")
                                             : "a composition of components with data cannot be '" + modifier + "'");
    return false;
  }
  if (definition.control != ControlKind::None)
    diagnostics.error(definition.name.range, "a plant cannot have components with data");
  return definition.control == ControlKind::None;
}

bool SystemFlattener::composite(const CompositeModel &definition, ArrayRef<Value> arguments) {
  std::string instance = instanceName(definition.name.text, arguments, *model.labels);
  if (around.size() >= MaxInstanceDepth || !around.insert(instance).second) {
    reportEndlessNesting(definition, instance, around, diagnostics);
    return false;
  }
  if (analyzer && !admitsComponents(definition))
    return false;
  Environment env(std::max<size_t>(definition.slotCount, definition.parameters.size()));
  for (size_t i = 0; i < definition.parameters.size(); ++i)
    env[i] = arguments.empty() ? definition.parameters[i].defaultValue : arguments[i];
  SaveAndRestore inside(current, &definition);
  SaveAndRestore once(isRepeated, false);
  size_t first = system.leaves.size();
  bool good = body(*definition.body, env) && hide(definition, env, first);
  around.erase(instance);
  if (good && analyzer && arguments.empty() && !around.empty())
    analyzer->nestedComposites.insert(&definition);
  if (good && !around.empty())
    apply(first, {.kind = LabelOperation::Kind::CompositeBoundary,
                  .compositeInstanceName = instance,
                  .environment = {env.begin(), env.begin() + definition.parameters.size()}});
  return good;
}

/// Builds the label matcher of a hiding. An `@` additionally exposes the rendezvous channels of the library's
/// primitives, because a primitive is a shared variable, and hiding must not separate the threads that use it.
void SystemFlattener::completeHiding(LabelOperation &hiding) const {
  for (const ChannelModel &channel : model.channels)
    if (hiding.kind == LabelOperation::Kind::Expose && isRendezvous(channel.type))
      hiding.labels.push_back(channel.label);
  hiding.listedLabelMatcher = LabelMatcher(model.labels, hiding.labels);
}

bool SystemFlattener::hide(const CompositeModel &definition, const Environment &env, size_t first) {
  if (!definition.hiding)
    return true;
  LabelOperation operation;
  operation.kind = definition.hiding->expose ? LabelOperation::Kind::Expose : LabelOperation::Kind::Hide;
  if (!evaluator.expandSet(*definition.hiding->set, env, operation.labels))
    return false;
  operation.hidingScope = ++system.hidingScopeCount;
  completeHiding(operation);
  operation.environment.assign(env.begin(), env.end());
  apply(first, std::move(operation));
  return true;
}

void SystemFlattener::apply(size_t first, LabelOperation operation) {
  operation.composite = current;
  operation.isInsideForall = isRepeated;
  const LabelOperation *shared = &store->emplace_back(std::move(operation));
  for (size_t i = first; i < system.leaves.size(); ++i)
    system.leaves[i].operations.push_back(shared);
}

bool SystemFlattener::body(const CompositeBodyModel &content, Environment &env) {
  switch (content.kind) {
  case CompositeBodyModel::Kind::If:
    for (const CompositeBodyModel::Branch &branch : content.branches) {
      std::optional<bool> condition = evaluator.evaluateCondition(*branch.condition, env);
      if (!condition)
        return false;
      if (*condition)
        return body(*branch.body, env);
    }
    return !content.otherwise || body(*content.otherwise, env);
  case CompositeBodyModel::Kind::Forall:
    return countInstances(content, env) && evaluator.forEachIndex(content.indices, env, [&](ArrayRef<Value>) {
      SaveAndRestore repeated(isRepeated, true);
      return body(*content.body, env);
    });
  case CompositeBodyModel::Kind::Parallel:
  case CompositeBodyModel::Kind::Instance:
    return decorated(content, env);
  }
  llvm_unreachable("all kinds of composite body are covered");
}

/// Counts the instances of a `forall` before creating any, and reports an error if the system gets too many.
bool SystemFlattener::countInstances(const CompositeBodyModel &forall, Environment &env) {
  return evaluator.forEachIndex(forall.indices, env, [&](ArrayRef<Value>) {
    if (++forallInstances <= Evaluator::MaxSetSize)
      return true;
    evaluator.diagnosticEngine().error(forall.indices.front().range, "with this range, `forall` has more than " +
                                                                         Twine(Evaluator::MaxSetSize) + " instances");
    return false;
  });
}

/// Adds the leaves of a composite's body and applies its label operations from the inside out: one copy for each prefix
/// (`a:`), then sharing (`{a, b}::`), then relabelling.
bool SystemFlattener::decorated(const CompositeBodyModel &content, Environment &env) {
  size_t first = system.leaves.size();
  const LabelTable &labels = *model.labels;
  if (content.prefix) {
    bool good = evaluator.expand(*content.prefix, env, [&](LabelId label) {
      size_t begin = system.leaves.size();
      if (!operands(content, env))
        return false;
      LabelOperation operation = prefixing(LabelOperation::Kind::Prefix);
      operation.labels.push_back(label);
      apply(begin, operation);
      for (size_t i = begin; i < system.leaves.size(); ++i) {
        std::vector<PathPart> &prefix = system.leaves[i].prefix;
        prefix.insert(prefix.begin(), labels.path(label).begin(), labels.path(label).end());
      }
      return true;
    });
    if (!good)
      return false;
  } else if (!operands(content, env)) {
    return false;
  }
  if (content.share) {
    LabelOperation operation = prefixing(LabelOperation::Kind::Share);
    if (!evaluator.expandAll(*content.share, env, operation.labels))
      return false;
    apply(first, operation);
  }
  if (!content.relabels.empty()) {
    LabelOperation operation;
    operation.kind = LabelOperation::Kind::Relabel;
    if (!evaluator.expandRelabels(content.relabels, env, operation.oldToNew))
      return false;
    operation.relabelling = Relabelling(model.labels, operation.oldToNew);
    operation.body = &content;
    operation.environment.assign(env.begin(), env.end());
    apply(first, std::move(operation));
  }
  return true;
}

bool SystemFlattener::operands(const CompositeBodyModel &content, Environment &env) {
  if (content.kind == CompositeBodyModel::Kind::Instance)
    return reference(content, env);
  return all_of(content.operands, [&](const CompositeBodyModel *operand) { return body(*operand, env); });
}

bool SystemFlattener::reference(const CompositeBodyModel &content, const Environment &env) {
  SmallVector<Value, 4> arguments;
  for (const Expression *argument : content.arguments) {
    std::optional<Value> value = evaluator.evaluate(*argument, env);
    if (!value)
      return false;
    arguments.push_back(*value);
  }
  if (options.shouldContinue && !options.shouldContinue(system.leaves.size()))
    return false;
  if (!options.shouldContinue && system.leaves.size() >= MaxLeaves) {
    diagnostics.error(system.range, "'" + system.name + "' has more than " + Twine(MaxLeaves) + " components");
    return false;
  }
  if (around.size() == 1)
    ++operandCount;
  if (content.target == DefinitionKind::Composite) {
    const CompositeModel &inner = *model.findComposite(content.name.text);
    if ((analyzer && analyzer->hasComponents(content.name.text)) || !options.staysWhole(inner))
      return composite(inner, arguments);
  }
  const ComponentModel *component = nullptr;
  if (content.target == DefinitionKind::Component) {
    component = analyzer ? analyzer->findOrCompileComponent(content.name, arguments)
                         : model.findComponent(content.name.text, arguments);
    if (!component)
      return false;
  }
  SystemLeaf &leaf = addLeaf(content.name.range);
  leaf.component = component;
  leaf.kind = content.target;
  leaf.definition = content.name.text.str();
  leaf.arguments.assign(arguments.begin(), arguments.end());
  return true;
}

//===----------------------------------------------------------------------===//
// Channels
//===----------------------------------------------------------------------===//

namespace {
/// The declaration, readers and writers of one channel in a system.
struct ChannelUse {
  const ChannelModel *declared = nullptr;
  std::vector<const SystemLeaf *> readers, writers;
};
} // namespace

bool checkCalls(const SystemModel &system, const Model &model, DiagnosticEngine &diagnostics) {
  LabelTable &labels = *model.labels;
  std::map<LabelId, ChannelUse> offers;
  for (const SystemLeaf &leaf : system.leaves)
    for (uint32_t number : leaf.component ? ArrayRef(leaf.component->reads) : ArrayRef<uint32_t>())
      for (LabelId label : labelsInSystem(model.channels[number].label, leaf, labels)) {
        offers[label].declared = &model.channels[number];
        offers[label].readers.push_back(&leaf);
      }
  std::set<std::pair<const ComponentModel *, uint32_t>> reported;
  std::pair<const ComponentModel *, SMLoc> lastReported; // A `synchronized` has two calls at one place.
  for (const SystemLeaf &leaf : system.leaves)
    for (const ComponentModel::CallSite &call :
         leaf.component ? ArrayRef(leaf.component->calls) : ArrayRef<ComponentModel::CallSite>()) {
      std::vector<LabelId> names;
      for (uint32_t number : call.channels)
        append_range(names, labelsInSystem(model.channels[number].label, leaf, labels));
      auto isOffered = [&](LabelId name) {
        return offers.contains(name) &&
               any_of(offers[name].readers, [&](const SystemLeaf *other) { return other != &leaf; });
      };
      if (names.empty() || any_of(names, isOffered) || !reported.emplace(leaf.component, call.channels.front()).second)
        continue;
      if (std::pair site(leaf.component, call.range.Start); std::exchange(lastReported, site) == site)
        continue;
      Diagnostic &error =
          diagnostics.error(call.range, "in '" + system.name + "' nobody offers the operation " +
                                            quotedLabel(names.front(), labels) + ", which " + leaf.name + " calls");
      auto similar = find_if(offers, [&](const auto &offer) {
        return offer.second.declared->message == model.channels[call.channels.front()].message;
      });
      if (offers.contains(names.front()))
        error.note("a component cannot call itself; put what both need into a function");
      else if (similar != offers.end())
        error.note(similar->second.readers.front()->range,
                   "this offers " + quotedLabel(similar->first, labels) +
                       "; a prefix is part of the name, and `{a, b}::P` offers an operation under several");
      else
        error.note(system.range, "spawn a component that has this operation, or compose it with one");
    }
  return reported.empty();
}

/// Describes what a channel carries, and its buffer, for a message.
static std::string describeChannelType(const ChannelModel &channel, bool withRanges) {
  if (!channel.isOperation())
    return "values of type " + toString(withRanges || channel.buffer ? channel.type : channel.type.valueType()) +
           (channel.buffer ? " " + channel.buffer->name : "");
  std::vector<std::string> parameters;
  for (const DataType &type : channel.message->parameters)
    parameters.push_back(toString(type));
  return "calls of type " + (channel.message->result ? toString(*channel.message->result) : "void") + " (" +
         join(parameters, ", ") + ")";
}

/// Rejects renaming or hiding a single value, such as `c.1`, of a channel or an operation. A system with buffers,
/// operations or shared variables supports that only for all values together. `reported` keeps each label from being
/// reported twice.
static void refuseRenamedSingleValues(const SystemLeaf &leaf, const ChannelModel &channel, LabelTable &labels,
                                      std::set<LabelId> &reported, DiagnosticEngine &diagnostics) {
  for (const ExtendedLabel &longer : extendedLabelsOf(channel.label, leaf, labels))
    if (LabelPath path = labels.path(longer.label); channel.valuesNamed(longer.suffix)) {
      if (reported.insert(longer.label).second)
        diagnostics.error(
            leaf.range,
            "'" + sourceName(path) + "' is one value of '" + sourceName(path.drop_back(longer.suffix.size())) +
                "'; a system with operations, buffers or shared variables renames and hides only all of them");
      return;
    }
}

void checkChannels(const SystemModel &system, const Model &model, DiagnosticEngine &diagnostics) {
  std::map<LabelId, const SystemLeaf *> crashes;
  std::map<LabelId, ChannelUse> uses;
  std::map<LabelId, const ChannelModel *> firstChannels;
  // Channels that differ inside a named composition stay separate, even if they get the same name outside it.
  std::map<std::pair<LabelId, const LabelOperation *>, LabelId> innerNames;
  std::set<LabelId> apart;
  std::set<LabelId> reportedValues;
  bool onlyComponents = true;
  for (const SystemLeaf &leaf : system.leaves) {
    if (!leaf.component) {
      onlyComponents = false;
      continue;
    }
    StringRef word = leaf.component->restart ? "restart" : "crash";
    if (leaf.component->crash)
      for (LabelId label : labelsInSystem(leaf.component->crash->labels.front(), leaf, *model.labels))
        if (const SystemLeaf *other = crashes.emplace(label, &leaf).first->second;
            other != &leaf && model.labels->text(label) == word)
          diagnostics
              .refuse(Warning::SharedCrash, leaf.component->crash->range,
                      "in '" + system.name + "' " + other->name + " and " + leaf.name + " can only " + word +
                          " together, since both have the action '" + word + "'")
              .note("a prefix or a relabelling, `" + leaf.definition + "/{failure/" + word + "}`, lets them " + word +
                    " one by one");
    auto add = [&](uint32_t number, bool reads) {
      const ChannelModel &channel = model.channels[number];
      if (system.hasProvidersOrBuffers)
        refuseRenamedSingleValues(leaf, channel, *model.labels, reportedValues, diagnostics);
      traceLabelRenaming(channel.label, leaf, *model.labels, [&](ArrayRef<LabelId> labelAtLevel, size_t hiddenAt) {
        for (size_t i = 0; i < hiddenAt; ++i)
          if (leaf.operations[i]->kind == LabelOperation::Kind::CompositeBoundary &&
              innerNames.try_emplace({labelAtLevel.back(), leaf.operations[i]}, labelAtLevel[i]).first->second !=
                  labelAtLevel[i])
            apart.insert(labelAtLevel.back());
      });
      for (LabelId label : labelsInSystem(channel.label, leaf, *model.labels)) {
        const ChannelModel &first = *firstChannels.try_emplace(label, &channel).first->second;
        if (describeChannelType(first, false) != describeChannelType(channel, false))
          diagnostics
              .error(system.range, "in '" + system.name + "' the channels '" + first.name + "' and '" + channel.name +
                                       "' become one, and their types differ")
              .note(first.range, "this one carries " + describeChannelType(first, true))
              .note(channel.range, "and this one " + describeChannelType(channel, true));
        if (!system.hasProvidersOrBuffers && model.labels->isTagged(label) && !channel.message)
          continue;
        ChannelUse &use = uses[label];
        if (!use.declared)
          use.declared = &channel;
        if (auto &users = reads ? use.readers : use.writers; users.empty() || users.back() != &leaf)
          users.push_back(&leaf);
      }
    };
    for (uint32_t number : leaf.component->reads)
      add(number, true);
    for (uint32_t number : leaf.component->writes)
      add(number, false);
  }
  for (const auto &[unwritten, input] : uses)
    for (auto output = uses.begin();
         input.declared->buffer && input.writers.empty() && !system.isDefinitionInIsolation && output != uses.end();
         ++output)
      if (output->second.declared->buffer == input.declared->buffer && output->second.readers.empty()) {
        diagnostics
            .warning(Warning::OpenChannel, input.declared->range,
                     "in '" + system.name + "' nobody writes to the buffer " +
                         quotedBuffer(*input.readers.front(), unwritten, *model.labels) + ", and nobody reads from " +
                         quotedBuffer(*output->second.writers.front(), output->first, *model.labels))
            .note("a prefix is part of the name; the environment takes the other end of each");
        break;
      }
  if (!onlyComponents)
    return; // A process may be the missing reader or writer, so the warning below could be false.
  for (const auto &[label, use] : uses) {
    if (!use.readers.empty() && !use.writers.empty())
      continue;
    const auto &all = use.readers.empty() ? use.writers : use.readers;
    if (all.size() < 2 || use.declared->isOperation() || apart.contains(label))
      continue;
    StringRef verb = use.readers.empty() ? "write to" : "read from";
    diagnostics
        .warning(Warning::OneSidedChannel, use.declared->range,
                 "in '" + system.name + "' channel " + quotedLabel(label, *model.labels) +
                     " can never be used: " + all[0]->name + " and " + all[1]->name + " both " + verb +
                     " it, and nobody " + (use.readers.empty() ? "reads from it" : "writes to it"))
        .note(all[0]->range, "'" + all[0]->name + "' is composed here");
  }
}

} // namespace tenon
