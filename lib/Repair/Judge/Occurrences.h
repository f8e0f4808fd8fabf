//===- Occurrences.h - The statements and events that occur in some runs --===//

#ifndef TENON_LIB_REPAIR_JUDGE_OCCURRENCES_H
#define TENON_LIB_REPAIR_JUDGE_OCCURRENCES_H

#include "RunProjection.h"

#include "tenon/Repair/Judge/Comparison.h"

#include <set>

namespace tenon {

/// The statements and events that occur in a set of runs, and the events that are enabled together, regardless of
/// order. Takes O(edges × threads) time to build.
struct Occurrences {
  Occurrences(const RunSet &runs, const RunEvents &table);

  /// A use of a variable, an action or a lock by some threads, without the values.
  struct Use {
    ThreadSet threads = 0;
    RunEvent::Kind kind = RunEvent::Kind::Action;
    std::string_view objectName;
    std::string_view operation =
        {}; ///< The name of the operation, such as a lock's `unlock`. Empty unless the use is a synchronization.
    bool acquiresOrWaits = false, isAtomic = false; ///< Whether the use acquires a lock or waits, and whether its
                                                    ///< variable is meant for concurrent access.
    auto operator<=>(const Use &) const = default;
  };

  /// Keeps only the statements, events and uses that `other` has too.
  void intersect(const Occurrences &other);

  /// The execution coverage of all source statements that have identical code.
  struct SameCodeLocations {
    size_t executedCount = 0;
    std::vector<llvm::StringRef> unexecutedTexts = {}; ///< The texts of the locations that never run.
  };
  std::map<llvm::StringRef, SameCodeLocations> locationsByCode;
  std::set<EventId> events;
  std::set<Use> uses;
  /// The pairs of uses that different threads have enabled in one state. A read counts only if it conflicts with the
  /// other use.
  std::set<std::pair<Use, Use>> coEnabledUses;
  std::set<ThreadSet>
      concurrentThreadPairs;             ///< The pairs of threads that are both enabled in some state, and never spawn.
  std::set<ThreadSet> runningThreadSets; ///< The sets of threads that are running (started, and neither ended nor idle)
                                         ///< together in some state.
  /// The statements that signal, as opposed to locking and unlocking, by thread and synchronization object.
  std::map<std::pair<ThreadSet, std::string_view>, std::set<uint32_t>> signalingStatements;
  ThreadSet threadsWithOwnWork =
      0; ///< The threads that have an event of their own, other than synchronization, exit or a thread-local store.
  ThreadSet threadsInAnyWork = 0; ///< The threads in `threadsWithOwnWork`, and those that take part in a joint action.

private:
  void findSignals(const RunSet &runs, const RunEvents &table);
};

/// Joins the first few phrases with commas, and appends "and N more" for the rest.
std::string joinFirstFew(llvm::ArrayRef<std::string> phrases);

/// Adds a difference for each behavior of the passing runs that `version` lacks, and for the signals and simultaneously
/// enabled accesses that are new in `version`.
void compareOccurrences(const Occurrences &passing, const Occurrences &faulty, const Occurrences &version,
                        const RunEvents &events, Comparison &comparison);

} // namespace tenon

#endif // TENON_LIB_REPAIR_JUDGE_OCCURRENCES_H
