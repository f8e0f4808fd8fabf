//===- Assembly.cpp - From a composition to its leaves and ports ----------===//
//
// Quoted sentences in this file are rules of the language. Some are more detailed than docs/processes.md, docs/components.md and
// docs/semantics.md.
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

  Ports composition(const ast::CompositeDefinition &definition, ArrayRef<Words> arguments);
  Ports leaf(const ast::Definition &definition, ArrayRef<Words> arguments);
  Ports everything();
  void addBuffers();
  void connectBufferReads(const Ports &bufferReads);
  bool hasIdleState(const ast::Definition &definition);

  Assembly result;
  /// Maps a label prefix and a component's name to a count, such as the number of its instances under that prefix.
  using Census = std::map<std::pair<Words, StringRef>, size_t>;
  Census counted, expected, numbered;

private:
  Ports body(const ast::CompositeBody *body, const PlainScope &scope);
  Ports decorated(const ast::Decoration &decoration, const PlainScope &scope,
                  function_ref<Ports(const PlainScope &)> operand);
  Ports component(const ast::ComponentDefinition &definition, ArrayRef<Words> arguments);
  void addThreadsOfLast(Ports &ports);
  Uses usesOf(const ast::ComponentDefinition &definition, ArrayRef<Words> arguments);
  bool hasBothEnds(const Ports &buffer) const;

  Definitions &file;
  Words prefix;
};

} // namespace

std::vector<Words> Assembly::alphabet() const {
  std::set<Words> names;
  for (const Port &port : ports)
    if (port.scope == 0)
      names.insert(port.name);
  return {names.begin(), names.end()};
}

//===----------------------------------------------------------------------===//
// Compositions
//===----------------------------------------------------------------------===//

/// Whether a nested composition is first composed into one transition system, which then counts as one leaf. That
/// applies if it has a priority or a modifier.
static bool isOneLeaf(const ast::CompositeDefinition &definition) {
  const ast::Modifiers &is = definition.modifiers;
  return definition.priority || definition.spec || is.minimal || is.deterministic || is.compose || is.property;
}

Ports Assembler::composition(const ast::CompositeDefinition &definition, ArrayRef<Words> arguments) {
  SaveAndRestore deeper(file.depth, file.depth + 1);
  PlainScope scope(file, definition, definition.parameters, arguments);
  size_t first = result.parts.size();
  Ports ports = body(definition.body, scope);
  uint32_t number = result.ownScope = result.scopes.size() + 1;
  result.scopes[number] = {first, result.parts.size()};
  applyDefinition(ports, number, definition.hiding ? scope.hidingSetOf(*definition.hiding) : HidingSet());
  return ports;
}

Ports Assembler::body(const ast::CompositeBody *body, const PlainScope &scope) {
  if (!body || !file.canContinue(result.parts.size()))
    return {};
  if (const auto *conditional = dyn_cast<ast::CompositeIf>(body))
    return this->body(scope.branchOf(*conditional), scope);
  if (const auto *forall = dyn_cast<ast::CompositeForall>(body)) {
    Ports ports;
    scope.forEach(forall->indices, [&](const Words &, const PlainScope &within) {
      append_range(ports, this->body(forall->body, within));
    });
    return ports;
  }
  if (const auto *parallel = dyn_cast<ast::CompositeParallel>(body))
    return decorated(parallel->decoration, scope, [&](const PlainScope &within) {
      Ports ports;
      for (const ast::CompositeBody *operand : parallel->operands)
        llvm::move(this->body(operand, within), std::back_inserter(ports));
      return ports;
    });
  const auto &instance = cast<ast::CompositeInstance>(*body);
  return decorated(instance.decoration, scope, [&](const PlainScope &within) {
    const ast::Definition *named = file.operand(instance.name.name);
    std::vector<Words> arguments = within.valuesOf(instance.arguments);
    if (const auto *nested = dyn_cast_or_null<ast::CompositeDefinition>(named); nested && !isOneLeaf(*nested))
      return composition(*nested, arguments);
    return named ? leaf(*named, arguments) : Ports();
  });
}

/// Applies the prefixes, sharing and relabelling of an operand. "Prefixes apply first, from the inside out, followed by
/// relabelling." "`p[i:R]:P(i)` declares `i` for the arguments of `P`, but not for a relabelling that follows."
Ports Assembler::decorated(const ast::Decoration &decoration, const PlainScope &scope,
                           function_ref<Ports(const PlainScope &)> operand) {
  Ports ports;
  if (!decoration.prefix)
    ports = operand(scope);
  else
    scope.forEach(decoration.prefix->parts, [&](const Words &label, const PlainScope &within) {
      SaveAndRestore longer(prefix, followedBy(prefix, label));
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
Ports Assembler::everything() {
  DenseSet<Name> called;
  for (const ast::Definition *definition : file.source.definitions)
    if (const auto *caller = dyn_cast<ast::ComponentDefinition>(definition))
      for (auto [name, channel] : usesOf(*caller, {}).writes)
        called.insert(name);
  auto isPart = [&](const ast::Definition &definition) {
    if (file.spawned.contains(definition.name.name))
      return false;
    if (const auto *provider = dyn_cast<ast::ComponentDefinition>(&definition))
      return !file.source.library.contains(definition.name.name) ||
             any_of(usesOf(*provider, {}).reads, [&](auto offered) { return called.contains(offered.first); });
    const auto *process = dyn_cast<ast::ProcessDefinition>(&definition);
    return process ? !watchesData(*process, file) : isa<ast::ImportDefinition>(definition);
  };
  Ports ports;
  for (const ast::Definition *definition : file.source.definitions)
    if (isPart(*definition))
      append_range(ports, leaf(*definition, {}));
  for (const ast::Definition *definition : file.source.definitions)
    if (const auto *formula = dyn_cast<ast::FormulaDefinition>(definition); formula && formula->constraint)
      append_range(ports, leaf(*definition, {}));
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
bool isProductOfLeaves(const ast::Definition &definition, const Definitions &file) {
  const auto *composite = dyn_cast<ast::CompositeDefinition>(&definition);
  return composite && !composite->spec && !file.source.isLikeLtsa &&
         (!composite->modifiers.minimal || composite->modifiers.property || composite->modifiers.deterministic);
}

Ports Assembler::leaf(const ast::Definition &definition, ArrayRef<Words> arguments) {
  if (const auto *written = dyn_cast<ast::ComponentDefinition>(&definition))
    return component(*written, arguments);
  Assembly::Part part{isDeclaredProperty(definition) ? Port::Owner::Property : Port::Owner::Process, prefix};
  const auto *composite = dyn_cast<ast::CompositeDefinition>(&definition);
  part.definition = &definition;
  part.arguments = arguments;
  if (part.kind == Port::Owner::Property && file.source.ignoresProperties) {
    part.process = &file.keep({{}, {Process::Place()}});
  } else if (composite && isProductOfLeaves(definition, file)) {
    Assembler inner(file);
    inner.result.ports = inner.composition(*composite, arguments);
    if (const std::optional<ast::PriorityClause> &priority = composite->priority)
      inner.result.low = PlainScope(file, definition, composite->parameters, arguments)
                             .hidingSetOf({{}, !priority->low, priority->set});
    part.composed = std::make_shared<const Assembly>(std::move(inner.result));
  } else {
    part.process = &processOf(definition, arguments, file);
  }
  Ports ports;
  for (const Words &action : part.alphabet())
    ports.push_back({static_cast<uint32_t>(result.parts.size()), part.kind, Port::Role::Joins, file.nameOf(action)});
  result.parts.push_back(std::move(part));
  return ports;
}

Uses Assembler::usesOf(const ast::ComponentDefinition &definition, ArrayRef<Words> arguments) {
  Instance instance(file, 0, &definition);
  instance.parameters = variablesOf(PlainScope(file, definition, definition.parameters, arguments).bindings);
  return Machine(instance, {}, file.shared).uses(definition.extension);
}

Ports Assembler::component(const ast::ComponentDefinition &definition, ArrayRef<Words> arguments) {
  using Role = Port::Role;
  auto number = static_cast<uint32_t>(result.parts.size());
  result.parts.push_back({Port::Owner::Component, prefix, &definition,
                          PlainScope(file, definition, definition.parameters, arguments).bindings,
                          usesOf(definition, arguments)});
  const Uses &uses = result.parts.back().uses;
  Ports ports;
  for (Name action : uses.actions) {
    ports.emplace_back(Port{number, Port::Owner::Component, Role::Joins, action}).isStep = uses.steps.contains(action);
    if (!file.isClearing(action))
      continue;
    const Channel *clearedChannel = ports.back().clearedChannel = file.channel(WordsRef(*action).drop_back());
    ports.back().isClearing = true;
    ports
        .emplace_back(
            Port{number, Port::Owner::Buffer, Role::Writes, file.nameOf(clearedChannel->name), clearedChannel})
        .tracksClearedChannel = true;
  }
  for (Role role : {Role::Reads, Role::Writes})
    for (auto [name, channel] : role == Role::Reads ? uses.reads : uses.writes) {
      ports.push_back({number, Port::Owner::Component, role, name, channel});
      if (!channel->input)
        continue;
      ports.push_back({number, Port::Owner::Buffer, Role::Reads, file.nameOf(channel->input->name), channel->input});
      ports.push_back({number, Port::Owner::Buffer, Role::Writes, file.nameOf(channel->output->name), channel->output});
      ports.push_back({number, Port::Owner::Buffer, Role::Joins, file.clearLabelOf(*channel)});
      ports.back().clearedChannel = channel->input;
      ports.back().isClearing = true;
      for (Port &port : MutableArrayRef(ports).take_back(3))
        port.candidate = {role, number, channel->position};
    }
  for (const auto &[name, queues] : file.queues)
    for (const Channel *channel :
         uses.shared.contains(name) ? ArrayRef(queues.unsharedBuffers) : ArrayRef<const Channel *>())
      ports.emplace_back(Port{number, Port::Owner::Buffer, Role::Writes, file.nameOf(channel->name), channel})
          .isBufferRead = true;
  ++counted[{prefix, definition.name.name}];
  addThreadsOfLast(ports);
  return ports;
}

/// Adds the threads that the most recently added component spawns. Their plain actions get the thread's name as a
/// prefix. Channels and operations get none, so that the threads can communicate on them.
void Assembler::addThreadsOfLast(Ports &ports) {
  auto parent = static_cast<uint32_t>(result.parts.size() - 1);
  std::vector<Words> arguments;
  append_range(arguments, make_second_range(result.parts.back().parameters));
  auto plan = file.source.plans.find({result.parts.back().component->name.name.str(), arguments});
  if (plan == file.source.plans.end())
    return;
  for (const ThreadPlan::Entry &planEntry : plan->second.threads) {
    Words name{planEntry.component};
    if (expected[{prefix, planEntry.component}] > 1)
      name.push_back(std::to_string(numbered[{prefix, planEntry.component}]++));
    size_t leaf = result.parts.size();
    for (Port &port : component(*file.find<ast::ComponentDefinition>(planEntry.component), planEntry.arguments)) {
      if (port.leaf == leaf && !port.channel && !file.isClearing(port.own))
        port.name = followedBy(name, port.name);
      ports.push_back(std::move(port));
    }
    Assembly::Part &part = result.parts[leaf];
    append_range(part.prefix, name);
    part.parent = parent;
    part.planEntry = &planEntry;
    part.isJoined = plan->second.joins;
  }
}

//===----------------------------------------------------------------------===//
// Buffers
//===----------------------------------------------------------------------===//

/// Whether some component writes to a buffer and some component reads from it. When a single component is checked by
/// itself, the buffer becomes a part of the system only if this holds.
bool Assembler::hasBothEnds(const Ports &buffer) const {
  std::set<Port::Role> used;
  for (const Port &end : buffer)
    for (const Port &user : result.ports)
      if (end.channel && user.channel && user.owner == Port::Owner::Component && user.role != end.role &&
          user.scope == end.scope && user.name == end.name)
        used.insert(end.role);
  return used.size() == 2;
}

/// Whether two buffer candidates denote the same buffer. A port that was hidden before a sharing operator `{a, b}::`
/// was applied belongs to the copies for all of that operator's prefixes.
static bool isSameBuffer(Port::Candidate one, Port::Candidate other) {
  one.copy.resize(std::min(one.copy.size(), other.copy.size()));
  other.copy.resize(one.copy.size());
  return one == other;
}

/// Adds one buffer for each channel name that remains after prefixes and relabelling. Each user of the channel has
/// proposed ports for the buffer. Those of the first reader are used, or else those of the first writer.
void Assembler::addBuffers() {
  std::map<uint32_t, Ports> brought;
  std::map<Port::Candidate, Ports> inputs;
  Ports bufferReads;
  for (Port &port : std::exchange(result.ports, {})) {
    if (port.tracksClearedChannel)
      continue;
    if (port.isBufferRead) {
      bufferReads.push_back(std::move(port));
      continue;
    }
    if (port.owner == Port::Owner::Buffer && port.role == Port::Role::Reads)
      inputs[port.candidate].push_back(port);
    (port.owner == Port::Owner::Buffer ? brought[port.leaf] : result.ports).push_back(std::move(port));
  }
  std::set<std::pair<uint32_t, Words>> served;
  for (const auto &[candidate, names] : inputs) {
    if (count_if(names, [&](const Port &input) { return served.emplace(input.scope, input.name).second; }) == 0)
      continue;
    Ports buffer;
    for (const Port &port : brought[candidate.user])
      if (isSameBuffer(port.candidate, candidate))
        buffer.emplace_back(port).leaf = result.parts.size();
    if (count_if(buffer, [](const Port &port) { return port.role == Port::Role::Reads; }) != std::ssize(names))
      file.giveUp("a buffer is shared under one of its names, and hidden under another");
    if (result.isAlone && !hasBothEnds(buffer))
      continue;
    append_range(result.ports, buffer);
    result.parts.push_back(
        {.kind = Port::Owner::Buffer, .prefix = names.front().name, .bufferedChannel = names.front().channel});
  }
  connectBufferReads(bufferReads);
}

/// Connects each read of a buffer's contents, such as `c.length`, to the buffer that a send of the same component would
/// use.
void Assembler::connectBufferReads(const Ports &bufferReads) {
  for (const Port &bufferRead : bufferReads)
    for (const Port &input : result.ports)
      if (input.owner == Port::Owner::Buffer && input.role == Port::Role::Reads && input.scope == bufferRead.scope &&
          input.name == bufferRead.name)
        result.parts[bufferRead.leaf].bufferReads.emplace_back(bufferRead.channel, input.leaf);
}

Assembly assemble(const ast::Definition *definition, bool isAlone, Definitions &file) {
  Assembler assembler(file);
  Assembly &result = assembler.result;
  const auto *composite = dyn_cast_or_null<ast::CompositeDefinition>(definition);
  auto portsOf = [&](Assembler &by) {
    return composite ? by.composition(*composite, {}) : definition ? by.leaf(*definition, {}) : by.everything();
  };
  // Count the threads in a first pass, since a thread's name has a number only if there are several of its kind.
  if (!file.source.plans.empty()) {
    Assembler first(file);
    portsOf(first);
    assembler.expected = std::move(first.counted);
  }
  result.ports = portsOf(assembler);
  result.isAlone = isAlone || (!composite && result.parts.size() == 1);
  assembler.addBuffers();
  return std::move(result);
}

Assembly::Part partOf(const ast::Definition &definition, ArrayRef<Words> arguments, Definitions &file) {
  Assembler assembler(file);
  assembler.leaf(definition, arguments);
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
    return channel->capacity && !is_contained(file.source.queues, channel);
  // Check an import only if it is already loaded, since loading an unused one could report errors.
  if (isa<ast::ImportDefinition>(definition)) {
    auto read = file.processes.find({&definition, {}});
    return read != file.processes.end() && any_of(read->second.states, std::mem_fn(&Process::Place::isIdle));
  }
  const auto *written = dyn_cast<ast::ComponentDefinition>(&definition);
  if (!written)
    return false;
  Uses uses = usesOf(*written, {});
  return uses.hasIdle || !uses.shared.empty() || written->restarts || any_of(written->locals, isMarked) ||
         !Instance(file, 0, written).operations.empty();
}

/// Each component is checked only with its default parameters. The translation knows all instances, so its answer in
/// Source::hasIdle can differ from this function's.
bool hasIdleStates(Definitions &file) {
  if (!file.hasIdle)
    file.hasIdle = any_of(file.source.definitions,
                          [&](const ast::Definition *definition) { return Assembler(file).hasIdleState(*definition); });
  if (*file.hasIdle != file.source.hasIdle)
    file.giveUp("it is unclear whether the model has idle states");
  return *file.hasIdle;
}

} // namespace tenon::reference
