//===- ModelFeatures.cpp - The features of a model's systems --------------===//

#include "tenon/Lower/ModelFeatures.h"

#include "tenon/IR/Code/Walk.h"

#include "llvm/ADT/SmallPtrSet.h"

using namespace llvm;

namespace tenon {

static void addFeaturesOfSteps(const ComponentModel &component, FeatureSet &features) {
  auto visit = [&](const ir::Stmt &s) {
    if (s.kind != ir::Stmt::Kind::Action || !s.signature || s.signature->parameters.empty())
      return;
    for (const ChannelModel &step : component.steps)
      if (is_contained(s.labels, step.label))
        features.insert(step.message ? Feature::StepValues : Feature::StepArguments);
  };
  walk(*component.code, {.statement = visit});
}

FeatureSet featuresOf(const SystemModel &system) {
  FeatureSet features;
  for (const Restriction &restriction : system.restrictions)
    features.insert(restriction.isBoundRestriction ? Feature::Bound : Feature::Initially);
  SmallPtrSet<const ComponentModel *, 8> seen;
  for (const SystemLeaf &leaf : system.leaves) {
    const ComponentModel *component = leaf.component;
    if (!component || !seen.insert(component).second)
      continue;
    if (component->rejects)
      features.insert(Feature::Acceptance);
    if (component->fairness.isValid() || component->unfair.isValid())
      features.insert(Feature::Fairness);
    if (!component->steps.empty())
      addFeaturesOfSteps(*component, features);
  }
  return features;
}

FeatureSet featuresOf(const ObserverModel &observer) {
  FeatureSet features;
  if (observer.isInvariant)
    features.insert(Feature::Invariant);
  if (observer.isAboutSteps)
    features.insert(Feature::Old);
  return features;
}

FeatureSet featuresOf(StringRef system, StringRef property, const Model &model) {
  const SystemModel *data = model.findSystem(system);
  const ObserverModel *observer = model.findObserver(property);
  return (data ? featuresOf(*data) : FeatureSet()) | (observer ? featuresOf(*observer) : FeatureSet());
}

} // namespace tenon
