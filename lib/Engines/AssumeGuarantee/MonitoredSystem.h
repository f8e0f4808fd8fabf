//===- MonitoredSystem.h - A question lowered to a network and a monitor --===//

#ifndef TENON_LIB_ENGINES_ASSUMEGUARANTEE_MONITOREDSYSTEM_H
#define TENON_LIB_ENGINES_ASSUMEGUARANTEE_MONITOREDSYSTEM_H

#include "tenon/Check/Goals/Engine.h"
#include "tenon/Check/Goals/Question.h"
#include "tenon/Engines/AssumeGuarantee/Verifier.h"
#include "tenon/Lower/ModelFeatures.h"

namespace tenon {

struct MonitoredSystem {
  Network network;
  std::vector<Operand> operands;
  LtsRef monitor;
};

/// Returns true if a question asks only for ERROR, or has a property that is a process.
bool hasPlainProperty(const Question &question, const Model &model);
/// Returns true if a question's property has conditions on variables, as an invariant or a `reaches` goal may have.
bool hasVariableConditions(const Question &question, const Model &model);

inline bool spawnsThreads(const SystemModel &system) {
  return llvm::any_of(system.leaves, [](const SystemLeaf &leaf) { return leaf.parentLeafIndex.has_value(); });
}

/// Returns a property without actions. The rules need a property even if a question asks only for ERROR.
LtsRef emptyProperty(const std::shared_ptr<LabelTable> &table);

/// Lowers a question that satisfies hasPlainProperty() or hasVariableConditions(). An error explains why the
/// assume-guarantee rules do not apply. If ranges must be guessed for the integers, the network may have spurious runs
/// to ERROR.
llvm::Expected<Lowered<MonitoredSystem>> monitoredSystemOf(const Question &question, Lowering &lowering,
                                                           const VerifyOptions &options);

/// The language features that the assume-guarantee rules support. An invariant is observed through extra steps that
/// report values to a monitor. `initially`, `bound` and `old` are unsupported, because they belong to no single side.
constexpr FeatureSet FeaturesOfRules = FeaturesKeptByDecomposition | FeatureSet{Feature::Invariant};
constexpr FeatureSet FeaturesOfDataRule = FeaturesOfRules | FeatureSet{Feature::Acceptance};

/// Describes the use of shared variables that prevents decomposing a system, or returns an empty string. Does not build
/// the whole system.
std::string whyNotDecomposable(llvm::StringRef system, Lowering &lowering);

} // namespace tenon

#endif // TENON_LIB_ENGINES_ASSUMEGUARANTEE_MONITOREDSYSTEM_H
