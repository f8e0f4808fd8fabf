//===- InterleavingSearch.h - All runs of the threads ---------------------===//
//
// States are taken in the order of how often the scheduler has departed from running one thread after the other (Emmi,
// Qadeer and Rakamaric, "Delay-bounded scheduling", 2011). So the search gets to the end of a program at once, and a
// counterexample has few changes of thread. Random walks take a part of the work of a long search. A proof that prefers
// sleepers goes breadth first after its first run.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_C_THREADS_INTERLEAVINGSEARCH_H
#define TENON_LIB_C_THREADS_INTERLEAVINGSEARCH_H

#include "Futures.h"
#include "RaceList.h"
#include "SleepiestStates.h"
#include "ThreadSorter.h"
#include "Traps.h"

#include "tenon/Support/WorkMeter.h"

#include <random>

namespace tenon::seq::threads {

/// Is told what a search sees. It may run the machine meanwhile.
class SearchWatcher {
public:
  virtual ~SearchWatcher() = default;
  /// The races are those that the user has not marked as intended.
  virtual void examined(Word state, Outlook &outlook, llvm::ArrayRef<Outlook::Race> races) = 0;
  /// These threads can never go on. Those that wait have a step in the outlook.
  virtual void trapped(Word state, const Outlook &outlook, const Trap &trap) = 0;
  /// The program can end here, and it would get into this trap if it did not.
  virtual void abandoned(Word state, const Outlook &outlook, const Trap &trap) = 0;
};

class InterleavingSearch {
public:
  InterleavingSearch(StepMachine &machine, const llvm::SourceMgr &sources, const Budget &budget);

  /// Goes on for about so much work, or until the search is over.
  void advance(Work work);
  /// It is also over when it has violated all goals that are wanted. One that is not exact ends at a gap.
  bool isOver() const;

  /// Has a search that is complete begin again, after its machine has been told to keep more numbers.
  void reopen();
  /// Whether the search is complete, and would have found a thread that is stuck.
  bool knowsStuck() const { return isComplete && hasExactGraph() && !machine.gap; }
  /// Whether the search is complete, and shows that the program has no trap although its graph is not exact.
  bool excludesTraps() const;
  /// So many have been examined since the machine has last changed.
  uint64_t statesSoFar() const { return examinedStates; }
  /// The share of them that have had equal living threads.
  double shareOfTwins() const { return double(statesWithTwins) / double(std::max<uint64_t>(examinedStates, 1)); }

  bool wantsFault = true, wantsRace = true, wantsDeadlock = true, wantsStuck = false;
  /// Whether random walks, which reduce nothing, teach it the futures before it starts again.
  bool learnsByWalks;
  /// Only an exact machine gives them runs.
  std::optional<Finding> fault, race, deadlock;
  /// It is looked for now and then, and when the search is complete, unless there is a deadlock.
  std::optional<Finding> stuck;
  std::optional<Address> busyLoop; ///< A complete search finds this, which is as in a Trap.
  bool hasNoRun = false;           ///< It may also find that all runs meet a false assumption.
  RaceList races;
  bool isCutOff = false;       ///< Some run stops at a fault.
  bool mayEnd = false;         ///< Some run ends the program.
  bool hasEndlessRuns = false; ///< After some state, all runs are. This is found out together with `stuck`.
  bool isComplete = false;     ///< All runs have been followed, except for the gap of the machine.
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

  /// What the steps have done that the search takes at once.
  struct Trail {
    bool hasEffect = false;
    Step::Repeats repeats = 0;
  };

  void restart();
  bool mayGoOn();
  void countLook();
  bool examine(Word state, ThreadId first, llvm::function_ref<std::vector<Turn>()> path);
  std::vector<Turn> pathTo(uint32_t node) const;
  void noteRaces(llvm::ArrayRef<Outlook::Race> found, llvm::function_ref<std::vector<Turn>()> path);
  Word canonical(Word state);
  bool hasExactGraph() const { return !machine.isSymmetric && !machine.hasGuessed; }
  std::optional<Finding> describeStuck(const Trap &trap, llvm::function_ref<std::vector<Turn>()> path);
  void findStuckBehind(Word start, std::vector<Turn> path, size_t most);
  void findStuckEarly();
  void findStuck();
  void findAbandoned();
  llvm::ArrayRef<Step> plainSteps(Word state, ThreadId thread, std::vector<Step> &pool);
  void follow(const Step &step, size_t position, bool mayWait, size_t length, Trail trail,
              llvm::function_ref<void(Word, Trail)> visit);
  uint32_t add(uint32_t parent, const Step &step, Step::Repeats repeats, Word state, size_t delays);
  uint32_t escapeOf(uint32_t node);
  bool leavesToSleepier(uint32_t node);
  size_t takeSteps(uint32_t node, const Futures::Stubborn &stubborn, size_t passedOver);
  void expand(uint32_t node);
  void walk(bool seeksEnd);
  void learnByWalks();

  StepMachine &machine;
  const llvm::SourceMgr &sources;
  WorkMeter meter;
  Outlook outlook;
  Futures futures;
  ThreadSorter sorter;
  SleepiestStates sleepiest;
  std::vector<uint64_t> kinds; ///< This and the twins are those of the state in the outlook.
  std::vector<uint32_t> twins;
  std::vector<uint32_t> twinsAhead;            ///< Those of them that the steps since then have left alone.
  std::array<std::vector<Step>, 8> stepsAhead; ///< A thread takes at most so many further steps at once.
  uint64_t examinedStates = 0, statesWithTwins = 0;
  TransitionGraph graph;
  std::deque<Node> nodes;
  llvm::DenseMap<Word, uint32_t, RowKey> nodeOfState;
  std::deque<std::vector<uint32_t>> open;      ///< By their delays, from the least that any has.
  bool hasLearned = false, isOutdated = false; ///< Since the last restart.
  bool isFirstRun = true;
  static constexpr size_t FirstRestart = 1024; ///< With so many states, if they have taught the search something.
  size_t restartAt = FirstRestart, mostStates = 0;
  Work walked = 0, pauseAt = 0;
  Work looksForTrapsAt = 20 * WorkPerMillisecond;
  std::mt19937_64 random;
};

} // namespace tenon::seq::threads

#endif // TENON_LIB_C_THREADS_INTERLEAVINGSEARCH_H
