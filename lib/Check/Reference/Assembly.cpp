//===- Assembly.cpp - From a composition to its leaves and ports ----------===//
//
// Quoted sentences in this file are rules of the language. Some are more detailed than docs/processes.md,
// docs/components.md and docs/semantics.md.
//
//===----------------------------------------------------------------------===//

#include "Assembly.h"

#include "Conditions.h"
#include "Processes.h"

#include "llvm/Support/SaveAndRestore.h"

using namespace llvm;

namespace tenon::reference {
namespace {

class Assembler {
public:
  explicit Assembler(Definitions &file) : file(file) {}

  Ports assembleComposition(const ast::CompositeDefinition &definition, ArrayRef<LabelWords> arguments);
  Ports assembleLeaf(const ast::Definition &definition, ArrayRef<LabelWords> arguments);
  Ports assembleDefaultSystem();
  void addBuffers();
  void connectBufferReads(const Ports &bufferReads);
  bool hasIdleState(const ast::Definition &definition);

  Assembly result;
  /// Maps a label prefix and a component's name to a count, such as the number of its instances under that prefix.
  using CountByComponent = std::map<std::pair<LabelWords, StringRef>, size_t>;
  CountByComponent instanceCounts, firstPassCounts, nextThreadNumbers;

private:
  Ports assembleBody(const ast::CompositeBody *body, const PlainScope &scope);
  Ports assembleDecoratedOperand(const ast::Decoration &decoration, const PlainScope &scope,
                                 function_ref<Ports(const PlainScope &)> operand);
  Ports assembleComponent(const ast::ComponentDefinition &definition, ArrayRef<LabelWords> arguments);
  void addSpawnedThreads(Ports &ports);
  MentionedNames mentionedNamesOf(const ast::ComponentDefinition &definition, ArrayRef<LabelWords> arguments);
  bool hasReaderAndWriter(const Ports &buffer) const;

  Definitions &file;
  LabelWords prefix;
};

} // namespace

std::vector<LabelWords> Assembly::alphabet() const {
  std::set<LabelWords> names;
  for (const Port &port : ports)
    if (port.hidingScope == 0)
      names.insert(port.name);
  return {names.begin(), names.end()};
}

//===----------------------------------------------------------------------===//
// Compositions
//===----------------------------------------------------------------------===//

/// Whether a nested composition is first composed into one transition system, which then counts as one leaf. That
/// applies if it has a priority or a modifier.
static bool isComposedIntoOneLts(const ast::CompositeDefinition &definition) {
  const ast::Modifiers &is = definition.modifiers;
  return definition.priority || definition.spec || is.minimal || is.deterministic || is.compose || is.property;
}

Ports Assembler::assembleComposition(const ast::CompositeDefinition &definition, ArrayRef<LabelWords> arguments) {
  SaveAndRestore deeper(file.nestingDepth, file.nestingDepth + 1);
  PlainScope scope(file, definition, definition.parameters, arguments);
  size_t first = result.parts.size();
  Ports ports = assembleBody(definition.body, scope);
  uint32_t number = result.rootScope = result.leafRangeOfScope.size() + 1;
  result.leafRangeOfScope[number] = {first, result.parts.size()};
  applyNamedComposition(ports, number, definition.hiding ? scope.hidingSetOf(*definition.hiding) : HidingSet());
  return ports;
}

Ports Assembler::assembleBody(const ast::CompositeBody *body, const PlainScope &scope) {
  if (!body || !file.canContinue(result.parts.size()))
    return {};
  if (const auto *conditional = dyn_cast<ast::CompositeIf>(body))
    return this->assembleBody(scope.branchOf(*conditional), scope);
  if (const auto *forall = dyn_cast<ast::CompositeForall>(body)) {
    Ports ports;
    scope.forEachExpansion(forall->indices, [&](const LabelWords &, const PlainScope &within) {
      append_range(ports, this->assembleBody(forall->body, within));
    });
    return ports;
  }
  if (const auto *parallel = dyn_cast<ast::CompositeParallel>(body))
    return assembleDecoratedOperand(parallel->decoration, scope, [&](const PlainScope &within) {
      Ports ports;
      for (const ast::CompositeBody *operand : parallel->operands)
        llvm::move(this->assembleBody(operand, within), std::back_inserter(ports));
      return ports;
    });
  const auto &instance = cast<ast::CompositeInstance>(*body);
  return assembleDecoratedOperand(instance.decoration, scope, [&](const PlainScope &within) {
    const ast::Definition *named = file.findCompositionOperand(instance.name.name);
    std::vector<LabelWords> arguments = within.valuesOf(instance.arguments);
    if (const auto *nested = dyn_cast_or_null<ast::CompositeDefinition>(named);
        nested && !isComposedIntoOneLts(*nested))
      return assembleComposition(*nested, arguments);
    return named ? assembleLeaf(*named, arguments) : Ports();
  });
}

/// Applies the prefixes, sharing and relabelling of an operand. "Prefixes apply first, from the inside out, followed by
/// relabelling." "`p[i:R]:P(i)` declares `i` for the arguments of `P`, but not for a relabelling that follows."
Ports Assembler::assembleDecoratedOperand(const ast::Decoration &decoration, const PlainScope &scope,
                                          function_ref<Ports(const PlainScope &)> operand) {
  Ports ports;
  if (!decoration.prefix)
    ports = operand(scope);
  else
    scope.forEachExpansion(decoration.prefix->parts, [&](const LabelWords &label, const PlainScope &within) {
      SaveAndRestore longer(prefix, concatLabels(prefix, label));
      Ports copy = operand(within);
      applyPrefixes(copy, label, file.sharedChannels);
      llvm::move(copy, std::back_inserter(ports));
    });
  if (decoration.share)
    applyPrefixes(ports, scope.labelsOf(*decoration.share), file.sharedChannels);
  applyRenaming(ports, scope.renamingOf(decoration.relabels));
  return ports;
}

/// Assembles the system DEFAULT: all processes and components, and then the formulas declared as `constraint`. A
/// library component is included only if some component calls one of its operations.
Ports Assembler::assembleDefaultSystem() {
  DenseSet<InternedLabel> called;
  for (const ast::Definition *definition : file.source.definitions)
    if (const auto *caller = dyn_cast<ast::ComponentDefinition>(definition))
      for (auto [name, channel] : mentionedNamesOf(*caller, {}).writtenChannels)
        called.insert(name);
  auto isPart = [&](const ast::Definition &definition) {
    if (file.spawnedComponentNames.contains(definition.name.name))
      return false;
    if (const auto *provider = dyn_cast<ast::ComponentDefinition>(&definition))
      return !file.source.libraryDefinitionNames.contains(definition.name.name) ||
             any_of(mentionedNamesOf(*provider, {}).readChannels,
                    [&](auto offered) { return called.contains(offered.first); });
    const auto *process = dyn_cast<ast::ProcessDefinition>(&definition);
    return process ? !isObserverOrDataProperty(*process, file) : isa<ast::ImportDefinition>(definition);
  };
  Ports ports;
  for (const ast::Definition *definition : file.source.definitions)
    if (isPart(*definition))
      append_range(ports, assembleLeaf(*definition, {}));
  for (const ast::Definition *definition : file.source.definitions)
    if (const auto *formula = dyn_cast<ast::FormulaDefinition>(definition); formula && formula->constraint)
      append_range(ports, assembleLeaf(*definition, {}));
  return ports;
}

//===----------------------------------------------------------------------===//
// Leaves
//===----------------------------------------------------------------------===//

static bool isDeclaredProperty(const ast::Definition &definition) {
  if (const auto *process = dyn_cast<ast::ProcessDefinition>(&definition))
    return process->modifiers.property;
  if (const auto *composite = dyn_cast<ast::CompositeDefinition>(&definition))
    return composite->modifiers.property;
  return isa<ast::FormulaDefinition>(definition) && cast<ast::FormulaDefinition>(definition).property;
}

/// A `minimal` composition needs the translation, unless it is also `property` or `deterministic`. In those two cases,
/// `minimal` has no effect.
bool isComposedByInterpreter(const ast::Definition &definition, const Definitions &file) {
  const auto *composite = dyn_cast<ast::CompositeDefinition>(&definition);
  return composite && !composite->spec && !file.source.isLtsaCompatible &&
         (!composite->modifiers.minimal || composite->modifiers.property || composite->modifiers.deterministic);
}

Ports Assembler::assembleLeaf(const ast::Definition &definition, ArrayRef<LabelWords> arguments) {
  if (const auto *written = dyn_cast<ast::ComponentDefinition>(&definition))
    return assembleComponent(*written, arguments);
  Assembly::Part part{isDeclaredProperty(definition) ? Port::OwnerKind::Property : Port::OwnerKind::Process, prefix};
  const auto *composite = dyn_cast<ast::CompositeDefinition>(&definition);
  part.definition = &definition;
  part.arguments = arguments;
  if (part.kind == Port::OwnerKind::Property && file.source.ignoresProperties) {
    part.process = &file.storeProcess({{}, {Process::StateInfo()}});
  } else if (composite && isComposedByInterpreter(definition, file)) {
    Assembler inner(file);
    inner.result.ports = inner.assembleComposition(*composite, arguments);
    if (const std::optional<ast::PriorityClause> &priority = composite->priority)
      inner.result.lowPriorityLabels = PlainScope(file, definition, composite->parameters, arguments)
                                           .hidingSetOf({{}, !priority->low, priority->set});
    part.nestedAssembly = std::make_shared<const Assembly>(std::move(inner.result));
  } else {
    part.process = &processOf(definition, arguments, file);
  }
  Ports ports;
  for (const LabelWords &action : part.alphabet())
    ports.push_back(
        {static_cast<uint32_t>(result.parts.size()), part.kind, Port::Role::Synchronizes, file.internLabel(action)});
  result.parts.push_back(std::move(part));
  return ports;
}

MentionedNames Assembler::mentionedNamesOf(const ast::ComponentDefinition &definition, ArrayRef<LabelWords> arguments) {
  Instance instance(file, 0, &definition);
  instance.parameters = variablesOf(PlainScope(file, definition, definition.parameters, arguments).bindings);
  return Machine(instance, {}, file.initialSharedVariables).collectMentionedNames(definition.extension);
}

Ports Assembler::assembleComponent(const ast::ComponentDefinition &definition, ArrayRef<LabelWords> arguments) {
  using Role = Port::Role;
  auto number = static_cast<uint32_t>(result.parts.size());
  result.parts.push_back({Port::OwnerKind::Component, prefix, &definition,
                          PlainScope(file, definition, definition.parameters, arguments).bindings,
                          mentionedNamesOf(definition, arguments)});
  const MentionedNames &uses = result.parts.back().mentionedNames;
  Ports ports;
  for (InternedLabel action : uses.actions) {
    ports.emplace_back(Port{number, Port::OwnerKind::Component, Role::Synchronizes, action}).isStepName =
        uses.stepNames.contains(action);
    if (!file.isBufferClearAction(action))
      continue;
    const Channel *clearedChannel = ports.back().clearedChannel = file.channel(LabelWordsRef(*action).drop_back());
    ports.back().isBufferClearAction = true;
    ports
        .emplace_back(
            Port{number, Port::OwnerKind::Buffer, Role::Writes, file.internLabel(clearedChannel->name), clearedChannel})
        .tracksClearedChannel = true;
  }
  for (Role role : {Role::Reads, Role::Writes})
    for (auto [name, channel] : role == Role::Reads ? uses.readChannels : uses.writtenChannels) {
      ports.push_back({number, Port::OwnerKind::Component, role, name, channel});
      if (!channel->inputEnd)
        continue;
      ports.push_back(
          {number, Port::OwnerKind::Buffer, Role::Reads, file.internLabel(channel->inputEnd->name), channel->inputEnd});
      ports.push_back({number, Port::OwnerKind::Buffer, Role::Writes, file.internLabel(channel->outputEnd->name),
                       channel->outputEnd});
      ports.push_back({number, Port::OwnerKind::Buffer, Role::Synchronizes, file.clearLabelOf(*channel)});
      ports.back().clearedChannel = channel->inputEnd;
      ports.back().isBufferClearAction = true;
      for (Port &port : MutableArrayRef(ports).take_back(3))
        port.bufferCandidate = {role, number, channel->declarationIndex};
    }
  for (const auto &[name, queues] : file.queueChannelsByName)
    for (const Channel *channel :
         uses.sharedVariableNames.contains(name) ? ArrayRef(queues.unsharedBuffers) : ArrayRef<const Channel *>())
      ports.emplace_back(Port{number, Port::OwnerKind::Buffer, Role::Writes, file.internLabel(channel->name), channel})
          .isBufferRead = true;
  ++instanceCounts[{prefix, definition.name.name}];
  addSpawnedThreads(ports);
  return ports;
}

/// Adds the threads that the most recently added component spawns. Their plain actions get the thread's name as a
/// prefix. Channels and operations get none, so that the threads can communicate on them.
void Assembler::addSpawnedThreads(Ports &ports) {
  auto parent = static_cast<uint32_t>(result.parts.size() - 1);
  std::vector<LabelWords> arguments;
  append_range(arguments, make_second_range(result.parts.back().parameters));
  auto plan = file.source.threadPlans.find({result.parts.back().component->name.name.str(), arguments});
  if (plan == file.source.threadPlans.end())
    return;
  for (const ThreadPlan::Entry &planEntry : plan->second.threads) {
    LabelWords name{planEntry.component};
    if (firstPassCounts[{prefix, planEntry.component}] > 1)
      name.push_back(std::to_string(nextThreadNumbers[{prefix, planEntry.component}]++));
    size_t leaf = result.parts.size();
    for (Port &port :
         assembleComponent(*file.find<ast::ComponentDefinition>(planEntry.component), planEntry.arguments)) {
      if (port.leaf == leaf && !port.channel && !file.isBufferClearAction(port.originalName))
        port.name = concatLabels(name, port.name);
      ports.push_back(std::move(port));
    }
    Assembly::Part &part = result.parts[leaf];
    append_range(part.prefix, name);
    part.parentLeaf = parent;
    part.planEntry = &planEntry;
    part.isJoinedByParent = plan->second.joinsThreads;
  }
}

//===----------------------------------------------------------------------===//
// Buffers
//===----------------------------------------------------------------------===//

/// Whether some component writes to a buffer and some component reads from it. When a single component is checked by
/// itself, the buffer becomes a part of the system only if this holds.
bool Assembler::hasReaderAndWriter(const Ports &buffer) const {
  std::set<Port::Role> used;
  for (const Port &end : buffer)
    for (const Port &user : result.ports)
      if (end.channel && user.channel && user.ownerKind == Port::OwnerKind::Component && user.role != end.role &&
          user.hidingScope == end.hidingScope && user.name == end.name)
        used.insert(end.role);
  return used.size() == 2;
}

/// Whether two buffer candidates denote the same buffer. A port that was hidden before a sharing operator `{a, b}::`
/// was applied belongs to the copies for all of that operator's prefixes.
static bool isSameBuffer(Port::BufferCandidate one, Port::BufferCandidate other) {
  one.sharingPrefixIndices.resize(std::min(one.sharingPrefixIndices.size(), other.sharingPrefixIndices.size()));
  other.sharingPrefixIndices.resize(one.sharingPrefixIndices.size());
  return one == other;
}

/// Adds one buffer for each channel name that remains after prefixes and relabelling. Each user of the channel has
/// proposed ports for the buffer. Those of the first reader are used, or else those of the first writer.
void Assembler::addBuffers() {
  std::map<uint32_t, Ports> brought;
  std::map<Port::BufferCandidate, Ports> inputs;
  Ports bufferReads;
  for (Port &port : std::exchange(result.ports, {})) {
    if (port.tracksClearedChannel)
      continue;
    if (port.isBufferRead) {
      bufferReads.push_back(std::move(port));
      continue;
    }
    if (port.ownerKind == Port::OwnerKind::Buffer && port.role == Port::Role::Reads)
      inputs[port.bufferCandidate].push_back(port);
    (port.ownerKind == Port::OwnerKind::Buffer ? brought[port.leaf] : result.ports).push_back(std::move(port));
  }
  std::set<std::pair<uint32_t, LabelWords>> served;
  for (const auto &[candidate, names] : inputs) {
    if (count_if(names, [&](const Port &input) { return served.emplace(input.hidingScope, input.name).second; }) == 0)
      continue;
    Ports buffer;
    for (const Port &port : brought[candidate.userLeaf])
      if (isSameBuffer(port.bufferCandidate, candidate))
        buffer.emplace_back(port).leaf = result.parts.size();
    if (count_if(buffer, [](const Port &port) { return port.role == Port::Role::Reads; }) != std::ssize(names))
      file.giveUp("a buffer is shared under one of its names, and hidden under another");
    if (result.isCheckedAlone && !hasReaderAndWriter(buffer))
      continue;
    append_range(result.ports, buffer);
    result.parts.push_back(
        {.kind = Port::OwnerKind::Buffer, .prefix = names.front().name, .bufferedChannel = names.front().channel});
  }
  connectBufferReads(bufferReads);
}

/// Connects each read of a buffer's contents, such as `c.length`, to the buffer that a send of the same component would
/// use.
void Assembler::connectBufferReads(const Ports &bufferReads) {
  for (const Port &bufferRead : bufferReads)
    for (const Port &input : result.ports)
      if (input.ownerKind == Port::OwnerKind::Buffer && input.role == Port::Role::Reads &&
          input.hidingScope == bufferRead.hidingScope && input.name == bufferRead.name)
        result.parts[bufferRead.leaf].bufferReads.emplace_back(bufferRead.channel, input.leaf);
}

Assembly assemble(const ast::Definition *definition, bool isAlone, Definitions &file) {
  Assembler assembler(file);
  Assembly &result = assembler.result;
  const auto *composite = dyn_cast_or_null<ast::CompositeDefinition>(definition);
  auto portsOf = [&](Assembler &by) {
    return composite    ? by.assembleComposition(*composite, {})
           : definition ? by.assembleLeaf(*definition, {})
                        : by.assembleDefaultSystem();
  };
  // Count the threads in a first pass, since a thread's name has a number only if there are several of its kind.
  if (!file.source.threadPlans.empty()) {
    Assembler first(file);
    portsOf(first);
    assembler.firstPassCounts = std::move(first.instanceCounts);
  }
  result.ports = portsOf(assembler);
  result.isCheckedAlone = isAlone || (!composite && result.parts.size() == 1);
  assembler.addBuffers();
  return std::move(result);
}

Assembly::Part assembleAsSingleLeaf(const ast::Definition &definition, ArrayRef<LabelWords> arguments,
                                    Definitions &file) {
  Assembler assembler(file);
  assembler.assembleLeaf(definition, arguments);
  return std::move(assembler.result.parts.front());
}

//===----------------------------------------------------------------------===//
// Idle states
//===----------------------------------------------------------------------===//

/// Whether a definition has an idle state, in which waiting forever is no deadlock. Buffers and shared variables are
/// always idle. So are a component with operations after its last statement, and a component that can restart.
bool Assembler::hasIdleState(const ast::Definition &definition) {
  auto isMarked = std::mem_fn(&ast::LocalProcess::idle);
  if (const auto *process = dyn_cast<ast::ProcessDefinition>(&definition))
    return any_of(process->locals, isMarked);
  if (const auto *channel = dyn_cast<ast::ChannelDefinition>(&definition))
    return channel->capacity && !is_contained(file.source.sharedBufferedChannels, channel);
  // Check an import only if it is already loaded, since loading an unused one could report errors.
  if (isa<ast::ImportDefinition>(definition)) {
    auto read = file.processCache.find({&definition, {}});
    return read != file.processCache.end() && any_of(read->second.states, std::mem_fn(&Process::StateInfo::isIdle));
  }
  const auto *written = dyn_cast<ast::ComponentDefinition>(&definition);
  if (!written)
    return false;
  MentionedNames uses = mentionedNamesOf(*written, {});
  return uses.hasIdle || !uses.sharedVariableNames.empty() || written->restarts || any_of(written->locals, isMarked) ||
         !Instance(file, 0, written).operations.empty();
}

/// Each component is checked only with its default parameters. The translation knows all instances, so its answer in
/// Source::hasIdle can differ from this function's.
bool hasIdleStates(Definitions &file) {
  if (!file.cachedHasIdleStates)
    file.cachedHasIdleStates = any_of(file.source.definitions, [&](const ast::Definition *definition) {
      return Assembler(file).hasIdleState(*definition);
    });
  if (*file.cachedHasIdleStates != file.source.hasIdle)
    file.giveUp("it is unclear whether the model has idle states");
  return *file.cachedHasIdleStates;
}

} // namespace tenon::reference
