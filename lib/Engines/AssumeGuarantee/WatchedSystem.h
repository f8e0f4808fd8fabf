//===- WatchedSystem.h - What the rules need of a question ----------------===//

#ifndef TENON_LIB_ENGINES_ASSUMEGUARANTEE_WATCHEDSYSTEM_H
#define TENON_LIB_ENGINES_ASSUMEGUARANTEE_WATCHEDSYSTEM_H

#include "tenon/Check/Goals/Engine.h"
#include "tenon/Check/Goals/Question.h"
#include "tenon/Engines/AssumeGuarantee/Verifier.h"
#include "tenon/Lower/ModelFeatures.h"

namespace tenon {

struct WatchedSystem {
  Network network;
  std::vector<Operand> operands;
  LtsRef monitor;
};

/// Whether a question asks only for ERROR, or has a property that is a process.
bool hasPlainProperty(const Question &question, const Model &model);
/// Whether it is about an invariant, or a target with a condition.
bool hasConditions(const Question &question, const Model &model);

inline bool spawnsThreads(const SystemModel &system) {
  return llvm::any_of(system.leaves, [](const SystemLeaf &leaf) { return leaf.parent.has_value(); });
}

/// The rules need a property. Where only ERROR is asked for, it is one without actions.
LtsRef emptyProperty(const std::shared_ptr<LabelTable> &table);

/// Lowers a question that has a plain property or conditions. The error is an obstacle. If the system
/// needsGuessedRanges(), its network may have runs to ERROR that the system lacks.
llvm::Expected<Lowered<WatchedSystem>> watchedSystemOf(const Question &question, Lowering &lowering,
                                                       const VerifyOptions &options);

/// A rule sees an invariant through probes. `initially`, `bound` and `old` belong to none of its sides.
constexpr FeatureSet FeaturesOfRules = FeaturesOfParts | FeatureSet{Feature::Invariant};
constexpr FeatureSet FeaturesOfDataRule = FeaturesOfRules | FeatureSet{Feature::Acceptance};

/// Which use of shared variables keeps a system from being divided, if any. It does not build the whole to find out.
std::string whyNoSides(llvm::StringRef system, Lowering &lowering);

} // namespace tenon

#endif // TENON_LIB_ENGINES_ASSUMEGUARANTEE_WATCHEDSYSTEM_H
