//===- OpenPart.cpp - A component in an arbitrary environment -------------===//

#include "OpenPart.h"

#include "OutsideAccesses.h"
#include "WholeSteps.h"

#include "tenon/Engines/Provers/MonitorConstraints.h"
#include "tenon/Lower/ProgramLowering.h"

#include "llvm/ADT/MapVector.h"
#include "llvm/ADT/STLExtras.h"

#include <array>

using namespace llvm;

namespace tenon {

namespace {

class OpenPartLowering {
public:
  OpenPartLowering(Lowering &lowering, const InterfaceQuestion &question, const InterfaceOptions &options)
      : lowering(lowering), question(question), options(options) {}

  Lowered<OpenPart> run(bool isWatched) {
    if (Lowered<void> lowered = lower(isWatched); !lowered)
      return std::unexpected(lowered.error());
    return OpenPart{std::move(*system), std::move(environmentActions), std::move(notes)};
  }

private:
  Lowered<void> lower(bool isWatched);
  bool checkOpenOperations();
  Lowered<void> addProperty(const SystemModel *data);
  Lowered<void> addPropertyOnlyActions();
  Lowered<void> addEnvironmentAccesses(const SystemModel &data);

  Lowering &lowering;
  const InterfaceQuestion &question;
  const InterfaceOptions &options;
  const Model &model = lowering.theModel();
  const Budget &budget = lowering.theBudget();
  const std::string componentName = question.componentName(model).str(),
                    propertyName = question.propertyName(model).str();
  std::optional<ProgramSystem> system;
  std::vector<LabelId> environmentActions;
  std::vector<std::string> notes;
};

} // namespace

Lowered<void> OpenPartLowering::lower(bool isWatched) {
  const SystemModel *data = model.findSystem(componentName);
  if (data) {
    Lowered<ProgramSystem> open = lowerSystem(*data, lowering, {.isOpen = true});
    if (!open)
      return std::unexpected(open.error());
    system = std::move(*open);
    if (!checkOpenOperations())
      return reportedErrors();
  } else {
    Lowered<LtsRef> process = lowering.lts(question.component);
    if (!process)
      return std::unexpected(process.error());
    system.emplace();
    system->terms = std::make_shared<TermContext>();
    system->labels = model.labels;
    system->components.push_back(programOf(**process, componentName));
  }
  system->reading = options.reading;
  if (data)
    if (Lowered<void> added = addEnvironmentAccesses(*data); !added)
      return added;
  if (isWatched && !propertyName.empty())
    if (Lowered<void> watched = addProperty(data); !watched)
      return watched;
  return addPropertyOnlyActions();
}

/// Reports an error if several components share an operation with the environment, which can only be the partner of
/// one. Also removes hidden operations that have no caller.
bool OpenPartLowering::checkOpenOperations() {
  MapVector<LabelId, std::array<SmallDenseSet<const Program *>, 2>> users;
  for (const Program &component : system->components)
    for (const ProgramTransition &transition : component.transitions)
      if (const ProgramAction &action = transition.action; action.isOperation())
        users[action.label][action.kind == ActionKind::Read].insert(&component);
  for (const auto &[label, sides] : users) {
    const auto &[callers, providers] = sides;
    if (callers.empty() && is_contained(system->hidden, label)) { // The operation can never be called.
      for (Program &component : system->components)
        erase_if(component.transitions, [own = label](const ProgramTransition &t) { return t.action.label == own; });
    } else if ((callers.empty() || providers.empty()) && callers.size() + providers.size() > 1) {
      lowering.theDiagnostics()
          .error(SMRange(), "several components of '" + componentName + "' share the operation '" +
                                system->labels->text(label) + "' with the environment")
          .note("give each a prefix, so that an interface can tell them apart");
      return false;
    }
  }
  return true;
}

Lowered<void> OpenPartLowering::addProperty(const SystemModel *data) {
  DiagnosticEngine &diagnostics = lowering.theDiagnostics();
  if (!data) {
    if (!question.property) {
      diagnostics.error(SMRange(), "'" + componentName + "' has no data that '" + propertyName + "' could watch");
      return reportedErrors();
    }
    Lowered<LtsRef> property = lowering.lts(*question.property);
    if (!property)
      return std::unexpected(property.error());
    system->monitor = monitorOf(**property, *system->terms);
    return {};
  }
  Lowered<void> watched = addMonitor(*system, *data, propertyName, nullptr, lowering);
  return !watched || checkMonitorConstraints(*system, diagnostics, budget) ? watched : reportedErrors();
}

/// Adds an environment that performs the property's actions which the system lacks, and stuttering steps if the
/// property can observe them.
Lowered<void> OpenPartLowering::addPropertyOnlyActions() {
  if (!system->monitor)
    return {};
  Program environment;
  environment.name = "Environment";
  environment.locations.push_back({"Environment", true, false, {}});
  auto isOfSystem = [&](LabelId label) {
    return is_contained(make_second_range(system->seenAs), label) ||
           any_of(system->components, [&](const Program &component) {
             return is_contained(component.events, label) || is_contained(component.channels, label);
           });
  };
  std::vector<LabelId> watched = system->monitor->program.events;
  if (observesStuttering(*system) && isOfSystem(watched.emplace_back(model.labels->intern(StutteringLabel))))
    return std::unexpected(
        LoweringFailure{Budget::Limit::States, ("'" + StutteringLabel + "' would name two kinds of steps").str()});
  llvm::sort(watched);
  for (LabelId label : watched) {
    if (isOfSystem(label))
      continue;
    ProgramAction action;
    action.label = label;
    ProgramTransition transition;
    transition.action = action;
    environment.transitions.push_back(transition);
    environment.events.push_back(label);
    environmentActions.push_back(label);
  }
  if (!environment.events.empty())
    system->components.push_back(std::move(environment));
  return {};
}

Lowered<void> OpenPartLowering::addEnvironmentAccesses(const SystemModel &data) {
  Expected<Program> others = buildAccessEnvironment(*system, outsideUsesOf(data, model));
  if (!others)
    return std::unexpected(LoweringFailure{Budget::Limit::States, toString(others.takeError())});
  auto isUnlisted = [&](const ProgramTransition &step) {
    return none_of(options.alphabet, [&](StringRef prefix) {
      return startsWith(model.labels->path(step.action.label), readPath(prefix));
    });
  };
  if (!options.alphabet.empty() && std::erase_if(others->transitions, isUnlisted) > 0)
    notes.emplace_back("it assumes that environments access shared variables only as the alphabet lists");
  if (others->transitions.empty())
    return {};
  notes.emplace_back("in a model, accesses to shared variables are no actions, so a goal cannot check a thread against "
                     "this interface");
  for (const ProgramTransition &step : others->transitions)
    (step.action.communicates() ? others->channels : others->events).push_back(step.action.label);
  for (std::vector<LabelId> *labels : {&others->channels, &others->events}) {
    llvm::sort(*labels);
    labels->erase(llvm::unique(*labels), labels->end());
    append_range(environmentActions, *labels);
  }
  system->components.push_back(std::move(*others));
  return {};
}

Lowered<OpenPart> lowerOpenPart(Lowering &lowering, const InterfaceQuestion &question, const InterfaceOptions &options,
                                bool isWatched) {
  return OpenPartLowering(lowering, question, options).run(isWatched);
}

} // namespace tenon
