//===- tenon/Lower/ModelFeatures.h - The features of a model's systems ----===//

#ifndef TENON_LOWER_MODELFEATURES_H
#define TENON_LOWER_MODELFEATURES_H

#include "tenon/Core/Program/Features.h"
#include "tenon/Front/Sema/Model.h"

namespace tenon {

/// The transition systems of single components keep all that matters of these for a property over actions.
constexpr FeatureSet FeaturesOfParts{Feature::Fairness, Feature::StepArguments, Feature::StepValues};

/// The features that a system uses, before it is lowered. The time is linear in its leaves, and in the code of those
/// components that have named steps.
FeatureSet featuresOf(const SystemModel &system);
/// The features that an invariant adds to its system. Any other observer adds none.
FeatureSet featuresOf(const ObserverModel &observer);
/// Both together, by their names. A system without components has none, and `property` may name anything.
FeatureSet featuresOf(llvm::StringRef system, llvm::StringRef property, const Model &model);

} // namespace tenon

#endif // TENON_LOWER_MODELFEATURES_H
