//===- Surroundings.h - All that can happen before the next event ---------===//

#ifndef TENON_LIB_SERVICES_LOGS_SURROUNDINGS_H
#define TENON_LIB_SERVICES_LOGS_SURROUNDINGS_H

#include "Subject.h"

namespace tenon::logs {

/// For each state, in the order of the visits, the numbers of those that its silent steps lead to. A number beyond the
/// last stands for a state that was not visited.
using SilentSteps = std::vector<llvm::SmallVector<uint32_t, 2>>;

/// Visits the states that unseen steps lead to, breadth first and without a reduction. Each has a value for all that
/// its steps read. `isStable` says that it has no silent step. Returns false if more than `most` were found.
/// With `followsWatchers`, a state that violates a goal is marked for Watch::broken(), and no step leaves it.
bool visitSurroundings(Subject &subject, llvm::ArrayRef<NodeRef> starts, size_t most,
                       llvm::function_ref<void(const NodeRef &, const Row &, bool isStable)> visit,
                       SilentSteps *silent = nullptr, bool followsWatchers = false);

/// The strongly connected sets of states that silent steps go round in for ever, and cannot leave.
std::vector<std::vector<uint32_t>> finalCycles(const SilentSteps &silent);

/// The rules whose leaders are where they begin.
std::vector<const StepRule *> rulesAt(const Rules &rules, const Row &row);
/// Whether the rule may have a step here that does not fail. In doubt, it has.
bool mayHappen(Subject &subject, const StepRule &rule, const Row &row);
bool mayEventHappen(Subject &subject, const Row &row);

} // namespace tenon::logs

#endif // TENON_LIB_SERVICES_LOGS_SURROUNDINGS_H
