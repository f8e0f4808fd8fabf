//===- PollingLoops.h - Where a thread waits actively ---------------------===//
//
// A thread polls if it goes round in circles while all others stand still, whatever it chooses. That depends on what
// its loop does, and not on how the loop is written.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_C_THREADS_POLLINGLOOPS_H
#define TENON_LIB_C_THREADS_POLLINGLOOPS_H

#include "StepMachine.h"

#include "llvm/ADT/DenseSet.h"

namespace tenon::seq::threads {

struct Poll {
  Word state = 0;
  Step step;          ///< It leaves that state, and repeats the outermost loop of the cycles.
  unsigned locks = 0; ///< The thread keeps so many all the time. Only a machine with `onExposure` counts them.
};

class PollFinder {
public:
  explicit PollFinder(StepMachine &machine) : machine(machine) {}

  /// Remembers where a step of the search leads, if it repeats a loop.
  void note(const Step &step);
  /// Runs each thread on alone from there, and finds the sets of states that it cannot leave. That takes a step for
  /// each state and thread, so the program needs finitely many states. There is no result if the budget runs out.
  std::optional<std::vector<Poll>> findAll(const Budget &budget);

private:
  /// A state of the thread's own runs.
  struct Node {
    Poll poll;
    llvm::SmallVector<uint32_t, 1> targets = {};
    bool leadsOut = false; ///< Some step ends, blocks, or leads to the runs from an earlier start.
  };

  std::vector<Node> runAlone(Word start, ThreadId thread, const Budget &budget);
  static std::vector<Poll> pollsAmong(const std::vector<Node> &nodes);

  StepMachine &machine;
  std::vector<std::pair<Word, ThreadId>> starts;
  llvm::DenseSet<std::pair<Word, ThreadId>> seen;
  size_t refinements = 0; ///< Those of the machine, for which `starts` are valid.
};

} // namespace tenon::seq::threads

#endif // TENON_LIB_C_THREADS_POLLINGLOOPS_H
