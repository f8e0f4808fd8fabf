//===- LostCases.h - The failing cases that a fix deletes -----------------===//
//
// A fix can make all runs pass by deleting the case that failed, such as a timeout. So the judge also checks that the
// code and the nondeterministic choices of the failing runs are still reachable.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_REPAIR_JUDGE_LOSTCASES_H
#define TENON_LIB_REPAIR_JUDGE_LOSTCASES_H

#include "Occurrences.h"

namespace tenon {

/// Returns the *survivable* statements: those after which their thread can terminate or become idle without a
/// violation. Each fixpoint iteration takes O(edges) time, and few are needed unless cycles are deeply nested.
llvm::BitVector survivableStatementsOf(const EventGraph &graph);

/// Adds a difference for the statements that only failing runs executed and that `version` never executes. Considers
/// only those in `survived`, the result of survivableStatementsOf().
void reportLostFailingRunCode(const EventGraph &faulty, const llvm::BitVector &survived, const Occurrences &passing,
                              const Occurrences &version, Comparison &comparison);

/// The nondeterministic choices within threads, made by `select`, `|` or an input. They do not depend on scheduling, so
/// a fix that removes an alternative may just have deleted the failing case. Construction takes O(edges × threads)
/// time.
struct FreeChoices {
  FreeChoices(const EventGraph &graph, const RunEvents &table);

  /// Adds a difference if `version` lacks an alternative.
  void compareWith(const FreeChoices &version, const Occurrences &ofVersion, const RunEvents &table,
                   Comparison &comparison) const;

  std::set<EventId> choosableActions; ///< The actions that occur in some alternative of a choice.
  /// The greatest number of alternatives that each set of threads has in one state.
  std::map<ThreadSet, size_t> maxAlternatives;
};

/// Adds a difference for code that the fix adds but never executes. That code is unchecked, and could fail with a
/// different set of threads.
void reportUnreachedNewCode(const Occurrences &faulty, const Occurrences &version, Comparison &comparison);

} // namespace tenon

#endif // TENON_LIB_REPAIR_JUDGE_LOSTCASES_H
