//===- ResolveComponents.cpp - Channels, components, observers, systems ---===//

#include "Analyzer.h"
#include "ComponentChecker.h"
#include "ObserverElaborator.h"
#include "SystemFlattener.h"

#include "tenon/Front/Sema/DefaultSystem.h"
#include "tenon/Support/Tuning.h"

#include "Buffers.h"
#include "ParametricAnalysis.h"
#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon {

bool Analyzer::isDefinedProcess(StringRef name, SMRange &where) const {
  auto find = [&](const auto &table) {
    auto entry = table.find(name);
    if (entry == table.end())
      return false;
    where = entry->second->name.range;
    return true;
  };
  return find(processes) || find(imports) || find(componentDefinitions) || find(observerDefinitions);
}

/// Channels first, then what uses them; each sees the constants that are defined before it.
void Analyzer::elaborateComponentsAndData(ArrayRef<const ast::Definition *> definitions) {
  auto each = [&](auto &&visit) {
    for (const ast::Definition *definition : definitions) {
      currentSourceOrder = sourceOrderOfDefinition.lookup(definition);
      scope = Scope();
      environment.clear();
      visit(definition);
    }
  };
  each([&](const ast::Definition *definition) {
    if (const auto *channel = dyn_cast<ast::ChannelDefinition>(definition))
      defineChannel(*channel);
    if (const auto *declared = dyn_cast<ast::FunctionDefinition>(definition))
      declareOperation(*declared->function);
    if (const auto *component = dyn_cast<ast::ComponentDefinition>(definition))
      for (const ast::Statement *item : component->items)
        if (const auto *function = dyn_cast<ast::FunctionStatement>(item))
          declareOperation(*function);
  });
  for (const ChannelModel &channel : model->channels)
    checkLabelIsNotMessage(channel.label, channel.range);
  each([&](const ast::Definition *definition) {
    if (const auto *variables = dyn_cast<ast::SharedDefinition>(definition))
      defineSharedVariables(*variables);
  });
  if (parametric) // It checks only the instances that its system has.
    return;
  if (modelBeforeEdit)
    findReusableComponents(definitions);
  std::vector<std::unique_ptr<ComponentChecker>> checked;
  each([&](const ast::Definition *definition) {
    if (const auto *component = dyn_cast<ast::ComponentDefinition>(definition))
      if (componentDefinitions.lookup(component->name.name) == component)
        checked.push_back(typeCheckComponent(*component, {}, model->components[checked.size()]));
  });
  for (auto [number, checker] : enumerate(checked))
    compileDefaultInstance(*std::exchange(checker, nullptr), model->components[number]);
  each([&](const ast::Definition *definition) {
    if (const auto *process = dyn_cast<ast::ProcessDefinition>(definition))
      if (observerDefinitions.lookup(process->name.name) == process)
        elaborateObserver(*process);
  });
  scope = Scope();
  environment.clear();
  if (!diagnostics.hasErrors()) {
    flattenSystems(any_of(definitions, IsaPred<ast::GoalDefinition>));
    warnUnusedChannels();
    model->indexNames();
    checkImplicitChannelSharing();
    refusePeeksAfterBufferUse();
  }
  model->indexNames();
}

//===----------------------------------------------------------------------===//
// Channels and operations
//===----------------------------------------------------------------------===//

const ChannelModel *Analyzer::findChannel(LabelId label) const {
  auto found = channelIndexOfLabel.find(label);
  return found == channelIndexOfLabel.end() ? nullptr : &model->channels[found->second];
}

const ChannelModel *Analyzer::findChannel(StringRef name) const {
  LabelId label = LabelTable::Tau;
  return model->labels->lookup(name, label) ? findChannel(label) : nullptr;
}

void Analyzer::declareOperation(const ast::FunctionStatement &operation) {
  if (!operation.isOperation)
    return;
  size_t mark = diagnostics.all().size();
  std::vector<DataType> parameters;
  std::optional<DataType> result;
  bool isGood = true;
  withConstantChecker([&](ExprChecker &checker) {
    auto resolved = [&](const ast::TypeName &name) {
      std::optional<DataType> type = resolveType(name, checker);
      isGood &= type && checkScalarCountLimit(type->scalarCount(), name.range);
      return type.value_or(DataType());
    };
    for (const ast::Formal &formal : operation.formals)
      parameters.push_back(resolved(formal.type));
    if (operation.result.kind != ast::TypeName::Kind::Void)
      result = resolved(operation.result);
  });
  for (Diagnostic &problem : diagnostics.takeSince(mark))
    diagnostics.add(
        problem.note("the signature of an operation belongs to the file, and cannot use parameters of a component"));
  for (const ast::Formal &formal : operation.formals)
    if (formal.isReference)
      diagnostics.error(formal.name.range, "an operation runs in another component, and so takes no reference")
          .note("return the new value, or use a function");
  auto message = isGood ? std::make_shared<const MessageType>(true, parameters, result) : nullptr;
  const OperationSignature &first =
      operationSignatures.try_emplace(operation.name.name, OperationSignature{operation.name.range, message})
          .first->second;
  if (message && first.messageType && *message != *first.messageType) {
    diagnostics.error(operation.name.range, "operation '" + operation.name.name + "' has another signature here")
        .note(first.range, "all operations of one name take and return the same types");
    operationSignatures[operation.name.name].messageType = nullptr;
  }
}

bool Analyzer::checkLabelIsNotMessage(LabelId label, SMRange range) {
  LabelPath path = model->labels->path(label);
  for (size_t length = 1; length < path.size(); ++length) {
    ChannelModel channel;
    if (length == 1)
      channel.message = operationSignatures.lookup(path.front().text()).messageType;
    if (std::optional<LabelId> name = model->labels->find(path.take_front(length));
        name && channelIndexOfLabel.contains(*name))
      channel = model->channels[channelIndexOfLabel[*name]];
    if ((channel.message || channel.buffer) && channel.valuesNamed(path.drop_front(length))) {
      Diagnostic &error = diagnostics.error(
          range, "'" + sourceName(path) + "' is also what " + (channel.isOperation() ? "operation '" : "channel '") +
                     sourceName(path.take_front(length)) + "' does with one of its values; choose another name");
      if (channel.buffer && path.drop_front(length).equals(PathPart("clear")))
        error.note("to empty the buffer, write `" + sourceName(model->labels->path(channel.buffer->alphabet.front())) +
                   "`");
      return false;
    }
  }
  return true;
}

void Analyzer::addChannel(LabelId label, const DataType &type, SMRange range) {
  auto [entry, isNew] = channelIndexOfLabel.try_emplace(label, static_cast<uint32_t>(model->channels.size()));
  std::string text = sourceName(model->labels->path(label));
  if (!isNew)
    diagnostics.error(range, "duplicate channel '" + text + "'")
        .note(model->channels[entry->second].range, "it is declared here already");
  model->channels.push_back({label, text, type, range});
  if (!type.isNumeric())
    model->channels.back().message = std::make_shared<const MessageType>(false, std::vector{type}, std::nullopt);
}

void Analyzer::defineChannel(const ast::ChannelDefinition &definition) {
  constexpr int64_t MaxCapacity = 256;
  DataType type;
  uint32_t capacity = 0;
  withConstantChecker([&](ExprChecker &checker) {
    type = resolveType(definition.type, checker).value_or(type);
    std::optional<DynamicAPInt> size =
        definition.capacity ? checker.checkConstantInteger(*definition.capacity, "the size of a buffer") : std::nullopt;
    if (size && (*size < 1 || *size > MaxCapacity))
      diagnostics.error(definition.capacity->range, "the size of a buffer is a number from 1 to " + Twine(MaxCapacity))
          .note("without `buffer`, the writer and the reader meet");
    else if (size &&
             checkScalarCountLimit(type.scalarCount() * static_cast<int64_t>(*size), definition.capacity->range))
      capacity = static_cast<uint32_t>(static_cast<int64_t>(*size));
  });
  DataType queue =
      DataType::queue(type, std::max(capacity, 1U), {definition.lossy, definition.duplicating, definition.reordering});
  if (isSharedBufferedChannel(definition))
    return capacity == 0 ? void() : defineSharedChannels(definition, queue);
  for (const ast::LabelElement *name : definition.names) {
    std::vector<LabelId> labels;
    if (parametric ? !parametric->expandChannels(*name, labels)
                   : !expandLabels(*name, "a channel has no variables but its own indices", labels))
      continue;
    if (capacity != 0) {
      BufferedChannel &buffered = bufferedChannels[name->parts.front().name];
      buffered.declaredLabels.push_back(name);
      buffered.queueType = queue;
      buffered.sourceOrder = currentSourceOrder;
    }
    for (LabelId label : labels) {
      auto input = static_cast<uint32_t>(model->channels.size());
      addChannel(label, type, name->range);
      if (definition.isShared)
        model->unprefixed.push_back(label);
      if (capacity == 0)
        continue;
      addChannel(model->labels->extended(label, PathPart(model->channels[input].bufferWord("out"))), type, name->range);
      model->channels[input].buffer = model->channels.back().buffer =
          makeBuffer(*model, input, input + 1, queue, definition, diagnostics);
      model->hasIdle = true;
    }
  }
}

//===----------------------------------------------------------------------===//
// Components and observers
//===----------------------------------------------------------------------===//

/// In textual order, so that the first instances are those with default parameters.
void Analyzer::defineComponent(const ast::ComponentDefinition &definition) {
  if (componentDefinitions.lookup(definition.name.name) != &definition)
    return;
  model->definitions.push_back({DefinitionKind::Component, static_cast<uint32_t>(model->components.size())});
  ComponentModel component;
  component.name = component.declaredName = definition.name.name.str();
  component.range = definition.name.range;
  component.definitionRange = definition.range;
  model->addComponent(std::move(component));
}

std::unique_ptr<ComponentChecker> Analyzer::typeCheckComponent(const ast::ComponentDefinition &definition,
                                                               ArrayRef<Value> arguments, ComponentModel &result) {
  scope = Scope();
  environment.clear();
  size_t outerOrder = std::exchange(currentSourceOrder, sourceOrderOfDefinition.lookup(&definition));
  std::vector<ParameterModel> parameters = resolveParameters(definition.parameters);
  environment.resize(std::max<size_t>(scope.slotCount(), parameters.size()));
  for (size_t i = 0; i < parameters.size(); ++i) {
    environment[i] = arguments.empty() ? parameters[i].defaultValue : arguments[i];
    result.arguments.push_back(environment[i]);
  }
  auto checker = std::make_unique<ComponentChecker>(*this, definition, result);
  checker->run();
  currentSourceOrder = outerOrder;
  return checker;
}

/// With actual parameters; made when it is needed first. Null after an error, which says what the parameters are.
const ComponentModel *Analyzer::findOrCompileComponent(const Name &name, ArrayRef<Value> arguments) {
  if (const ComponentModel *known = model->findComponent(name.text, arguments))
    return known;
  const ast::ComponentDefinition &definition = *componentDefinitions.lookup(name.text);
  ComponentModel component;
  component.declaredName = name.text.str();
  component.range = definition.name.range;
  component.definitionRange = definition.range;
  component.name = instanceName(name.text, arguments, *model->labels);
  size_t mark = diagnostics.all().size();
  if (!typeCheckComponent(definition, arguments, component)->compile()) {
    for (Diagnostic &problem : diagnostics.takeSince(mark))
      diagnostics.add(problem.note(name.range, "this is of '" + component.name + "', which is composed here"));
    return nullptr;
  }
  return &model->addComponent(std::move(component));
}

void Analyzer::elaborateObserver(const ast::ProcessDefinition &definition) {
  std::vector<ParameterModel> parameters = resolveParameters(definition.parameters);
  environment.resize(std::max<size_t>(scope.slotCount(), parameters.size()));
  for (size_t i = 0; i < parameters.size(); ++i)
    environment[i] = parameters[i].defaultValue;
  model->source.defaults[definition.name.name.str()].assign(environment.begin(),
                                                            environment.begin() + parameters.size());
  ObserverModel observer;
  observer.name = definition.name.name.str();
  observer.range = definition.name.range;
  observer.isProperty = definition.modifiers.property;
  unsigned errors = diagnostics.errorCount();
  observer.unbound = ObserverElaborator(*this, definition).run();
  if (diagnostics.errorCount() == errors && !observer.unbound->states.empty())
    model->observers.push_back(std::move(observer));
}

//===----------------------------------------------------------------------===//
// Systems
//===----------------------------------------------------------------------===//

bool Analyzer::hasComponents(const CompositeBodyModel &body) {
  if (body.kind == CompositeBodyModel::Kind::Instance)
    return body.target == DefinitionKind::Component ||
           (body.target == DefinitionKind::Composite && hasComponents(body.name.text));
  return any_of(body.operands, [&](const CompositeBodyModel *operand) { return hasComponents(*operand); }) ||
         any_of(body.branches, [&](const CompositeBodyModel::Branch &branch) { return hasComponents(*branch.body); }) ||
         (body.otherwise && hasComponents(*body.otherwise)) || (body.body && hasComponents(*body.body));
}

/// Whether a composite has a component in it, at any depth.
bool Analyzer::hasComponents(StringRef name) {
  if (componentDefinitions.empty())
    return false;
  auto [entry, isNew] = compositeHasComponents.try_emplace(name, false);
  if (!isNew)
    return entry->second;
  const CompositeModel *composite = model->findComposite(name);
  // A composite with errors cannot be taken apart. Lowering it as a whole reports them.
  bool result = composite && composite->deferredErrors.empty() && hasComponents(*composite->body);
  compositeHasComponents[name] = result;
  return result;
}

/// Taking every level of a deep nest apart by itself needs cubic time. So after much work, a composite that was seen
/// inside another is left until somebody asks for it, and its channels are checked only as those of the other.
/// After many failures, which are errors, it is given up.
void Analyzer::flattenComposites() {
  size_t work = 0, failures = 0;
  std::vector<CompositeModel *> left;
  auto flattenNow = [&](CompositeModel &composite) {
    SystemModel &system = model->systems[*composite.system];
    system.isFlatteningPending = false;
    if ((failures >= tuning::MaxFailedFlattenings && !model->usersOf(composite).empty()) ||
        !SystemFlattener(*this, system).run(composite)) {
      ++failures;
      system = {};
      composite.system.reset();
      return;
    }
    checkChannels(system, *model, diagnostics);
    for (const SystemLeaf &leaf : system.leaves)
      work += leaf.operations.size();
  };
  for (CompositeModel &composite : model->composites) {
    if (!hasComponents(composite.name.text))
      continue;
    composite.system = model->systems.size();
    model->systems.push_back({.name = composite.name.text.str(), .isFlatteningPending = true});
    if (work < tuning::MaxEagerFlatteningWork || model->usersOf(composite).empty())
      flattenNow(composite);
    else
      left.push_back(&composite);
  }
  for (CompositeModel *composite : reverse(left))
    if (!nestedComposites.contains(composite))
      flattenNow(*composite);
  model->takeApart = [&model = *model, &sources = diagnostics.sourceManager(),
                      language = options.language](const CompositeModel &composite, SystemModel &system) {
    DiagnosticEngine unheard(sources);
    Evaluator own(*model.labels, unheard, language);
    SystemFlattener(model, own, system, {}).run(composite);
  };
}

void Analyzer::flattenSystems(bool hasGoals) {
  if (componentDefinitions.empty())
    return;
  size_t defaults = 0;
  for (const DefinitionRef &definition : model->definitions)
    defaults += definition.kind == DefinitionKind::Component;
  for (size_t i = 0; i < defaults; ++i) {
    SystemModel &system = model->systems.emplace_back();
    SystemFlattener(*this, system).run(model->components[i]);
  }
  flattenComposites();
  SystemModel &system = model->systems.emplace_back();
  SystemFlattener(*this, system).runDefault();
  // Goals take the place of the default checks, and cannot name DEFAULT.
  if (!hasGoals && !isDefaultBesideComposites(system, *model))
    checkChannels(system, *model, diagnostics);
}

/// Formulas are defined after the systems, so DEFAULT, the last one, is taken apart again if some are processes.
void Analyzer::addConstraintsToDefaultSystem() {
  if (diagnostics.hasErrors() || model->systems.empty() ||
      none_of(model->assertions, std::mem_fn(&AssertionModel::constraint)))
    return;
  SystemFlattener(*this, model->systems.back() = {}).runDefault();
  model->indexNames();
}

void Analyzer::warnUnusedChannels() {
  std::vector<bool> used(model->channels.size());
  for (const ComponentModel &component : model->components)
    for (const std::vector<uint32_t> *numbers : {&component.reads, &component.writes})
      for (uint32_t number : *numbers)
        used[model->channels[number].buffer ? model->channels[number].buffer->reads.front() : number] = true;
  for (size_t i = 0; i < used.size(); ++i)
    if (const ChannelModel &channel = model->channels[i]; !used[i] && !channel.isOperation() &&
                                                          !isInLibrary(channel.range) &&
                                                          (!channel.buffer || channel.buffer->reads.front() == i))
      diagnostics.warning(Warning::UnusedChannel, model->channels[i].range,
                          "no component reads from channel '" + model->channels[i].name + "' or writes to it");
}

} // namespace tenon
