//===- tenon/Lower/RuleMeanings.h - Names for the actions that lowering adds -===//
//
// In a network, each use of shared variables is an action, and so is each probe of an invariant. Their labels are only
// numbered. People who read an assumption see the names that are kept here, such as `worker[1].m.lock`.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LOWER_RULEMEANINGS_H
#define TENON_LOWER_RULEMEANINGS_H

#include "tenon/Lower/Lower.h"

namespace tenon {

struct RuleMeaning {
  std::string name; ///< With dots between its parts. Several rules may have the same.
  std::string text; ///< The statement, or the values that a probe shows.
  llvm::SMRange range = {};
};

/// By the label of a rule, without the values that pass, in the order of the parts and their code.
using RuleMeanings = llvm::MapVector<LabelId, RuleMeaning>;

/// The meanings of the rules in the networks that this lowering has made of a system.
inline RuleMeanings &ruleMeaningsOf(llvm::StringRef system, Lowering &lowering) {
  return lowering.memo<llvm::StringMap<RuleMeanings>>()[system];
}

/// What the names of a leaf's actions begin with: `worker.1` for `Worker[1]`.
std::string actionPrefixOf(const SystemLeaf &leaf);

/// What a step does with the shared variables that it uses, such as `m.lock`, `n.read` or `starts`. The program must
/// still have its variables. The time is linear in the step.
std::string accessNameOf(const ProgramTransition &step, const Program &user);

} // namespace tenon

#endif // TENON_LOWER_RULEMEANINGS_H
