//===- SharedAccesses.h - Steps with shared variables as calls ------------===//
//
// The parts of a network have no common memory. For them, each memory becomes a provider, and each step that uses it is
// cut in two. The provider tests and stores what concerns shared variables, and the component does the rest. The
// largest terms of the component that the provider needs are the arguments of a call, and those that the component
// needs are its results. So constants stay where they are, a read stores nothing, a write returns nothing, and the two
// sides together are the same terms again.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_LOWER_SHAREDACCESSES_H
#define TENON_LIB_LOWER_SHAREDACCESSES_H

#include "tenon/Core/Program/ProgramSystem.h"
#include "tenon/Front/Sema/SystemModel.h"
#include "tenon/Lower/RuleMeanings.h"
#include "tenon/Support/Budget.h"

#include "llvm/Support/Error.h"

namespace tenon {

/// Takes the shared variables from the programs of the leaves, which have the labels of their rules and still their
/// own variables, and gives the providers an operation for each step that used them. The labels of these are hidden,
/// and `meanings` gets what they stand for.
///
/// A step with a plain action cannot also be a call. So the provider takes part in the action, by a rule for each
/// combination of the values that pass between the two. `isChannel` tells the labels for which that is not possible.
///
/// It fails with a sentence if a step also communicates, if two partners use shared variables, or if there are too many
/// combinations, or if the budget ends. The result serves only to build transition systems, and explains no failure.
/// The time is linear in the programs and the combinations.
llvm::Error cutIntoProviders(ProgramSystem &programs, const SystemModel &system,
                             llvm::function_ref<bool(LabelId)> isChannel, const Budget &budget, RuleMeanings &meanings);

} // namespace tenon

#endif // TENON_LIB_LOWER_SHAREDACCESSES_H
