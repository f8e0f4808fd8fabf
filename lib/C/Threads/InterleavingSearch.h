//===- InterleavingSearch.h - All runs of the threads ---------------------===//
//
// States are taken in the order of how often the scheduler has departed from running one thread after the other (Emmi,
// Qadeer and Rakamaric, "Delay-bounded scheduling", 2011). So the search gets to the end of a program at once, and a
// counterexample has few changes of thread. Random walks take a part of the work of a long search.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_C_THREADS_INTERLEAVINGSEARCH_H
#define TENON_LIB_C_THREADS_INTERLEAVINGSEARCH_H

#include "Futures.h"
#include "ThreadRuns.h"

#include "tenon/Support/WorkMeter.h"

#include <random>

namespace tenon::seq::threads {

/// Is told what a search sees. It may run the machine meanwhile.
class SearchWatcher {
public:
  virtual ~SearchWatcher() = default;
  virtual void restarted() = 0;
  virtual void examined(Word state, Outlook &outlook, bool hasRace) = 0;
  virtual void moved(Word from, const Step &step, Word to) = 0;
};

class InterleavingSearch {
public:
  InterleavingSearch(Machine &machine, const llvm::SourceMgr &sources, const Budget &budget);

  /// Goes on for about so much work, or until the search is over.
  void advance(Work work);
  /// It is also over when it has violated all goals that are wanted. One that is not exact ends at a gap.
  bool isOver() const;

  bool wantsFault = true, wantsRace = true, wantsDeadlock = true;
  /// Only an exact machine gives them runs.
  std::optional<Finding> fault, race, deadlock;
  bool isComplete = false;                   ///< All runs have been followed, except for the gap of the machine.
  Budget::Limit limit = Budget::Limit::None; ///< Of the budget.
  SearchStatistics statistics;
  SearchWatcher *watcher = nullptr;

private:
  struct Node {
    Word state;
    uint32_t parent, depth;
    /// Stubborn steps lead from here to this node. A node that names itself is open, or has all its successors.
    uint32_t escape;
    Turn turn;
  };

  void restart();
  bool mayGoOn();
  bool examine(Word state, ThreadId first, llvm::function_ref<std::vector<Turn>()> path);
  uint32_t add(uint32_t parent, const Step &step, size_t delays);
  uint32_t escapeOf(uint32_t node);
  void expand(uint32_t node);
  void walk();

  Machine &machine;
  const llvm::SourceMgr &sources;
  WorkMeter meter;
  Outlook outlook;
  Futures futures;
  std::deque<Node> nodes;
  llvm::DenseMap<Word, uint32_t> nodeOfState;
  std::deque<std::vector<uint32_t>> open;      ///< By their delays, from the least that any has.
  bool hasLearned = false, isOutdated = false; ///< Since the last restart.
  bool isFirstRun = true;
  size_t restartAt = 1024, mostStates = 0;
  Work walked = 0, pauseAt = 0;
  std::mt19937_64 random;
};

} // namespace tenon::seq::threads

#endif // TENON_LIB_C_THREADS_INTERLEAVINGSEARCH_H
