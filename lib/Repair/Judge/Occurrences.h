//===- Occurrences.h - The statements and events that occur in some runs --===//

#ifndef TENON_LIB_REPAIR_JUDGE_OCCURRENCES_H
#define TENON_LIB_REPAIR_JUDGE_OCCURRENCES_H

#include "RunProjection.h"

#include "tenon/Repair/Judge/Comparison.h"

#include <set>

namespace tenon {

/// The statements, events and overlaps that occur in a set of runs, in any order. Takes O(edges × threads) time to
/// build.
struct Occurrences {
  Occurrences(const RunSet &runs, const RunEvents &table);

  /// A use of a variable, an action or a lock by some threads, without the values.
  struct Use {
    ThreadSet threads = 0;
    RunEvent::Kind kind = RunEvent::Kind::Action;
    std::string_view topic;
    std::string_view operation = {};         ///< Set only for a synchronization.
    bool acquires = false, isAtomic = false; ///< See RunEvent.
    auto operator<=>(const Use &) const = default;
  };

  /// Keeps only the statements, events and uses that `other` has too.
  void intersect(const Occurrences &other);

  /// The source locations that have the same code.
  struct SameCodeLocations {
    size_t executed = 0;
    std::vector<llvm::StringRef> idle = {}; ///< The texts of the locations that never run.
  };
  std::map<llvm::StringRef, SameCodeLocations> statements;
  std::set<EventId> events;
  std::set<Use> uses;
  /// The pairs of uses that different threads have enabled in one state. A read counts only if it conflicts with the
  /// other use.
  std::set<std::pair<Use, Use>> overlaps;
  std::set<ThreadSet> concurrentPairs;   ///< The pairs of threads that are both enabled in some state, and never spawn.
  std::set<ThreadSet> runningThreadSets; ///< The sets of threads that are running (started, and neither ended nor idle)
                                         ///< together in some state.
  /// The statements that signal, as opposed to locking and unlocking, by thread and synchronization object.
  std::map<std::pair<ThreadSet, std::string_view>, std::set<uint32_t>> signals;
  ThreadSet workingThreads = 0; ///< The threads that do some work on their own.
  ThreadSet activeThreads = 0;  ///< The threads that take part in some work, or in a joint action.

private:
  void findSignals(const RunSet &runs, const RunEvents &table);
};

/// Joins the first few phrases into a list.
std::string joinFirstFew(llvm::ArrayRef<std::string> phrases);

/// Adds differences for what the passing runs had and the version lacks, and for overlaps that the faulty program
/// lacked.
void compareOccurrences(const Occurrences &passing, const Occurrences &faulty, const Occurrences &version,
                        const RunEvents &events, Comparison &comparison);

} // namespace tenon

#endif // TENON_LIB_REPAIR_JUDGE_OCCURRENCES_H
