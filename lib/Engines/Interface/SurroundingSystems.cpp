//===- SurroundingSystems.cpp - Whether a definition fails in its model ---===//

#include "SurroundingSystems.h"

#include "Occurrences.h"
#include "QuietLowering.h"
#include "SystemRuns.h"
#include "ThreadsInSystem.h"

#include "llvm/ADT/MapVector.h"

using namespace llvm;

namespace tenon {

/// For each system that has the definition, this has a bit for each leaf, which is set for those of its copies.
static MapVector<const SystemModel *, BitVector> systemsAround(StringRef definition, const Model &model) {
  MapVector<const SystemModel *, BitVector> systems;
  for (const Neighborhood &place : neighborhoodsOf(definition, model)) {
    if (place.whole->name == definition)
      continue;
    BitVector &isOwn = systems.try_emplace(place.whole, place.whole->leaves.size()).first->second;
    for (auto [number, leaf] : enumerate(place.whole->leaves))
      if (place.copy.leaves.contains(&leaf))
        isOwn.set(number);
  }
  return systems;
}

static Lowered<SystemSurvey> surveyOf(const SystemModel &whole, Lowering &lowering, const InterfaceQuestion &question,
                                      ConstraintReading reading) {
  Lowered<ProgramSystem> system =
      lowerBesideProperty(whole, question.componentName(lowering.theModel()), lowering, question, reading);
  if (!system)
    return system.failure();
  return surveySystem(std::move(*system), whole.name, lowering.theBudget());
}

/// An action of the monitor that the system hides or renames in a copy of the definition, so that it is not watched.
static std::optional<LabelId> findUnwatchedAction(const ProgramSystem &lowered, const SystemModel &whole,
                                                  StringRef definition, const Model &model) {
  if (!lowered.monitor)
    return std::nullopt;
  const Program &monitor = lowered.monitor->program;
  for (const ComponentCopy &copy : occurrencesIn(whole, definition, model))
    for (LabelId action : concat<const LabelId>(monitor.events, monitor.channels))
      if (labelsInSystem(action, copy.outside, *model.labels) != std::vector{action})
        return action;
  return std::nullopt;
}

std::string whyNotFaultless(Lowering &lowering, const InterfaceQuestion &question, ConstraintReading reading) {
  const Model &model = lowering.theModel();
  StringRef definition = question.componentName(model);
  MapVector<const SystemModel *, BitVector> systems = systemsAround(definition, model);
  QuietLowering quiet(lowering);
  for (const auto &[whole, isOwn] : systems) {
    Lowered<SystemSurvey> survey = surveyOf(*whole, quiet.lowering, question, reading);
    if (survey && failsInSystem(*survey, isOwn))
      return "it fails in " + whole->name;
    if (!survey && !survey.failure().isLimit())
      return whole->name + " has an error";
    if (!survey || survey->gap)
      return whole->name + " could not be searched for that: " + (survey ? *survey->gap : survey.failure()).reason;
    if (std::optional<LabelId> action = findUnwatchedAction(survey->system, *whole, definition, model))
      return whole->name + " hides or renames '" + model.labels->text(*action).str() + "'";
  }
  return systems.empty() ? "no system with " + definition.str() + " can be searched for that" : "";
}

std::vector<std::string> systemsWithFailure(Lowering &lowering, const InterfaceQuestion &question,
                                            ConstraintReading reading) {
  StringRef definition = question.componentName(lowering.theModel());
  QuietLowering quiet(lowering);
  quiet.limits.limitWork(WorkOfBriefSurvey);
  std::vector<std::string> names;
  for (const auto &[whole, isOwn] : systemsAround(definition, lowering.theModel()))
    if (Lowered<SystemSurvey> survey = surveyOf(*whole, quiet.lowering, question, reading);
        survey && failsInSystem(*survey, isOwn))
      names.push_back(whole->name);
  return names;
}

} // namespace tenon
