//===- tenon/Lower/ModelFeatures.h - The features of a model's systems ----===//

#ifndef TENON_LOWER_MODELFEATURES_H
#define TENON_LOWER_MODELFEATURES_H

#include "tenon/Core/Program/Features.h"
#include "tenon/Front/Sema/Model.h"

namespace tenon {

/// The language features that a system may use and still be split into one LTS per component, to check a property over
/// actions.
constexpr FeatureSet FeaturesKeptByDecomposition{Feature::Fairness, Feature::StepArguments, Feature::StepValues};

/// Returns the features that a system uses, without lowering it. The time is linear in the number of processes and
/// components, and in the code of components with named steps.
FeatureSet featuresOf(const SystemModel &system);
/// Returns the features that an invariant adds to its system. Other observers add none.
FeatureSet featuresOf(const ObserverModel &observer);
/// Returns the features of a system and a property together. A system without components has none. `property` may be
/// any name.
FeatureSet featuresOf(llvm::StringRef system, llvm::StringRef property, const Model &model);

} // namespace tenon

#endif // TENON_LOWER_MODELFEATURES_H
