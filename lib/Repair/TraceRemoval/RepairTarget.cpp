//===- RepairTarget.cpp - What a repair is about --------------------------===//

#include "RepairTarget.h"

#include "tenon/Core/Program/FiniteValues.h"
#include "tenon/Engines/Provers/MonitorConstraints.h"
#include "tenon/Lower/BinderExpansion.h"
#include "tenon/Lower/SystemParts.h"
#include "tenon/Support/NameSuggestion.h"
#include "tenon/Support/Problem.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringExtras.h"

#include <map>

using namespace llvm;

namespace tenon {

//===----------------------------------------------------------------------===//
// Systems
//===----------------------------------------------------------------------===//

namespace {

class TargetFinder {
public:
  TargetFinder(LoadedModel &loadedModel, RemovalQuestion asked)
      : loaded(loadedModel), model(loadedModel.theModel()), question(std::move(asked)) {}

  Expected<RepairTarget> run();

private:
  Error addComponents(const SystemModel &system);
  Error addNetwork();
  void addCopy(uint32_t position, StringRef name, StringRef definition, const ComponentModel *component, Program own);

  LoadedModel &loaded;
  const Model &model;
  RemovalQuestion question;
  RepairTarget target;
  std::vector<std::string> known; ///< Names of what could be repaired.
};

} // namespace

void TargetFinder::addCopy(uint32_t position, StringRef name, StringRef definition, const ComponentModel *component,
                           Program own) {
  if (!is_contained(known, definition))
    known.push_back(definition.str());
  const ProcessModel *process = model.findProcess(definition);
  if (loaded.definitionOf(definition) && !(process && process->modifiers.property) &&
      !is_contained(target.editable, definition))
    target.editable.push_back(definition.str());
  if (question.component.empty() && !target.editable.empty())
    question.component = definition;
  target.isExtended |= component && component->extended.isValid();
  if (definition != question.component && name != question.component)
    return;
  target.definition = definition.str();
  target.copies.push_back(position);
  target.models.push_back(component);
  target.own.push_back(std::move(own));
}

static bool isLeftToSolver(const ProgramSystem &system) {
  bool hasWideInput = false;
  for (const Program &program : system.components) {
    if (program.isShared || program.isBuffer)
      return false;
    for (const ProgramTransition &transition : program.transitions) {
      const ProgramAction &action = transition.action;
      if (action.label != LabelTable::Tau && (action.isCompound || action.message))
        return false;
      auto isUser = [&](const Program &other) { return binary_search(other.channels, action.label); };
      hasWideInput |= countValues(action.inputs) == UINT64_MAX && count_if(system.components, isUser) == 1;
    }
  }
  return hasWideInput;
}

Error TargetFinder::addComponents(const SystemModel &composite) {
  // A repair reads and prints the scalars of messages, which parts always have.
  Lowered<SystemParts> parts = lowerParts(composite, loaded.lowering());
  if (!parts)
    return loaded.describeFailure(parts.error());
  Lowered<ProgramSystem> system = joinParts(composite, std::move(*parts), loaded.lowering(), {.keepsChoices = true});
  if (!system)
    return loaded.describeFailure(system.error());
  if (!question.property.empty())
    if (Lowered<void> watched = addMonitor(*system, composite, question.property, nullptr, loaded.lowering()); !watched)
      return loaded.describeFailure(watched.error());
  if (model.findObserver(question.property) &&
      !checkMonitorConstraints(*system, loaded.lowering().theDiagnostics(), loaded.lowering().theBudget()))
    return loaded.describeFailure();
  target.system = std::move(*system);
  target.needsSolver = isLeftToSolver(target.system);
  for (auto [position, leaf] : enumerate(composite.leaves)) {
    Program own;
    if (leaf.component)
      own = lowerComponent(*leaf.component, model, *target.system.terms);
    else if (const ProcessModel *process = model.findProcess(leaf.definition))
      own = programOf(**loaded.lowering().process(*process, leaf.arguments), leaf.definition);
    StringRef definition = leaf.component ? StringRef(leaf.component->declaredName) : StringRef(leaf.definition);
    addCopy(static_cast<uint32_t>(position), leaf.name, definition, leaf.component, std::move(own));
  }
  return Error::success();
}

/// A system without data: its components as programs without variables.
Error TargetFinder::addNetwork() {
  Lowered<Network> network = loaded.lowering().networkNamed(question.system);
  bool isMonitored = !question.property.empty();
  Lowered<LtsRef> property =
      network && isMonitored ? loaded.lowering().lts(*model.findDefinition(question.property)) : notLowered();
  if (!network || (isMonitored && !property))
    return loaded.describeFailure(network ? property.error() : network.error());
  target.hasPriority = network->priority.has_value();
  ProgramSystem &system = target.system;
  system.terms = std::make_shared<TermContext>();
  system.labels = model.labels;
  DenseSet<LabelId> hidden;
  for (auto [position, component] : enumerate(network->components)) {
    system.components.push_back(programOf(*component.lts, component.name));
    for (LabelId label : component.lts->alphabet().labels())
      if (LabelId seen = network->visibleLabelOf(label); seen == LabelTable::Tau)
        hidden.insert(label);
      else if (seen != label)
        system.seenAs[label] = seen;
    StringRef name = definitionName(component.name);
    LtsRef own;
    if (const ProcessModel *process = model.findProcess(name))
      own = loaded.lowering().process(*process, {}).value_or(nullptr);
    // With other arguments its states are others.
    bool isAlike = own && own->stateCount() == component.lts->stateCount();
    addCopy(static_cast<uint32_t>(position), component.name, name, nullptr,
            isAlike ? programOf(*own, name.str()) : Program());
  }
  system.hidden.assign(hidden.begin(), hidden.end());
  sort(system.hidden);
  if (property)
    system.monitor = monitorOf(**property, *system.terms);
  return Error::success();
}

Expected<RepairTarget> TargetFinder::run() {
  const SystemModel *system = model.findSystem(question.system);
  if (Error error = system ? addComponents(*system) : addNetwork())
    return error;
  target.model = &model;
  target.system.reading = question.reading;
  if (is_contained(target.editable, target.definition))
    return std::move(target);
  if (!target.copies.empty() || question.component.empty())
    return make_error<NotInFileError>("'" + (target.copies.empty() ? join(known, "', '") : target.definition) +
                                      "' cannot be repaired: it is given, a property, or not defined in this file");
  bool isDefined = model.findDefinition(question.component) || model.findComponent(question.component);
  if (isDefined)
    return problem("'" + question.component + "' is no component of '" + question.system + "', which has " +
                   join(known, ", "));
  std::string meant = suggestion(question.component, std::vector<StringRef>(known.begin(), known.end()));
  return problem("there is no component '" + question.component + "'" + (meant.empty() ? "; " : meant + " ") + "'" +
                 question.system + "' has " + join(known, ", "));
}

Expected<RepairTarget> targetOf(LoadedModel &loaded, const RemovalQuestion &question, bool mayKeepChoices) {
  Expected<RepairTarget> target = loaded.isLoaded() ? TargetFinder(loaded, question).run() : loaded.describeFailure();
  if (!target || !loaded.theModel().findSystem(question.system) || (mayKeepChoices && target->needsGuards()))
    return target;
  Lowered<void> copied = expandBindersWithinBudget(target->system, loaded.lowering());
  for (Program &own : target->own)
    if (copied)
      copied = expandBindersWithinBudget(own, *target->system.terms, loaded.lowering());
  if (!copied)
    return loaded.describeFailure(copied.error());
  return target;
}

//===----------------------------------------------------------------------===//
// Names
//===----------------------------------------------------------------------===//

/// Labels are the same where they are on the same transitions.
static std::map<LabelId, std::vector<std::vector<uint32_t>>> occurrences(const Program &program) {
  std::map<LabelId, std::vector<std::vector<uint32_t>>> result;
  for (ArrayRef<LabelId> alphabet : {ArrayRef(program.channels), ArrayRef(program.events)})
    for (LabelId label : alphabet)
      result[label];
  for (const ProgramTransition &transition : program.transitions) {
    ActionKind kind = transition.action.kind;
    if (kind == ActionKind::Read || kind == ActionKind::Write || kind == ActionKind::Event)
      result[transition.action.label].push_back({transition.from, transition.to, static_cast<uint32_t>(kind)});
  }
  for (auto &[label, places] : result)
    sort(places);
  return result;
}

std::optional<Program> withOwnLabels(const Program &program, const Program &lowered, const Program &own,
                                     const LabelTable &labels) {
  if (own.locations.size() != lowered.locations.size() || own.transitions.size() != lowered.transitions.size())
    return std::nullopt;
  std::map<std::vector<std::vector<uint32_t>>, std::vector<LabelId>> ownLabels;
  for (auto &[label, places] : occurrences(own))
    ownLabels[places].push_back(label);
  std::map<LabelId, LabelId> back{{LabelTable::Tau, LabelTable::Tau}};
  for (auto &[label, places] : occurrences(lowered)) {
    std::vector<LabelId> &candidates = ownLabels[places];
    if (candidates.empty())
      return std::nullopt;
    auto chosen = find(candidates, label);
    if (chosen == candidates.end())
      chosen = find_if(candidates, [&](LabelId candidate) {
        return endsWith(labels.path(label).drop_front(), labels.path(candidate));
      });
    if (chosen == candidates.end() && (candidates.size() == 1 || places.empty()))
      chosen = candidates.begin();
    if (chosen == candidates.end())
      return std::nullopt;
    back.try_emplace(label, *chosen);
    candidates.erase(chosen);
  }
  Program result = program;
  result.name = own.name;
  for (ProgramTransition &transition : result.transitions)
    transition.action.label = back[transition.action.label];
  result.channels = own.channels;
  result.events = own.events;
  return result;
}

std::vector<ProgramVariable> withOwnNames(const ProgramSystem &system, uint32_t component) {
  std::vector<ProgramVariable> result = system.variables;
  for (ProgramVariable &variable : result) {
    StringRef name = variable.name;
    if (variable.component == component && name.consume_front(system.components[component].name + "."))
      variable.name = name.str();
  }
  return result;
}

} // namespace tenon
