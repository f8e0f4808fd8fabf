//===- Occurrences.h - What happens at all in some runs -------------------===//

#ifndef TENON_LIB_REPAIR_JUDGE_OCCURRENCES_H
#define TENON_LIB_REPAIR_JUDGE_OCCURRENCES_H

#include "RunViews.h"

#include "tenon/Repair/Judge/Comparison.h"

#include <set>

namespace tenon {

/// The statements, events and overlaps of some runs, whatever their order. The time is O(edges × threads).
struct Occurrences {
  Occurrences(const RunSet &runs, const RunEvents &table);

  /// What some threads do with a variable, an action or a lock, without the values.
  struct Use {
    ThreadSet threads = 0;
    RunEvent::Kind kind = RunEvent::Kind::Action;
    std::string_view topic;
    std::string_view operation = {};      ///< Only a synchronization has one.
    bool takes = false, isAtomic = false; ///< These are as in RunEvent.
    auto operator<=>(const Use &) const = default;
  };

  /// Keeps only the statements, events and uses that other runs have too.
  void intersect(const Occurrences &other);

  /// The places of the text that have the same code.
  struct Places {
    size_t running = 0;
    std::vector<llvm::StringRef> idle = {}; ///< The texts of those that do not run.
  };
  std::map<llvm::StringRef, Places> statements;
  std::set<EventId> events;
  std::set<Use> uses;
  std::set<std::pair<Use, Use>> overlaps; ///< Both are possible in one state, and they are work or conflict.
  std::set<ThreadSet> concurrent; ///< Both threads of such a pair can move in one state, and neither ever spawns.
  std::set<ThreadSet>
      busy; ///< For some state, these are the threads that have started, and have not ended or gone idle.
  /// For each thread and each object of synchronization, these statements do more than take and release a lock.
  std::map<std::pair<ThreadSet, std::string_view>, std::set<uint32_t>> signals;
  ThreadSet working = 0; ///< These threads do some work by themselves.
  ThreadSet active = 0;  ///< These take part in some work, or in a joint action.

private:
  void findSignals(const RunSet &runs, const RunEvents &table);
};

/// Joins the first few of some phrases.
std::string listOfSome(llvm::ArrayRef<std::string> phrases);

/// Adds what the passing runs had and a version lacks, and the overlaps that no run of the faulty program had.
void compareOccurrences(const Occurrences &passing, const Occurrences &faulty, const Occurrences &version,
                        const RunEvents &events, Comparison &comparison);

} // namespace tenon

#endif // TENON_LIB_REPAIR_JUDGE_OCCURRENCES_H
