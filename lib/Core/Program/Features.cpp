//===- Features.cpp - Features that an engine must support ----------------===//

#include "tenon/Core/Program/Features.h"

#include "tenon/Core/Program/StepConditions.h"

#include "llvm/ADT/bit.h"

using namespace llvm;

namespace tenon {

static StringRef featureName(Feature feature) {
  switch (feature) {
  case Feature::Bound:
    return "`bound`";
  case Feature::Initially:
    return "`initially`";
  case Feature::Invariant:
    return "an invariant";
  case Feature::Old:
    return "`old`";
  case Feature::Acceptance:
    return "`accept` or `reject`";
  case Feature::Fairness:
    return "`weak`, `strong` or `unfair`";
  case Feature::StepArguments:
    return "arguments of steps";
  case Feature::StepValues:
    return "values of steps in labels";
  }
  llvm_unreachable("all features have a name");
}

std::string FeatureSet::describe() const {
  std::string text;
  for (uint32_t rest = bits; rest != 0; rest &= rest - 1) {
    if (!text.empty())
      text += has_single_bit(rest) ? " and " : ", ";
    text += featureName(static_cast<Feature>(countr_zero(rest)));
  }
  return text;
}

static void addFeaturesOf(const ProgramTransition &transition, FeatureSet &features) {
  const ProgramAction &action = transition.action;
  if (transition.isUnfair || transition.hasOwnFairness)
    features.insert(Feature::Fairness);
  if (action.signature && !action.signature->parameters.empty())
    features.insert(action.communicates() ? Feature::StepValues : Feature::StepArguments);
}

FeatureSet featuresOf(const ProgramSystem &system) {
  FeatureSet features;
  if (system.bound)
    features.insert(Feature::Bound);
  if (system.initially)
    features.insert(Feature::Initially);
  if (system.monitor && system.monitor->role == Monitor::Role::Invariant)
    features.insert(Feature::Invariant);
  if (hasStepInvariant(system))
    features.insert(Feature::Old);
  for (const Program &program : system.components) {
    if (system.monitor && !all_of(program.locations, std::mem_fn(&ProgramLocation::accepting)))
      features.insert(Feature::Acceptance);
    for (const ProgramTransition &transition : program.transitions)
      addFeaturesOf(transition, features);
  }
  return features;
}

std::string whyDeclined(FeatureSet used, FeatureSet handled) {
  return used.isSubsetOf(handled) ? "" : "the model uses " + used.without(handled).describe();
}

} // namespace tenon
