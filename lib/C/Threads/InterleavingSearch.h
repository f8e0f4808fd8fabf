//===- InterleavingSearch.h - The search of all interleavings -------------===//
//
// States are explored in order of their *delays*: how often the scheduler has deviated from running one thread after
// the other (Emmi, Qadeer and Rakamaric, "Delay-bounded scheduling", 2011). So the search reaches the end of a program
// at once, and a counterexample has few context switches. A long search spends some of its work on random walks. A
// search with sleeper subsumption (StepSleepers.cpp) goes breadth first after its first run.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_C_THREADS_INTERLEAVINGSEARCH_H
#define TENON_LIB_C_THREADS_INTERLEAVINGSEARCH_H

#include "RaceList.h"
#include "SleeperSubsumption.h"
#include "StubbornSets.h"
#include "ThreadSorter.h"
#include "Traps.h"

#include "tenon/Support/Tuning.h"
#include "tenon/Support/WorkMeter.h"

#include <random>

namespace tenon::seq::threads {

/// An observer of a search. Its callbacks may run the machine.
class SearchWatcher {
public:
  virtual ~SearchWatcher() = default;
  /// Called for each examined state, with the races that the user has not marked as intended.
  virtual void onStateExamined(Word state, NextSteps &nextSteps, llvm::ArrayRef<NextSteps::Race> races) = 0;
  /// Called for a trap: a set of states that no run leaves or ends in. Each blocked thread has a step in `nextSteps`.
  virtual void onTrapFound(Word state, const NextSteps &nextSteps, const Trap &trap) = 0;
  /// Called when the program can exit in `state`, but would never leave the states of `trap` if it did not exit.
  virtual void onThreadsAbandoned(Word state, const NextSteps &nextSteps, const Trap &trap) = 0;
};

class InterleavingSearch {
public:
  InterleavingSearch(StepMachine &machine, const llvm::SourceMgr &sources, const Budget &budget);

  /// Continues the search for about this much work, or until it is over.
  void advance(Work work);
  /// Returns true if the search has ended, or has found violations of all wanted goals. An abstract search also ends
  /// once it has to skip some runs (a Gap).
  bool isOver() const;

  /// Restarts a complete search, after its machine was told to keep more numbers concrete.
  void restartAfterRefinement();
  /// Returns true if the search is complete, and would have found any stuck thread.
  bool decidesStuckGoal() const { return isComplete && hasExactGraph() && !machine.gap; }
  /// Returns true if the search is complete and proves that no thread gets stuck, even though its graph
  /// over-approximates the program.
  bool provesNoStuckThread() const;
  /// Returns the number of states examined since the machine was last refined.
  uint64_t examinedStateCount() const { return statesExamined; }
  /// Returns the fraction of the examined states that had identical live threads.
  double identicalThreadFraction() const {
    return double(statesWithIdenticalThreads) / double(std::max<uint64_t>(statesExamined, 1));
  }

  bool checksFaults = true, checksRaces = true, checksDeadlocks = true, checksStuckThreads = false;
  /// True if unreduced random walks train the stubborn sets before the search restarts.
  bool learnsFromRandomWalks;
  /// The violations found. They include counterexample runs only if the machine has Precision::Exact.
  std::optional<Finding> fault, race, deadlock;
  /// A stuck thread. The search looks for one periodically and at completion, unless there is a deadlock.
  std::optional<Finding> stuckThread;
  /// The back jump of a loop that a thread never leaves, and that may be either a hang or an intended server loop. Set
  /// only by a complete search.
  std::optional<Address> possiblyHangingLoop;
  bool allRunsFailAssumption = false; ///< True if a complete search found that all runs end at a false assumption.
  RaceList races;
  bool hasRunCutByFault = false; ///< True if some run stops at a fault.
  bool programMayEnd = false;    ///< True if some run ends the program.
  bool hasEndlessRuns = false; ///< True if all runs from some state are infinite. Computed together with `stuckThread`.
  bool isComplete =
      false; ///< True if all runs have been explored, except for any that the machine had to skip (StepMachine::gap).
  Budget::Limit exceededLimit = Budget::Limit::None; ///< The budget limit that ended the search.
  SearchStatistics statistics;
  SearchWatcher *watcher = nullptr;

private:
  struct Node {
    Word state;
    uint32_t parent, depth;
    /// For the cycle proviso: a node that is reachable from this one by steps of stubborn sets. An unexpanded or fully
    /// expanded node points to itself.
    uint32_t provisoTarget;
    ScheduledStep stepFromParent;
  };

  /// A summary of the consecutive steps that the search merges into one transition.
  struct MergedSteps {
    bool hasVisibleEffect = false;
    Step::LoopFlags loopFlags = 0;
  };

  void restart();
  bool canContinue();
  void chargeStepWork();
  bool examineState(Word state, ThreadId first, llvm::function_ref<std::vector<ScheduledStep>()> path);
  std::vector<ScheduledStep> pathTo(uint32_t node) const;
  void recordRaces(llvm::ArrayRef<NextSteps::Race> found, llvm::function_ref<std::vector<ScheduledStep>()> path);
  Word canonicalState(Word state);
  bool hasExactGraph() const { return !machine.isSymmetric && !machine.mayHaveInfeasibleSteps; }
  std::optional<Finding> describeStuckThreads(const Trap &trap, llvm::function_ref<std::vector<ScheduledStep>()> path);
  void findStuckThreadsFrom(Word start, std::vector<ScheduledStep> path, size_t most);
  void findStuckThreadsEarly();
  void findStuckThreads();
  void findAbandonedThreads();
  llvm::ArrayRef<Step> faultFreeSteps(Word state, ThreadId thread, std::vector<Step> &pool);
  void forEachMergedSuccessor(const Step &step, size_t position, bool mayWait, size_t length, MergedSteps trail,
                              llvm::function_ref<void(Word, MergedSteps)> visit);
  uint32_t addTransition(uint32_t parent, const Step &step, Step::LoopFlags repeats, Word state, size_t delays);
  bool isNodeIndexConsistent() const;
  uint32_t provisoTargetOf(uint32_t node);
  bool isSubsumedBySleepers(uint32_t node);
  size_t addStubbornSuccessors(uint32_t node, const StubbornSets::StubbornSet &stubborn, size_t passedOver);
  void expand(uint32_t node);
  void runRandomWalk(bool seeksEnd);
  void learnFromRandomWalks();

  StepMachine &machine;
  const llvm::SourceMgr &sources;
  WorkMeter meter;
  NextSteps nextSteps;
  StubbornSets stubbornSets;
  ThreadSorter sorter;
  SleeperSubsumption subsumption;
  /// The hash of each thread (ThreadSorter::threadHashesIn) in the state of `nextSteps`.
  std::vector<uint64_t> threadHashes;
  /// For each thread in the state of `nextSteps`, the number of identical threads directly before it.
  std::vector<uint32_t> identicalThreadsBefore;
  std::vector<uint32_t> stillIdenticalBefore; ///< A copy of `identicalThreadsBefore`, with 0 for the threads that the
                                              ///< merged steps since have made different.
  /// Step buffers, one for each further step of a thread that may be merged into a transition.
  std::array<std::vector<Step>, 8> mergedStepBuffers;
  uint64_t statesExamined = 0, statesWithIdenticalThreads = 0;
  TransitionGraph graph;
  std::deque<Node> nodes;
  llvm::DenseMap<Word, uint32_t, RowHashInfo> nodeOfState;
  std::deque<std::vector<uint32_t>> frontier; ///< The unexpanded nodes, by number of delays, from the lowest.
  bool hasLearnedNewAccess = false, needsRestart = false;
  bool isInFirstRun = true;
  size_t restartAtStateCount = tuning::StatesAtFirstSearchRestart, peakStateCount = 0;
  Work randomWalkWork = 0, pauseAtWork = 0;
  Work nextStuckCheckAtWork = 20 * WorkPerMillisecond;
  std::mt19937_64 random;
};

} // namespace tenon::seq::threads

#endif // TENON_LIB_C_THREADS_INTERLEAVINGSEARCH_H
