//===- UnloggedClosure.h - All that can happen before the next event ------===//

#ifndef TENON_LIB_SERVICES_LOGS_UNLOGGEDCLOSURE_H
#define TENON_LIB_SERVICES_LOGS_UNLOGGEDCLOSURE_H

#include "ValidationContext.h"

namespace tenon::logs {

/// The successors of each state by silent steps, with the states numbered in visiting order. A successor whose number
/// is not less than size() was not visited.
using SilentStepGraph = std::vector<llvm::SmallVector<uint32_t, 2>>;

/// Visits the states that unlogged steps reach from `starts`, breadth first and without reduction. In each visited
/// state, no slot that its steps read is `Unspecified`. `isStable` means that the state has no silent step. Returns
/// false if there are more than `maxStates` states. With `followsWatchers`, the goal monitors run too, and a state that
/// violates one is marked for GoalMonitors::violatedWatcher() and not expanded.
bool visitUnloggedClosure(ValidationContext &context, llvm::ArrayRef<NodeRef> starts, size_t maxStates,
                          llvm::function_ref<void(const NodeRef &, const Row &, bool isStable)> visit,
                          SilentStepGraph *silent = nullptr, bool followsWatchers = false);

/// Returns the terminal strongly connected components in which silent steps cycle forever.
std::vector<std::vector<uint32_t>> terminalCycles(const SilentStepGraph &silent);

/// Returns the rules whose leading component is at the rule's source location in this state. Guards are not checked.
std::vector<const StepRule *> candidateRulesIn(const Rules &rules, const Row &row);
/// Returns false only if the rule certainly has no step from this state other than to ERROR.
bool mayBeEnabled(ValidationContext &context, const StepRule &rule, const Row &row);
bool mayEventBeEnabled(ValidationContext &context, const Row &row);

} // namespace tenon::logs

#endif // TENON_LIB_SERVICES_LOGS_UNLOGGEDCLOSURE_H
