//===- UnloggedClosure.h - All that can happen before the next event ------===//

#ifndef TENON_LIB_SERVICES_LOGS_UNLOGGEDCLOSURE_H
#define TENON_LIB_SERVICES_LOGS_UNLOGGEDCLOSURE_H

#include "Subject.h"

namespace tenon::logs {

/// The successors of each state by silent steps, with the states numbered in visiting order. A number beyond the last
/// stands for a state that was not visited.
using SilentSteps = std::vector<llvm::SmallVector<uint32_t, 2>>;

/// Visits the states that unlogged steps lead to, breadth first and without reduction. Each visited state has a value
/// for every slot that its steps read, and `isStable` means that it has no silent step. Returns false if there are more
/// than `most` states. With `followsWatchers`, a state that violates a goal is marked for
/// GoalMonitors::violatedWatcher(), and is not expanded.
bool visitUnloggedClosure(Subject &subject, llvm::ArrayRef<NodeRef> starts, size_t most,
                          llvm::function_ref<void(const NodeRef &, const Row &, bool isStable)> visit,
                          SilentSteps *silent = nullptr, bool followsWatchers = false);

/// Returns the terminal strongly connected components in which silent steps cycle forever.
std::vector<std::vector<uint32_t>> terminalCycles(const SilentSteps &silent);

/// Returns the rules whose leader is at the rule's source location in this state.
std::vector<const StepRule *> rulesAt(const Rules &rules, const Row &row);
/// Returns true if the rule may have a step here that does not fail, or if that is unknown.
bool mayHappen(Subject &subject, const StepRule &rule, const Row &row);
bool mayEventHappen(Subject &subject, const Row &row);

} // namespace tenon::logs

#endif // TENON_LIB_SERVICES_LOGS_UNLOGGEDCLOSURE_H
