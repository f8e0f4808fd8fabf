//===- SourceInput.cpp - Building the reference interpreter's input -------===//

#include "SourceInput.h"

#include "tenon/Core/Formats/Formats.h"

#include "tenon/IR/Code/Unit.h"

using namespace llvm;

namespace tenon {

static_assert(reference::ErrorState == ErrorState);

reference::LabelWords wordsOfLabel(LabelId label, const LabelTable &labels) {
  reference::LabelWords words;
  for (const PathPart &part : labels.path(label))
    words.emplace_back(part.text());
  return words;
}

LabelId labelOfWords(reference::LabelWordsRef words, LabelTable &labels) {
  PathBuffer path;
  for (const std::string &word : words)
    path.emplace_back(word);
  return labels.intern(LabelPath(path));
}

static reference::LabelWords wordsOfValue(const Value &value, const LabelTable &labels) {
  return value.isLabel() ? wordsOfLabel(value.label(), labels) : reference::LabelWords{std::to_string(value.number())};
}

const ast::Definition *definitionAt(SMRange name, const Model &model) {
  for (const ast::Definition *definition : model.source.definitions)
    if (name.isValid() && definition->name.range.Start == name.Start)
      return definition;
  return nullptr;
}

static reference::Process toInterpreterProcess(const Lts &lts) {
  reference::Process process;
  for (LabelId label : lts.alphabet().labels())
    process.alphabet.push_back(wordsOfLabel(label, *lts.alphabet().table()));
  for (StateId state = 0; state < lts.stateCount(); ++state) {
    process.states.push_back({{}, lts.end() == state, lts.isIdle(state)});
    for (const Transition &step : lts.successors(state))
      process.states.back().transitions.push_back(
          {step.action == TauAction ? reference::Process::Silent : step.action - 1, step.target});
  }
  return process;
}

static std::optional<reference::Process> lowerProcessForInterpreter(Lowering &lowering,
                                                                    const ast::Definition &definition,
                                                                    ArrayRef<reference::LabelWords> arguments,
                                                                    const reference::MessagesByChannel &messages) {
  const Model &model = lowering.theModel();
  LabelTable &labels = *model.labels;
  SystemLeaf leaf;
  leaf.kind = isa<ast::ProcessDefinition>(definition)   ? DefinitionKind::Process
              : isa<ast::ImportDefinition>(definition)  ? DefinitionKind::Import
              : isa<ast::FormulaDefinition>(definition) ? DefinitionKind::Constraint
                                                        : DefinitionKind::Composite;
  leaf.definition = definition.name.name;
  for (const CompositeModel &composite : model.composites)
    if (composite.name.range.Start == definition.name.range.Start)
      leaf.definition = composite.name.text;
  for (const reference::LabelWords &argument : arguments)
    leaf.arguments.push_back(Value::ofLabel(labelOfWords(argument, labels), labels));
  MessagesByChannel values;
  for (const auto &[channel, named] : messages)
    for (const reference::LabelWords &message : named)
      values[labelOfWords(channel, labels)].push_back(labelOfWords(message, labels));
  LtsRef lts = lowering.process(leaf, values).value_or(nullptr);
  return lts ? std::optional(toInterpreterProcess(*lts)) : std::nullopt;
}

/// Gives the reference interpreter the evaluated default values of parameters. Like constants, they can be overridden
/// with `-D`.
static void addParameterDefaults(const Model &model, reference::Source &source) {
  auto add = [&](SMRange name, const Value &value) {
    source.parameterDefaults[name.Start.getPointer()] = wordsOfValue(value, *model.labels);
  };
  auto addResolved = [&](ArrayRef<ParameterModel> parameters) {
    for (const ParameterModel &parameter : parameters)
      add(parameter.name.range, parameter.defaultValue);
  };
  auto addWritten = [&](ArrayRef<ast::Parameter> parameters, ArrayRef<Value> values) {
    for (auto [parameter, value] : zip(parameters, values))
      add(parameter.name.range, value);
  };
  for (const ProcessModel &process : model.processes)
    addResolved(process.parameters);
  for (const CompositeModel &composite : model.composites)
    addResolved(composite.parameters);
  for (const AssertionModel &assertion : model.assertions)
    addResolved(assertion.declaration->parameters);
  for (const ast::Definition *definition : source.definitions) {
    std::string name = definition->name.name.str();
    if (const auto *component = dyn_cast<ast::ComponentDefinition>(definition))
      addWritten(component->parameters, model.findComponent(name)->arguments);
    if (const auto *observer = dyn_cast<ast::ProcessDefinition>(definition);
        observer && model.source.defaults.contains(name))
      addWritten(observer->parameters, model.source.defaults.at(name));
  }
}

static void addThreadPlans(const Model &model, reference::Source &source) {
  auto argumentsOf = [&](const ComponentModel &component) {
    std::vector<reference::LabelWords> all;
    for (const Value &value : component.arguments)
      all.push_back(wordsOfValue(value, *model.labels));
    return all;
  };
  for (const ComponentModel &parent : model.components) {
    reference::ThreadPlan plan;
    for (auto [thread, instance] : zip(parent.code->threads, parent.threads)) {
      plan.threads.push_back({thread.spawnSite.Start, thread.component, argumentsOf(*instance)});
      plan.joinsThreads = instance->code->finishStep != nullptr;
    }
    if (!plan.threads.empty())
      source.threadPlans[{parent.declaredName, argumentsOf(parent)}] = std::move(plan);
  }
  append_range(source.assignedParameters, model.source.assignedParameters);
}

reference::Source buildInterpreterInput(Lowering &lowering) {
  const Model &model = lowering.theModel();
  reference::Source source;
  source.definitions = model.source.definitions;
  for (const auto &[name, value] : model.source.constants)
    source.constants[name] = wordsOfValue(value, *model.labels);
  source.overriddenConstants = model.source.overridden;
  addParameterDefaults(model, source);
  addThreadPlans(model, source);
  source.ranges = model.source.ranges;
  for (const auto &[name, set] : model.source.sets)
    for (std::vector<reference::LabelWords> &members = source.sets[name]; LabelId member : set)
      members.push_back(wordsOfLabel(member, *model.labels));
  source.sharedBufferedChannels = model.source.queues;
  for (StringRef word : model.source.spelledSteps.keys())
    source.stepsWithArgumentLabels.insert(word);
  source.libraryDefinitionNames = model.library;
  source.hasIdle = model.hasIdle || any_of(model.imports, [](const ImportModel &one) {
                     return StringRef(one.text).contains(IdleStateMark);
                   });
  source.isLtsaCompatible = lowering.language().ltsa;
  source.ignoresProperties = lowering.isWithoutProperties();
  source.budget = &lowering.theBudget();
  source.translate = std::bind_front(lowerProcessForInterpreter, std::ref(lowering));
  return source;
}

} // namespace tenon
