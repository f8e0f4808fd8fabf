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

bool isFaultlessInModel(Lowering &lowering, const InterfaceQuestion &question, ConstraintReading reading) {
  StringRef definition = question.componentName(lowering.theModel());
  MapVector<const SystemModel *, BitVector> systems = systemsAround(definition, lowering.theModel());
  QuietLowering quiet(lowering);
  return !systems.empty() && all_of(make_first_range(systems), [&](const SystemModel *whole) {
    Lowered<SystemSurvey> survey = surveyBesideProperty(*whole, definition, quiet.lowering, question, reading);
    return survey && !survey->gap && survey->failing.none();
  });
}

std::vector<std::string> systemsWithFailure(Lowering &lowering, const InterfaceQuestion &question,
                                            ConstraintReading reading) {
  StringRef definition = question.componentName(lowering.theModel());
  QuietLowering quiet(lowering);
  quiet.limits.limitWork(WorkOfBriefSurvey);
  std::vector<std::string> names;
  for (const auto &[whole, isOwn] : systemsAround(definition, lowering.theModel()))
    if (Lowered<SystemSurvey> survey = surveyBesideProperty(*whole, definition, quiet.lowering, question, reading);
        survey && failsInSystem(*survey, isOwn))
      names.push_back(whole->name);
  return names;
}

} // namespace tenon
