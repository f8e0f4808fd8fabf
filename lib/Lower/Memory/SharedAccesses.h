//===- SharedAccesses.h - Steps with shared variables as calls ------------===//
//
// The parts of a network have no shared memory. So each memory becomes a *provider*, a component with operations, and
// each step that uses it is split in two. The provider tests and stores the shared variables, and the component does
// the rest. The maximal terms of the component that the provider needs become the arguments of a call, and those that
// the component needs become its results. So constants are not passed, a read stores nothing, a write returns nothing,
// and the two sides together compute the original terms.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_LOWER_MEMORY_SHAREDACCESSES_H
#define TENON_LIB_LOWER_MEMORY_SHAREDACCESSES_H

#include "tenon/Core/Program/ProgramSystem.h"
#include "tenon/Front/Sema/SystemModel.h"
#include "tenon/Lower/Finite/RuleMeanings.h"
#include "tenon/Support/Budget.h"

#include "llvm/Support/Error.h"

namespace tenon {

/// Moves the shared variables out of the leaves' programs into *providers*, components that offer one operation for
/// each step that used them. Call this after the parts are relabeled with their rules, and before gatherVariables().
/// The labels of the new operations are hidden, and `meanings` receives their user-visible names.
///
/// A step that already has a plain action cannot also be a call. So the provider synchronizes on that action, with one
/// rule for each combination of the values exchanged. `isChannel` identifies the labels for which that is not possible.
///
/// Fails if a step also communicates, two partners use shared variables, there are too many combinations, or the budget
/// runs out. The result is only for building transition systems, and lacks the FailureCauses of actions. The time is
/// linear in the programs and the combinations.
llvm::Error splitSharedAccesses(ProgramSystem &programs, const SystemModel &system,
                                llvm::function_ref<bool(LabelId)> isChannel, const Budget &budget,
                                DescriptionsByRule &meanings);

} // namespace tenon

#endif // TENON_LIB_LOWER_MEMORY_SHAREDACCESSES_H
