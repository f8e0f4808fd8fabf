//===- SurroundingSystems.cpp - Whether a definition fails in its model ---===//

#include "SurroundingSystems.h"

#include "Occurrences.h"
#include "QuietLowering.h"
#include "SystemRuns.h"
#include "ThreadsInSystem.h"
#include "WatchedNames.h"

#include "tenon/Support/Tuning.h"

#include "llvm/ADT/MapVector.h"

using namespace llvm;

namespace tenon {

/// Returns the systems that contain the definition, each with a bit set for the leaves that belong to its instances.
static MapVector<const SystemModel *, BitVector> systemsContaining(StringRef definition, const Model &model) {
  MapVector<const SystemModel *, BitVector> systems;
  for (const InstanceContext &place : instanceContextsOf(definition, model)) {
    if (place.enclosingSystem->name == definition)
      continue;
    BitVector &isOwn = systems.try_emplace(place.enclosingSystem, place.enclosingSystem->leaves.size()).first->second;
    for (auto [number, leaf] : enumerate(place.enclosingSystem->leaves))
      if (place.occurrence.leaves.contains(&leaf))
        isOwn.set(number);
  }
  return systems;
}

static Lowered<SystemSurvey> lowerAndSurveySystem(const SystemModel &whole, Lowering &lowering,
                                                  const InterfaceQuestion &question, ConstraintReading reading) {
  Lowered<ProgramSystem> system =
      lowerWithPropertyMonitor(whole, question.componentName(lowering.theModel()), lowering, question, reading);
  if (!system)
    return std::unexpected(system.error());
  return surveySystem(std::move(*system), whole.name, lowering.theBudget());
}

/// Returns an explanation if the system hides or renames something that the property observes in the isolated
/// definition, so that the system's monitor would miss it. Otherwise returns an empty string.
static std::string whyMonitorMissesInstance(const SystemModel &whole, Lowering &lowering,
                                            const InterfaceQuestion &question) {
  const Model &model = lowering.theModel();
  const SystemModel &alone = *model.findSystem(question.componentName(model));
  WatchedNames names(alone, lowering, question);
  for (ComponentOccurrence &copy : occurrencesIn(whole, alone.name, model)) {
    InstanceContext place{&whole, std::move(copy)};
    std::vector<LabelId> unseen = names.namesHiddenOrRenamedIn(place);
    copy_if(names.actions(), std::back_inserter(unseen), [&](LabelId action) {
      return !names.definitionHasAction(action) &&
             labelsInSystem(action, place.occurrence.outerLabelOperators, *model.labels) != std::vector{action};
    });
    if (!unseen.empty())
      return whole.name + " hides or renames '" + model.labels->text(unseen.front()).str() + "'";
    if (std::vector<const SystemLeaf *> renamed = names.leavesRenamedIn(place); !renamed.empty())
      return whole.name + " has " + renamed.front()->name + " under another name";
  }
  return whyPropertyIsRenamed(whole, lowering, question);
}

static ProvedSafeQuestions::Key keyOf(const InterfaceQuestion &question, ConstraintReading reading,
                                      const Model &model) {
  return {question.componentName(model).str(), question.propertyName(model).str(), reading};
}

std::string whyNotProvedSafe(Lowering &lowering, const InterfaceQuestion &question, ConstraintReading reading) {
  const Model &model = lowering.theModel();
  std::set<ProvedSafeQuestions::Key> &faultless = lowering.memo<ProvedSafeQuestions>().keys;
  if (faultless.contains(keyOf(question, reading, model)))
    return "";
  StringRef definition = question.componentName(model);
  MapVector<const SystemModel *, BitVector> systems = systemsContaining(definition, model);
  if (systems.empty())
    return "no system with " + definition.str() + " can be searched for that";
  QuietLowering quiet(lowering);
  for (const auto &[whole, isOwn] : systems) {
    Lowered<SystemSurvey> survey = lowerAndSurveySystem(*whole, quiet.lowering, question, reading);
    if (survey && survey->failedComponents.any())
      return failsInSystem(*survey, isOwn) ? "it fails in " + whole->name
                                           : whole->name + " fails in another part, which ends its runs";
    if (!survey && !survey.error().isLimit())
      return whole->name + " has an error";
    if (!survey || survey->whyIncomplete)
      return whole->name +
             " could not be searched for that: " + (survey ? *survey->whyIncomplete : survey.error()).reason;
    if (std::string why = whyMonitorMissesInstance(*whole, quiet.lowering, question); !why.empty())
      return why;
  }
  faultless.insert(keyOf(question, reading, model));
  return "";
}

std::vector<std::string> systemsWithFailure(Lowering &lowering, const InterfaceQuestion &question,
                                            ConstraintReading reading) {
  if (lowering.memo<ProvedSafeQuestions>().keys.contains(keyOf(question, reading, lowering.theModel())))
    return {};
  StringRef definition = question.componentName(lowering.theModel());
  QuietLowering quiet(lowering);
  quiet.limits.limitWork(tuning::MaxOptionalSurveyWork);
  std::vector<std::string> names;
  for (const auto &[whole, isOwn] : systemsContaining(definition, lowering.theModel()))
    if (Lowered<SystemSurvey> survey = lowerAndSurveySystem(*whole, quiet.lowering, question, reading);
        survey && failsInSystem(*survey, isOwn))
      names.push_back(whole->name);
  return names;
}

} // namespace tenon
