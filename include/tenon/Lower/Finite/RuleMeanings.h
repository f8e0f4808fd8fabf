//===- tenon/Lower/Finite/RuleMeanings.h - Names for the actions that lowering adds -===//
//
// In a network, each use of shared variables is an action, as is each probe of an invariant (Probes.h). The labels of
// these actions are only numbers. This file keeps the user-visible names that assumptions show, such as
// `worker[1].m.lock`.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LOWER_FINITE_RULEMEANINGS_H
#define TENON_LOWER_FINITE_RULEMEANINGS_H

#include "tenon/Lower/Lower.h"

namespace tenon {

struct RuleDescription {
  std::string name; ///< A dotted name. Several rules may have the same one.
  std::string text; ///< The source statement, or the variable values that an invariant's probe action reveals.
  llvm::SMRange range = {};
};

/// Maps the label of a synchronization rule, without message values, to its description. Ordered by component, then by
/// position in the code.
using DescriptionsByRule = llvm::MapVector<LabelId, RuleDescription>;

/// Returns the descriptions of the generated actions in the networks that this lowering has built for a system.
inline DescriptionsByRule &ruleDescriptionsOf(llvm::StringRef system, Lowering &lowering) {
  return lowering.memo<llvm::StringMap<DescriptionsByRule>>()[system];
}

/// Returns the prefix of the action names of a process or component: `worker.1` for `Worker[1]`.
std::string actionPrefixOf(const SystemLeaf &leaf);

/// Returns a name for what a step does with shared variables, such as `m.lock`, `n.read` or `starts`. Must be called
/// before gatherVariables(). The time is linear in the step.
std::string nameOfSharedAccess(const ProgramTransition &step, const Program &user);

} // namespace tenon

#endif // TENON_LOWER_FINITE_RULEMEANINGS_H
