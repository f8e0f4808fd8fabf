//===- Systems.cpp - The definitions and systems of a page ----------------===//

#include "Systems.h"

#include "Lanes.h"

#include "tenon/Check/Runs/Stepping.h"
#include "tenon/Core/Program/Printer.h"
#include "tenon/Front/Sema/Conditions.h"
#include "tenon/Front/Sema/DefaultSystem.h"
#include "tenon/Lower/Processes/StateNames.h"
#include "tenon/Lower/ProgramLowering.h"
#include "tenon/Lower/Ranges/UnboundedData.h"
#include "tenon/Support/Advice.h"
#include "tenon/Support/FileEncoding.h"
#include "tenon/Support/Tuning.h"

#include "llvm/ADT/STLExtras.h"

#include <set>

using namespace llvm;

namespace tenon {

//===----------------------------------------------------------------------===//
// Lowering
//===----------------------------------------------------------------------===//

/// Whether shared variables that are used together have far more values than any graph could hold.
static bool isWideMemory(const SystemLeaf &leaf) {
  if (!leaf.component || !leaf.component->isShared)
    return false;
  DynamicAPInt values(1);
  for (const VariableModel &column : leaf.component->variables)
    for (uint64_t i = 0;
         column.type.isFinite() && i < column.type.scalarCount() && values <= tuning::WideSharedMemoryValues; ++i)
      values *= column.type.innermostElement().valueCount();
  return values > tuning::WideSharedMemoryValues;
}

bool Systems::hasLargeParts(const SystemModel &data) {
  if (isShownByLabels(data, lowering))
    return false;
  // By itself, a memory takes all values that any order of accesses gives it. For a wide one, these are rarely few.
  if (options.maxStates <= ModelPageOptions::DefaultMaxStates && any_of(data.leaves, isWideMemory))
    return !lowering.hasQuickParts(data, tuning::PageWorkForWideMemory);
  return !lowering.hasSmallParts(data, options.maxComponentTransitions);
}

Lowered<Network> Systems::network(StringRef name) {
  const SystemModel *data = model().findSystem(name);
  if (data && (!whyUnbounded(*data, lowering).empty() || hasLargeParts(*data)))
    return notLowered();
  return lowering.networkNamed(name);
}

Lowered<ProgramSystem> Systems::program(StringRef name, StringRef property) {
  const SystemModel *data = model().findSystem(name);
  if (!data || isShownByLabels(*data, lowering))
    return notLowered();
  Lowered<ProgramSystem> system = lowerSystem(*data, lowering);
  if (!system || property.empty())
    return system;

  bool isProperty = model().findObserver(property) || model().findProcess(property) || model().findComposite(property);
  if (!isProperty)
    return notLowered();
  std::shared_ptr<const BoundObserver> bound;
  for (const Goal *goal : model().goalsAbout(name, property))
    if (goal->observer)
      bound = goal->observer;
  if (!bound && model().findObserver(property))
    return notLowered();
  if (Lowered<void> watched = addMonitor(*system, *data, property, bound, lowering); !watched)
    return std::unexpected(watched.error());
  return system;
}

LtsRef Systems::property(StringRef name, const Network &network) {
  if (!model().findProcess(name) && !model().findComposite(name))
    return nullptr;
  return lowering.property(*model().findDefinition(name), network).value_or(nullptr);
}

std::optional<size_t> Systems::add(const Lts &lts) {
  std::shared_ptr<const Network> parts = lowering.partsOf(lts);
  if (std::optional<ComposedStates> composed =
          parts ? composedStates(lts, *parts, options.maxStates, lowering.theBudget()) : std::nullopt)
    return automata.add(*composed, *parts);
  return automata.addNamed(lts);
}

std::optional<size_t> Systems::add(const ProgramSystem &system, size_t number, StringRef name) {
  const Program &program = programAt(system, number);
  const SystemModel &source = *model().findSystem(name);
  bool isLeaf = number < system.components.size();
  std::vector<SourceState> written;
  if (number >= source.leaves.size())
    written = sourceStatesOf(program.name, program.locations.size(), lowering);
  else if (LtsRef lts =
               source.leaves[number].component ? nullptr : lowering.process(source.leaves[number]).value_or(nullptr))
    written = sourceStatesOf(lts->name(), program.locations.size(), lowering);
  return automata.add(program, system, isLeaf ? program.name + "." : "", written,
                      isLeaf && number < source.leaves.size() ? source.leaves[number].component : nullptr);
}

static std::string whyLeftOut(const LoweringFailure &failure) {
  return failure.isLimit() ? failure.reason : "it has errors";
}

Systems::Place Systems::place(std::optional<size_t> automaton) const {
  if (automaton)
    return {automaton, ""};
  return {std::nullopt, "the page is full: it has " + std::to_string(options.maxTransitions) + " transitions at most"};
}

Systems::Place Systems::place(const DefinitionRef &definition) {
  if (definition.kind == DefinitionKind::Component) {
    StringRef name = model().definitionName(definition);
    Lowered<ProgramSystem> alone = program(name);
    if (!alone || alone->components.empty())
      return {std::nullopt, whyLeftOut(alone.error_or({}))};
    return place(add(*alone, 0, name));
  }
  Lowered<LtsRef> lts = lowering.lts(definition);
  if (!lts)
    return {std::nullopt, whyLeftOut(lts.error())};
  if ((*lts)->stateCount() > options.maxStates)
    return {std::nullopt, "it has " + std::to_string((*lts)->stateCount()) + " states" +
                              optionAdvice("; --max-states allows " + std::to_string(options.maxStates))};
  return place(automata.addNamed(**lts));
}

/// What a definition's modifiers make of it is no product any more.
Systems::Place Systems::composition(StringRef name, const Network &network) {
  // The work for a state grows with the square of the parts, and nobody has written DEFAULT or may want to see it.
  uint64_t most = options.maxStates, parts = network.components.size();
  if (parts > tuning::MaxComponentsAtFullPageLimit && !model().findComposite(name) && !asked.contains(name))
    most = most / parts * tuning::MaxComponentsAtFullPageLimit / parts * tuning::MaxComponentsAtFullPageLimit;
  Expected<std::optional<ComposedStates>> composed = composeUpTo(network, most, lowering.theBudget());
  if (!composed)
    return {std::nullopt, toString(composed.takeError())};
  if (!*composed && most < options.maxStates)
    return {std::nullopt, "it is large, and no goal names it" + optionAdvice("; --system DEFAULT asks for it")};
  if (!*composed)
    return {std::nullopt, "it has more than " + std::to_string(options.maxStates) + " states" +
                              optionAdvice(", which is what --max-states allows")};
  if (const CompositeModel *composite = model().findComposite(name);
      composite &&
      (composite->modifiers.property || composite->modifiers.minimal || composite->modifiers.deterministic))
    return place(*model().findDefinition(name));
  return place(automata.add(**composed, network));
}

//===----------------------------------------------------------------------===//
// Output
//===----------------------------------------------------------------------===//

void Systems::writePlace(const Place &place, json::OStream &json) {
  if (place.automaton)
    json.attribute("automaton", static_cast<int64_t>(*place.automaton));
  else
    json.attribute("reason", toValidUtf8(place.reason));
}

void Systems::writeDefinition(const DefinitionRef &definition, json::OStream &json) {
  StringRef name = model().definitionName(definition);
  const ProcessModel *process =
      definition.kind == DefinitionKind::Process ? &model().processes[definition.index] : nullptr;
  json.object([&] {
    json.attribute("name", toValidUtf8(name));
    json.attribute("kind", process && process->modifiers.property ? "property" : definitionKindName(definition.kind));
    writePlace(place(definition), json);
  });
}

void Systems::writeNetwork(const Network &network, json::OStream &json) {
  std::set<LabelId> hidden;
  json.attributeArray("components", [&] {
    for (const Component &component : network.components) {
      std::vector<LabelId> labels = component.lts->alphabet().labels();
      for (LabelId label : labels)
        if (network.visibleLabelOf(label) == LabelTable::Tau)
          hidden.insert(label);
      json.object([&] {
        json.attribute("name", toValidUtf8(component.name));
        if (isDeclaredProperty(*component.lts, model()))
          json.attribute("property", true);
        if (component.lts->stateCount() <= options.maxStates)
          writePlace(place(add(*component.lts)), json);
        else
          json.attribute("reason", "it has " + std::to_string(component.lts->stateCount()) + " states");
        writeAlphabet(json, labels, *network.table);
      });
    }
  });
  if (!hidden.empty())
    writeLabels(json, "hidden", std::vector<LabelId>(hidden.begin(), hidden.end()), *network.table);
}

/// Channels by their directions: who writes, who reads.
static void writeAlphabet(const Program &program, const LabelTable &labels, json::OStream &json) {
  std::set<LabelId> reads, writes;
  for (const ProgramTransition &transition : program.transitions)
    if (transition.action.communicates())
      (transition.action.kind == ActionKind::Read ? reads : writes).insert(transition.action.label);
  writeAlphabet(json, alphabetOf(program), labels);
  if (!reads.empty())
    writeLabels(json, "reads", std::vector<LabelId>(reads.begin(), reads.end()), labels);
  if (!writes.empty())
    writeLabels(json, "writes", std::vector<LabelId>(writes.begin(), writes.end()), labels);
}

void Systems::writeProgram(const ProgramSystem &system, const SystemModel &source, json::OStream &json) {
  json.attributeArray("components", [&] {
    for (auto [number, component] : enumerate(system.components))
      json.object([&, number = number, &component = component] {
        json.attribute("name", toValidUtf8(component.name));
        if (source.leaves[number].isProperty)
          json.attribute("property", true);
        if (std::optional<uint32_t> parent = source.leaves[number].parentLeafIndex)
          json.attribute("parent", *parent);
        writePlace(place(add(system, number, source.name)), json);
        writeAlphabet(component, *system.labels, json);
        json.attribute("lane", laneJsonOf(system, number));
        json.attributeArray("variables", [&] {
          for (const ProgramVariable &variable : system.variables)
            if (variable.component == number && !variable.isScratch)
              json.value(toValidUtf8(variable.name + ": " + printType(variable)));
        });
      });
  });
  if (!system.hidden.empty())
    writeLabels(json, "hidden", system.hidden, *system.labels);
}

/// The properties that the file's goals ask of the system.
void Systems::writeMonitors(StringRef name, const Network *network, json::OStream &json) {
  std::set<std::string> properties;
  for (const Goal *goal : model().goalsAbout(name))
    if ((goal->kind == Goal::Kind::Satisfies || goal->kind == Goal::Kind::Repair) &&
        !isInvariant(goal->property.text, model()))
      properties.insert(goal->property.text.str());
  if (properties.empty())
    return;
  json.attributeArray("properties", [&] {
    for (const std::string &property : properties) {
      Lowered<ProgramSystem> watched = network ? notLowered() : program(name, property);
      LtsRef lts = network ? this->property(property, *network) : nullptr;
      if (!watched && !lts)
        continue;
      json.object([&] {
        json.attribute("name", toValidUtf8(property));
        if (lts && isDeclaredProperty(*lts, model()))
          json.attribute("property", true);
        writePlace(place(lts ? automata.addNamed(*lts) : add(*watched, watched->components.size(), name)), json);
        if (lts)
          writeAlphabet(json, lts->alphabet().labels(), *lts->alphabet().table());
        else
          writeAlphabet(watched->monitor->program, *watched->labels, json);
      });
    }
  });
}

/// It tells apart the forms that the programs of one system can have, as far as a table of their steps shows them.
static std::string outlineOf(const ProgramSystem &system) {
  std::string outline;
  raw_string_ostream os(outline);
  for (const ProgramVariable &variable : system.variables)
    os << variable.name << ' ' << printType(variable) << '\n';
  interleaveComma(system.hidden, os);
  for (const Program &program : system.components) {
    os << '\n' << program.name;
    for (const ProgramTransition &step : program.transitions)
      os << '\n'
         << step.from << ' ' << step.to << ' ' << step.action.label << ' ' << step.action.stores.size() << ' '
         << step.shownText();
  }
  return outline;
}

void Systems::writeStepping(StringRef name, const ProgramSystem &system, ConstraintReading watching,
                            json::OStream &json) {
  if (system.monitor)
    return json.attribute("stepping", steppingJson(system, lowering.theBudget()));
  std::string &text = steppings[(name + " " + Twine(static_cast<int>(watching)) + " " + outlineOf(system)).str()];
  if (text.empty())
    raw_string_ostream(text) << steppingJson(system, lowering.theBudget(), watchersOf(name, lowering, watching));
  json.attributeBegin("stepping");
  json.rawValue(text);
  json.attributeEnd();
}

void Systems::writeSystem(StringRef name, json::OStream &json) {
  json.object([&] {
    json.attribute("name", toValidUtf8(name));
    if (nesting > tuning::MaxPageNestingTotal && !asked.contains(name))
      return json.attribute("reason", "the page is full of nested composites" +
                                          optionAdvice("; --system " + toValidUtf8(name) + " asks for this one"));
    Lowered<ProgramSystem> data = program(name);
    Lowered<Network> parts = network(name);
    if (const SystemModel *source = model().findSystem(name))
      for (const SystemLeaf &leaf : source->leaves)
        nesting += leaf.operations.size();
    else if (parts)
      for (const Component &component : parts->components)
        nesting += count(component.name, '.');
    if (data) {
      writeProgram(*data, *model().findSystem(name), json);
      // The table has thousands of states of all components, which is too much for a large DEFAULT that nobody wants.
      if (data->components.size() <= tuning::MaxComponentsForPageStepping || model().findComposite(name) ||
          asked.contains(name))
        writeStepping(name, *data, reading, json);
    } else if (parts) {
      writeNetwork(*parts, json);
      json.attribute("stepping", steppingJson(*parts));
    } else {
      json.attribute("reason", whyLeftOut(data.error().isLimit() ? data.error() : parts.error()));
      return;
    }
    writeMonitors(name, data ? nullptr : &*parts, json);
    if (parts && !parts->components.empty()) {
      Place whole = composition(name, *parts);
      writePlace(whole, json);
    } else if (const SystemModel *system = model().findSystem(name)) {
      std::string unbounded = whyUnbounded(*system, lowering);
      json.attribute("reason", unbounded.empty() ? "its components have too many states" : toValidUtf8(unbounded));
    }
  });
}

void Systems::write(ArrayRef<Answer> results, json::OStream &json) {
  for (const Answer &result : results)
    asked.insert(result.system);
  // A definition that a goal names is a whole system if it spawns threads, or if the model has nothing else.
  auto isAskedAsWhole = [&](StringRef name) {
    if (!asked.contains(name))
      return false;
    if (model().definitions.size() == 1)
      return true;
    const SystemModel *system = model().findSystem(name);
    return system && any_of(system->leaves, [](const SystemLeaf &leaf) { return leaf.parentLeafIndex.has_value(); });
  };
  bool hasComposite = false;
  json.attributeArray("systems", [&] {
    for (const DefinitionRef &definition : model().definitions)
      if (definition.kind == DefinitionKind::Composite || isAskedAsWhole(model().definitionName(definition))) {
        hasComposite = true;
        writeSystem(model().definitionName(definition), json);
      }
    if (!hasComposite && !model().definitions.empty())
      writeSystem(defaultSystemName(model()), json);
  });
  json.attributeArray("definitions", [&] {
    for (const DefinitionRef &definition : model().definitions)
      if (definition.kind != DefinitionKind::Composite)
        writeDefinition(definition, json);
  });
}

} // namespace tenon
