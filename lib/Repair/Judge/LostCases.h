//===- LostCases.h - The cases that a fix avoids --------------------------===//
//
// To delete a hard case also leaves only passing runs. So the judge looks at what the failing runs had, too.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_REPAIR_JUDGE_LOSTCASES_H
#define TENON_LIB_REPAIR_JUDGE_LOSTCASES_H

#include "Occurrences.h"

namespace tenon {

/// Returns the statements after which their thread can get to its end, or back to rest, without a violation. The time
/// is O(edges) for each pass, and there are few passes unless cycles are deeply nested.
llvm::BitVector survivedStatementsOf(const EventGraph &graph);

/// Adds those of the `survived` statements of the faulty program that neither its passing runs have nor a version runs.
void addLostCases(const EventGraph &faulty, const llvm::BitVector &survived, const Occurrences &passing,
                  const Occurrences &version, Comparison &comparison);

/// The free choices of the threads, as by `select`, by `|` or by an input. No scheduler decides them, so a fix that
/// takes an alternative away may have deleted the hard case. The time is O(edges × threads).
struct FreeChoices {
  FreeChoices(const EventGraph &graph, const RunEvents &table);

  /// Adds an alternative that a version lacks.
  void compareWith(const FreeChoices &version, const Occurrences &ofVersion, const RunEvents &table,
                   Comparison &comparison) const;

  std::set<EventId> actions;          ///< Some alternative does these.
  std::map<ThreadSet, size_t> widest; ///< These threads have at most so many alternatives in one state.
};

/// Adds the new code that never runs, since it may make a fix right for these threads alone.
void addUntestedCode(const Occurrences &faulty, const Occurrences &version, Comparison &comparison);

} // namespace tenon

#endif // TENON_LIB_REPAIR_JUDGE_LOSTCASES_H
