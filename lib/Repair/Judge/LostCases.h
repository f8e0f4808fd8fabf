//===- LostCases.h - The cases that a fix avoids --------------------------===//
//
// A fix that merely deletes a hard case also leaves only passing runs. So the judge also checks that the code and the
// choices of the failing runs are still there.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_REPAIR_JUDGE_LOSTCASES_H
#define TENON_LIB_REPAIR_JUDGE_LOSTCASES_H

#include "Occurrences.h"

namespace tenon {

/// Returns the *survived* statements: those after which their thread can terminate or become idle without a violation.
/// Each fixpoint iteration takes O(edges) time, and there are few unless cycles are deeply nested.
llvm::BitVector survivedStatementsOf(const EventGraph &graph);

/// Adds a difference for `survived` statements of the faulty program that neither its passing runs nor the version
/// execute.
void addLostCases(const EventGraph &faulty, const llvm::BitVector &survived, const Occurrences &passing,
                  const Occurrences &version, Comparison &comparison);

/// The nondeterministic choices within threads, made by `select`, `|` or an input. No scheduler decides them, so a fix
/// that removes an alternative may have deleted the hard case. Construction takes O(edges × threads) time.
struct FreeChoices {
  FreeChoices(const EventGraph &graph, const RunEvents &table);

  /// Adds a difference if `version` lacks an alternative.
  void compareWith(const FreeChoices &version, const Occurrences &ofVersion, const RunEvents &table,
                   Comparison &comparison) const;

  std::set<EventId> actions; ///< The actions that some alternative does.
  /// The greatest number of alternatives that each set of threads has in one state.
  std::map<ThreadSet, size_t> maxAlternatives;
};

/// Adds a difference for new code that never runs. Such code is unchecked, so the fix may be right only for this set of
/// threads.
void addUntestedCode(const Occurrences &faulty, const Occurrences &version, Comparison &comparison);

} // namespace tenon

#endif // TENON_LIB_REPAIR_JUDGE_LOSTCASES_H
